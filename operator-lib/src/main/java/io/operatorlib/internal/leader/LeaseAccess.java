package io.operatorlib.internal.leader;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Whether an election gets anywhere. It does while this candidate can write the Lease, or sees another one hold it. Reading a
 * free Lease proves nothing: the write may be refused for ever.
 */
final class LeaseAccess {
    /** A shorter outage of the API server does not make the operator unready. */
    private static final Duration LONGEST_TROUBLE = Duration.ofSeconds(30);

    private boolean hasWorked;
    private String failure = "";
    private long failingSince;

    synchronized void worked() {
        hasWorked = true;
        failure = "";
    }

    synchronized void failed(String why, long now) {
        if (failure.isEmpty()) {
            failingSince = now;
        }
        failure = why;
    }

    /**
     * Why the election has never worked, or not for a long time; empty if it works.
     *
     * @param clock read only during failures, because a simulation allows no call of the scheduler in an awaited condition
     */
    synchronized Optional<String> problem(LongSupplier clock) {
        if (failure.isEmpty()) {
            return hasWorked ? Optional.empty() : Optional.of("it has no holder yet");
        }
        return hasWorked && clock.getAsLong() - failingSince < LONGEST_TROUBLE.toNanos()
                ? Optional.empty()
                : Optional.of(failure);
    }
}
