package io.operatorlib.etcd.internal.operator;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.operatorlib.Condition;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.takeback.DeletionProtection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code spec.deletionProtection}, {@code spec.upgradeBackup} and the source ranges of a load balancer when a spec omits them, for
 * example after a revert. No member shows these protections, so the bootstrap record notes them.
 *
 * <ol>
 *   <li>What the spec states applies. {@code false}, an empty name and the range {@code 0.0.0.0/0} end the protections.
 *   <li>Otherwise the notes apply. The finalizer counts as a note, because release 0.7.0 stored nothing else.
 * </ol>
 *
 * <p><b>Flow.</b> {@code kubectl replace} removes the field and the finalizer → the note is copied to the EtcdCluster, because the
 * choice of finalizers sees no other object → the finalizer returns.
 */
final class KeptFields {
    /** On the record, and on an EtcdCluster whose spec omits the field. */
    private static final String PROTECTION = EtcdCluster.GROUP + "/kept-deletion-protection";

    /** On the record: the name of the EtcdBackup. */
    private static final String BACKUP = EtcdCluster.GROUP + "/kept-upgrade-backup";

    /** On the record: the source ranges that the Service has had, separated by commas. */
    private static final String RANGES = EtcdCluster.GROUP + "/kept-source-ranges";

    private static final List<String> ALL_ADDRESSES = List.of("0.0.0.0/0", "::/0");

    private static final String CONDITION = "ProtectionKept";

    private KeptFields() {}

    /** Tells whether the resource itself shows that the cluster is protected from a deletion. */
    static boolean needsFinalizer(Resource<ClusterSpec, ClusterStatus> cluster) {
        return Objects.requireNonNullElse(cluster.spec().deletionProtection(), isMarked(cluster.meta()));
    }

    private static boolean isMarked(Meta cluster) {
        return cluster.finalizers().contains(DeletionProtection.FINALIZER)
                || cluster.annotations().containsKey(PROTECTION);
    }

    /** The observation with the omitted fields filled in. */
    static Observed<ClusterSpec, ClusterStatus> apply(Observed<ClusterSpec, ClusterStatus> written) {
        var spec = written.spec();
        var notes = BootstrapRecord.find(written).map(KeptFields::readNotes).orElse(Map.of());
        Boolean protection = spec.deletionProtection();
        if (protection == null && (isMarked(written.meta()) || notes.containsKey(PROTECTION))) {
            protection = true;
        }
        String backup = spec.statedUpgradeBackup() == null ? notes.get(BACKUP) : spec.statedUpgradeBackup();
        String ranges = notes.get(RANGES);
        var service = ranges != null && spec.service().omitsSourceRanges()
                ? spec.service().withSourceRanges(List.of(ranges.split(",", -1)))
                : spec.clientService();
        return written.withSpec(spec.withKept(protection, backup, service));
    }

    private static Map<String, String> readNotes(V1ConfigMap record) {
        return Ownership.meta(record.getMetadata()).annotations();
    }

    /**
     * The annotations of the record that have to change. A null value removes one.
     *
     * @param seen with the omitted fields filled in
     */
    static Map<String, String> findNotes(V1ConfigMap record, Observed<ClusterSpec, ClusterStatus> seen) {
        var spec = seen.spec();
        var present = readNotes(record);
        var changes = new TreeMap<String, String>();
        changes.put(PROTECTION, formatProtection(spec.isProtected()));
        changes.put(BACKUP, spec.upgradeBackup());
        var ranges = spec.service().loadBalancerSourceRanges();
        // a range that the API server refuses is not noted, so that its revert leads back
        if (ranges.equals(readSourceRanges(seen))) {
            changes.put(RANGES, ALL_ADDRESSES.containsAll(ranges) ? null : String.join(",", ranges));
        }
        changes.entrySet().removeIf(change -> Objects.equals(change.getValue(), present.get(change.getKey())));
        return changes;
    }

    private static List<String> readSourceRanges(Observed<?, ?> seen) {
        return seen.owned(V1Service.class, Addresses.clientService(seen.meta()))
                .map(V1Service::getSpec)
                .map(V1ServiceSpec::getLoadBalancerSourceRanges)
                .orElse(List.of());
    }

    private static @Nullable String formatProtection(boolean isProtected) {
        return isProtected ? "true" : null;
    }

    /**
     * Writes the annotation of the EtcdCluster before the steps of a plan, and reports the protections that the spec omits.
     *
     * @param written with the spec as the user wrote it
     * @param spec with the omitted fields filled in
     */
    static Plan<ClusterStatus> addMarkAndCondition(
            Observed<ClusterSpec, ClusterStatus> written, ClusterSpec spec, Plan<ClusterStatus> plan) {
        boolean keepsProtection = written.spec().deletionProtection() == null && spec.isProtected();
        String mark = formatProtection(keepsProtection);
        var none = Plan.<ClusterStatus>withoutStatus();
        var whole = Objects.equals(mark, written.meta().annotations().get(PROTECTION))
                ? plan
                : none.independently(none.patch(
                                Ownership.toObject(written.meta()),
                                Map.of("metadata", Map.of("annotations", Collections.singletonMap(PROTECTION, mark)))))
                        .and(plan);
        var parts = new ArrayList<String>();
        if (keepsProtection) {
            parts.add("the cluster is still protected from a deletion, also without spec.deletionProtection: only"
                    + " spec.deletionProtection: false ends that");
        }
        if (written.spec().statedUpgradeBackup() == null && spec.upgradeBackup() != null) {
            parts.add("an upgrade still waits for a snapshot by the EtcdBackup " + spec.upgradeBackup()
                    + ", also without spec.upgradeBackup: only spec.upgradeBackup: \"\" ends that");
        }
        if (written.spec().service().omitsSourceRanges() && !spec.service().omitsSourceRanges()) {
            parts.add("the load balancer still accepts only "
                    + String.join(", ", spec.service().loadBalancerSourceRanges())
                    + ": only spec.clientService.loadBalancerSourceRanges: [0.0.0.0/0] opens it to all addresses");
        }
        return parts.isEmpty() || plan.status() == null
                ? whole
                : whole.condition(Condition.of(CONDITION, true, "FieldOmitted", String.join("; ", parts)));
    }
}
