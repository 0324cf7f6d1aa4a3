package io.operatorlib;

import java.time.Duration;

/**
 * The former name of {@link ActionContext}.
 *
 * @deprecated use {@link ActionContext}
 */
@Deprecated(since = "0.1.0")
@FunctionalInterface
public interface Permission {
    /** How long a write that begins now may take; see {@link ActionContext#remainingTime}. */
    Duration ask();

    /** The timeout for a write that begins now; see {@link ActionContext#timeout}. */
    default Duration within(Duration requested) {
        Duration left = ask();
        return left.compareTo(requested) < 0 ? left : requested;
    }
}
