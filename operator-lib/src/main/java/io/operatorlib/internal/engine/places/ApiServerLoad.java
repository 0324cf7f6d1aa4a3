package io.operatorlib.internal.engine.places;

import io.operatorlib.internal.kube.ObjectRef;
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
 * webhook, the server answers other requests at once, and the next reconcile can begin. In an overloaded server all requests wait for a
 * seat. More of them would only lengthen that queue, in which the renewal of the Lease waits too.
 *
 * <p><b>Flow.</b> These rules decide whether the server is <em>responsive</em>:
 *
 * <ol>
 *   <li>It is not if it has just refused a request with 429.
 *   <li>It is if no request is slow.
 *   <li>Otherwise it is if a <em>probe</em> has just succeeded. A probe reads one of the operator's resources {@value #READS} times,
 *       within {@link CallTimes#SLOW} in all. One quick answer would prove nothing, because API Priority and Fairness serves the queues
 *       of a client unevenly. And a request for {@code /version} might match another FlowSchema than those of the reconciles.
 * </ol>
 *
 * <p><b>Limits.</b> One probe runs at a time, and only while a caller needs the answer. With a round trip of more than 80 ms no probe
 * succeeds, so calls then keep their places while any request is slow.
 */
public final class ApiServerLoad implements KubeApi {
    private static final long SLOW = CallTimes.SLOW.toNanos();
    private static final int READS = 3;

    /** Callers ask once in {@link CallTimes#SLOW}, so the probe that one question starts has to answer the next. */
    private static final long PROBE_COUNTS = 3 * SLOW / 2;

    /** The server refuses a request after it has queued for some seconds, and the requests behind it need about as long. */
    private static final long REFUSAL_COUNTS = Duration.ofSeconds(5).toNanos();

    /** After probes that have failed. One may be slow for its new connection, but many should add little to an overload. */
    private static final Backoff PROBE_PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(15));

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final KubeApi api;
    private final Scheduler scheduler;

    /** When each open request began, the oldest first. */
    private final Map<Object, Long> open = new LinkedHashMap<>();

    private @Nullable Long refusedAt;
    private @Nullable Long probedAt;
    private long failedProbes; // in a row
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
            if (response.status() == TOO_MANY_REQUESTS) {
                long now = scheduler.nanoTime();
                synchronized (this) {
                    refusedAt = now;
                }
            }
            return response;
        } finally {
            synchronized (this) {
                open.remove(identity);
            }
        }
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return api.watch(request);
    }

    /**
     * Tells whether the server has room for further requests. Never waits: it may start a probe for the next question.
     *
     * @param resource one whose call is waiting, for the probe to read
     */
    public boolean isResponsive(ObjectRef resource) {
        long now = scheduler.nanoTime();
        boolean responsive;
        boolean startsProbe;
        synchronized (this) {
            if (isRecent(refusedAt, REFUSAL_COUNTS, now)) {
                return false;
            }
            if (open.isEmpty() || isRecent(open.values().iterator().next(), SLOW, now)) {
                return true;
            }
            responsive = isRecent(probedAt, PROBE_COUNTS, now);
            startsProbe = !probing && !stopped && !isRecent(probedAt, SLOW / 2, now);
            probing |= startsProbe;
        }
        if (startsProbe) {
            Scheduler.Task task = scheduler.fork("api-probe", () -> probe(resource));
            synchronized (this) {
                probe = task;
            }
        }
        return responsive;
    }

    private static boolean isRecent(@Nullable Long time, long nanos, long now) {
        return time != null && now - time < nanos;
    }

    private void probe(ObjectRef resource) {
        try {
            long began = scheduler.nanoTime();
            boolean succeeded = true;
            for (int i = 0; i < READS && succeeded; i++) {
                succeeded = read(resource) && scheduler.nanoTime() - began < SLOW;
            }
            long failures = noteProbe(succeeded, began);
            if (failures > 0) {
                scheduler.sleep(PROBE_PAUSES.delay(failures));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                probing = false;
            }
        }
    }

    /** Returns the number of failed probes in a row. */
    private synchronized long noteProbe(boolean succeeded, long began) {
        probedAt = succeeded ? began : null;
        failedProbes = succeeded ? 0 : failedProbes + 1;
        return failedProbes;
    }

    /** Returns whether the server has served the request. It does not matter if the resource is gone. */
    private boolean read(ObjectRef resource) {
        try (ApiResponse response =
                send(ApiRequest.of(ApiRequest.Method.GET, resource.kind().path(resource.key())))) {
            return response.status() != TOO_MANY_REQUESTS && response.status() < SERVER_ERROR;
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
