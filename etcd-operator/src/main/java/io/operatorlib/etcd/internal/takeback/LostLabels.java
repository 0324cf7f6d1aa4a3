package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts back the labels by which the operator finds the objects of a cluster.
 *
 * <p><b>Flow.</b> The {@link MissingObjects} are read → those that exist get their labels → the watches show them → the cluster goes
 * on. The record names the members, so they follow in the next reconcile if it was missing too.
 *
 * <p><b>Guarantees.</b> Nothing else is changed in between. An object is labelled only if its owner, its token or its other labels
 * prove that it belongs to the cluster.
 */
final class LostLabels {
    /** No watch reports the deletion of an object without its label. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private static final List<Class<?>> WATCHED =
            List.of(V1ConfigMap.class, IssuedSecret.class, V1PersistentVolumeClaim.class, PodView.class);

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final Optional<V1ConfigMap> map;
    private final Map<String, Repair> repairs = new TreeMap<>();

    /** @param labels empty if only the watch is behind */
    private record Repair(Part part, Map<String, String> labels) {}

    LostLabels(Observed<ClusterSpec, ClusterStatus> seen) {
        this.seen = seen;
        this.map = MissingObjects.findMap(seen);
        WATCHED.forEach(type -> MissingObjects.listSeen(seen, type).forEach(part -> check(part, true)));
        seen.lookedUp(V1ConfigMap.class).forEach(record -> check(Part.of(record), false));
        seen.lookedUp(V1Secret.class).forEach(secret -> check(Part.of(IssuedSecret.of(secret)), false));
        seen.lookedUp(V1PersistentVolumeClaim.class).forEach(claim -> check(Part.of(claim), false));
        seen.lookedUp(V1Pod.class).forEach(pod -> check(Part.of(PodView.of(pod)), false));
    }

    private void check(Part part, boolean watched) {
        // a pod is known by its owner, and a paused cluster's pods are left to the user
        boolean canWait = part.type() == Part.Type.POD
                && !seen.deleting()
                && (seen.spec().isPaused() || (watched && part.isOwn(seen)));
        if (canWait || (watched && !hasOwnName(part))) {
            return;
        }
        var labels = findLabels(part);
        labels.entrySet()
                .removeIf(label ->
                        Objects.equals(label.getValue(), part.meta().labels().get(label.getKey())));
        if ((!watched || !labels.isEmpty()) && belongs(part)) {
            repairs.put(part.type().name().toLowerCase(Locale.ROOT) + " " + part.name(), new Repair(part, labels));
        }
    }

    private boolean hasOwnName(Part part) {
        return part.type() == Part.Type.RECORD
                ? part.name().equals(BootstrapRecord.configMapName(seen.meta().name()))
                : isLabelledByName(part)
                        || (part.type() == Part.Type.SECRET
                                && SecretNames.shared(seen.meta()).contains(part.name()));
    }

    private boolean isLabelledByName(Part part) {
        String cluster = seen.meta().name();
        return MemberNames.isOf(cluster, part.name())
                || (part.type() == Part.Type.SECRET
                        && List.of(SecretNames.spare(seen.meta()), SecretNames.copies(cluster))
                                .contains(part.name()));
    }

    private boolean belongs(Part part) {
        if (part.type() == Part.Type.RECORD && !hasOwnName(part)) {
            return false;
        }
        if (Ownership.isOwn(part.meta(), seen)) {
            return true;
        }
        if (!part.lasts(seen) || Ownership.otherOwner(part.meta(), seen).isPresent()) {
            return false;
        }
        // a user's copy of a member's object has the labels of the original
        String original = part.meta().labels().getOrDefault(Labels.MEMBER, "");
        if (!original.equals(part.name()) && MemberNames.isOf(seen.meta().name(), original)) {
            return false;
        }
        return (!part.clusterUid().isEmpty()
                        && seen.meta().name().equals(part.meta().labels().get(Labels.CLUSTER)))
                || part.clusterUid().equals(seen.meta().uid())
                || (part.isOfMember()
                        && map.filter(record -> isRecorded(part, record)).isPresent());
    }

    private static boolean isRecorded(Part member, V1ConfigMap record) {
        String token = member.annotation(Annotations.TOKEN);
        var restore = ExcludedMembers.of(record);
        return token.equals(BootstrapRecord.read(record).token())
                || (!token.isEmpty()
                        && (restore.seed().equals(member.name())
                                || restore.replaced().contains(member.name())));
    }

    /** The labels without which an object is not recognized. */
    private Map<String, String> findLabels(Part part) {
        if (part.type() == Part.Type.POD
                && !part.annotation(Annotations.RESTORE).isEmpty()) {
            return new TreeMap<>(Map.of(Labels.MEMBER, part.name())); // no Service may select it yet
        }
        var labels = isLabelledByName(part) ? Labels.of(seen.meta(), part.name()) : Labels.of(seen.meta());
        if (part.isOfMember()) {
            labels.remove(Labels.APP);
        } else if (!labels.containsKey(Labels.MEMBER) && part.meta().labels().containsKey(Labels.MEMBER)) {
            labels.put(Labels.MEMBER, null); // the CA would count as the Secret of a former member
        }
        if (part.type() == Part.Type.CLAIM && !part.annotation(Labels.RETIRED).isEmpty()) {
            labels.put(Labels.RETIRED, part.annotation(Labels.RETIRED)); // or it would be deleted as a leftover
        }
        if (!Ownership.isOwn(part.meta(), seen)) {
            // only an adoption makes it the object of another EtcdCluster
            Stream.concat(Stream.of(part), map.map(Part::of).stream())
                    .map(Part::clusterUid)
                    .filter(uid -> !uid.isEmpty())
                    .findFirst()
                    .ifPresent(uid -> labels.put(Labels.CLUSTER_UID, uid));
        }
        return labels;
    }

    /** What has to happen first; empty if the watches show all objects that exist. */
    Optional<Plan<ClusterStatus>> plan() {
        if (repairs.isEmpty()) {
            return Optional.empty();
        }
        var plan = Plan.<ClusterStatus>withoutStatus().requeueAfter(LOOK_AGAIN);
        for (var repair : repairs.values()) {
            if (!repair.labels().isEmpty()) {
                plan = plan.patch(repair.part().named(), Map.of("metadata", Map.of("labels", repair.labels())));
            }
        }
        return Optional.of(plan.hasSteps() ? plan.warningEvent("LabelsRestored", describe()) : plan);
    }

    /** For people. */
    String describe() {
        String lost = repairs.entrySet().stream()
                .filter(entry -> !entry.getValue().labels().isEmpty())
                .map(entry -> entry.getKey() + " " + entry.getValue().labels().keySet())
                .collect(Collectors.joining(", "));
        return lost.isEmpty()
                ? "waiting until the operator's watches show " + String.join(", ", repairs.keySet())
                : "putting back labels that were removed or overwritten: " + lost;
    }
}
