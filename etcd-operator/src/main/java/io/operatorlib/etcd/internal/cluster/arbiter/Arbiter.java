package io.operatorlib.etcd.internal.cluster.arbiter;

import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.DROP_HISTORY;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.JOIN;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.RECONFIGURATION;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.REMOVAL;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.RESTART;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.SHUTDOWN;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.SILENT_REMOVAL;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.SILENT_RESTART;
import static io.operatorlib.etcd.internal.cluster.arbiter.Impact.STALL;

import io.operatorlib.etcd.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may disturb a member. It is a pure function of the proposals, the holds and the time.
 *
 * <p><b>Flow.</b> The proposals are taken in the order of their {@link Priority}. One is granted unless a hold {@link #blocks} it,
 * or it collides with one that was granted before.
 *
 * <p><b>Guarantees.</b> At most one {@linkplain Impact#isExclusive exclusive} proposal is granted, and nothing else is done to a
 * member that is being disturbed. A proposal that waits delays no other one, and gets the cause of its wait.
 *
 * <p><b>Limits.</b> It does not count votes. The planner does, and the action handlers do so again right before they act.
 */
public final class Arbiter {
    /** Why a change is proposed. The first has precedence. */
    public enum Priority {
        RESTORE,
        REPAIR,
        CORRUPTION,
        NO_SPACE,
        RESIZE,
        ROLLOUT,
        REQUEST,
        SPREADING,
        ROUTINE
    }

    private final List<Hold> holds;
    private final List<Proposal> granted = new ArrayList<>();
    private final IdentityHashMap<Proposal, Report> causes = new IdentityHashMap<>();

    /** Decides. Among proposals of one priority, the first has precedence. */
    public Arbiter(List<Contribution> contributions, Instant now) {
        this.holds = contributions.stream()
                .flatMap(one -> one.holds().stream())
                .filter(hold -> hold.deadline().map(now::isBefore).orElse(true))
                .sorted(Comparator.comparing(Hold::kind))
                .toList();
        var proposals = contributions.stream()
                .flatMap(one -> one.proposals().stream())
                .sorted(Comparator.comparing(Proposal::priority))
                .toList();
        for (var proposal : proposals) {
            findHold(proposal)
                    .or(() -> findCollision(proposal))
                    .ifPresentOrElse(cause -> causes.put(proposal, cause), () -> granted.add(proposal));
        }
    }

    /** Tells whether a proposal has to wait for a hold. */
    static boolean blocks(Hold.Kind hold, Priority priority, Impact impact) {
        // an alarm stops all writes and can fail the readiness probes, so its repair waits only for what could cost the
        // quorum
        boolean alarm = priority == Priority.CORRUPTION || priority == Priority.NO_SPACE;
        Set<Impact> blocked = switch (hold) {
            case LAST_COPY -> Set.of(SILENT_RESTART, RESTART, SHUTDOWN);
            case DEFRAGMENTATION ->
                Set.of(
                        SILENT_RESTART,
                        SILENT_REMOVAL,
                        JOIN,
                        RECONFIGURATION,
                        STALL,
                        RESTART,
                        REMOVAL,
                        DROP_HISTORY,
                        SHUTDOWN);
            case CORRUPTION ->
                priority == Priority.CORRUPTION
                        ? Set.of()
                        : Set.of(SILENT_REMOVAL, JOIN, RECONFIGURATION, STALL, RESTART, REMOVAL, DROP_HISTORY);
            case SUCCESSOR -> Set.of(SILENT_REMOVAL);
            case UNHEALTHY -> Set.of(RECONFIGURATION, STALL, RESTART, DROP_HISTORY);
            case NOT_READY -> alarm ? Set.of() : Set.of(STALL, RESTART, REMOVAL);
            case CHANGE -> Set.of(STALL, DROP_HISTORY);
            case COPY -> alarm ? Set.of() : Set.of(STALL);
            case UNCHECKED -> alarm ? Set.of() : Set.of(JOIN, RECONFIGURATION, STALL, RESTART, REMOVAL);
            case HASHING -> Set.of(STALL, RESTART);
            case UPLOAD -> Set.of(DROP_HISTORY, Impact.REPLACE_CLUSTER);
        };
        return blocked.contains(impact);
    }

    private Optional<Report> findHold(Proposal proposal) {
        return holds.stream()
                .filter(hold -> blocks(hold.kind(), proposal.priority(), proposal.impact()))
                .filter(hold ->
                        proposal.member().filter(hold.exempt()::contains).isEmpty())
                .map(Hold::cause)
                .findFirst();
    }

    private Optional<Report> findCollision(Proposal proposal) {
        return granted.stream()
                .filter(earlier ->
                        (earlier.impact().isExclusive() && proposal.impact().isExclusive())
                                || (earlier.impact() != Impact.NONE
                                        && earlier.member().isPresent()
                                        && earlier.member().equals(proposal.member())))
                .map(earlier ->
                        earlier.report().orElseGet(() -> Report.waiting(Reason.CHANGING, "another change comes first")))
                .findFirst();
    }

    /** The granted proposals, in the order of their priorities. */
    public List<Proposal> granted() {
        return List.copyOf(granted);
    }

    /** Tells whether a further hold of this kind would make a granted proposal wait. */
    public boolean wouldDelay(Hold.Kind hold) {
        return granted.stream().anyMatch(proposal -> blocks(hold, proposal.priority(), proposal.impact()));
    }

    /** What a proposal waits for; empty if it is granted. */
    public Optional<Report> findCause(Proposal proposal) {
        return Optional.ofNullable(causes.get(proposal));
    }

    /** When the next hold runs out. */
    public Optional<Instant> nextDeadline() {
        return holds.stream().flatMap(hold -> hold.deadline().stream()).min(Comparator.naturalOrder());
    }
}
