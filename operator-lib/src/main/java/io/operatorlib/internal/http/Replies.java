package io.operatorlib.internal.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Sends the replies of the servers in this package. */
final class Replies {
    private Replies() {}

    /** Sends a whole reply, without its body if the request is a HEAD. The caller closes the exchange. */
    static void reply(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        if (body.length == 0 || exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        // JDK 25 buffers the reply, and closing the exchange first waits for the rest of the request
        exchange.getResponseBody().flush();
    }
}
