package com.example.site;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A DNS service as {@link HttpDns} expects it. */
final class DnsServer implements AutoCloseable {
    private static final String RECORDS = "/records/";

    final Map<String, String> records = new ConcurrentHashMap<>();
    private final HttpServer server;

    DnsServer() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext(RECORDS, this::serve);
        server.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String host = exchange.getRequestURI().getPath().substring(RECORDS.length());
            switch (exchange.getRequestMethod()) {
                case "PUT" ->
                    records.put(host, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                case "DELETE" -> records.remove(host);
                default -> {}
            }
            String address = records.get(host);
            boolean missing = address == null && exchange.getRequestMethod().equals("GET");
            byte[] body = (address == null ? "" : address).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(missing ? 404 : 200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
