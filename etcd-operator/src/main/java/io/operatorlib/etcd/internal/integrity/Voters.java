package io.operatorlib.etcd.internal.integrity;

import io.operatorlib.Observed;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.CorruptionCheck;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The voting members of a cluster, by their names. Learners answer no request for a hash. */
record Voters(Membership membership, SortedMap<String, Membership.Member> byName) {
    /** Empty while etcd does not answer. */
    static Optional<Voters> of(Observed<ClusterSpec, ?> seen) {
        return seen.externalState(Membership.class).known().map(membership -> of(seen, membership));
    }

    static Voters of(Observed<ClusterSpec, ?> seen, Membership membership) {
        var byName = new TreeMap<String, Membership.Member>();
        membership.voters().forEach(voter -> byName.put(Addresses.memberName(seen.meta(), voter.peerUrl()), voter));
        return new Voters(membership, byName);
    }

    /**
     * Empty unless the members can be compared now. While one is silent, for example for its defragmentation, a hash would stall
     * another one. Releases of etcd have differed in what they hash.
     */
    static Optional<Voters> comparable(Observed<ClusterSpec, ?> seen) {
        if (seen.deleting()
                || seen.spec().isPaused()
                || !CorruptionCheck.of(seen.spec()).isEnabled()) {
            return Optional.empty();
        }
        return of(seen).filter(voters -> {
            var releases = voters.byName.values().stream()
                    .map(voter -> voter.health() instanceof Membership.Serving serving ? serving.version() : "")
                    .distinct()
                    .toList();
            return releases.size() == 1 && !releases.get(0).isEmpty();
        });
    }

    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    boolean alarmed() {
        return byName.values().stream().anyMatch(voter -> Alarms.of(voter).contains(Alarms.Type.CORRUPT));
    }

    /** Tells whether all alarms CORRUPT name members that have been removed. Those of etcd 3.5 may name none. */
    boolean alarmsNameFormerMembers() {
        return byName.values().stream()
                .flatMap(voter -> Alarms.named(voter, Alarms.Type.CORRUPT).stream())
                .allMatch(id -> id != 0 && membership.member(id).isEmpty());
    }
}
