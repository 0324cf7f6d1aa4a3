package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.placement.Placement;
import io.operatorlib.etcd.internal.cluster.placement.Relocation;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Spreads members again whose node or zone has too many of them.
 *
 * <p><b>Flow.</b> A cluster at rest has a {@link Placement.Proposal} → a {@link Relocation} is stored → the rollout adds a member
 * that avoids the full places, and removes the old one → the record is deleted. If no node takes the new member, or anything else
 * has to be done, the attempt is recorded as failed, and the new member is removed.
 *
 * <p><b>Guarantees.</b> The old member leaves only after the new one votes. A failed attempt touches no voting member, and the
 * pauses between attempts grow.
 */
final class Spreading {
    /** How long all pods must have been ready, so that a drain or a repair is over. */
    private static final Duration AT_REST = Duration.ofMinutes(1);

    /** For creating the pod, and again for finding its node. The scheduler also waits for volumes that are provisioned. */
    private static final Duration PLACING = Duration.ofMinutes(1);

    /** For the whole attempt: enough to copy the largest database. */
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private final ClusterView view;
    private final MemberInventory inventory;
    private final V1ConfigMap map;
    private final List<Member> members;
    private final List<Member> voters;
    private final int size;
    private final Optional<Relocation> last;
    private final Optional<Relocation> active;

    /** @param size the desired number of voting members; 0 while members must not be moved */
    Spreading(ClusterView view, int size) {
        this.view = view;
        this.inventory = view.inventory();
        this.map = view.map();
        this.members = view.members();
        this.voters = view.voters();
        this.size = size;
        this.last = Relocation.find(map);
        this.active = last.filter(this::goesOn);
    }

    /** The attempt that is under way. */
    Optional<Relocation> active() {
        return active;
    }

    private boolean goesOn(Relocation attempt) {
        boolean misplaced = newcomer(attempt)
                .filter(pod -> attempt.nodes().contains(pod.health().node()))
                .isPresent();
        return isVoter(attempt)
                && size > 0
                && (voters.size() == size || voters.size() == size + 1)
                && voters.stream()
                        .allMatch(voter ->
                                voter.state() == MemberState.VOTER_SERVING || voter.state() == MemberState.VOTER_SILENT)
                && !misplaced
                && inventory.now().isBefore(deadline(attempt));
    }

    private boolean isVoter(Relocation attempt) {
        return voters.stream().anyMatch(voter -> voter.name().equals(attempt.leaving()));
    }

    private Optional<PodView> newcomer(Relocation attempt) {
        return inventory.pods().values().stream()
                .filter(pod -> attempt.created(pod) && !pod.terminating())
                .findFirst();
    }

    private Instant deadline(Relocation attempt) {
        return newcomer(attempt)
                .map(pod -> Optional.ofNullable(pod.health().unschedulableSince())
                        .map(since -> since.plus(PLACING))
                        .orElse(attempt.began().plus(LONGEST)))
                .orElse(attempt.began().plus(PLACING));
    }

    /** The members, with the new one of a failed attempt as stale: its rule may keep it from ever running. */
    List<Member> members() {
        return members.stream()
                .map(member -> isLeftOver(member)
                        ? new Member(
                                member.name(),
                                member.id(),
                                member.state().learner() ? MemberState.LEARNER_STALE : MemberState.CANDIDATE_STALE,
                                false)
                        : member)
                .toList();
    }

    private boolean isLeftOver(Member member) {
        var pod = inventory.pods().get(member.name());
        return (member.state().learner() || member.state() == MemberState.CANDIDATE)
                && pod != null
                && pod.annotations().containsKey(Annotations.SPREADS)
                && active.filter(attempt -> attempt.created(pod)).isEmpty();
    }

    /** Records the end of an attempt. */
    Plan<ClusterStatus> recordEnd(Plan<ClusterStatus> plan) {
        if (active.isPresent()) {
            return plan.and(view.requeueAt(deadline(active.get())));
        }
        var ended = last.filter(attempt -> attempt.leaving() != null);
        if (ended.filter(this::isVoter).isPresent()) {
            return plan.patch(map, ended.get().failed().stored())
                    .event(
                            "SpreadingPostponed",
                            ended.get().leaving() + " stays: no other node has taken a new member in time, or another"
                                    + " change comes first");
        }
        return ended.filter(attempt -> !inventory.stays(Objects.requireNonNull(attempt.leaving())))
                        .isPresent()
                ? plan.patch(map, BootstrapRecord.removeAnnotation(Relocation.ANNOTATION))
                : plan;
    }

    /** Begins an attempt if one is due. The cluster has nothing else to do. */
    Plan<ClusterStatus> beginIfDue(Plan<ClusterStatus> plan, Placement placement) {
        if (size == 0 || last.filter(attempt -> attempt.leaving() != null).isPresent()) {
            return plan;
        }
        if (last.isPresent() && placement.crowd().isEmpty()) {
            return plan.patch(map, BootstrapRecord.removeAnnotation(Relocation.ANNOTATION));
        }
        var proposal = placement.proposal();
        var pods = voters.stream()
                .map(voter -> Objects.requireNonNull(inventory.pods().get(voter.name())))
                .toList();
        if (proposal.isEmpty() || !pods.stream().allMatch(PodView::ready)) {
            return plan;
        }
        var due = last.map(attempt -> attempt.retryAt(proposal.get())).orElse(Instant.EPOCH);
        for (var pod : pods) {
            var rested = Objects.requireNonNullElse(pod.health().readyChangedAt(), pod.madeAt())
                    .plus(AT_REST);
            due = rested.isAfter(due) ? rested : due;
        }
        if (due.isAfter(inventory.now())) {
            return plan.and(view.requeueAt(due));
        }
        var crowd = proposal.get().crowd();
        String leaving = crowd.movable().stream()
                .max(Comparator.comparing(PodView::madeAt))
                .orElseThrow()
                .name();
        return plan.patch(
                        map,
                        Relocation.of(proposal.get(), leaving, inventory.now(), last)
                                .stored())
                .event("Spreading", "replacing " + leaving + " by a member outside " + crowd.name());
    }

    /** A cluster stays ready while a member is moved, because it has all its voting members meanwhile. */
    Report describe(Report next) {
        boolean moves = last.filter(attempt ->
                        attempt.leaving() != null || newcomer(attempt).isPresent())
                .isPresent();
        boolean whole = size > 0
                && voters.size() >= size
                && voters.stream().allMatch(voter -> voter.state() == MemberState.VOTER_SERVING);
        return moves && whole && next.level() != Report.Level.BLOCKED
                ? Report.routine(Reason.SPREADING, "spreading the members: " + next.message())
                        .withSince(next.since())
                : next;
    }
}
