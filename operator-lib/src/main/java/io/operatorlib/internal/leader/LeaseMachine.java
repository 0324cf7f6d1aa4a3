package io.operatorlib.internal.leader;

import io.operatorlib.leader.LeaderElection;
import java.time.Instant;
import java.util.Optional;

/**
 * The state machine of one candidate in a leader election: what it knows about the Lease, and what it does next.
 * Immutable: each method returns the next state. All times are nanoseconds of the monotonic clock.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *              seen                    written
 *  UNKNOWN ────────────▶ WAITING ────────────────────▶ LEADING ──┐ renewed
 *                          ▲  ▲                         │    ▲────┘
 *                          │  └──── another's name ─────┤
 *                          └─ not renewed in time, released
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A held Lease is claimed only after the duration that it declares has passed on the local clock since its last
 *       observed change. No wall clock is used, so a wrong one can neither steal nor block a Lease.
 *   <li>A Lease without a holder or without a duration is claimed at once. So is a Lease that is held under the
 *       identity of this process, or of an earlier process in the same pod.
 *   <li>A leadership lasts for {@link LeaderElection#validity()} from the <em>beginning</em> of the request that
 *       acquired or renewed the Lease. That is shorter than the duration for which the other candidates wait.
 *   <li>A write without a reply changes nothing until a read shows whether it took effect. If it did, the leadership
 *       counts from the beginning of that write.
 *   <li>If a held Lease is deleted, the candidates wait for its duration as if it still existed.
 *   <li>The term of each acquisition is greater than all terms seen before.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>The speed of two clocks may differ by the ratio of the margin to the lease duration, which is one fifth. A
 * monotonic clock that stops while the machine is suspended breaks this assumption.
 *
 * @param me the identity of this candidate
 * @param unanswered the last write without a reply
 * @param highest the greatest term seen so far
 */
