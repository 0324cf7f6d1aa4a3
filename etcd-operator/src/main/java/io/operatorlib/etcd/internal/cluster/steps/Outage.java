package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.Diagnosis;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the pods show of a cluster that does not answer the operator. The readiness probe is a quorum read, so pods tell whether
 * there is a quorum, and since when there is none. Nothing has to be stored, and a slow operator raises no alarm.
 *
 * @param voters the names of the voting members
 * @param answering those that answer without a quorum
 */
record Outage(MemberInventory inventory, List<String> voters, Set<String> answering) {
    /** Longer than a few restarts of a container with their back-off, or than moving a pod to another node. */
    private static final Duration LONG = Duration.ofMinutes(2);

    /** While members start: attaching a volume, pulling an image and loading a large database can take minutes. */
    private static final Duration LONG_FOR_A_START = Duration.ofMinutes(10);

    private Stream<PodView> pods() {
        return voters.stream()
                .flatMap(name -> Stream.ofNullable(inventory.pods().get(name)));
    }

    /** Tells whether a majority of the members passes the readiness probe. */
    boolean seemsToServe() {
        return pods().filter(pod -> pod.ready() && !pod.terminating()).count() >= Quorum.of(voters.size());
    }

    /** When the quorum counts as lost, unless it returns; empty if nothing shows that there is none. */
    Optional<Instant> longAt() {
        if (pods().anyMatch(pod -> pod.ready() && !pod.terminating())) {
            return Optional.empty();
        }
        return pods().flatMap(pod -> downSince(pod).stream())
                .max(Comparator.naturalOrder())
                .map(since -> since.plus(mayStart() ? LONG_FOR_A_START : LONG));
    }

    private Optional<Instant> downSince(PodView pod) {
        if (pod.ready() && pod.endsAt() != null) {
            return Optional.of(pod.endsAt().minusSeconds(pod.graceSeconds()));
        }
        // a pod that waits for a node says nothing against a member that has been waiting for a quorum
        return Optional.ofNullable(pod.health().readyChangedAt())
                .or(() -> Optional.of(pod.madeAt())
                        .filter(_ -> answering.isEmpty() && !pod.phase().equals("Running")));
    }

    boolean isLong() {
        return longAt().filter(time -> !inventory.now().isBefore(time)).isPresent();
    }

    /** Tells whether there will be a quorum when the members have started. */
    private boolean mayStart() {
        var able = pods().filter(Outage::canRun).toList();
        return able.size() >= Quorum.of(voters.size())
                && able.stream().anyMatch(pod -> pod.health().starting());
    }

    static boolean canRun(PodView pod) {
        return pod.bound()
                && !pod.terminating()
                && !pod.ended()
                && !pod.health().nodeAway()
                && pod.trouble().isEmpty();
    }

    /** What is wrong with each member that does not answer. */
    String causes(ClusterView view) {
        String causes = voters.stream()
                .filter(name -> !answering.contains(name))
                .map(name -> name + ": "
                        + Diagnosis.of(view, name).map(Diagnosis::message).orElseGet(() -> describeState(name)))
                .collect(Collectors.joining("; "));
        return answering.size() >= Quorum.of(voters.size())
                ? "a majority of the members runs, and they do not reach each other: see the network, DNS and certificates"
                        + (causes.isEmpty() ? "" : "; " + causes)
                : causes;
    }

    private String describeState(String name) {
        var pod = inventory.pods().get(name);
        if (pod == null) {
            return "it has no pod";
        }
        if (pod.terminating()) {
            return "its pod is terminating on the node " + pod.health().node();
        }
        return pod.health().starting() ? "it has not been ready since its start" : "it does not answer";
    }
}
