package io.operatorlib.internal.engine.polls;

import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.polls.ExternalStateTable.Slot;
import io.operatorlib.spi.Scheduler;
import org.jspecify.annotations.Nullable;

/** One poll, from its beginning until its thread ends. The lock of its {@link ExternalStateTable} guards the fields that are not volatile. */
final class Poll {
    /** What the last poll of the slot lets expect. The first poll, and the one after an edit, count as quick. */
    enum Outlook {
        /** The last poll has failed. */
        RETRY,
        /** The last poll has had to wait for its answer. */
        SLOW,
        QUICK
    }

    final Slot slot;

    /** The number of actions on the resource before the poll. */
    final long actions;

    final long began;

    final Outlook outlook;

    long deadline;
    boolean inputChanged;

    /** Whether the deadline has passed, so that the result does not count. */
    volatile boolean overdue;

    /** Whether the poll has got a place at the server of its listing. */
    volatile boolean entered;

    /** The fingerprint of the spec that the poll has seen. */
    volatile @Nullable Long spec;

    /** That of its {@linkplain io.operatorlib.internal.declarations.PollInput inputs}. */
    volatile @Nullable Object inputs;

    /** The bytes that the poll holds with its observation. */
    volatile long memory = ExtraMemory.OF_THREAD;

    /** What is shown in place of a failure. */
    volatile @Nullable Polled substitute;

    private volatile Scheduler.@Nullable Task task;

    Poll(Slot slot, long actions, long began, long deadline, Outlook outlook) {
        this.slot = slot;
        this.actions = actions;
        this.began = began;
        this.deadline = deadline;
        this.outlook = outlook;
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
