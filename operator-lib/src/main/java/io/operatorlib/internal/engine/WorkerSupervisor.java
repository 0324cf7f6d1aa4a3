package io.operatorlib.internal.engine;

import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredHandler;
import io.operatorlib.internal.engine.monitor.HangReporter;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;

/** Checks a controller's workers for deadlines and slow calls, and regularly searches for lost resources. */
final class WorkerSupervisor {
    /**
     * A resource is lost only through a defect, and found within two of these intervals. Each check reads the whole
     * cache.
     */
    static final Duration SEARCH = Duration.ofMinutes(1);

    private final Scheduler scheduler;
    private final Workers workers;
    private final HangReporter hangs;
    private final Runnable search;
    private final Duration shortestDeadline;
    private final Scheduler.Gate gate;
    private volatile boolean stopped;

    /**
     * A supervisor that has not started.
     *
     * @param shortestDeadline no attempt and no external action has a shorter deadline
     * @param search searches for lost resources, every {@link #SEARCH}
     */
    WorkerSupervisor(
            Scheduler scheduler, Workers workers, HangReporter hangs, Duration shortestDeadline, Runnable search) {
        this.scheduler = scheduler;
        this.workers = workers;
        this.hangs = hangs;
        this.search = search;
        this.shortestDeadline = shortestDeadline;
        this.gate = scheduler.gate();
    }

    /** The shortest deadline of a controller. */
    static Duration shortestDeadline(Declarations<?, ?> controller) {
        return controller.handlers().stream()
                .map(DeclaredHandler::deadline)
                .reduce(controller.deadline(), (a, b) -> a.compareTo(b) < 0 ? a : b);
    }

    /** Makes the supervisor check the workers now. */
    void wake() {
        gate.open();
    }

    void stop() {
        stopped = true;
        gate.open();
    }

    void run() {
        long nextSearch = scheduler.nanoTime() + SEARCH.toNanos();
        try {
            while (!stopped) {
                long ticket = gate.ticket();
                workers.check();
                hangs.reportOpen(workers.attempts());
                long now = scheduler.nanoTime();
                if (nextSearch - now <= 0) {
                    search.run();
                    nextSearch = now + SEARCH.toNanos();
                }
                // an attempt that begins during this wait cannot exceed its deadline before the wait ends
                Duration untilSearch = Duration.ofNanos(nextSearch - now);
                Duration atMost = untilSearch.compareTo(shortestDeadline) < 0 ? untilSearch : shortestDeadline;
                gate.await(ticket, workers.untilCheck(atMost));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
