package io.operatorlib.internal.engine;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.queue.WorkQueue;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The threads that take keys from the queue and reconcile them.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  take ─▶ {@link ReconcileAttempt} ─▶ done, take the next
 *             ├─ overdue: interrupted; when it ends, a new thread replaces it
 *             └─ abandoned: a new thread replaces it now; when it ends, its key is queued again
 * </pre>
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
 * <p>At most {@link #MOST_ABANDONED} hanging threads are replaced; from that number on {@link #healthy()} returns
 * false. Deadlines are enforced by {@link #check}, which {@link WorkerSupervisor} calls.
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
    private final Set<Worker> workers = new LinkedHashSet<>();
    private int started;
    private boolean stopping;

    /** Reconciles a key, and decides when it is reconciled again. */
    @FunctionalInterface
    interface Body {
        void run(ReconcileAttempt attempt) throws InterruptedException;
    }

    private static final class Worker {
        private Scheduler.@Nullable Task task;
        private @Nullable ReconcileAttempt attempt;
        private boolean replaced;
    }

    /**
     * Workers that have not started.
     *
     * @param late called when an attempt becomes overdue, and again when it is abandoned; it must return soon
     */
    Workers(
            Scheduler scheduler,
            String name,
            WorkQueue<ResourceKey> queue,
            Function<ResourceKey, ReconcileAttempt> begin,
            Body body,
            Consumer<ReconcileAttempt> late) {
        this.scheduler = scheduler;
        this.name = name;
        this.queue = queue;
        this.begin = begin;
        this.body = body;
        this.late = late;
    }

    void start(int number) {
        for (int i = 0; i < number; i++) {
            startOne();
        }
    }

    /** Begins to stop: workers that end are not replaced any more. */
    synchronized void stop() {
        stopping = true;
    }

    private void startOne() {
        var worker = new Worker();
        String thread;
        synchronized (this) {
            if (stopping) {
                return;
            }
            workers.add(worker);
            thread = "reconcile-" + name + "-" + started++;
        }
        Scheduler.Gate registered = scheduler.gate();
        var task = scheduler.fork(thread, () -> work(worker, registered));
        synchronized (this) {
            worker.task = task;
        }
        registered.open();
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
            var key = queue.take();
            while (key.isPresent() && serve(me, key.get())) {
                key = queue.take();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            boolean replace;
            synchronized (this) {
                workers.remove(me);
                replace = !me.replaced;
            }
            if (replace) {
                startOne();
            }
        }
    }

    /** Reconciles a key, and tells whether this worker may take another one. */
    private boolean serve(Worker me, ResourceKey key) throws InterruptedException {
        ReconcileAttempt attempt = begin.apply(key);
        synchronized (this) {
            me.attempt = attempt;
        }
        boolean backInQueue = false;
        try {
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
            queue.done(key);
        }
        return attempt.state() == ReconcileAttempt.State.ENDED;
    }

    /** Interrupts workers that have exceeded their deadline, and replaces those that do not end even then. */
    void check() {
        long now = scheduler.nanoTime();
        for (Worker worker : workers()) {
            ReconcileAttempt attempt = attempt(worker);
            if (attempt == null || !attempt.check(now)) {
                continue;
            }
            late.accept(attempt);
            if (attempt.state() == ReconcileAttempt.State.OVERDUE) {
                interrupt(worker);
            } else if (attempt.state() == ReconcileAttempt.State.ABANDONED && replaceable(worker)) {
                startOne();
            }
        }
    }

    private synchronized boolean replaceable(Worker worker) {
        worker.replaced = workers.contains(worker) && abandoned() <= MOST_ABANDONED;
        return worker.replaced;
    }

    /** The time until {@link #check} has something to do, if no further attempt begins. */
    Duration untilCheck(Duration atMost) {
        long now = scheduler.nanoTime();
        long left = attempts().stream()
                .mapToLong(attempt -> attempt.left(now))
                .min()
                .orElse(Long.MAX_VALUE);
        return Duration.ofNanos(Math.max(0, Math.min(left, atMost.toNanos())));
    }

    private synchronized List<Worker> workers() {
        return new ArrayList<>(workers);
    }

    private synchronized @Nullable ReconcileAttempt attempt(Worker worker) {
        return worker.attempt;
    }

    /** The running attempts. */
    synchronized List<ReconcileAttempt> attempts() {
        var attempts = new ArrayList<ReconcileAttempt>();
        for (Worker worker : workers) {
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

    boolean healthy() {
        return abandoned() < MOST_ABANDONED;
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
