package io.operatorlib.internal.leader;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The duration that an administrator has chosen for the Lease of the operator's own election.
 *
 * <p>Replicas may differ in it, because a candidate waits for the duration that the holder has written into the Lease. A shard and the
 * operator without shards have no Lease in common, so {@link Precedence} keeps to the duration in their code.
 */
public final class LeaseSetting {
    public static final String VARIABLE = "OPERATORLIB_LEASE_SECONDS";

    /** With less, a pause of the JVM or one slow request would end the leadership. */
    private static final int LEAST_SECONDS = 5;

    /** More is likely to be milliseconds, and would leave a failed leader without a successor for hours. */
    private static final int MOST_SECONDS = 600;

    private LeaseSetting() {}

    /** The duration in {@link #VARIABLE}; empty if that is not set. */
    public static Optional<Duration> read(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "").strip();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        int seconds = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (seconds < LEAST_SECONDS || seconds > MOST_SECONDS) {
            throw new IllegalArgumentException(VARIABLE + " needs a number from " + LEAST_SECONDS + " to "
                    + MOST_SECONDS + ", not \"" + text + "\"");
        }
        return Optional.of(Duration.ofSeconds(seconds));
    }
}