public record LeaseMachine(
        LeaderElection election, String me, Standing standing, Optional<Attempt> unanswered, long highest) {

    /** The standing of a candidate. */
    public sealed interface Standing {}

    /** The Lease has not been read yet, or not since a write was refused. */
    public record Unknown() implements Standing {}

    /**
     * Another candidate leads, or none.
     *
     * @param seen the Lease; {@link Lease#none} if it does not exist
     * @param free the time from which the Lease may be claimed
     */
    public record Waiting(Lease seen, long free) implements Standing {}

    /**
     * This candidate leads.
     *
     * @param mine the Lease as this candidate wrote it last
     * @param renewed the time when the request began that wrote it
     */
    public record Leading(Lease mine, long renewed) implements Standing {}

    /**
     * A write of the Lease.
     *
     * @param began the time when its request began
     * @param lookedFor whether the Lease has been read since the write
     */
    public record Attempt(Lease lease, long began, boolean lookedFor) {
        public Attempt(Lease lease, long began) {
            this(lease, began, false);
        }
    }

    /** What the candidate does next. */
    public sealed interface Decision {}

    /** Read the Lease. */
    public record Look() implements Decision {}

    /** Write the Lease: a waiting candidate claims it, the leader renews it. */
    public record Write(Lease lease) implements Decision {}

    /** Do nothing until this time, unless the Lease changes. */
    public record Rest(long until) implements Decision {}

    /** Stop leading: the Lease was not renewed in time. */
    public record Lapse() implements Decision {}

    /** The initial state of a candidate. */
    public static LeaseMachine begin(LeaderElection election, String me) {
        return new LeaseMachine(election, me, new Unknown(), Optional.empty(), 0);
    }

    /**
     * Decides what the candidate does now.
     *
     * @param wall the wall-clock time to write into the Lease
     */
    public Decision decide(long now, Instant wall) {
        if (standing instanceof Leading leading && now - validUntil(leading) >= 0) {
            return new Lapse();
        }
        if (unanswered.isPresent() && !unanswered.get().lookedFor()) {
            return new Look();
        }
        return switch (standing) {
            case Unknown _ -> new Look();
            case Waiting(var seen, var free) ->
                now - free >= 0 ? new Write(seen.acquired(me, election.duration(), highest + 1, wall)) : new Rest(free);
            case Leading leading -> {
                // 3/4 of the retry period: watching candidates need no extra GET
                long due = leading.renewed() + election.retry().toNanos() / 4 * 3;
                yield now - due >= 0
                        ? new Write(leading.mine().renewed(me, election.duration(), wall))
                        : new Rest(Math.min(due, validUntil(leading)));
            }
        };
    }

    /** The state after the Lease was read or a watch event arrived; {@link Lease#none} if the Lease does not exist. */
    public LeaseMachine seen(Lease lease, long now) {
        Standing next;
        Optional<Attempt> open = unanswered.map(attempt -> new Attempt(attempt.lease(), attempt.began(), true));
        if (unanswered.isPresent() && lease.sameSpec(unanswered.get().lease())) {
            next = new Leading(lease, unanswered.get().began());
            open = Optional.empty();
        } else {
            next = switch (standing) {
                case Leading leading -> stillLeading(leading, lease, now);
                case Waiting _, Unknown _ -> waiting(lease, now);
            };
        }
        return new LeaseMachine(election, me, next, open, Math.max(highest, lease.term()));
    }

    private Standing stillLeading(Leading leading, Lease lease, long now) {
        if (!lease.stored()) {
            return new Leading(leading.mine().fresh(), leading.renewed());
        }
        return lease.holder().equals(me) ? new Leading(lease, leading.renewed()) : waiting(lease, now);
    }

    private Waiting waiting(Lease lease, long now) {
        if (standing instanceof Waiting before) {
            boolean same = lease.stored()
                    ? lease.sameSpec(before.seen())
                    : !before.seen().stored() || before.seen().held();
            if (same) {
                return new Waiting(lease.stored() ? lease : before.seen().fresh(), before.free());
            }
        }
        boolean taken = lease.stored() && lease.held() && !ownOrEarlier(lease.holder());
        return new Waiting(lease, taken ? now + lease.duration().toNanos() : now);
    }

    /** Tells whether a holder is this candidate, or an earlier process in the same pod that has ended. */
    private boolean ownOrEarlier(String holder) {
        String place = election.identity() + "_";
        return holder.equals(me)
                || (election.exclusive() && holder.length() == me.length() && holder.startsWith(place));
    }

    /** The state after a successful write; the Lease is as the server stored it. */
    public LeaseMachine written(Lease stored, Attempt attempt) {
        return new LeaseMachine(
                election, me, new Leading(stored, attempt.began()), Optional.empty(), Math.max(highest, stored.term()));
    }

    /** The state after a write without a reply: the Lease has to be read to learn whether the write took effect. */
    public LeaseMachine unanswered(Attempt attempt) {
        return new LeaseMachine(election, me, standing, Optional.of(attempt), highest);
    }

    /** The state after the leadership has lapsed and its work has ended. */
    public LeaseMachine lapsed(long now) {
        Standing next = standing instanceof Leading leading ? new Waiting(leading.mine(), now) : standing;
        return new LeaseMachine(election, me, next, unanswered, highest);
    }

    /** The state after this candidate released the Lease. Other candidates may claim it first. */
    public LeaseMachine released(Lease stored, long now) {
        var next = new Waiting(stored, now + election.retry().toNanos());
        return new LeaseMachine(election, me, next, Optional.empty(), highest);
    }

    /** The Lease to write in order to release it; empty if this candidate does not hold it. */
    public Optional<Lease> release(Instant wall) {
        return switch (standing) {
            case Leading(var mine, var _) when mine.stored() -> Optional.of(mine.released(wall));
            case Waiting(var seen, var _)
            when seen.stored() && seen.holder().equals(me) -> Optional.of(seen.released(wall));
            case Leading _, Waiting _, Unknown _ -> Optional.empty();
        };
    }

    /** The last known holder of the Lease; empty if there is none. */
    public String holder() {
        return switch (standing) {
            case Waiting(var seen, var _) -> seen.holder();
            case Leading _ -> me;
            case Unknown _ -> "";
        };
    }

    /** Tells whether the Lease may be claimed, because no other candidate may write any more. */
    public boolean free(long now) {
        return standing instanceof Waiting waiting && now - waiting.free() >= 0;
    }

    /** The time until which this candidate may write; empty if it does not lead. */
    public Optional<Long> validUntil() {
        return standing instanceof Leading leading ? Optional.of(validUntil(leading)) : Optional.empty();
    }

    private long validUntil(Leading leading) {
        return leading.renewed() + election.validity().toNanos();
    }
}
