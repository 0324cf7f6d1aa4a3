package io.operatorlib.etcd.internal.jobs.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards connections to an S3 server, except for requests that contain a given text: these get an error instead, or no
 * answer at all.
 */
final class FaultyProxy implements AutoCloseable {
    /** Instead of a status: the request is never answered. */
    static final int SILENCE = 0;

    private final ServerSocket listener;
    private final String host;
    private final String text;
    private final int status;
    private final String code;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    private FaultyProxy(String host, String text, int status, String code) throws IOException {
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.host = host;
        this.text = text;
        this.status = status;
        this.code = code;
        run(this::accept);
    }

    static FaultyProxy before(S3Server server, String text, int status, String code) throws IOException {
        return new FaultyProxy(server.host, text, status, code);
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void run(Task task) {
        var thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException _) {
                // one of the sides has closed the connection
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() throws IOException {
        while (true) {
            var client = listener.accept();
            var server = new Socket(host, S3Server.PORT);
            sockets.add(client);
            sockets.add(server);
            run(() -> forward(client, server));
            run(() -> {
                try (client) {
                    copy(server.getInputStream(), client.getOutputStream());
                }
            });
        }
    }

    private void forward(Socket client, Socket server) throws IOException {
        try (server) {
            var in = client.getInputStream();
            var out = server.getOutputStream();
            var buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                // a request's headers arrive at once
                if (new String(buffer, 0, Math.min(read, 4096), StandardCharsets.ISO_8859_1).contains(text)) {
                    refuse(client);
                    return;
                }
                out.write(buffer, 0, read);
            }
        }
    }

    private void refuse(Socket client) throws IOException {
        if (status == SILENCE) {
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
            return;
        }
        String body = "<?xml version=\"1.0\"?><Error><Code>" + code + "</Code><Message>a test</Message></Error>";
        client.getOutputStream()
                .write(("HTTP/1.1 " + status
                                + " Error\r\nConnection: close\r\nContent-Type: application/xml\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.UTF_8));
        // takes the rest of the request, because a reset connection could lose the answer
        client.shutdownOutput();
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        in.transferTo(out);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
