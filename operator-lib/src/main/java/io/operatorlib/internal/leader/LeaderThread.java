package io.operatorlib.internal.leader;

import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeaderTask;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import org.slf4j.Logger;

/** The thread that does the work of one leadership. */
final class LeaderThread {
    private static final Logger LOG = Loggers.get(LeaderThread.class);

    /** Work that has not ended this long after it was interrupted will probably never end. */
    private static final Duration HUNG = Duration.ofMinutes(1);

    /** Whether and how the work has ended. */
    enum End {
        AT_WORK,
        /** It was interrupted. */
        INTERRUPTED,
        FAILED,
        /** It returned by itself. */
        DONE
    }

    private final LeadershipTerm term;
    private final Scheduler scheduler;
    private final Scheduler.Gate gate;
    private final Scheduler.Task task;
    private volatile End end = End.AT_WORK;
    private volatile boolean stopping;
    private volatile long stoppedAt;

    /** @param gate opened when the work has ended */
    LeaderThread(LeadershipTerm term, LeaderTask work, Scheduler scheduler, Scheduler.Gate gate, String name) {
        this.term = term;
        this.scheduler = scheduler;
        this.gate = gate;
        this.task = scheduler.fork("lead-" + name, () -> work(work));
    }

    private void work(LeaderTask work) {
        End how = End.FAILED;
        try {
            work.run(term);
            how = stopping ? End.INTERRUPTED : End.DONE;
        } catch (InterruptedException _) {
            how = stopping ? End.INTERRUPTED : End.FAILED;
        } catch (Exception e) {
            LOG.error("the leader's work failed holder={} term={}", term.holder(), term.term(), e);
        } finally {
            end = how;
            gate.open();
        }
    }

    LeadershipTerm term() {
        return term;
    }

    End end() {
        return end;
    }

    boolean isStopping() {
        return stopping;
    }

    /** Interrupts the work. */
    void stop() {
        if (!stopping) {
            stoppedAt = scheduler.nanoTime();
            stopping = true;
        }
        task.interrupt();
    }

    /** Tells whether the work was interrupted long ago and has not ended. */
    boolean hung() {
        return end == End.AT_WORK && stopping && scheduler.nanoTime() - stoppedAt > HUNG.toNanos();
    }
}
