package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.spi.ApiResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the source of an endless reply when its client has disconnected.
 */
public final class DisconnectMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectMonitor.class);

    /** The delay until a disconnect is noticed. */
    private static final long LOOK_MILLIS = 300;

    private final Thread thread;
    private volatile boolean over;

    private DisconnectMonitor(HttpExchange exchange, ApiResponse response) {
        // not virtual, because the interrupt in close() would then close the client's socket
        this.thread =
                Thread.ofPlatform().daemon().name("apiserver-client-watch").start(() -> look(exchange, response));
    }

    public static DisconnectMonitor over(HttpExchange exchange, ApiResponse response) {
        return new DisconnectMonitor(exchange, response);
    }

    private void look(HttpExchange exchange, ApiResponse response) {
        try {
            while (!over) {
                if (exchange.clientGone()) {
                    response.close();
                    return;
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.debug("closing failed reason={}", e.toString());
        }
    }

    @Override
    public void close() {
        over = true;
        thread.interrupt();
        try {
            // the thread reads from the connection, which must be free for the next request
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
