package io.operatorlib.crashtest.internal.isolation;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;

/**
 * Accepts connections and joins each to another one. Unix sockets cross network namespaces, so two relays carry TCP
 * into or out of one. The class uses only the JDK, because it is also the small program inside of the namespace.
 */
public final class Relay implements Closeable {
    /** The socket that leads inside. A client sends a port as four bytes, and gets one byte once it is connected. */
    static final String INWARD = "in";

    static final String READY = "ready";

    /** The largest TLS record. */
    private static final int BUFFER_BYTES = 16 << 10;

    /** An operator opens all its watches at once. */
    private static final int BACKLOG = 1024;

    /** Opens the other connection for a client. */
    @FunctionalInterface
    public interface Target {
        SocketChannel open(SocketChannel client) throws IOException;
    }

    private final ServerSocketChannel listener;

    public Relay(SocketAddress address, Target target) throws IOException {
        listener = ServerSocketChannel.open(
                address instanceof InetSocketAddress ? StandardProtocolFamily.INET : StandardProtocolFamily.UNIX);
        try {
            listener.bind(address, BACKLOG);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        fork(() -> accept(target));
    }

    /**
     * Serves the inner side in the folder of the sockets, until the input ends.
     *
     * @param ports each leads to the Unix socket of the same name
     */
    public static void main(String[] ports) throws IOException {
        var relays = new ArrayList<Relay>();
        for (String port : ports) {
            relays.add(new Relay(
                    loopback(Integer.parseInt(port)), _ -> SocketChannel.open(UnixDomainSocketAddress.of(port))));
        }
        relays.add(new Relay(UnixDomainSocketAddress.of(INWARD), client -> {
            var server = SocketChannel.open(loopback(read(client, Integer.BYTES).getInt()));
            client.write(ByteBuffer.allocate(1));
            return server;
        }));
        System.out.println(READY);
        System.in.readAllBytes();
        for (Relay relay : relays) {
            relay.close();
        }
    }

    public static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Reads exactly this many bytes. */
    public static ByteBuffer read(SocketChannel channel, int count) throws IOException {
        var bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                throw new EOFException("connection refused");
            }
        }
        return bytes.flip();
    }

    /** The port of a relay that listens on TCP. */
    public int port() {
        return listener.socket().getLocalPort();
    }

    private void accept(Target target) {
        try (listener) {
            while (true) {
                SocketChannel client = listener.accept();
                fork(() -> join(client, target));
            }
        } catch (IOException _) {
            // the run has ended
        }
    }

    private static void join(SocketChannel client, Target target) {
        try (client;
                SocketChannel server = target.open(client)) {
            fork(() -> copy(client, server));
            copy(server, client);
        } catch (IOException _) {
            // the client sees its connection end
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        Closeable output = to::shutdownOutput;
        try (output) {
            if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                to.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            while (from.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
            }
        } catch (IOException _) {
            // the other side sees its connection end
        }
    }

    /** Not virtual, because the program inside runs interpreted, where a virtual thread takes five times the CPU time. */
    private static void fork(Runnable work) {
        Thread.ofPlatform().daemon().name("relay").start(work);
    }

    /** Stops listening. Connections end when their servers close them. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
