package io.operatorlib.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A forwarder whose connections can die without being closed, as in a network failure: nothing that is sent on them arrives,
 * and neither side is told. New connections work.
 */
final class DeadConnection implements AutoCloseable {
    private final ServerSocket listener;
    private final String host;
    private final int target;
    private final List<Link> links = new CopyOnWriteArrayList<>();

    private static final class Link {
        private final Socket client;
        private final Socket server;
        private volatile boolean dead;

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void copy(InputStream from, OutputStream to) {
            try {
                byte[] bytes = new byte[8192];
                for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
                    if (!dead) {
                        to.write(bytes, 0, count);
                    }
                }
            } catch (IOException _) {
                // one side has closed the connection
            }
        }
    }

    /** Forwards connections to a free port at an address. */
    DeadConnection(String address, String host, int target) throws IOException {
        this.listener = new ServerSocket(0, 5, InetAddress.getByName(address));
        this.host = host;
        this.target = target;
        daemon(this::accept);
    }

    private static void daemon(Runnable body) {
        var thread = new Thread(body, "dead-connection");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                var link = new Link(listener.accept(), new Socket(host, target));
                links.add(link);
                var in = link.client.getInputStream();
                var back = link.server.getInputStream();
                var out = link.server.getOutputStream();
                var answer = link.client.getOutputStream();
                daemon(() -> link.copy(in, out));
                daemon(() -> link.copy(back, answer));
            }
        } catch (IOException _) {
            // closed
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Lets all connections die that exist now. */
    void dropConnections() {
        links.forEach(link -> link.dead = true);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var link : links) {
            link.client.close();
            link.server.close();
        }
    }
}
