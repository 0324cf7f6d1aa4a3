package io.operatorlib.testing.internal.cores;

import com.google.common.base.Suppliers;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The one queue in which the runs of all checks of a scenario wait for a processor. A thread computes only during its {@link Turn}.
 *
 * <ol>
 *   <li>Without a budget, the earliest check gets a free processor, so results come in the order of the tests.
 *   <li>With a budget, the check gets it that has had the least time for its weight. So the short checks end, and the long ones
 *       share the rest.
 *   <li>If no run waits, a further check may begin.
 * </ol>
 */
public final class Cores {
    /** Longer than any run takes. */
    static final Duration LONG_WAIT = Duration.ofDays(1);

    private final Scheduler scheduler = new RealScheduler();
    private final Scheduler.Gate granted = scheduler.gate();
    private final int count;
    private final Optional<Duration> budget;
    private final BooleanSupplier beginCheck;
    private final Comparator<Turn> priority;
    private final Supplier<Long> firstRunAt = Suppliers.memoize(scheduler::nanoTime);
    private final List<Turn> waiting = new ArrayList<>();
    private int idle;
    private int shares;

    /**
     * @param budget the real time from the first run after which no further run begins
     * @param beginCheck requests a turn for a further check and returns true, if there is one. It must not wait
     */
    public Cores(int count, Optional<Duration> budget, BooleanSupplier beginCheck) {
        this.count = count;
        this.idle = count;
        this.budget = budget;
        this.beginCheck = beginCheck;
        this.priority = Comparator.comparingLong(
                        (Turn turn) -> budget.isPresent() ? turn.share.nanos / turn.share.weight : 0)
                .thenComparingInt(turn -> turn.share.rank);
    }

    /** All processors for one check, without a budget. */
    static Share forOneCheck() {
        return new Cores(Runtime.getRuntime().availableProcessors(), Optional.empty(), () -> false).addShare(1);
    }

    /** Adds a check after those so far. */
    public synchronized Share addShare(int weight) {
        return new Share(shares++, weight);
    }

    /** Gives the idle processors to the waiting turns, and to further checks. */
    public synchronized void dispatch() {
        while (idle > 0 && (!waiting.isEmpty() || beginCheck.getAsBoolean())) {
            Turn next = Collections.min(waiting, priority);
            waiting.remove(next);
            next.running = true;
            next.since = scheduler.nanoTime();
            idle--;
            granted.open();
        }
    }

    /** The part of one check. */
    public final class Share {
        private final int rank;
        private final int weight;
        private long nanos;
        private int leftOut;

        private Share(int rank, int weight) {
            this.rank = rank;
            this.weight = weight;
        }

        /** Joins the queue, and does not wait. */
        public Turn request() {
            var turn = new Turn(this);
            turn.enqueue();
            return turn;
        }

        int processors() {
            return count;
        }

        boolean hasBudget() {
            return budget.isPresent();
        }

        /** Whether a further run may begin. If not, it counts as left out. */
        boolean admitRun() {
            long began = firstRunAt.get();
            boolean spent = budget.filter(time -> scheduler.nanoTime() - began >= time.toNanos())
                    .isPresent();
            synchronized (Cores.this) {
                leftOut += spent ? 1 : 0;
            }
            return !spent;
        }

        /** The number of runs for which the budget had no time. */
        public int leftOut() {
            synchronized (Cores.this) {
                return leftOut;
            }
        }
    }

    /** The claim of one thread to a processor. */
    public final class Turn {
        private final Share share;
        private boolean running;
        private long since;

        private Turn(Share share) {
            this.share = share;
        }

        Share share() {
            return share;
        }

        /** Waits for a processor. */
        void await() {
            dispatch();
            try {
                for (long ticket = granted.ticket(); !isRunning(); ticket = granted.ticket()) {
                    var _ = granted.await(ticket, LONG_WAIT);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted during the runs", e);
            }
        }

        private boolean isRunning() {
            synchronized (Cores.this) {
                return running;
            }
        }

        /** Joins the queue again, and gives up the processor. */
        void enqueue() {
            synchronized (Cores.this) {
                release();
                waiting.add(this);
            }
        }

        /** Gives up the processor, or the place in the queue. */
        void end() {
            synchronized (Cores.this) {
                release();
                waiting.remove(this);
                dispatch();
            }
        }

        private void release() {
            if (running) {
                running = false;
                share.nanos += scheduler.nanoTime() - since;
                idle++;
            }
        }
    }
}
