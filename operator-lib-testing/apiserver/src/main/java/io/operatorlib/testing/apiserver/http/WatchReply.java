package io.operatorlib.testing.apiserver.http;

import io.operatorlib.testing.apiserver.http.internal.ErrorStatus;
import io.operatorlib.testing.apiserver.http.internal.WatchReplies;
import io.operatorlib.testing.apiserver.http.internal.WebSocket;
import java.io.IOException;
import java.util.Optional;

/**
 * The transport of watch events: most clients read an endless reply, some use a WebSocket with one message per event.
 * For one thread.
 */
public interface WatchReply {
    /** Starts the reply in the form that the client asks for. */
    static WatchReply of(HttpExchange exchange) throws IOException {
        Optional<String> key = exchange.request().header("sec-websocket-key");
        return key.isPresent()
                ? new WatchReplies.Messages(WebSocket.accept(exchange, key.get()))
                : new WatchReplies.Lines(exchange, exchange.stream(200, ErrorStatus.JSON));
    }

    /** Sends an event; it may be buffered until {@link #flush()}. */
    void send(String event) throws IOException;

    /** Sends the buffered events. */
    void flush() throws IOException;

    /** Ends the watch. */
    void end() throws IOException;

    /** Whether the client has disconnected. */
    boolean gone();
}
