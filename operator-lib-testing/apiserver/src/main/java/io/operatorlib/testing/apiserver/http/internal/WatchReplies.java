package io.operatorlib.testing.apiserver.http.internal;

import io.operatorlib.testing.apiserver.http.HttpExchange;
import io.operatorlib.testing.apiserver.http.WatchReply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two transports of {@link WatchReply}. */
public final class WatchReplies {
    private WatchReplies() {}

    /** Sends each event as a line of the reply. */
    public record Lines(HttpExchange exchange, OutputStream out) implements WatchReply {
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
    }

    /**
     * Sends each event as a text message. Messages of the client are read only for pings and the closing handshake.
     */
    public static final class Messages implements WatchReply {
        private static final Logger LOG = LoggerFactory.getLogger(WatchReply.class);

        private final WebSocket client;
        private volatile boolean gone;

        public Messages(WebSocket client) {
            this.client = client;
            var listener = new Thread(this::listen, "apiserver-watch-socket");
            listener.setDaemon(true);
            listener.start();
        }

        private void listen() {
            try {
                while (client.receive().isPresent()) {
                    LOG.debug("ignored a message from the client of a watch");
                }
            } catch (IOException e) {
                LOG.debug("the client of a watch disconnected reason={}", e.toString());
            }
            gone = true;
        }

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
            return gone;
        }
    }
}
