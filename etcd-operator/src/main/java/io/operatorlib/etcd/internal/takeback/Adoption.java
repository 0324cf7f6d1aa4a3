package io.operatorlib.etcd.internal.takeback;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The writes by which an EtcdCluster adopts the parts of one etcd cluster. They change owners, labels and selectors, so no member
 * restarts.
 *
 * <p><b>Guarantees.</b> Each object is adopted with one write, in the version that was checked. The first write to the record, or
 * without one to a member, fixes the choice: after a crash, and for objects that arrive later, it follows from the cluster's own
 * objects.
 *
 * @param id etcd's cluster ID; empty before a new cluster, which adopts only Services, Secrets and the like
 * @param formerUids of the EtcdClusters that have run it before
 */
record Adoption(ClusterView view, String id, String token, Set<String> formerUids, ExcludedMembers excluded) {
    /** On the record: the UIDs from which it was last adopted, separated by spaces. */
    private static final String FORMER_UIDS = EtcdCluster.GROUP + "/former-uids";

    static Adoption ofNewCluster(ClusterView view) {
        return new Adoption(view, "", "", Set.of(), ExcludedMembers.NO_RESTORE);
    }

    /** The rest of an adoption that has begun with the record. */
    static Adoption ofOwn(ClusterView view) {
        var map = view.map();
        var record = view.record();
        var former = new TreeSet<>(List.of(Part.of(map).annotation(FORMER_UIDS).split(" ", -1)));
        return new Adoption(
                view, Long.toHexString(record.clusterId()), record.token(), former, ExcludedMembers.of(map));
    }

    static Adoption of(ClusterView view, EarlierCluster cluster) {
        return new Adoption(
                view,
                cluster.id(),
                cluster.token(),
                cluster.parts().map(Part::clusterUid).collect(Collectors.toCollection(TreeSet::new)),
                cluster.map()
                        .map(part -> ExcludedMembers.of((V1ConfigMap) part.named()))
                        .orElse(ExcludedMembers.NO_RESTORE));
    }

    /** @param strays the parts that are not the cluster's own */
    Plan<ClusterStatus> plan(List<Part> strays) {
        // retired claims before those of members: without a record, only the latter tell the former UIDs
        var parts = strays.stream()
                .filter(part -> part.isFree(view.seen()) && belongs(part))
                .sorted(Comparator.comparing(Part::type).thenComparing(this::isMember))
                .toList();
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var part : parts) {
            plan = part.adopted(plan, view.seen(), part.type() == Part.Type.RECORD ? ofRecord(part, parts) : Map.of());
        }
        return plan;
    }

    private boolean belongs(Part part) {
        if (part.type() == Part.Type.RECORD) {
            return Long.toHexString(
                            BootstrapRecord.read((V1ConfigMap) part.named()).clusterId())
                    .equals(id);
        }
        boolean related = !part.clusterUid().isEmpty() && formerUids.contains(part.clusterUid());
        if (!part.isOfMember()) {
            return related || part.lasts(view.seen());
        }
        if (id.isEmpty()) {
            return false;
        }
        if (part.isDeclined()) {
            return isMember(part);
        }
        boolean beside =
                part.isRetired() || excluded.contains(part.name(), part.meta().annotations());
        return isMember(part)
                || (related && beside)
                || part.name().equals(excluded.seed())
                // the client Service selects such a pod, so it has to be deleted if it is no member
                || part.clusterUid().equals(view.meta().uid());
    }

    private boolean isMember(Part part) {
        return !part.isOfFormerMember()
                && part.annotation(Annotations.CLUSTER_ID).equals(id)
                && part.annotation(Annotations.TOKEN).equals(token);
    }

    /** What the record says about objects whose UIDs and generations have changed. */
    private Map<String, String> ofRecord(Part map, List<Part> parts) {
        var record = BootstrapRecord.read((V1ConfigMap) map.named());
        var annotations = new TreeMap<String, String>();
        annotations.put(FORMER_UIDS, String.join(" ", formerUids).trim());
        if (record.isArmed()) {
            var pods = new TreeMap<>(record.armed());
            parts.stream()
                    .filter(part -> part.type() == Part.Type.POD)
                    .forEach(pod -> pods.replace(pod.name(), pod.meta().uid()));
            annotations.put(BootstrapRecord.ARMED, new Gson().toJson(pods));
        }
        if (record.rollouts().refusedGeneration().isPresent()) {
            annotations.put(BootstrapRecord.REFUSED, String.valueOf(view.meta().generation()));
        }
        return annotations;
    }
}
