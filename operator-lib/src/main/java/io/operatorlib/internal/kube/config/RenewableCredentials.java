package io.operatorlib.internal.kube.config;

import io.operatorlib.internal.log.Loggers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The current credentials, renewed before they expire.
 *
 * <p><b>Flow.</b> The first request waits until they are loaded. From {@link Credentials#renewal} on, the next request
 * has them renewed, and uses the old ones; from {@link Credentials#expiry} on, requests wait for new ones. If the server
 * refuses them with 401, they are loaded again at once.
 *
 * <p><b>Guarantees.</b> They are loaded by one background thread at a time, and no request waits for longer than it
 * wants to: a credential plugin may hang. If a renewal fails, the old ones are used as long as they are valid.
 *
 * <p><b>Limits.</b> After a failure, and after a 401 that new credentials have not cured, {@value #PAUSE_SECONDS} s pass
 * before the next try, so that many requests do not start many programs.
 */
final class RenewableCredentials {
    private static final int PAUSE_SECONDS = 10;
    static final Duration PAUSE = Duration.ofSeconds(PAUSE_SECONDS);

    private static final Logger LOG = Loggers.get(RenewableCredentials.class);

    /** Where credentials come from. */
    @FunctionalInterface
    interface Source {
        Credentials load() throws IOException, InterruptedException;
    }

    private final Source source;
    private final InstantSource clock;
    private final Executor background;
    private volatile @Nullable Credentials current;

    /** The last try; it remains after a failure, so that the next requests get the same answer. */
    private Future<Credentials> loading = CompletableFuture.failedFuture(new IOException("not loaded yet"));

    private Instant nextTry = Instant.MIN;
    private Instant nextRefusal = Instant.MIN;

    RenewableCredentials(Source source, InstantSource clock, Executor background) {
        this.source = source;
        this.clock = clock;
        this.background = background;
    }

    /** The credentials for a request that is sent now. */
    Credentials current(Duration atMost) throws IOException, InterruptedException {
        Credentials now = current;
        Instant time = clock.instant();
        if (now == null || !time.isBefore(now.expiry())) {
            return await(replace(now), atMost);
        }
        if (!time.isBefore(now.renewal())) {
            var _ = replace(now);
        }
        return now;
    }

    /** Loads new credentials, unless that has happened meanwhile, or has failed just now. */
    @SuppressWarnings("ReferenceEquality") // new credentials can be equal to those that were refused
    private synchronized Future<Credentials> replace(@Nullable Credentials old) {
        Credentials now = current;
        if (now != null && now != old) {
            return CompletableFuture.completedFuture(now);
        }
        return loading.isDone() && !clock.instant().isBefore(nextTry) ? load(old) : loading;
    }

    private synchronized Future<Credentials> load(@Nullable Credentials old) {
        var task = new FutureTask<>(() -> loadCredentials(old));
        loading = task;
        try {
            background.execute(task);
        } catch (RejectedExecutionException e) {
            loading = CompletableFuture.failedFuture(new IOException("too many requests at a time", e));
        }
        return loading;
    }

    private Credentials loadCredentials(@Nullable Credentials old) throws IOException, InterruptedException {
        try {
            Credentials loaded = source.load();
            current = loaded;
            return loaded;
        } catch (IOException | RuntimeException e) {
            Instant time = clock.instant();
            synchronized (this) {
                nextTry = time.plus(PAUSE);
            }
            if (old != null && time.isBefore(old.expiry())) { // or else the requests report it
                LOG.warn(
                        "credentials could not be renewed problem=\"{}\" valid_until={}", e.getMessage(), old.expiry());
            }
            throw e;
        }
    }

    private static Credentials await(Future<Credentials> loading, Duration atMost)
            throws IOException, InterruptedException {
        try {
            return loading.get(Math.max(0, atMost.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the credentials have not arrived within " + atMost, e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(String.valueOf(cause.getMessage()), cause);
        }
    }

    /**
     * Loads new credentials because the server has refused these.
     *
     * @return whether there are others now
     */
    boolean replaceRefused(Credentials old, Duration atMost) throws InterruptedException {
        Future<Credentials> next;
        synchronized (this) {
            Credentials now = current;
            if (now != null && !now.same(old)) {
                return true;
            }
            if (loading.isDone()) {
                Instant time = clock.instant();
                if (time.isBefore(nextRefusal) || time.isBefore(nextTry)) {
                    return false;
                }
                nextRefusal = time.plus(PAUSE);
                next = load(now);
            } else {
                next = loading;
            }
        }
        try {
            return !await(next, atMost).same(old);
        } catch (IOException _) {
            return false; // the caller reports the 401
        }
    }
}
