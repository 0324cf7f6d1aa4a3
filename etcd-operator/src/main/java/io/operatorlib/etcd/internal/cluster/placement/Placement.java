package io.operatorlib.etcd.internal.cluster.placement;

import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.pods.JoinFlags;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The nodes and zones of a cluster's voting members.
 *
 * <p><b>Guarantees.</b> A proposed move leads to a node or zone with at least two members fewer, and a move between zones crowds
 * no node. So moves come to an end.
 *
 * <p><b>Limits.</b> Without the nodes, zones are known only where Kubernetes copies them to the labels of pods.
 */
public final class Placement {
    private final List<NodeView> nodes;
    private final Scheduling scheduling;
    private final int tolerated;
    private final Map<String, List<PodView>> byNode;
    private final Map<String, List<PodView>> byZone;

    /**
     * A node or a zone whose failure would cost the quorum.
     *
     * @param members that run there
     */
    public record Crowd(boolean zone, String name, List<PodView> members) {
        /** Pods of earlier releases stay, so that an upgrade of the operator moves no member by itself. */
        public List<PodView> movable() {
            return members.stream().filter(JoinFlags::areIn).toList();
        }
    }

    /**
     * A better place for one member of a crowd.
     *
     * @param nodes that the new member must avoid
     * @param zones that it must avoid
     * @param offers the nodes that might take it; empty if the nodes are not known
     */
    public record Proposal(Crowd crowd, List<String> nodes, List<String> zones, List<String> offers) {}

    /** @param nodes empty if the operator may not read them */
    public Placement(MemberInventory inventory, List<String> voters, Scheduling scheduling, List<NodeView> nodes) {
        this.nodes = nodes;
        this.scheduling = scheduling;
        this.tolerated = voters.size() - Quorum.of(voters.size());
        var pods = voters.stream()
                .flatMap(name -> Stream.ofNullable(inventory.pods().get(name)))
                .toList();
        this.byNode = grouped(pods, pod -> pod.health().node());
        this.byZone = grouped(pods, this::zone);
    }

    private static Map<String, List<PodView>> grouped(List<PodView> pods, Function<PodView, String> place) {
        var groups = new TreeMap<String, List<PodView>>();
        pods.forEach(pod ->
                groups.computeIfAbsent(place.apply(pod), _ -> new ArrayList<>()).add(pod));
        groups.remove("");
        return groups;
    }

    private String zone(PodView pod) {
        return nodes.stream()
                .filter(node -> node.name().equals(pod.health().node()))
                .map(NodeView::zone)
                .findFirst()
                .orElse(pod.labels().getOrDefault(NodeView.ZONE, ""));
    }

    /** The fullest node whose failure would cost the quorum, or else such a zone. */
    public Optional<Crowd> crowd() {
        return crowd(false, byNode).or(() -> hasZones() ? crowd(true, byZone) : Optional.empty());
    }

    private Optional<Crowd> crowd(boolean zone, Map<String, List<PodView>> groups) {
        return groups.entrySet().stream()
                .filter(group -> tolerated > 0 && group.getValue().size() > tolerated)
                .max(Comparator.comparing(group -> group.getValue().size()))
                .map(group -> new Crowd(zone, group.getKey(), group.getValue()));
    }

    /** Where there is only one zone, nobody expects a cluster to survive its failure. */
    private boolean hasZones() {
        return Stream.concat(
                                byZone.keySet().stream(),
                                nodes.stream()
                                        .filter(node -> node.isSelectedBy(scheduling))
                                        .map(NodeView::zone))
                        .filter(zone -> !zone.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }

    /** Tells whether the operator's own rules place the members. */
    public boolean isSpreadByOperator() {
        return scheduling.affinity() == null && scheduling.antiAffinity() != Scheduling.AntiAffinity.NONE;
    }

    /** Empty if there is no crowd, or no sign of a better place. */
    public Optional<Proposal> proposal() {
        return crowd().filter(crowd -> isSpreadByOperator() && !crowd.movable().isEmpty())
                .map(this::proposal)
                .filter(proposal ->
                        nodes.isEmpty() ? byNode.size() > 1 : !proposal.offers().isEmpty());
    }

    private Proposal proposal(Crowd crowd) {
        int noGain = crowd.members().size() - 1;
        var fullNodes = withAtLeast(byNode, crowd.zone() ? tolerated : noGain);
        var fullZones = crowd.zone() ? withAtLeast(byZone, noGain) : List.<String>of();
        var offers = nodes.stream()
                .filter(node -> node.mayTake(scheduling) && !fullNodes.contains(node.name()))
                .filter(node -> !crowd.zone() || !(node.zone().isEmpty() || fullZones.contains(node.zone())))
                .map(NodeView::name)
                .toList();
        return new Proposal(crowd, fullNodes, fullZones, offers);
    }

    private static List<String> withAtLeast(Map<String, List<PodView>> groups, int members) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().size() >= members)
                .map(Map.Entry::getKey)
                .toList();
    }
}
