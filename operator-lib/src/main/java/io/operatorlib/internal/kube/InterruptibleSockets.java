package io.operatorlib.internal.kube;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.Map;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates sockets that close when the thread using them is interrupted, so that it does not keep waiting. The kernel probes them while they
 * are idle, which ends a watch whose own API server has failed, or whose load balancer has forgotten it.
 */
final class InterruptibleSockets extends SocketFactory {
    /**
     * Three probes, after 15, 20 and 25 idle seconds, end a dead connection after 30. The options are looked up by name, because a
     * runtime without the module {@code jdk.net} lacks them.
     */
    private static final Map<String, Integer> PROBES =
            Map.of("tcp_keepidle", 15, "tcp_keepinterval", 5, "tcp_keepcount", 3);

    @Override
    public Socket createSocket() throws IOException {
        Socket socket = SocketChannel.open().socket();
        socket.setTcpNoDelay(true); // or the end of a long request waits 40 ms for a delayed acknowledgement
        socket.setKeepAlive(true);
        for (SocketOption<?> option : socket.supportedOptions()) {
            Integer value = PROBES.get(option.name().toLowerCase(Locale.ROOT));
            if (value != null) {
                set(socket, option, value);
            }
        }
        return socket;
    }

    private static <T> void set(Socket socket, SocketOption<T> option, Integer value) throws IOException {
        socket.setOption(option, option.type().cast(value));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connect(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
        return connect(new InetSocketAddress(host, port), new InetSocketAddress(from, fromPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
        return connect(new InetSocketAddress(host, port), new InetSocketAddress(from, fromPort));
    }

    private Socket connect(InetSocketAddress to, @Nullable InetSocketAddress from) throws IOException {
        Socket socket = createSocket();
        socket.bind(from);
        socket.connect(to);
        return socket;
    }
}
