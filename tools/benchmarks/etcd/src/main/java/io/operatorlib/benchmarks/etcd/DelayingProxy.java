package io.operatorlib.benchmarks.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import testsupport.Servers;

/** Forwards connections to an S3 server, and delays and counts the requests. It copies bytes, which takes little CPU from the client. */
final class DelayingProxy implements AutoCloseable {
    /** The client awaits each answer, so a request begins at the start of a read. */
    private static final Pattern REQUEST = Pattern.compile("([A-Z]+) (/\\S*) HTTP/1\\.1\r\n");

    private static final int BUFFER = 1 << 16;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Integer> requests = new ConcurrentSkipListMap<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final String host;
    private final Duration delay;
    private final ServerSocket listener;

    DelayingProxy(String host, Duration delay) throws IOException {
        this.host = host;
        this.delay = delay;
        listener = new ServerSocket(0, 0, InetAddress.getByName(host));
        threads.execute(this::accept);
    }

    String url() {
        return "http://" + host + ":" + listener.getLocalPort();
    }

    String describeTraffic() {
        return "requests " + requests + " on " + connections + " connections";
    }

    private void accept() {
        try (listener) {
            while (true) {
                var client = listener.accept();
                var server = new Socket(host, Servers.S3_PORT);
                connections.incrementAndGet();
                threads.execute(() -> forward(client, server));
                threads.execute(() -> forward(server, client));
            }
        } catch (IOException _) {
            // the proxy was closed, or the server is gone, which the client reports
        }
    }

    private void forward(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            var bytes = new byte[BUFFER];
            for (int size = in.read(bytes); size >= 0; size = in.read(bytes)) {
                var request = REQUEST.matcher(new String(bytes, 0, size, StandardCharsets.ISO_8859_1));
                if (request.lookingAt()) {
                    requests.merge(
                            request.group(2).contains("list-type=") ? "LIST" : request.group(1), 1, Integer::sum);
                    Thread.sleep(delay.toMillis());
                }
                to.getOutputStream().write(bytes, 0, size);
            }
        } catch (IOException _) {
            // one side has closed the connection
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
