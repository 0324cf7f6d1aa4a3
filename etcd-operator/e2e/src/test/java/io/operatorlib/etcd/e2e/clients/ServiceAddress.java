package io.operatorlib.etcd.e2e.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** One address that leads each connection to one of several members, as the cluster IP of a Service does. */
final class ServiceAddress implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Supplier<List<String>> endpoints;

    ServiceAddress(Supplier<List<String>> endpoints) throws IOException {
        this.endpoints = endpoints;
        threads.execute(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        try {
            for (int count = 0; ; count++) {
                var client = server.accept();
                int number = count;
                threads.execute(() -> forward(client, number));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private void forward(Socket client, int number) {
        try (client;
                var member = new Socket()) {
            var urls = endpoints.get();
            if (!urls.isEmpty()) {
                var url = URI.create(urls.get(number % urls.size()));
                member.connect(new InetSocketAddress(url.getHost(), url.getPort()));
                threads.execute(() -> copy(member, client));
                copy(client, member);
            }
        } catch (IOException _) {
            // the client connects again
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // one side has gone
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
