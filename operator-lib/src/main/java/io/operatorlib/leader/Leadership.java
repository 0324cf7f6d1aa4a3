package io.operatorlib.leader;

import io.operatorlib.internal.leader.AlwaysLeader;
import io.operatorlib.internal.leader.FencedKubeApi;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * One term as the holder of a Lease. It begins when this process acquires the Lease, and ends for good when the Lease is
 * lost, released, or not renewed in time. Safe for use by many threads.
 *
 * <pre>{@code
 * database.promote(leadership.deadline(Duration.ofSeconds(5)));
 * }</pre>
 */
public interface Leadership {
    /** The number of the term: a later leadership has a greater one. Zero without an election. */
    long term();

    /** The identity of the holder, as in the Lease. */
    String holder();

    /**
     * When external writes must have ended, by the monotonic clock of the scheduler in nanoseconds. Each renewal extends
     * it. Empty without an election.
     */
    OptionalLong validUntil();

    /** The time that is left if the Lease is not renewed; zero when this leadership is over. */
    Duration remaining();

    /** Tells whether this process may write now. */
    default boolean leads() {
        return !remaining().isZero();
    }

    /**
     * The timeout for a write that begins now: the given time, or the remaining time of the leadership if that is shorter.
     *
     * @throws LeadershipLostException if nothing remains
     */
    default Duration deadline(Duration requested) {
        Duration left = remaining();
        if (left.isZero()) {
            throw new LeadershipLostException(holder() + " does not lead any more");
        }
        return left.compareTo(requested) < 0 ? left : requested;
    }

    /**
     * An API client that sends writes only while this leadership is valid, with the remaining time as their deadline. Later
     * writes throw {@link LeadershipLostException}. Reads are always sent.
     */
    default KubeApi fence(KubeApi api) {
        return new FencedKubeApi(api, this);
    }

    /** The leadership of a process without an election: always valid. */
    static Leadership uncontested() {
        return AlwaysLeader.INSTANCE;
    }
}
