package io.operatorlib.leader;

import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Leadership as a state that another thread acquires and releases: for a program that does in a thread of its own what
 * only the leader may do, for example a database that accepts writes.
 *
 * <p><b>Flow.</b> {@link #leadership} is present → {@link #acquire} → the leadership ends, and {@code changed} is called →
 * {@link #release} → the Lease is released, or another leadership follows.
 *
 * <p><b>Guarantees.</b> The Lease is not released while the latch is held. The latch cannot be acquired under a leadership
 * that has ended.
 *
 * <p><b>Limits.</b> One thread acquires and releases the latch. A Lease that expires does not wait for that thread: it
 * checks {@link Leadership#leads} before each write.
 */
public final class LeaderLatch implements LeaderTask {
    private static final Logger LOG = Loggers.get(LeaderLatch.class);

    /** Each change wakes the waiting thread; this limits how long it would sleep after a missed wake-up. */
    private static final Duration WAKE_UP_AT_LATEST = Duration.ofSeconds(5);

    private final Scheduler.Gate released;
    private final Runnable changed;
    private volatile @Nullable Leadership leadership;
    private volatile @Nullable Leadership held;

    /**
     * A latch for one {@link Elector}.
     *
     * @param changed called by another thread when a leadership has begun, and when it has ended
     */
    public LeaderLatch(Scheduler scheduler, Runnable changed) {
        this.released = scheduler.gate();
        this.changed = changed;
    }

    /** The current leadership, from its beginning until the elector asks for its end. */
    public Optional<Leadership> leadership() {
        return Optional.ofNullable(leadership);
    }

    /** The leadership under which the latch was acquired, even when it has ended; empty while the latch is not held. */
    public Optional<Leadership> held() {
        return Optional.ofNullable(held);
    }

    /**
     * Acquires the latch, unless it is held already.
     *
     * @return whether it is held now; false if that leadership has ended
     */
    @SuppressWarnings("ReferenceEquality") // the very leadership that was offered, whatever its class calls equal
    public boolean acquire(Leadership under) {
        if (held == null) {
            held = under;
            if (leadership != under) {
                // it ended meanwhile, and the thread that waits for the release may have missed it
                release();
            }
        }
        return held != null;
    }

    /** Releases the latch: everything that only the leader may do has ended. */
    public void release() {
        held = null;
        released.open();
    }

    @Override
    public void run(Leadership next) {
        LOG.debug("leadership offered term={}", next.term());
        leadership = next;
        changed.run();
        awaitInterrupt();
        leadership = null;
        changed.run();
        awaitRelease();
        LOG.debug("leadership given up term={}", next.term());
    }

    private void awaitInterrupt() {
        try {
            while (true) {
                released.await(released.ticket(), WAKE_UP_AT_LATEST);
            }
        } catch (InterruptedException _) {
            LOG.debug("the leadership is ending");
        }
    }

    private void awaitRelease() {
        while (held != null) {
            long ticket = released.ticket();
            try {
                if (held != null) {
                    released.await(ticket, WAKE_UP_AT_LATEST);
                }
            } catch (InterruptedException _) {
                LOG.debug("the latch is still held");
            }
        }
    }
}
