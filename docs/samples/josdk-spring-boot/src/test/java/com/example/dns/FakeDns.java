package com.example.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A DNS service with an HTTP API, on a free port. */
final class FakeDns implements AutoCloseable {
    private final Map<String, String> entries = new ConcurrentHashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    FakeDns() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                String name = exchange.getRequestURI().getPath().substring(1);
                if (exchange.getRequestMethod().equals("DELETE")) {
                    entries.remove(name);
                } else {
                    entries.put(name, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                }
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void assertEntries(Map<String, String> expected) {
        assertEquals(expected, entries);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
