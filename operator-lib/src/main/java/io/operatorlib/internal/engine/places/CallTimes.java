package io.operatorlib.internal.engine.places;

import java.time.Duration;

/** The times after which a call counts as waiting, and as hanging for good. */
public final class CallTimes {
    /** A usual reconcile or poll ends within this time. */
    public static final Duration SLOW = Duration.ofMillis(250);

    /**
     * For how long a call may ignore the interrupt at its deadline before it counts as a reason to restart the operator. JDBC and plain
     * sockets ignore interrupts, and end by their own timeouts. Without any timeout, Linux gives up a connection attempt after 127 seconds.
     */
    public static final Duration STUCK = Duration.ofMinutes(5);

    private CallTimes() {}
}
