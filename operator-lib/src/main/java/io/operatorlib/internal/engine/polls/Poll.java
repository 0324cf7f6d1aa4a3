package io.operatorlib.internal.engine.polls;

import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.polls.ExternalStateTable.Slot;
import io.operatorlib.spi.Scheduler;
import org.jspecify.annotations.Nullable;

/** One poll, from its beginning until its thread ends. The lock of its {@link ExternalStateTable} guards the fields that are not volatile. */
final class Poll {
    final Slot slot;

    /** The number of actions on the resource before the poll. */
    final long actions;

    final long began;

    /** Whether the last poll of the slot has failed. */
    final boolean isRetry;

    long deadline;
    boolean inputChanged;

    /** Whether the deadline has passed, so that the result does not count. */
    volatile boolean overdue;

    /** The fingerprint of the spec that the poll has seen. */
    volatile @Nullable Long spec;

    /** What is shown in place of a failure. */
    volatile @Nullable Polled substitute;

    private volatile Scheduler.@Nullable Task task;

    Poll(Slot slot, long actions, long began, long deadline, boolean isRetry) {
        this.slot = slot;
        this.actions = actions;
        this.began = began;
        this.deadline = deadline;
        this.isRetry = isRetry;
    }

    void runsIn(Scheduler.Task thread) {
        task = thread;
    }

    void interrupt() {
        Scheduler.Task thread = task;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
