package io.operatorlib.leader;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.internal.leader.LeaseLoop;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A candidate in a leader election, which runs a {@link LeaderTask} while it holds the Lease. An operator makes its own
 * from {@code Operator.leaderElection(..)}; use this class in other programs, and for a second Lease.
 *
 * <pre>{@code
 * Elector elector = Elector.start(
 *         LeaderElection.lease("nightly-report"), OperatorEnvironment.detect(), leadership -> report());
 * }</pre>
 *
 * <p><b>Guarantees.</b> The task runs only while the Lease is held, once at a time, and the Lease is released only after
 * the task has ended. One lost, late or refused request does not end the leadership. The elector never ends the process.
 *
 * <p><b>Limits.</b> Whatever the task changes outside the process must go through {@link Leadership#fence}, or ask
 * {@link Leadership#deadline} first: a request that was sent without them cannot be recalled when the Lease expires.
 */
public final class Elector {
    private final LeaseLoop loop;

    private Elector(LeaseLoop loop) {
        this.loop = loop;
    }

    /** Starts to compete for the Lease, and returns at once. */
    public static Elector start(LeaderElection election, OperatorEnvironment environment, LeaderTask task) {
        return start(election, environment, task, () -> true);
    }

    /**
     * Starts to compete for the Lease, and returns at once.
     *
     * @param eligible whether this process could do the task now: one that could not does not claim the Lease, and
     *     releases it if it has it
     */
    public static Elector start(
            LeaderElection election, OperatorEnvironment environment, LeaderTask task, BooleanSupplier eligible) {
        var loop = new LeaseLoop(election, environment, task, eligible);
        loop.start();
        return new Elector(loop);
    }

    /**
     * Stops competing. The task is interrupted and gets the given time to end, while the Lease is still renewed; then the
     * Lease is released. If the task does not end in that time, its fence refuses all writes and the Lease expires.
     *
     * @return whether the task ended in that time
     */
    public boolean stop(Duration atMost) throws InterruptedException {
        return loop.stop(atMost);
    }

    /** Checks at once whether this process is still eligible; otherwise that happens whenever it reads the Lease. */
    public void recheckEligibility() {
        loop.reconsider();
    }

    /**
     * Waits until the task is complete, or {@link #stop} was called.
     *
     * @return whether that happened in the given time
     */
    public boolean await(Duration atMost) throws InterruptedException {
        return loop.await(atMost);
    }

    /** The state of the election as this candidate sees it. */
    public ElectionStatus status() {
        return loop.status();
    }

    /** Tells whether the elector works; false is a reason to restart the process. */
    public boolean healthy() {
        return loop.healthy();
    }
}
