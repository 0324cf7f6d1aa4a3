package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Continues the etcd cluster of an earlier EtcdCluster of the same name: one that was deleted and has left objects, or one of which
 * this is a copy from a backup of the namespace.
 *
 * <p><b>Flow.</b> The first line that applies decides:
 * <ol>
 *   <li>objects have {@link LostLabels}: put them back
 *   <li>the cluster has a record or members of its own: adopt what belongs to them
 *   <li>the user has said to start anew: delete the earlier record, pods and keys, and keep the volumes as {@link DeclinedClaims}
 *   <li>there is no earlier data, and none is expected: bootstrap as always
 *   <li>one {@link EarlierCluster} is evidently meant, and the spec is no {@link Weakening} of it: wait a moment for missing parts, then begin its {@link Adoption}
 *   <li>otherwise change nothing, and list the {@link Choices}
 * </ol>
 *
 * <p><b>Limits.</b> The proof rests on what the operator has written to the objects. The content of volumes is proven afterwards:
 * only members that report the recorded cluster ID count as serving.
 */
public final class TakeBack {
    /** How long after the last object the others of a restored namespace are awaited. Later ones are still adopted. */
    private static final Duration LATE_OBJECTS = Duration.ofMinutes(1);

    /** The same where nothing but volumes is expected. */
    private static final Duration LATE_RECORD = Duration.ofSeconds(5);

    private final ClusterView view;
    private final ClusterSpec stated;
    private final List<Part> strays;

    /** The cluster ID that the EtcdCluster has brought along; empty if it is new. */
    private final String expected;

    private TakeBack(ClusterView view, ClusterSpec stated) {
        this.view = view;
        this.stated = stated;
        this.strays = Part.all(view.seen()).stream()
                .filter(part -> !part.isOwn(view.seen()))
                .toList();
        this.expected = ClusterNote.findId(view.meta());
    }

    /** Adds watches for the objects that a cluster would own, which share the caches of the owned ones, and reads missing ones. */
    public static Controller<ClusterSpec, ClusterStatus> watchedBy(Controller<ClusterSpec, ClusterStatus> clusters) {
        var controller = clusters;
        for (var selection : clusters.owned()) {
            controller = Part.CLASSES.contains(selection.seenAs()) ? watch(controller, selection) : controller;
        }
        return controller
                .looksUp(V1ConfigMap.class, MissingObjects::findRecord)
                .looksUp(V1Secret.class, MissingObjects::findSecrets)
                .looksUp(V1PersistentVolumeClaim.class, MissingObjects::findClaims)
                .looksUp(V1Pod.class, MissingObjects::findPods);
    }

    private static <K extends KubernetesObject, V> Controller<ClusterSpec, ClusterStatus> watch(
            Controller<ClusterSpec, ClusterStatus> controller, Selection<K, V> selection) {
        return controller.watches(selection, (V object) -> Part.clusterOf(object));
    }

    /**
     * What has to happen before anything else; empty if the cluster goes its usual way.
     *
     * @param stated the spec as the user wrote it. That of the view has the defaults of a new cluster until the adoption begins
     */
    public static Optional<Contribution> of(ClusterView view, ClusterSpec stated) {
        var labels = new LostLabels(view.seen());
        return labels.plan()
                .map(plan -> Contribution.waiting(plan, Reason.TAKING_BACK, labels.describe()))
                .or(() -> view.spec().isPaused() ? Optional.empty() : new TakeBack(view, stated).next());
    }

    private String annotation(String key) {
        return view.meta().annotations().getOrDefault(key, "");
    }

    private Optional<Contribution> next() {
        var inventory = view.inventory();
        if (view.findRecord().isPresent()) {
            return strays.isEmpty() ? Optional.empty() : adopt(Adoption.ofOwn(view));
        }
        var found = EarlierCluster.among(strays);
        var member = Stream.<Object>concat(inventory.claims().values().stream(), inventory.pods().values().stream())
                .map(Part::of)
                .findFirst();
        if (member.isPresent()) {
            String id = member.get().annotation(Annotations.CLUSTER_ID);
            return adopt(Adoption.of(
                    view, withId(found, id).orElse(new EarlierCluster(id, Optional.empty(), List.of(member.get())))));
        }
        // after a deletion that orphans, the cache may still show this EtcdCluster: its objects are no earlier ones
        var own = found.stream()
                .filter(cluster -> cluster.parts()
                        .anyMatch(part -> part.clusterUid().equals(view.meta().uid())))
                .findFirst();
        if (own.isPresent()) {
            return adopt(Adoption.of(view, own.get()));
        }
        var named = withId(found, annotation(Choices.TAKE_BACK));
        var earlier = findCandidates(found, named);
        var retired = strays.stream()
                .filter(part -> part.isOfFormerMember() && part.mayHaveData() && part.lasts(view.seen()))
                .map(Part::name)
                .toList();
        if (annotation(Choices.START_ANEW).equals(view.meta().uid()) || restoresFrom(earlier, retired)) {
            return anew();
        }
        if (earlier.isEmpty() && retired.isEmpty() && expected.isEmpty()) {
            return adopt(Adoption.ofNewCluster(view));
        }
        var choices = new Choices(view, stated, earlier, retired, expected);
        return named.filter(cluster -> cluster.obstacle(view.seen()).isEmpty())
                .flatMap(this::begin)
                .or(() -> choices.evident()
                        .flatMap(cluster -> awaitMissingParts(cluster).or(() -> begin(cluster))))
                .or(() -> Optional.of(Contribution.blocked(Reason.EARLIER_DATA, choices.advice())));
    }

