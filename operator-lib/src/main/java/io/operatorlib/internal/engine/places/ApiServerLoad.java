package io.operatorlib.internal.engine.places;

import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a slow request from an overloaded API server, by watching the requests that pass through it. While a request waits for somebody's
 * webhook, the server answers other requests at once, and the next reconcile can begin. In an overloaded server all requests wait in one
 * queue. More of them would only lengthen that queue, in which the renewal of the Lease waits too.
 *
 * <p><b>Flow.</b> The server is <em>responsive</em> if no request is slow, or if it has just answered one quickly. When all places are taken
 * by slow requests, there is no other request that could show this, so a probe asks for the server's version.
 *
 * <p><b>Limits.</b> One probe runs at a time, and only while a caller needs the answer.
 */
public final class ApiServerLoad implements KubeApi {
    private static final long SLOW = CallTimes.SLOW.toNanos();

    /** Callers ask once in {@link CallTimes#SLOW}, so the probe that one question starts has to answer the next. */
    private static final long QUICK_ANSWER_COUNTS = 2 * SLOW;

    /** After probes without a quick answer. One may be slow for its new connection, but many should add little to an overload. */
    private static final Backoff PROBE_PAUSES = new Backoff(CallTimes.SLOW, Duration.ofSeconds(15));

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final KubeApi api;
    private final Scheduler scheduler;

    /** When each open request began, the oldest first. */
    private final Map<Object, Long> open = new LinkedHashMap<>();

    private @Nullable Long answeredQuicklyAt;
    private long slowProbes; // since the last quick answer
    private boolean probing;
    private boolean stopped;
    private Scheduler.@Nullable Task probe;

    public ApiServerLoad(KubeApi api, Scheduler scheduler) {
        this.api = api;
        this.scheduler = scheduler;
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        var identity = new Object();
        long began = scheduler.nanoTime();
        synchronized (this) {
            open.put(identity, began);
        }
        try {
            ApiResponse response = api.send(request);
            noteAnswer(response, began);
            return response;
        } finally {
            synchronized (this) {
                open.remove(identity);
            }
        }
    }

    /** Returns whether the answer was quick. An error may come from a load balancer, so it shows nothing about the server. */
    private boolean noteAnswer(ApiResponse response, long began) {
        long now = scheduler.nanoTime();
        boolean quick =
                now - began < SLOW && response.status() != TOO_MANY_REQUESTS && response.status() < SERVER_ERROR;
        if (quick) {
            synchronized (this) {
                answeredQuicklyAt = now;
                slowProbes = 0;
            }
        }
        return quick;
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return api.watch(request);
    }

    /** Tells whether the server has room for further requests. Never waits: it may start a probe for the next question. */
    public boolean isResponsive() {
        long now = scheduler.nanoTime();
        long sinceQuickAnswer;
        boolean startsProbe;
        synchronized (this) {
            if (open.isEmpty() || now - open.values().iterator().next() < SLOW) {
                return true;
            }
            sinceQuickAnswer = answeredQuicklyAt == null ? Long.MAX_VALUE : now - answeredQuicklyAt;
            startsProbe = !probing && !stopped && sinceQuickAnswer >= SLOW / 2;
            probing |= startsProbe;
        }
        if (startsProbe) {
            Scheduler.Task task = scheduler.fork("api-probe", this::probe);
            synchronized (this) {
                probe = task;
            }
        }
        return sinceQuickAnswer < QUICK_ANSWER_COUNTS;
    }

    private void probe() {
        try {
            if (!askForVersion()) {
                scheduler.sleep(PROBE_PAUSES.delay(countSlowProbe()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                probing = false;
            }
        }
    }

    private synchronized long countSlowProbe() {
        return ++slowProbes;
    }

    /** The request needs no permission, and waits for a seat of API Priority and Fairness like all others. */
    private boolean askForVersion() {
        long began = scheduler.nanoTime();
        try (ApiResponse response = api.send(ApiRequest.of(ApiRequest.Method.GET, "/version"))) {
            return noteAnswer(response, began);
        } catch (NoReplyException e) {
            return false;
        }
    }

    /** Starts no further probe, and interrupts the last one. */
    public void stop() {
        Optional<Scheduler.Task> last;
        synchronized (this) {
            stopped = true;
            last = Optional.ofNullable(probe);
        }
        last.ifPresent(Scheduler.Task::interrupt);
    }
}
