package io.operatorlib.internal.queue;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queue of the keys that have to be reconciled, ordered by {@link Priority} and then by arrival.
 *
 * <p><b>Flow.</b> {@code add → READY → take → RUNNING → done → removed}; a key that is added while it runs becomes
 * {@code RUNNING_AGAIN} and is ready again upon {@code done}. A delayed add becomes an add when its delay has passed.
 *
 * <p><b>Guarantees.</b> No two workers hold the same key at the same time. Each add is followed by a take that begins
 * after it; one take serves all adds before it. The earliest of several delays of a key counts. Only {@link #shutDown}
 * drops keys. No key waits forever: see {@link ReadyKeys}.
 *
 * <p><b>Limits.</b> There is one entry for each key, whatever the number of adds, so the number of live objects limits
 * the memory. Keys share no rate limit, so a thousand failing objects do not wait for each other.
 *
 * @param <K> the keys, with {@code equals} by value
 */
public final class WorkQueue<K> {
    /** How long a worker waits if no delayed key is pending. An add wakes it, so the value hardly matters. */
    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    /** Longer delays are cut to this, so that times can be compared by their difference. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(365);

    /**
     * A conflict or a lost reply is resolved by the second attempt. A key that fails more often gives way to changed
     * ones.
     */
    private static final int PASSING_FAILURES = 2;

    private final Scheduler scheduler;
    private final Backoff backoff;
    private final QueueMetrics metrics;

    private final Map<K, State> states = new HashMap<>();
    private final ReadyKeys<K> ready = new ReadyKeys<>();
    private final DelayQueue<K> delayed = new DelayQueue<>();
    private final Map<K, Integer> failures = new HashMap<>();
    private final WaitingWorkers waiting = new WaitingWorkers();
    private boolean shutDown;

    private enum State {
        READY,
        RUNNING,
        RUNNING_AGAIN,
        /** Added by {@link #addUnlessFailing} while it ran: runs again unless a retry is pending afterwards. */
        RUNNING_PERHAPS_AGAIN
    }

    /** The place of a key in the queue. */
    public sealed interface Place {
        /** It waits for a worker. */
        record Ready() implements Place {}

        /**
         * A worker reconciles it.
         *
         * @param again whether it was added again since
         */
        record Running(boolean again) implements Place {}

        /** Its delay has not passed yet. */
        record Delayed(Duration left, int failures) implements Place {}

        /** It is not in the queue. */
        record Nowhere() implements Place {}
    }

    public WorkQueue(Scheduler scheduler, Backoff backoff, QueueMetrics metrics) {
        this.scheduler = scheduler;
        this.backoff = backoff;
        this.metrics = metrics;
    }

    /** Adds a key because of a change, for the next free worker. */
    public void add(K key) {
        add(key, Priority.NORMAL);
    }

    public void add(K key, Priority priority) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            addNow(key, now, State.RUNNING_AGAIN, priority);
            woken = toWake(now);
        }
        woken.ifPresent(Scheduler.Gate::open);
    }

    /**
     * Adds a key with low priority, unless its retry is pending: for changes that are no reason to retry a failing key
     * earlier.
     */
    public void addUnlessFailing(K key) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            // a running reconcile may clear the pending retry, so done() decides for a running key
            if (!running(key) && retryPending(key)) {
                return;
            }
            addNow(key, now, State.RUNNING_PERHAPS_AGAIN, Priority.LOW);
            woken = toWake(now);
        }
        woken.ifPresent(Scheduler.Gate::open);
    }

    /** Adds a key after a delay. The earliest of several delays of a key counts. */
    public void addAfter(K key, Duration delay) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            if (shutDown) {
                return;
            }
            if (!delay.isPositive()) {
                addNow(key, now, State.RUNNING_AGAIN, Priority.NORMAL);
            } else {
                delayed.putIfEarlier(key, now + toNanos(delay));
            }
            woken = toWake(now);
        }
        woken.ifPresent(Scheduler.Gate::open);
    }

    /** Counts a failure of the key, and adds it after its back-off. */
    public void retry(K key) {
        retry(key, Duration.ZERO);
    }

    /**
     * Counts a failure of the key, and adds it after its back-off or the given time, whichever is longer. That replaces
     * any other delay of the key.
     */
    public void retry(K key, Duration atLeast) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            if (shutDown) {
                return;
            }
            int count = failures.merge(key, 1, (old, one) -> old == Integer.MAX_VALUE ? old : old + one);
            delayed.put(key, now + Math.max(toNanos(backoff.delay(count)), toNanos(atLeast)));
            woken = toWake(now);
        }
        metrics.retried();
        woken.ifPresent(Scheduler.Gate::open);
    }

    /** The time until the pending retry of a key; zero if there is none. */
    public Duration untilRetry(K key) {
        long now = scheduler.nanoTime();
        synchronized (this) {
            return retryPending(key)
                    ? Duration.ofNanos(Math.max(0, delayed.left(key, now).orElse(0)))
                    : Duration.ZERO;
        }
    }

    /** Forgets the failures and delays of a key after a success. The caller may add a new delay afterwards. */
    public synchronized void settle(K key) {
        failures.remove(key);
        delayed.remove(key);
    }

    /**
     * Waits for a key. The worker must call {@link #done} afterwards, whatever happens.
     *
     * @return empty once the queue has been shut down
     */
    public Optional<K> take() throws InterruptedException {
        while (true) {
            var gate = scheduler.gate();
            long ticket = gate.ticket();
            long now = scheduler.nanoTime();
            Optional<ReadyKeys.Ready<K>> taken;
            Optional<Scheduler.Gate> next = Optional.empty();
            long wait = 0;
            synchronized (this) {
                if (shutDown) {
                    return Optional.empty();
                }
                admitDue(now);
                taken = ready.poll(now);
                if (taken.isPresent()) {
                    states.put(taken.get().key(), State.RUNNING);
                    next = toWake(now);
                } else {
                    wait = delayed.left(now).orElse(IDLE_WAIT.toNanos());
                    waiting.add(gate, now + wait);
                }
            }
            if (taken.isPresent()) {
                next.ifPresent(Scheduler.Gate::open);
                metrics.taken(
                        Math.max(0, now - taken.get().since())); // it may have been added after the clock was read
                return Optional.of(taken.get().key());
            }
            await(gate, ticket, Duration.ofNanos(wait));
        }
    }

    /** Takes one key out of its turn, and tells whether it was ready. The caller must then call {@link #done}, whatever happens. */
    public boolean takeIfReady(K key) {
        long now = scheduler.nanoTime();
        Optional<ReadyKeys.Ready<K>> taken;
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            admitDue(now);
            taken = ready.remove(key);
            taken.ifPresent(_ -> states.put(key, State.RUNNING));
            woken = toWake(now);
        }
        woken.ifPresent(Scheduler.Gate::open);
        taken.ifPresent(found -> metrics.taken(Math.max(0, now - found.since())));
        return taken.isPresent();
    }

    private void await(Scheduler.Gate gate, long ticket, Duration wait) throws InterruptedException {
        try {
            gate.await(ticket, wait);
        } catch (InterruptedException e) {
            passOn(gate);
            throw e;
        }
        synchronized (this) {
            waiting.remove(gate);
        }
    }

    // An interrupted worker may have consumed a wake-up: pass it on to another one.
    private void passOn(Scheduler.Gate gate) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken;
        synchronized (this) {
            waiting.remove(gate);
            woken = toWake(now);
        }
        woken.ifPresent(Scheduler.Gate::open);
    }

    /** The worker to wake: one if a key is ready, or will be ready before any waiting worker checks the queue. */
    private Optional<Scheduler.Gate> toWake(long now) {
        if (!ready.isEmpty()) {
            return waiting.wakeOne();
        }
        var left = delayed.left(now);
        return left.isPresent() && !waiting.anyBy(now + left.getAsLong()) ? waiting.wakeOne() : Optional.empty();
    }

    private void admitDue(long now) {
        for (var due = delayed.poll(now); due.isPresent(); due = delayed.poll(now)) {
            boolean failsAgain = failures.getOrDefault(due.get(), 0) > PASSING_FAILURES;
            addNow(due.get(), now, State.RUNNING_AGAIN, failsAgain ? Priority.LOW : Priority.NORMAL);
        }
    }

    /** Returns a key after it was taken. */
    public void done(K key) {
        long now = scheduler.nanoTime();
        Optional<Scheduler.Gate> woken = Optional.empty();
        synchronized (this) {
            @Nullable State state = states.remove(key);
            boolean unlessFailing = state == State.RUNNING_PERHAPS_AGAIN && !retryPending(key);
            if (state == State.RUNNING_AGAIN || unlessFailing) {
                addNow(key, now, State.RUNNING_AGAIN, unlessFailing ? Priority.LOW : Priority.NORMAL);
                woken = toWake(now);
            }
        }
        woken.ifPresent(Scheduler.Gate::open);
    }

    /** Shuts the queue down: all present and future takes return empty, and adds are ignored. */
    public void shutDown() {
        List<Scheduler.Gate> all;
        synchronized (this) {
            shutDown = true;
            ready.clear();
            delayed.clear();
            all = waiting.wakeAll();
        }
        all.forEach(Scheduler.Gate::open);
    }

    /** The number of keys that wait for a worker. */
    public synchronized int depth(Priority priority) {
        return ready.size(priority);
    }

    /** The current place of a key. */
    public Place place(K key) {
        long now = scheduler.nanoTime();
        synchronized (this) {
            @Nullable State state = states.get(key);
            if (state == State.READY) {
                return new Place.Ready();
            }
            if (state != null) {
                return new Place.Running(state != State.RUNNING);
            }
            var left = delayed.left(key, now);
            return left.isPresent()
                    ? new Place.Delayed(Duration.ofNanos(Math.max(0, left.getAsLong())), failures.getOrDefault(key, 0))
                    : new Place.Nowhere();
        }
    }

    private boolean running(K key) {
        @Nullable State state = states.get(key);
        return state != null && state != State.READY;
    }

    private boolean retryPending(K key) {
        return failures.containsKey(key) && delayed.contains(key);
    }

    private void addNow(K key, long now, State whereRunning, Priority priority) {
        if (shutDown) {
            return;
        }
        metrics.added();
        @Nullable State state = states.get(key);
        if (state == null || state == State.READY) {
            states.put(key, State.READY);
            ready.put(key, priority, now);
        } else if (state != State.RUNNING_AGAIN) {
            states.put(key, whereRunning);
        }
    }

    /** The length of a delay as the queue counts it. */
    public static long toNanos(Duration delay) {
        return delay.isNegative() ? 0 : (delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY).toNanos();
    }
}