    /** A declined cluster does not compete with the one that has replaced it. */
    private List<EarlierCluster> findCandidates(List<EarlierCluster> found, Optional<EarlierCluster> named) {
        Predicate<EarlierCluster> meant =
                cluster -> cluster.id().equals(expected) || named.equals(Optional.of(cluster));
        var left = found.stream()
                .filter(meant.or(cluster -> cluster.parts().anyMatch(part -> part.lasts(view.seen()))))
                .toList();
        var undeclined = left.stream()
                .filter(meant.or(cluster -> cluster.findDeclinedAt().isEmpty()))
                .toList();
        return undeclined.isEmpty() ? left : undeclined;
    }

    private static Optional<EarlierCluster> withId(List<EarlierCluster> clusters, String id) {
        return clusters.stream().filter(cluster -> cluster.id().equals(id)).findFirst();
    }

    /** Tells whether a new EtcdCluster names a volume of the only earlier cluster as the source of its data. */
    private boolean restoresFrom(List<EarlierCluster> earlier, List<String> retired) {
        return Optional.ofNullable(view.spec().restoreFrom())
                .map(RestoreSource::volume)
                .map(SnapshotVolume::claimName)
                .filter(claim -> expected.isEmpty()
                        && (earlier.isEmpty()
                                ? retired.contains(claim)
                                : earlier.stream()
                                        .allMatch(cluster ->
                                                cluster.names(Part.Type.CLAIM).contains(claim))))
                .isPresent();
    }

    private Optional<Contribution> anew() {
        var plan = DeclinedClaims.plan(view);
        for (var part : strays) {
            boolean inTheWay = part.type() == Part.Type.RECORD
                    && part.isFree(view.seen())
                    && !part.meta().deleting();
            boolean unwanted = part.type() == Part.Type.SECRET && part.isFree(view.seen()) && isKeyToDiscard(part);
            plan = inTheWay || unwanted ? plan.delete(part.named()) : plan;
        }
        for (var pod : view.seen().watched(PodView.class)) {
            var part = Part.of(pod);
            plan = strays.contains(part) && part.isFree(view.seen()) ? Disruption.deleteIdlePod(plan, view, pod) : plan;
        }
        return plan.hasSteps()
                ? Optional.of(Contribution.waiting(
                        plan,
                        Reason.TAKING_BACK,
                        "deleting the pods of the earlier cluster; its volumes are kept as retired"))
                : adopt(Adoption.ofNewCluster(view));
    }

    /** Clients of the earlier data must not get into an empty cluster of that name. The operator's password opens the kept volumes. */
    private boolean isKeyToDiscard(Part secret) {
        return annotation(Choices.START_ANEW).equals(view.meta().uid())
                && !secret.name().equals(SecretNames.operatorUser(view.meta()));
    }

    private Optional<Contribution> begin(EarlierCluster cluster) {
        var adoption = Adoption.of(view, cluster);
        // the cluster needs the name of the record, whose members are not the chosen ones
        var other = strays.stream()
                .filter(part -> part.type() == Part.Type.RECORD && cluster.map().isEmpty() && part.isFree(view.seen()))
                .map(part -> Plan.<ClusterStatus>withoutStatus().delete(part.named()))
                .findFirst()
                .orElseGet(Plan::withoutStatus);
        return adopt(adoption)
                .map(next -> Contribution.of(other.event("TakenBack", "took back " + cluster.describe()))
                        .and(next));
    }

    private Optional<Contribution> adopt(Adoption adoption) {
        var plan = adoption.plan(strays);
        return plan.hasSteps()
                ? Optional.of(Contribution.waiting(
                        plan, Reason.TAKING_BACK, "adopting the objects of an earlier EtcdCluster of this name"))
                : Optional.empty();
    }

    /** Without the wait, the operator would replace a member or a CA that is about to arrive. */
    private Optional<Contribution> awaitMissingParts(EarlierCluster cluster) {
        var missing =
                new TreeSet<>(cluster.record().map(BootstrapRecord::formed).orElse(List.of()));
        cluster.withData().forEach(missing::remove);
        if (cluster.map().isEmpty()) {
            missing.add(BootstrapRecord.configMapName(view.meta().name()));
        }
        if (cluster.template().hasIssuedCertificate()
                && strays.stream().noneMatch(part -> part.name().equals(SecretNames.authority(view.meta())))) {
            missing.add(SecretNames.authority(view.meta()));
        }
        boolean onlyRetained = cluster.map().isEmpty()
                && expected.isEmpty()
                && cluster.withData().size()
                        >= Objects.requireNonNullElse(view.spec().size(), 0);
        var patience = onlyRetained ? LATE_RECORD : LATE_OBJECTS;
        var quiet = Stream.concat(Stream.of(view.meta()), strays.stream().map(Part::meta))
                .flatMap(meta -> Stream.ofNullable(meta.creationTimestamp()))
                .max(Comparator.naturalOrder())
                .map(last -> Duration.between(last, view.now()))
                .orElse(patience);
        if (missing.isEmpty() || quiet.abs().compareTo(patience) >= 0) { // a clock may be wrong in both directions
            return Optional.empty();
        }
        return Optional.of(Contribution.waiting(
                Plan.<ClusterStatus>withoutStatus().requeueAfter(patience.minus(quiet)),
                Reason.TAKING_BACK,
                "taking back " + cluster.describe() + " when " + String.join(", ", missing)
                        + " has arrived, or no object has for " + patience.toSeconds() + " seconds"));
    }
}
