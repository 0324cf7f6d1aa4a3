package io.operatorlib.etcd.internal.cluster.view;

import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * What maintenance needs of the members, although they match the spec.
 *
 * @param restarted the UIDs of the pods that have to be replaced by new ones
 * @param replaced the name of a member that has to be replaced by a new one
 * @param busy whether maintenance takes a member down, so that no other one may be evicted or moved
 * @param stalled the member that is out of service because it is being defragmented
 */
public record RequestedChanges(
        List<String> restarted, Optional<String> replaced, boolean busy, Optional<String> stalled) {
    /** With fewer, a silent member cannot be removed. */
    private static final int ENOUGH_VOTERS = 3;

    /** The same members. One that is to be replaced and does not answer counts as lost: it leaves before the new one joins. */
    List<Member> markLost(List<Member> members) {
        // the removal of a lost member waits for no hold, so the defragmentation is checked here
        boolean removable = !busy
                && members.stream().filter(member -> member.state().voter()).count() >= ENOUGH_VOTERS;
        return members.stream()
                .map(member -> removable
                                && member.state() == MemberState.VOTER_SILENT
                                && replaced.equals(Optional.of(member.name()))
                        ? new Member(member.name(), member.id(), MemberState.VOTER_LOST, member.leader())
                        : member)
                .toList();
    }
}
