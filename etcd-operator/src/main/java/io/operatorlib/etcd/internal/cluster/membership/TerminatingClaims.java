package io.operatorlib.etcd.internal.cluster.membership;

import io.operatorlib.Observed;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The voting members that run on a volume claim which somebody has deleted. Kubernetes keeps such a claim only as long as its pod
 * exists, so the deletion of that pod ends the member's copy of the data.
 *
 * @param voters the names of all voting members
 * @param members those whose claims are terminating, and whose pods are not
 */
public record TerminatingClaims(MemberInventory inventory, List<String> voters, List<String> members) {
    /** Time for a user who wants to get rid of a member to delete its pod, too. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    public static TerminatingClaims of(Observed<?, ?> seen, MemberInventory inventory) {
        var voters = seen.externalState(Membership.class)
                .known()
                .map(known -> known.voters().stream()
                        .map(voter -> Addresses.memberName(seen.meta(), voter.peerUrl()))
                        .sorted()
                        .toList())
                .or(() -> BootstrapRecord.find(seen).map(BootstrapRecord::read).map(BootstrapRecord::formed))
                .orElse(List.of());
        return new TerminatingClaims(
                inventory,
                voters,
                voters.stream().filter(inventory::runsOnTerminatingClaim).toList());
    }

    public boolean exist() {
        return !members.isEmpty();
    }

    /** Tells whether the other members are too few for a quorum. That includes the case that there is no other copy. */
    public boolean areIndispensable() {
        long others = voters.stream()
                .filter(name -> inventory.usesVolume(name) ? inventory.keptOnVolume(name) : inventory.stays(name))
                .map(name -> Optional.ofNullable(inventory.pods().get(name)))
                .filter(pod ->
                        pod.filter(any -> any.health().unreadySinceDataLoss()).isEmpty())
                .count();
        return exist() && others < Quorum.of(voters.size());
    }

    /** From when a new member joins to take the place of one of these; empty if there are none. */
    public Optional<Instant> moveAt() {
        return members.stream()
                .flatMap(name -> inventory.claimDeletedAt(name).stream())
                .min(Comparator.naturalOrder())
                .map(deleted -> deleted.plus(GRACE));
    }

    /**
     * The size that a cluster keeps while its hibernation waits for the moves. The spec no longer has that number, so the member
     * that makes the voters an even number counts as the one that has joined for a move.
     */
    public int sizeBeforeHibernation() {
        boolean hasJoined = voters.size() % 2 == 0 && members.size() < voters.size();
        return hasJoined ? voters.size() - 1 : voters.size();
    }
}
