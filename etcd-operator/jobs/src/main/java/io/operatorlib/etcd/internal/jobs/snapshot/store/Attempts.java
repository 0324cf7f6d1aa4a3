package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;

/** Counts the attempts at one request, and pauses between them. */
final class Attempts {
    /** For a store. After a longer failure, a new pod tries again. */
    static final int OF_STORE = 4;

    /** For the agent on the node, which needs some seconds to learn of a new pod. The pauses add up to six seconds. */
    static final int OF_AGENT = 6;

    static final int TOO_MANY = 429;
    static final int SERVER_ERROR = 500;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);

    private final int most;
    private int failed;

    Attempts(int most) {
        this.most = most;
    }

    /** Tells whether a request that got this HTTP status may succeed later. */
    static boolean isTransient(int status) {
        return status >= SERVER_ERROR || status == TOO_MANY;
    }

    /** Pauses after a failure, twice as long as before; false if that was the last attempt. */
    boolean awaitNext() {
        failed++;
        if (failed >= most) {
            return false;
        }
        Uninterruptibles.sleepUninterruptibly(FIRST_PAUSE.multipliedBy(1L << (failed - 1)));
        return true;
    }
}
