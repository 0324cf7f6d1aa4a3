package io.operatorlib.internal.kube;

import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.function.Supplier;

/** The retries and pauses of a migration, which writes many objects and is not urgent. */
public final class PacedRequests {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(5);

    /** With the pauses between them, the attempts take half a minute: a server that restarts is back by then. */
    private static final int ATTEMPTS = 5;

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final Scheduler scheduler;

    public PacedRequests(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Pauses for as long as a write has taken that began at this {@link Scheduler#nanoTime}, so a busy server gets fewer. */
    public void pauseAfter(long began) throws InterruptedException {
        var took = Duration.ofNanos(scheduler.nanoTime() - began);
        scheduler.sleep(took.compareTo(SHORTEST_PAUSE) > 0 ? took : SHORTEST_PAUSE);
    }

    /** Sends a request, and retries if the server is too busy or does not answer. */
    public <R> R send(Supplier<R> request) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Duration pause = AFTER_FAILURE.multipliedBy(1L << attempt);
            try {
                return request.get();
            } catch (KubeApi.NoReplyException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            } catch (ApiException e) {
                if (attempt == ATTEMPTS || (e.code() != 429 && e.code() < 500)) {
                    throw e;
                }
                pause = e.retryAfter().orElse(pause);
            }
            scheduler.sleep(pause);
        }
    }
}
