package io.operatorlib.internal.kube;

import io.operatorlib.internal.log.Loggers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the open connections to the API server were dropped without a reset, as by a load balancer that has failed over.
 *
 * <p>A watch over HTTP/1.1 cannot be pinged, and its silence means nothing. So one more connection stays open beside the watches,
 * the <em>sentinel</em>, which carries only pings.
 *
 * <h2>Flow</h2>
 *
 * <ol>
 *   <li>If the sentinel's ping ends within {@link #PATIENCE}, nothing happens.
 *   <li>Otherwise a new connection is pinged too, and another one after each further {@link #PATIENCE}.
 *   <li>If a new connection is answered while the sentinel still is not, the requests and watches that were open before it are ended.
 *       Their callers repeat them, and the new connection becomes the sentinel.
 * </ol>
 *
 * <h2>Guarantees</h2>
 *
 * <p>No watch is ended because the server is down, because its storage or its admission is slow, or because the queues of API Priority
 * and Fairness are full: a ping passes none of them. A server that delays all requests alike answers the sentinel first.
 *
 * <h2>Limits</h2>
 *
 * <p>If only some connections are dropped, the sentinel may not be among them. {@link InterruptibleSockets} covers that case.
 */
final class SilenceCheck {
    /** An overloaded server answers a ping within a few seconds. After a timeout of the Lease, an edit still waits less than 20. */
    static final Duration PATIENCE = Duration.ofSeconds(8);

    /** One connection, which is opened by its first ping. */
    interface Sentinel {
        /** Completes at a reply with any status, and exceptionally if the request fails. */
        CompletableFuture<?> ping();
    }

    /** The connections of a client. */
    interface Connections {
        Sentinel newSentinel();

        /** Closes the idle connections, and returns an action that ends the requests and watches that are open now. */
        Runnable retire();
    }

    private final Connections connections;
    private final Consumer<Runnable> afterPatience;
    private @Nullable Sentinel sentinel;
    private CompletableFuture<?> lastPing = CompletableFuture.completedFuture(null);

    /** @param afterPatience runs a task after {@link #PATIENCE} */
    SilenceCheck(Connections connections, Consumer<Runnable> afterPatience) {
        this.connections = connections;
        this.afterPatience = afterPatience;
    }

    /** Begins a check unless one is running, and returns at once. */
    synchronized void begin() {
        if (!lastPing.isDone()) {
            return;
        }
        if (sentinel == null) {
            sentinel = connections.newSentinel();
        }
        CompletableFuture<?> ping = sentinel.ping();
        lastPing = ping;
        afterPatience.accept(() -> compareWithNewConnection(ping));
    }

    private void compareWithNewConnection(CompletableFuture<?> ping) {
        if (ping.isDone()) {
            return;
        }
        Runnable endOldCalls = connections.retire();
        Sentinel next = connections.newSentinel();
        var _ = next.ping().thenRun(() -> {
            if (replaceSentinel(ping, next)) {
                Loggers.get(SilenceCheck.class)
                        .warn("the open connections to the API server are silent, and are replaced by new ones");
                endOldCalls.run();
            }
        });
        afterPatience.accept(() -> compareWithNewConnection(ping));
    }

    private synchronized boolean replaceSentinel(CompletableFuture<?> ping, Sentinel next) {
        boolean silent = !ping.isDone() && ping.cancel(false);
        if (silent) {
            sentinel = next;
        }
        return silent;
    }
}
