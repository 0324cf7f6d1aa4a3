package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.Diagnosis;
import io.operatorlib.etcd.internal.maintenance.DatabaseReport;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports each member with its node and its diagnosis. */
final class MemberReport {
    private final ClusterView view;
    private final Map<String, Membership.Member> listed = new HashMap<>();
    private final Set<String> names;
    private final Map<String, Diagnosis> diagnoses = new TreeMap<>();

    MemberReport(ClusterView view) {
        this.view = view;
        view.findMembership()
                .ifPresent(known -> known.members()
                        .forEach(member -> listed.put(Addresses.memberName(view.meta(), member.peerUrl()), member)));
        this.names = new TreeSet<>(view.inventory().names());
        names.addAll(listed.isEmpty() && view.hasFormed() ? view.record().formed() : listed.keySet());
        names.forEach(name -> Diagnosis.of(view, name).ifPresent(found -> diagnoses.put(name, found)));
    }

    List<ClusterStatus.MemberStatus> status(DatabaseReport database) {
        return names.stream().map(name -> describe(name, database)).toList();
    }

    private ClusterStatus.MemberStatus describe(String name, DatabaseReport database) {
        var entry = listed.get(name);
        String message = Optional.ofNullable(diagnoses.get(name))
                .map(Diagnosis::message)
                .or(() -> Optional.ofNullable(entry).flatMap(Alarms::describeOtherErrors))
                .orElse(null);
        String node = Optional.ofNullable(view.inventory().pods().get(name))
                .filter(PodView::bound)
                .map(pod -> pod.health().node())
                .orElse(null);
        if (entry == null) {
            return new ClusterStatus.MemberStatus(
                    name, null, listed.isEmpty() ? "Unknown" : "None", "Unknown", null, message, node, null);
        }
        var serving = entry.health() instanceof Membership.Serving health ? health : null;
        boolean lost = view.findMember(name)
                .filter(member ->
                        member.state() == MemberState.VOTER_LOST || member.state() == MemberState.LEARNER_LOST)
                .isPresent();
        return new ClusterStatus.MemberStatus(
                name,
                Long.toHexString(entry.id()),
                entry.learner() ? "Learner" : "Voter",
                lost ? "Lost" : serving == null ? "Silent" : "Serving",
                serving == null ? null : serving.version(),
                message,
                node,
                database.sizeOf(name, entry.id()));
    }

    /** What is left of a former member says nothing about the cluster. */
    private Stream<Map.Entry<String, Diagnosis>> ofPresentMembers() {
        return diagnoses.entrySet().stream()
                .filter(one -> listed.isEmpty()
                        ? !view.hasFormed() || view.record().formed().contains(one.getKey())
                        : listed.containsKey(one.getKey()));
    }

    /** The cause that explains most. */
    Optional<Diagnosis.Cause> findCause() {
        return ofPresentMembers().map(one -> one.getValue().cause()).min(Comparator.naturalOrder());
    }

    /** The members with one of these causes, each with its diagnosis; an empty text if there are none. */
    String describeAll(Set<Diagnosis.Cause> causes) {
        return ofPresentMembers()
                .filter(one -> causes.contains(one.getValue().cause()))
                .map(one -> one.getKey() + ": " + one.getValue().message())
                .collect(Collectors.joining("; "));
    }
}
