package io.operatorlib.internal.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sends the replies of the servers in this package. */
final class Replies {
    private Replies() {}

    /** Sends a whole reply, without its body if the request is a HEAD. The caller closes the exchange. */
    static void reply(HttpExchange exchange, int status, String type, String text) throws IOException {
        reply(exchange, status, type, List.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The same for a body in pieces. */
    static void reply(HttpExchange exchange, int status, String type, List<byte[]> pieces) throws IOException {
        long length = pieces.stream().mapToLong(piece -> piece.length).sum();
        exchange.getResponseHeaders().set("Content-Type", type);
        if (length == 0 || exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, length);
        var body = new BufferedOutputStream(exchange.getResponseBody()); // each write becomes a record of TLS
        for (byte[] piece : pieces) {
            body.write(piece);
        }
        // JDK 25 buffers the reply, and closing the exchange first waits for the rest of the request
        body.flush();
    }
}
