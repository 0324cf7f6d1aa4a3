package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;

/** Ends a command in an orderly way when its time is over, or when the process is told to end. */
public final class Progress {
    private final String advice;
    private volatile boolean interrupted;
    private long end = Long.MAX_VALUE;
    private Duration limit = Duration.ZERO;

    /** For a limit that the user can raise. */
    public Progress() {
        this("allow more time, or look for what is slow");
    }

    /** @param advice what the user can do when the time is over */
    public Progress(String advice) {
        this.advice = advice;
    }

    public void limit(Duration atMost) {
        limit = atMost;
        end = System.nanoTime() + atMost.toNanos();
    }

    public void interrupt() {
        interrupted = true;
    }

    /** To be called between two pieces of data. */
    public void check() {
        if (interrupted) {
            throw new SnapshotException(
                    Reason.Interrupted, "the process was told to end before the command was finished");
        }
        remaining();
    }

    /** The time that is left, which is more than zero. */
    public Duration remaining() {
        long left = end - System.nanoTime();
        if (left <= 0) {
            throw timeout();
        }
        return Duration.ofNanos(left);
    }

    public SnapshotException timeout() {
        return new SnapshotException(Reason.Timeout, "not finished after " + limit.toSeconds() + " s; " + advice);
    }
}
