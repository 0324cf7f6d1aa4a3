package io.operatorlib.etcd.internal.jobs.snapshot.store;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP proxy on loopback with a password. It leads {@link #HIDDEN} to a port on loopback, and knows no other address. */
public final class TunnelProxy implements AutoCloseable {
    /** Nothing listens there, so a client that does not use the proxy fails. */
    public static final String HIDDEN = "127.0.0.1:1";

    public static final Map<String, String> LOGIN = Map.of("proxy-username", "user", "proxy-password", "p@ss:word");

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int port;

    /** What clients have asked for. */
    public final List<String> targets = new CopyOnWriteArrayList<>();

    public TunnelProxy(int port) throws IOException {
        this.port = port;
        run(() -> {
            while (true) {
                var client = listener.accept();
                run(() -> serve(client));
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port();
    }

    private void run(Callable<?> task) {
        var _ = threads.submit(task); // it ends with an exception when a side closes its connection
    }

    private long serve(Socket client) throws IOException {
        try (client) {
            var head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) new DataInputStream(client.getInputStream()).readUnsignedByte());
            }
            String target = head.toString().split(" ", -1)[1];
            targets.add(target);
            String login = Base64.getEncoder().encodeToString("user:p@ss:word".getBytes(StandardCharsets.UTF_8));
            int status = head.indexOf("Basic " + login) < 0 ? 407 : target.equals(HIDDEN) ? 200 : 502;
            client.getOutputStream()
                    .write(("HTTP/1.1 " + status + " Status\r\n"
                                    + (status == 200 ? "" : "Connection: close\r\nContent-Length: 0\r\n") + "\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            if (status != 200) {
                return 0;
            }
            try (var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                run(() -> server.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(server.getOutputStream());
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
