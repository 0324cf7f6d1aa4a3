package io.operatorlib.testing.apiserver.internal.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport of watch events: most clients read an endless reply, some use a WebSocket with one message per event.
 * For one thread.
 */
public interface WatchReply {
    /** Starts the reply in the form that the client asks for. */
    static WatchReply of(HttpExchange exchange) throws IOException {
        Optional<String> key = exchange.request().header("sec-websocket-key");
        return key.isPresent()
                ? messages(WebSocket.accept(exchange, key.get()))
                : lines(exchange, exchange.stream(200, ErrorStatus.JSON));
    }

    /** Sends an event; it may be buffered until {@link #flush()}. */
    void send(String event) throws IOException;

    /** Sends the buffered events. */
    void flush() throws IOException;

    /** Ends the watch. */
    void end() throws IOException;

    /** Whether the client has disconnected. */
    boolean gone();

    // The transports are anonymous classes, because a member class of an interface would be public.

    /** Sends each event as a line of the reply. */
    private static WatchReply lines(HttpExchange exchange, OutputStream out) {
        return new WatchReply() {
            @Override
            public void send(String event) throws IOException {
                out.write((event + "\n").getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public void flush() throws IOException {
                out.flush();
            }

            @Override
            public void end() throws IOException {
                out.close();
            }

            @Override
            public boolean gone() {
                return exchange.clientGone();
            }
        };
    }

    /** Sends each event as a text message. Messages of the client are read only for pings and the closing handshake. */
    private static WatchReply messages(WebSocket client) {
        var listener = Thread.ofVirtual().name("apiserver-watch-socket").start(() -> listen(client));
        return new WatchReply() {
            @Override
            public void send(String event) throws IOException {
                client.sendText(event);
            }

            @Override
            public void flush() {}

            @Override
            public void end() throws IOException {
                client.close();
            }

            @Override
            public boolean gone() {
                return !listener.isAlive();
            }
        };
    }

    /** Returns when the client has disconnected. */
    private static void listen(WebSocket client) {
        Logger log = LoggerFactory.getLogger(WatchReply.class);
        try {
            while (client.receive().isPresent()) {
                log.debug("ignored a message from the client of a watch");
            }
        } catch (IOException e) {
            log.debug("the client of a watch disconnected reason={}", e.toString());
        }
    }
}
