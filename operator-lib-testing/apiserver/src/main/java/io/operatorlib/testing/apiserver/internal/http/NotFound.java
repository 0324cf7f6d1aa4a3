package io.operatorlib.testing.apiserver.internal.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The reply for an unknown path: a line of text instead of a {@code Status}, as on a real API server. Clients add what
 * they were looking for.
 */
final class NotFound {
    private NotFound() {}

    static void reply(HttpExchange exchange) throws IOException {
        exchange.reply(404, "text/plain; charset=utf-8", "404 page not found\n".getBytes(StandardCharsets.UTF_8));
    }
}
