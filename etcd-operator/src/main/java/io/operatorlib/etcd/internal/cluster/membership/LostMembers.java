package io.operatorlib.etcd.internal.cluster.membership;

import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the silent members that have a pod and will not return in it: their directory has lost its content, their volume claim
 * was deleted, or no node has taken their pod for as long as a lost node is waited for.
 */
public record LostMembers(MemberInventory inventory, BootstrapRecord record, Membership membership) {
    /** The same members, with these as lost ones. */
    public List<Member> markLost(List<Member> members) {
        return members.stream()
                .map(member -> isLost(member, members)
                        ? new Member(
                                member.name(),
                                member.id(),
                                member.state().voter() ? MemberState.VOTER_LOST : MemberState.LEARNER_LOST,
                                member.leader())
                        : member)
                .toList();
    }

    /** The next time at which a pod has waited too long for a node. */
    public Optional<Instant> nextDeadline() {
        return inventory.pods().values().stream()
                .flatMap(pod -> deadline(pod).stream())
                .filter(inventory.now()::isBefore)
                .min(Comparator.naturalOrder());
    }

    /** The earliest time at which a member without a working node counts as lost; empty if it will not. */
    public Optional<Instant> estimateLoss(Member member, List<Member> members) {
        var pod = Objects.requireNonNull(inventory.pods().get(member.name()));
        var limit = Duration.ofSeconds(
                inventory.template(member.name(), record).schedule().nodeGoneAfter());
        if (pod.terminating()) {
            return Optional.of(pod.overdueAt(limit));
        }
        return pod.health().nodeAway()
                ? Optional.of(pod.changedAt().plus(limit))
                : deadline(pod).filter(_ -> runsElsewhere(member, members));
    }

    private boolean isLost(Member member, List<Member> members) {
        var pod = inventory.pods().get(member.name());
        boolean silent = member.state() == MemberState.VOTER_SILENT || member.state() == MemberState.LEARNER_STARTING;
        if (!silent || pod == null) {
            return false;
        }
        boolean claimDeleted = inventory.claims().containsKey(member.name()) && !inventory.keptOnVolume(member.name());
        // before its first start, a member has no data to lose. But the kubelet mounts no claim that was deleted
        if (membership.member(member.id()).filter(Membership.Member::started).isEmpty()) {
            return claimDeleted;
        }
        boolean stranded =
                deadline(pod).filter(time -> !inventory.now().isBefore(time)).isPresent();
        return pod.health().withoutData() || claimDeleted || (stranded && runsElsewhere(member, members));
    }

    private Optional<Instant> deadline(PodView pod) {
        return Optional.ofNullable(pod.health().unschedulableSince())
                .map(since -> since.plusSeconds(
                        inventory.template(pod.name(), record).schedule().nodeGoneAfter()));
    }

    /** Otherwise the settings may be the cause, and a new member would wait as well. */
    private boolean runsElsewhere(Member member, List<Member> members) {
        var template = inventory.template(member.name(), record);
        return members.stream()
                .anyMatch(other -> other.state() == MemberState.VOTER_SERVING
                        && MemberChange.between(template, inventory.template(other.name(), record))
                                == MemberChange.NONE);
    }
}
