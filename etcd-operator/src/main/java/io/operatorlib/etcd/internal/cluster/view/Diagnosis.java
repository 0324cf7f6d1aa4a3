package io.operatorlib.etcd.internal.cluster.view;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.internal.cluster.membership.LostMembers;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.pods.PodStart;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why one member does not serve, with or without a quorum. It is output: no decision depends on it.
 *
 * @param message about the member, without its name
 */
public record Diagnosis(Cause cause, String message) {
    /** For so long after a pod has become ready, the last answer of etcd may be older than that. */
    public static final Duration NEXT_POLL = Duration.ofSeconds(5);

    private static final String CORDON = "node.kubernetes.io/unschedulable";
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    /** Keeps the message short while a whole node pool is cordoned. */
    private static final int MOST_NODES = 3;

    /** The causes; an earlier one explains more. */
    public enum Cause {
        CORRUPT("MemberCorrupt"),
        DATA_LOST("MemberDataLost"),
        NODE_UNREACHABLE("NodeUnreachable"),
        NODE_DRAINED("NodeDrained"),
        IMAGE("ImagePullFailed"),
        UNSCHEDULABLE("Unschedulable"),
        POD_FAILS("PodNotRunning"),
        UNREACHABLE("MemberUnreachable");

        private final String code;

        Cause(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }
    }

    /** Empty if the member serves, or is only starting or stopping. */
    public static Optional<Diagnosis> of(ClusterView view, String member) {
        if (view.corrupt().names().contains(member)) {
            return diagnose(
                    Cause.CORRUPT,
                    "its data differs from that of " + (view.corrupt().majority() ? "the majority" : "other members"));
        }
        var pod = view.inventory().pods().get(member);
        if (pod == null || pod.ended()) {
            return isRecorded(view, member) && !view.inventory().keptOnVolume(member)
                    ? diagnose(Cause.DATA_LOST, "its pod is gone, and no volume has its data")
                    : Optional.ofNullable(pod).flatMap(ended -> ofPod(view, ended));
        }
        return ofNode(view, pod).or(() -> ofPod(view, pod)).or(() -> ofSilence(view, pod));
    }

    private static boolean isRecorded(ClusterView view, String member) {
        return view.findMembership().isPresent()
                ? view.voters().stream().anyMatch(voter -> voter.name().equals(member))
                : view.hasFormed() && view.record().formed().contains(member);
    }

    private static Optional<Diagnosis> ofNode(ClusterView view, PodView pod) {
        String node = pod.health().node();
        if (pod.health().nodeAway()) {
            return diagnose(
                    Cause.NODE_UNREACHABLE, "its node " + node + " does not answer" + describeReplacement(view, pod));
        }
        if (pod.terminating() && pod.health().evicted()) {
            return diagnose(Cause.NODE_DRAINED, "its pod is being evicted from the node " + node);
        }
        if (pod.health().unschedulableSince() == null) {
            return Optional.empty();
        }
        String refusal = pod.trouble().orElse("no node takes its pod");
        String cordoned = findCordoned(view, pod);
        return cordoned.isEmpty()
                ? diagnose(Cause.UNSCHEDULABLE, refusal + describeReplacement(view, pod))
                : diagnose(
                        Cause.NODE_DRAINED,
                        "its pod waits for a node that is cordoned: after the drain, run kubectl uncordon " + cordoned
                                + describeReplacement(view, pod));
    }

    /** The cordoned nodes that the pod could use. During a rollout, its new settings are the likelier cause. */
    private static String findCordoned(ClusterView view, PodView pod) {
        if (!view.hasFormed() || view.rollout().isUnderWay() || !isRecorded(view, pod.name())) {
            return "";
        }
        var ofVolume = Optional.ofNullable(view.inventory().claims().get(pod.name()))
                .map(V1PersistentVolumeClaim::getMetadata)
                .map(V1ObjectMeta::getAnnotations)
                .map(annotations -> annotations.get(SELECTED_NODE));
        return view.nodes().stream()
                .filter(node -> node.taints().contains(CORDON))
                .map(NodeView::name)
                .filter(node -> ofVolume.map(node::equals).orElse(true))
                .sorted()
                .limit(MOST_NODES)
                .collect(Collectors.joining(" "));
    }

    private static String describeReplacement(ClusterView view, PodView pod) {
        return view.findMember(pod.name())
                .filter(member -> member.state().voter() && !view.spec().isPaused())
                .flatMap(member -> new LostMembers(view.inventory(), view.record(), view.membership())
                        .estimateLoss(member, view.members()))
                .map(time ->
                        ". Unless the member returns, it is replaced after " + time.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    private static Optional<Diagnosis> ofPod(ClusterView view, PodView pod) {
        return pod.health().unreadySinceDataLoss()
                ? diagnose(Cause.DATA_LOST, "its data directory has lost its content")
                : pod.findObstacle(view.now())
                        .map(why -> new Diagnosis(pod.health().lacksImage() ? Cause.IMAGE : Cause.POD_FAILS, why));
    }

    /** Only beside members that answer: without a quorum all are silent. */
    private static Optional<Diagnosis> ofSilence(ClusterView view, PodView pod) {
        if (view.findMember(pod.name())
                        .filter(member -> member.state() == MemberState.VOTER_SILENT)
                        .isEmpty()
                || isRestarting(view, pod)
                || view.requested().stalled().equals(Optional.of(pod.name()))) {
            return Optional.empty();
        }
        return diagnose(
                Cause.UNREACHABLE,
                pod.ready()
                        ? "its pod is ready, but does not answer the operator. That is usual while it hashes a large database."
                                + " Otherwise its node "
                                + pod.health().node()
                                + " may be down, which Kubernetes reports after about a minute. If it is not, check the NetworkPolicies"
                        : "etcd does not answer on the node " + pod.health().node() + ": see kubectl logs " + pod.name()
                                + ". It is replaced only on request");
    }

    /** Tells whether a member has just got a new pod or image, and nothing suggests that it will not serve. */
    public static boolean isRestarting(ClusterView view, PodView pod) {
        boolean starts = pod.awaitsRestart()
                || (pod.ready() && view.now().isBefore(pod.changedAt().plus(NEXT_POLL)))
                || (!pod.ready()
                        && (pod.health().starting() || pod.health().readyChangedAt() == null)
                        && (pod.restarts() == 0 || pod.health().restartedForImage()));
        return starts
                && !pod.health().nodeAway()
                && pod.trouble().isEmpty()
                && !pod.isUnreadyFor(PodStart.PATIENCE, view.now());
    }

    private static Optional<Diagnosis> diagnose(Cause cause, String message) {
        return Optional.of(new Diagnosis(cause, message));
    }
}
