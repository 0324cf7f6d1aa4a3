package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.JoinFlags;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Map;

/** Writes what etcd tells about the cluster to Kubernetes: to the bootstrap record, for the time when etcd does not answer, and to the pods. */
final class FormedRecord {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final V1ConfigMap map;
    private final BootstrapRecord record;
    private final Membership membership;

    private final MemberInventory inventory;
    private final ClusterView view;

    FormedRecord(ClusterView view) {
        this.view = view;
        this.seen = view.seen();
        this.map = view.map();
        this.record = view.record();
        this.membership = view.membership();
        this.inventory = view.inventory();
    }

    Plan<ClusterStatus> plan() {
        var plan = recordVersion(recordVoters(Plan.withoutStatus()), view.target());
        plan = new RefusedEdits(seen, record).release(plan, map);
        return labelPods(
                record.hibernating()
                        ? plan.patch(map, BootstrapRecord.removeAnnotation(BootstrapRecord.HIBERNATING))
                        : plan);
    }

    /** The client Service selects pods by this label, so that clients reach only voting members, and no corrupt one. */
    private Plan<ClusterStatus> labelPods(Plan<ClusterStatus> before) {
        var plan = inventory.restoreLabels(before);
        for (var member : view.members()) {
            var pod = inventory.pods().get(member.name());
            if (pod != null && !pod.terminating()) {
                boolean servesClients =
                        member.state().voter() && !view.corrupt().isOutvoted(member.name());
                var joined = buildJoinAnnotations(member, pod);
                boolean isAnnotated = pod.annotations().entrySet().containsAll(joined.entrySet());
                if (isAnnotated) {
                    plan = plan.label(pod.named(), Labels.ROLE, servesClients ? view.voterRole() : null);
                } else {
                    var metadata = Map.of("annotations", joined, "labels", Map.of(Labels.ROLE, view.voterRole()));
                    plan = plan.patch(pod.named(), Map.of("metadata", metadata));
                }
            }
        }
        return plan;
    }

    /** The annotations that keep a voting member from joining a second time; none before it has joined. */
    private Map<String, String> buildJoinAnnotations(Member member, PodView pod) {
        boolean started = membership
                .member(member.id())
                .filter(entry -> entry.started() && !entry.learner())
                .isPresent();
        return started && JoinFlags.areIn(pod)
                ? JoinFlags.joined(
                        pod.name(), inventory.template(pod.name(), record).peerUrl(seen.meta(), pod.name()))
                : Map.of();
    }

    /**
     * Records the names of the voting members. They prove that the cluster has formed, and tell how many members a quorum
     * needs.
     */
    private Plan<ClusterStatus> recordVoters(Plan<ClusterStatus> before) {
        var plan = before;
        var voters = membership.voters().stream()
                .map(voter -> Addresses.memberName(seen.meta(), voter.peerUrl()))
                .sorted()
                .toList();
        if (!record.hasFormed() && !voters.isEmpty()) {
            plan = plan.event("Formed", "the cluster has formed: " + String.join(", ", voters));
            if (record.restore().isPresent()) {
                plan = plan.event("Restored", "the cluster has the data of " + snapshot());
            }
        }
        return voters.equals(record.formed())
                ? plan
                : plan.patch(map, BootstrapRecord.annotate(BootstrapRecord.FORMED, String.join(" ", voters)));
    }

    private String snapshot() {
        return seen.owned(PodView.class).stream()
                .flatMap(pod -> pod.restored().stream())
                .findFirst()
                .orElse("a snapshot");
    }

    /** Records the cluster version. It decides which releases can join, also while etcd does not answer. */
    private Plan<ClusterStatus> recordVersion(Plan<ClusterStatus> plan, RolloutTarget target) {
        var minor = seen.externalState(ClusterVersion.class).known().map(ClusterVersion::minor);
        if (minor.isEmpty() || minor.equals(record.rollouts().minor())) {
            return plan;
        }
        boolean refusedBefore = !record.rollouts().known() && !target.isActive();
        return plan.patch(
                map,
                BootstrapRecord.clusterVersion(
                        minor.get(), refusedBefore ? new RefusedEdits(seen, record).holdAll() : Map.of()));
    }
}
