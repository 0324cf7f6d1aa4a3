package io.operatorlib.internal.engine;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.places.CallTimes;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.places.FreshKeys;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.places.WaitingCall;
import io.operatorlib.internal.queue.WorkQueue;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The threads that take keys from the queue and reconcile them.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  take ─▶ {@link ReconcileAttempt} ─▶ done, take the next
 *             ├─ waiting, while no worker is idle: an extra thread reconciles one of the {@link FreshKeys}, and ends
 *             ├─ overdue: interrupted; when it ends, a new thread replaces it
 *             └─ abandoned: a new thread replaces it now; when it ends, its key is queued again
 * </pre>
 *
 * <p>A waiting reconcile keeps its place, so a slow server gets no more calls from the backlog than a quick one. Only one that writes to an external system
 * gives its place to a new worker, because that system limits its own writes. There are no extra threads if the
 * {@link PlaceRules} are a hard limit.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A worker holds its key until the attempt has really ended, even if the worker is abandoned: a key is never
 *       reconciled twice at the same time.
 *   <li>A worker that was interrupted or has died takes no other key, so that a late interrupt cannot hit another
 *       reconcile.
 *   <li>The configured number of workers takes keys, as long as no more than {@link #MOST_ABANDONED} hang.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>At most {@link #MOST_ABANDONED} hanging threads are replaced. When that many are stuck,
 * {@link #healthy()} returns false. Deadlines are enforced by {@link #check}, which {@link WorkerSupervisor} calls.
 */
final class Workers {
    /**
     * Each hanging reconcile holds a thread and its memory forever. So many are no problem of single resources any
     * more.
     */
    static final int MOST_ABANDONED = 16;

    /** One wait of a new worker for the thread that has forked it; it is repeated. */
    private static final Duration REGISTRATION_WAIT = Duration.ofSeconds(30);

    private final Scheduler scheduler;
    private final String name;
    private final WorkQueue<ResourceKey> queue;
    private final Function<ResourceKey, ReconcileAttempt> begin;
    private final Body body;
    private final Consumer<ReconcileAttempt> late;
    private final PlaceRules rules;
    private final FreshKeys fresh;
    private final Calls calls;
    private final Runnable checkSoon;
    private final Set<Worker> workers = new LinkedHashSet<>();

    /** The workers that have a place. The others are extra threads or have been replaced, and end with their attempt. */
    private final Set<Worker> placed = new LinkedHashSet<>();

    /** Whether the next {@link #check} comes in time for the first reconcile that begins to wait. */
    private boolean checksForWaiting;

    private int started;
    private boolean stopping;

    /** Reconciles a key, and decides when it is reconciled again. */
    @FunctionalInterface
    interface Body {
        void run(ReconcileAttempt attempt) throws InterruptedException;
    }

    /** What is known of the reconcile of a key. */
    interface Calls {
        /** The memory that it holds, in bytes. */
        long estimateMemory(ResourceKey key);

        /** Tells whether it has one of the places of an external system, which limits its own writes. */
        boolean writesToSystem(ResourceKey key);
    }

    private static final class Worker {
        private Scheduler.@Nullable Task task;
        private @Nullable ReconcileAttempt attempt;
        /** The one key of an extra thread. */
        private @Nullable ResourceKey only;
        /** The {@link ExtraMemory} of an extra thread, or of a worker that has left its place. */
        private long reserved;

        private boolean stuck;
    }

    /**
     * Workers that have not started.
     *
     * @param late called when an attempt becomes overdue, and again when it is abandoned; it must return soon
     * @param checkSoon called when {@link #untilCheck} has become shorter
     */
    Workers(
            Scheduler scheduler,
            String name,
            WorkQueue<ResourceKey> queue,
            Function<ResourceKey, ReconcileAttempt> begin,
            Body body,
            Consumer<ReconcileAttempt> late,
            PlaceRules rules,
            FreshKeys fresh,
            Calls calls,
            Runnable checkSoon) {
        this.scheduler = scheduler;
        this.name = name;
        this.queue = queue;
        this.begin = begin;
        this.body = body;
        this.late = late;
        this.rules = rules;
        this.fresh = fresh;
        this.calls = calls;
        this.checkSoon = checkSoon;
    }

    void start() {
        for (int i = 0; i < rules.places(); i++) {
            startOne();
        }
    }

    /** Begins to stop: workers that end are not replaced any more. */
    synchronized void stop() {
        stopping = true;
    }

    private void startOne() {
        var _ = start(new Worker());
    }

    /** Returns false if the workers are stopping. */
    private boolean start(Worker worker) {
        String thread;
        synchronized (this) {
            if (stopping) {
                return false;
            }
            workers.add(worker);
            if (worker.only == null) {
                placed.add(worker);
            }
            thread = "reconcile-" + name + "-" + started++;
        }
        Scheduler.Gate registered = scheduler.gate();
        var task = scheduler.fork(thread, () -> work(worker, registered));
        synchronized (this) {
            worker.task = task;
        }
        registered.open();
        return true;
    }

    private synchronized Scheduler.@Nullable Task task(Worker worker) {
        return worker.task;
    }

    private void work(Worker me, Scheduler.Gate registered) {
        try {
            // until its task is known, a stop would not wait for this thread, and a deadline could not interrupt it
            for (long ticket = registered.ticket(); task(me) == null; ticket = registered.ticket()) {
                registered.await(ticket, REGISTRATION_WAIT);
            }
            var key = me.only == null ? queue.take() : Optional.of(me.only).filter(_ -> !isStopping());
            while (key.isPresent() && serve(me, key.get())) {
                key = queue.take();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            boolean replace;
            synchronized (this) {
                workers.remove(me);
                replace = placed.remove(me);
            }
            if (replace) {
                startOne();
            } else if (me.reserved > 0) {
                rules.extras().orElseThrow().release(me.reserved);
                checkSoon.run(); // the next key of a healthy burst need not wait
            }
        }
    }

    /** Reconciles a key, and tells whether this worker may take another one. */
    private boolean serve(Worker me, ResourceKey key) throws InterruptedException {
        fresh.begin(key);
        ReconcileAttempt attempt = begin.apply(key);
        boolean wasLastIdle;
        synchronized (this) {
            me.attempt = attempt;
            wasLastIdle = !checksForWaiting && needsPlace();
            checksForWaiting |= wasLastIdle;
        }
        boolean backInQueue = false;
        try {
            if (wasLastIdle) {
                checkSoon.run();
            }
            body.run(attempt);
            backInQueue = true;
        } finally {
            boolean inTime = attempt.end();
            synchronized (this) {
                if (inTime) {
                    me.attempt = null;
                }
            }
            if (!backInQueue) {
                queue.retry(key);
            }
            if (me.only != null) {
                fresh.endExtra(key);
            }
            queue.done(key);
        }
        return attempt.state() == ReconcileAttempt.State.ENDED && hasPlace(me);
    }

    /** A stop that has begun before the task of an extra thread was known does not wait for that thread. */
    private synchronized boolean isStopping() {
        return stopping;
    }

    private synchronized boolean hasPlace(Worker worker) {
        return placed.contains(worker);
    }

    /** Enforces the deadlines, and starts an extra thread if one is needed. */
    void check() {
        long now = scheduler.nanoTime();
        for (Worker worker : workers()) {
            ReconcileAttempt attempt = attempt(worker);
            if (attempt != null) {
                enforceDeadline(worker, attempt, now);
            }
        }
        if (needsExtra(now)) {
            ExtraMemory memory = rules.extras().orElseThrow();
            if (!replaceWriters(memory, now)) {
                startExtra(memory, now);
            }
        }
    }

    /** Takes the places from the reconciles that wait for an external system, and tells whether there was one. */
    private boolean replaceWriters(ExtraMemory memory, long now) {
        boolean replaced = false;
        for (Worker worker : workers()) {
            ReconcileAttempt attempt = attempt(worker);
            if (attempt != null
                    && isWaiting(attempt, now)
                    && calls.writesToSystem(attempt.key())
                    && takePlace(worker, attempt, memory, calls.estimateMemory(attempt.key()))) {
                startOne();
                replaced = true;
            }
        }
        return replaced;
    }

    /** A worker that has ended this attempt meanwhile may be waiting for its next key, and keeps its place. */
    private synchronized boolean takePlace(Worker worker, ReconcileAttempt attempt, ExtraMemory memory, long bytes) {
        if (!attempt.equals(worker.attempt) || !placed.contains(worker) || !memory.reserve(bytes)) {
            return false;
        }
        worker.reserved = bytes;
        return placed.remove(worker);
    }

    /** Reconciles that take a little longer end and begin in turn, so they seldom wait all at once. */
    private synchronized boolean needsExtra(long now) {
        return needsPlace() && attemptsOf(placed).stream().anyMatch(attempt -> isWaiting(attempt, now));
    }

    private void startExtra(ExtraMemory memory, long now) {
        Set<String> busy =
                attempts().stream().map(attempt -> attempt.key().namespace()).collect(Collectors.toSet());
        for (ResourceKey key : fresh.listCandidates(busy, now)) {
            var worker = new Worker();
            worker.only = key;
            worker.reserved = calls.estimateMemory(key);
            if (memory.reserveForFreshKey(worker.reserved)) {
                if (queue.takeIfReady(key)) {
                    fresh.beginExtra(key, now);
                    if (start(worker)) {
                        return;
                    }
                }
                memory.release(worker.reserved);
            }
        }
    }

    /** Interrupts a worker that has exceeded its deadline, and replaces one that does not end even then. */
    private void enforceDeadline(Worker worker, ReconcileAttempt attempt, long now) {
        if (attempt.check(now)) {
            late.accept(attempt);
            if (attempt.state() == ReconcileAttempt.State.OVERDUE) {
                interrupt(worker);
            } else if (attempt.state() == ReconcileAttempt.State.ABANDONED && takePlaceOfAbandoned(worker)) {
                startOne();
            }
        }
        if (attempt.isAbandonedFor(CallTimes.STUCK, now)) {
            synchronized (this) {
                worker.stuck = true;
            }
        }
    }

    private synchronized boolean takePlaceOfAbandoned(Worker worker) {
        return abandoned() <= MOST_ABANDONED && placed.remove(worker);
    }

    /** Tells whether no worker is idle, and an extra thread could help. */
    private synchronized boolean needsPlace() {
        return rules.extras().isPresent() && placed.stream().allMatch(worker -> worker.attempt != null);
    }

    private static boolean isWaiting(@Nullable ReconcileAttempt attempt, long now) {
        return attempt != null && now - attempt.began() >= CallTimes.SLOW.toNanos();
    }

    /** The time until {@link #check} has something to do, if no further attempt begins. */
    Duration untilCheck(Duration atMost) {
        long now = scheduler.nanoTime();
        long left = attempts().stream().mapToLong(attempt -> attempt.left(now)).reduce(untilWaiting(now), Math::min);
        return Duration.ofNanos(Math.max(0, Math.min(left, atMost.toNanos())));
    }

    /** Nothing tells when a key becomes fresh, so the workers are checked again and again while one of them waits. */
    private synchronized long untilWaiting(long now) {
        checksForWaiting = needsPlace();
        if (!checksForWaiting) {
            return Long.MAX_VALUE;
        }
        return CallTimes.SLOW.toNanos()
                - attemptsOf(placed).stream()
                        .filter(attempt -> !isWaiting(attempt, now))
                        .mapToLong(attempt -> now - attempt.began())
                        .max()
                        .orElse(0);
    }

    private synchronized List<Worker> workers() {
        return new ArrayList<>(workers);
    }

    private synchronized @Nullable ReconcileAttempt attempt(Worker worker) {
        return worker.attempt;
    }

    /** The running attempts. */
    synchronized List<ReconcileAttempt> attempts() {
        return attemptsOf(workers);
    }

    /** The number of attempts that keep another one from beginning. */
    synchronized int countBusy() {
        return (int) workers.stream()
                .filter(worker -> worker.reserved == 0 && worker.attempt != null)
                .count();
    }

    /** The attempts that are waiting, with or without a place. */
    List<WaitingCall> listWaiting() {
        long now = scheduler.nanoTime();
        return attempts().stream()
                .filter(attempt -> isWaiting(attempt, now))
                .map(attempt -> new WaitingCall(
                        attempt.key(),
                        "the reconcile, now at \"" + attempt.step() + "\",",
                        Duration.ofNanos(now - attempt.began())))
                .toList();
    }

    private static List<ReconcileAttempt> attemptsOf(Set<Worker> some) {
        var attempts = new ArrayList<ReconcileAttempt>();
        for (Worker worker : some) {
            ReconcileAttempt attempt = worker.attempt;
            if (attempt != null) {
                attempts.add(attempt);
            }
        }
        return attempts;
    }

    /** The number of hanging attempts. */
    long abandoned() {
        return attempts().stream()
                .filter(attempt -> attempt.state() == ReconcileAttempt.State.ABANDONED)
                .count();
    }

    synchronized boolean healthy() {
        return workers.stream().filter(worker -> worker.stuck).count() < MOST_ABANDONED;
    }

    /** The threads that end after a stop. Hanging ones are left out, because they have not reacted to an interrupt. */
    synchronized List<Scheduler.Task> tasks() {
        var tasks = new ArrayList<Scheduler.Task>();
        for (Worker worker : workers) {
            ReconcileAttempt attempt = worker.attempt;
            Scheduler.Task task = worker.task;
            if (task != null && (attempt == null || attempt.state() != ReconcileAttempt.State.ABANDONED)) {
                tasks.add(task);
            }
        }
        return tasks;
    }

    private void interrupt(Worker worker) {
        Scheduler.Task task = task(worker);
        if (task != null) {
            task.interrupt();
        }
    }
}
