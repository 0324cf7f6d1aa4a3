package io.operatorlib.leader;

import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * A TCP proxy before a server that does not know about Leases: it forwards data only while a condition holds, for example
 * {@link Leadership#leads}. If the machine stops and continues after another process has acquired the Lease, the server
 * neither receives a request nor acknowledges one. Clients must have no other way to the server.
 *
 * <p><b>Guarantees.</b> The proxy checks the condition for each piece of data, after reading it and before forwarding it.
 * A connection that was accepted under one condition is closed when another condition is set.
 *
 * <p><b>Limits.</b> A piece that has passed the check is forwarded, however long the machine takes for that. Each
 * connection needs two threads.
 */
public final class FencingProxy implements AutoCloseable {
    private static final Logger LOG = Loggers.get(FencingProxy.class);

    /** The usual size of a socket's buffer. */
    private static final int PIECE = 64 << 10;

    /** The conditions that never change. */
    private enum Constant implements BooleanSupplier {
        ALWAYS,
        NEVER;

        @Override
        public boolean getAsBoolean() {
            return this == ALWAYS;
        }
    }

    private final Scheduler scheduler;
    private final SocketAddress server;
    private final ServerSocketChannel listener;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier condition = Constant.NEVER;

    private FencingProxy(Scheduler scheduler, SocketAddress server, ServerSocketChannel listener) {
        this.scheduler = scheduler;
        this.server = server;
        this.listener = listener;
    }

    /**
     * Starts a proxy that forwards nothing yet.
     *
     * @param address where the proxy listens
     * @param server where it forwards to
     * @throws UncheckedIOException if it cannot listen there
     */
    public static FencingProxy listen(SocketAddress address, SocketAddress server, Scheduler scheduler) {
        try {
            var proxy = new FencingProxy(
                    scheduler, server, ServerSocketChannel.open().bind(address));
            scheduler.fork("gate", proxy::accept);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen at " + address, e);
        }
    }

    /** The address where the proxy listens. */
    public SocketAddress address() {
        return listener.socket().getLocalSocketAddress();
    }

    /** Forwards only while this condition holds, and closes the connections that were accepted under another one. */
    @SuppressWarnings("ReferenceEquality") // a new condition closes the connections, even if it equals the old one
    public void forwardWhile(BooleanSupplier holds) {
        if (condition != holds) {
            condition = holds;
            connections.forEach(FencingProxy::end);
        }
    }

    /** Forwards everything. */
    public void forwardAll() {
        forwardWhile(Constant.ALWAYS);
    }

    /** Forwards nothing, and closes all connections. */
    public void block() {
        forwardWhile(Constant.NEVER);
    }

    /** Tells whether the condition holds now. */
    public boolean forwards() {
        return condition.getAsBoolean();
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                connect(listener.accept());
            } catch (IOException e) {
                LOG.debug("cannot connect a client to the server problem={}", e.toString());
            }
        }
    }

    private void connect(SocketChannel client) throws IOException {
        BooleanSupplier mine = condition;
        if (!mine.getAsBoolean()) {
            end(client);
            return;
        }
        try {
            SocketChannel other = SocketChannel.open(server);
            connections.add(client);
            connections.add(other);
            scheduler.fork("gate-in", () -> forward(client, other, mine));
            scheduler.fork("gate-out", () -> forward(other, client, mine));
        } catch (IOException e) {
            end(client);
            throw e;
        }
    }

    @SuppressWarnings("ReferenceEquality") // as in forwardWhile
    private void forward(SocketChannel from, SocketChannel to, BooleanSupplier mine) {
        var piece = ByteBuffer.allocate(PIECE);
        try {
            if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                to.setOption(
                        StandardSocketOptions.TCP_NODELAY,
                        true); // or the end of a message waits for an acknowledgement
            }
            while (from.read(piece.clear()) >= 0 && condition == mine && mine.getAsBoolean()) {
                piece.flip();
                while (piece.hasRemaining()) {
                    to.write(piece);
                }
            }
        } catch (IOException e) {
            LOG.trace("a connection ended problem={}", e.toString());
        } finally {
            end(from);
            end(to);
            connections.remove(from);
            connections.remove(to);
        }
    }

    private static void end(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.trace("a connection ended problem={}", e.toString());
        }
    }

    /** Closes all connections, and stops listening. */
    @Override
    public void close() {
        block();
        try {
            listener.close();
        } catch (IOException e) {
            LOG.debug("cannot stop listening problem={}", e.toString());
        }
    }
}
