package io.operatorlib.enginetests.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A load balancer on loopback, which can drop its open connections, delay replies, and close idle connections. */
final class Balancer implements AutoCloseable {
    private static final int LOOK_MILLIS = 200;

    private final int target;
    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final Random random = new Random(1);
    private volatile Duration longestDelay = Duration.ZERO;
    private volatile Duration longestIdle = Duration.ofDays(1);

    /** @param target the server's port on loopback */
    Balancer(int target) throws IOException {
        this.target = target;
        threads.execute(this::accept);
    }

    /** Writes a kubeconfig that leads through this balancer. */
    Path writeKubeconfig(String direct, Path folder) throws IOException {
        return Files.writeString(
                folder.resolve("balanced.yaml"), direct.replace(":" + target, ":" + listener.getLocalPort()));
    }

    /** The open connections swallow everything from now on, without a reset. New ones work. */
    void dropOpenConnections() {
        links.forEach(link -> link.dropped = true);
    }

    /** Holds each reply after the TLS handshake for a random time. */
    void delayReplies(Duration atMost) {
        longestDelay = atMost;
    }

    void closeIdleConnections(Duration after) {
        longestIdle = after;
    }

    private void accept() {
        try {
            while (true) {
                var link = new Link(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), target));
                links.add(link);
                threads.execute(() -> link.copy(link.client, link.server));
                threads.execute(() -> link.copy(link.server, link.client));
            }
        } catch (IOException _) {
            // the balancer was closed
        }
    }

    private final class Link {
        private final Socket client;
        private final Socket server;
        private volatile boolean dropped;
        private volatile boolean greeted;
        private volatile long lastUsed = System.nanoTime();
        private volatile long replyDue = System.nanoTime();

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void copy(Socket from, Socket to) {
            byte[] piece = new byte[16 << 10];
            try {
                from.setSoTimeout(LOOK_MILLIS);
                to.setTcpNoDelay(true);
                for (int length = read(from, piece); length >= 0; length = read(from, piece)) {
                    pace(from);
                    if (!dropped) {
                        to.getOutputStream().write(piece, 0, length);
                    }
                }
            } catch (IOException | InterruptedException _) {
                // one side has gone
            }
            if (!dropped) {
                close();
            }
        }

        /** Returns -1 also if the connection has been idle for too long. */
        private int read(Socket from, byte[] piece) throws IOException {
            while (System.nanoTime() - lastUsed < longestIdle.toNanos()) {
                try {
                    int length = from.getInputStream().read(piece);
                    lastUsed = System.nanoTime();
                    return length;
                } catch (SocketTimeoutException _) {
                    // looks at the clock again
                }
            }
            return -1;
        }

        private void pace(Socket from) throws InterruptedException {
            if (from.equals(server)) {
                greeted = true;
                TimeUnit.NANOSECONDS.sleep(replyDue - System.nanoTime());
            } else if (greeted) {
                replyDue = System.nanoTime() + (long) (random.nextDouble() * longestDelay.toNanos());
            }
        }

        void close() {
            links.remove(this);
            try (client;
                    server) {
                dropped = true;
            } catch (IOException _) {
                // it is closed anyway
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        links.forEach(Link::close);
        threads.shutdownNow();
    }
}
