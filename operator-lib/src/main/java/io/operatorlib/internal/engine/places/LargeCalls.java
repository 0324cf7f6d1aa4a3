package io.operatorlib.internal.engine.places;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls that need much memory share a part of the heap. A call that does not fit now holds no thread, and asks again after
 * {@link #RECHECK}.
 *
 * <ol>
 *   <li>A <em>small</em> call always begins, and is not counted. The places and the {@link ExtraMemory} limit those.
 *   <li>No other call passes the first one that was refused, as long as that one keeps asking. Otherwise the largest might never begin.
 *   <li>A call begins if it fits beside the others, or if it is alone.
 * </ol>
 */
public final class LargeCalls {
    /** About the time that it takes to parse a large object. */
    public static final Duration RECHECK = Duration.ofMillis(250);

    /** A call that has not asked for so long is gone, or waits for a thread. */
    private static final Duration TURN_KEPT = Duration.ofSeconds(2);

    /** The usual workers and polls of a controller then take less than half of the heap. */
    private static final int SMALL_CALLS_IN_HEAP = 32;

    /** Reconciles and polls have a share each, so that polls that hang do not hold up an edit. */
    private static final int SHARES_IN_HEAP = 4;

    private final long small;
    private final long share;
    private long used;
    private @Nullable Object first;
    private long firstAsked;

    /** @param heap the most bytes that the JVM can have */
    public LargeCalls(long heap) {
        this.small = heap / SMALL_CALLS_IN_HEAP;
        this.share = heap / SHARES_IN_HEAP;
    }

    /**
     * Tells whether a call may begin. If so, it must {@link #end} with the same bytes.
     *
     * @param call equal each time that the call asks
     */
    public boolean tryBegin(Object call, long bytes, long now) {
        if (bytes <= small) {
            return true;
        }
        synchronized (this) {
            if (first != null && !first.equals(call) && now - firstAsked < TURN_KEPT.toNanos()) {
                return false;
            }
            if (used > 0 && used + bytes > share) {
                first = call;
                firstAsked = now;
                return false;
            }
            first = null;
            used += bytes;
            return true;
        }
    }

    public void end(long bytes) {
        if (bytes > small) {
            synchronized (this) {
                used -= bytes;
            }
        }
    }
}
