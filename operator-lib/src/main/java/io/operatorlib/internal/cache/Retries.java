package io.operatorlib.internal.cache;

import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/**
 * The pauses after failures of an informer, and its health. Pauses grow and have jitter, and are never shorter than the
 * server asks for. Only the informer's thread calls this class; any thread may call {@link #health()} and
 * {@link #wake()}.
 */
final class Retries {
    /** Short, so that the informer continues soon after a brief outage of the API server. */
    static final Duration FIRST_PAUSE = Duration.ofMillis(300);

    /** With jitter, the informer notices within 15 s that an API server is back. One request in 10 s is no load. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /** With so many failures the pause is the longest one. */
    private static final int LOOKS = 10;

    private static final Backoff BACKOFF = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);

    private static final Logger LOG = Loggers.get(Retries.class);

    private final Scheduler scheduler;
    private final ListQuery query;
    private final Relists relists;
    private final Scheduler.Gate woken;
    private int failures;
    private boolean synced;
    private boolean dispensable;
    private volatile boolean stopped;
    private volatile InformerHealth health;

    Retries(Scheduler scheduler, ListQuery query, Relists relists) {
        this.scheduler = scheduler;
        this.query = query;
        this.relists = relists;
        this.woken = scheduler.gate();
        this.health = new InformerHealth(query.kind().toString(), false, 0, "", false, false, scheduler.nanoTime());
    }

    InformerHealth health() {
        return health;
    }

    /** Lets a missing permission be no reason for a warning or a retry. */
    void dispensable() {
        dispensable = true;
    }

    boolean givesUp() {
        return dispensable && health.forbidden();
    }

    /** A dispensable informer treats a client that cannot send its requests like a missing permission. */
    void giveUpOrThrow(RuntimeException why) {
        if (!dispensable) {
            throw why;
        }
        LOG.warn("an informer has failed, and the operator works without it kind={}", query.kind(), why);
        health = new InformerHealth(
                query.kind().toString(), synced, failures + 1, why.toString(), false, true, scheduler.nanoTime());
    }

    /** All objects have been listed. */
    void synced() {
        synced = true;
        succeeded();
    }

    /** The server has accepted a request. */
    void succeeded() {
        if (!health.healthy() || health.absent()) {
            health = new InformerHealth(query.kind().toString(), synced, 0, "", false, false, scheduler.nanoTime());
        }
    }

    /** The server does not serve the kind. */
    void absent() {
        synced = true;
        failures = 0;
        boolean known = health.absent();
        health = new InformerHealth(query.kind().toString(), true, 0, "", true, false, scheduler.nanoTime());
        if (!known) {
            LOG.warn(
                    "a kind is not served: install its CRD kind=\"{}\"",
                    query.kind().title());
        }
    }

    /** Waits before the next look whether the kind is served. */
    void pauseWhileAbsent() throws InterruptedException {
        pause(BACKOFF.jittered(LOOKS, scheduler.random()));
    }

    /** Data has arrived: the next pause is a short one again. */
    void reset() {
        failures = 0;
    }

    /** Waits after something that is no failure, but happens too often. */
    void pause() throws InterruptedException {
        pause(next());
    }

    void failed(String verb, RuntimeException why) throws InterruptedException {
        boolean forbidden = why instanceof ApiException e ? e.code() == 403 : health.forbidden();
        var asked = why instanceof ApiException e ? e.retryAfter() : Optional.<Duration>empty();
        failed(verb, String.valueOf(why.getMessage()), asked.orElse(Duration.ZERO), forbidden);
    }

    void failed(String verb, String why) throws InterruptedException {
        failed(verb, why, Duration.ZERO, health.forbidden());
    }

    private void failed(String verb, String why, Duration atLeast, boolean forbidden) throws InterruptedException {
        if (stopped) {
            return;
        }
        Duration own = next();
        Duration wait = own.compareTo(atLeast) < 0 ? atLeast.plus(own) : own;
        long since = health.healthy() ? scheduler.nanoTime() : health.since();
        // a failure tells nothing about whether the kind is served
        health = new InformerHealth(
                query.kind().toString(), synced, failures, verb + ": " + why, health.absent(), forbidden, since);
        if (givesUp()) {
            return;
        }
        // the API server asks the first client of a new CRD to wait while it fills its cache
        boolean expected = !synced && failures == 1 && !atLeast.isZero();
        BiConsumer<String, Object[]> log = expected ? LOG::info : LOG::warn;
        log.accept(
                "an informer failed and will retry verb={} kind={} namespace={} in={} problem={}",
                new Object[] {verb, query.kind(), query.namespace(), wait, why});
        if (atLeast.isZero()) {
            pause(wait);
        } else {
            scheduler.sleep(wait);
        }
    }

    private Duration next() {
        failures = Math.min(failures, Integer.MAX_VALUE - 1) + 1;
        return BACKOFF.jittered(failures, scheduler.random());
    }

    private void pause(Duration time) throws InterruptedException {
        long ticket = woken.ticket();
        if (!stopped && !relists.waiting()) {
            woken.await(ticket, time);
        }
    }

    /** Ends a pause because a list was requested, unless the server has asked for the pause. */
    void wake() {
        woken.open();
    }

    /** Ends all waiting. */
    void stop() {
        stopped = true;
    }
}
