package io.operatorlib.etcd.internal.cluster.earlier;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps release 0.6.0 from weakening a cluster after a rollback. It reads omitted fields as plain text, {@code emptyDir} and no
 * compaction, and would change the members accordingly.
 *
 * <p>That release changes no member while an edit of a field in {@link RefusedEdits#FIELDS} is unconfirmed, and it takes a field for
 * edited if the spec differs from the template in the record. So the record lists each omitted field that stands for a protection,
 * and its template has that protection. The old release still repairs such a cluster, and resumes its rollouts once the spec states
 * these fields.
 */
public final class RollbackGuard {
    private RollbackGuard() {}

    /**
     * The annotations of the record that have to change. A null value removes one.
     *
     * @param stated the spec as the user wrote it
     * @param seen with the effective spec
     */
    public static Map<String, String> findChanges(
            V1ConfigMap map, BootstrapRecord record, ClusterSpec stated, Observed<ClusterSpec, ?> seen) {
        var present = Ownership.meta(map.getMetadata()).annotations();
        var omitted = findOmitted(stated, seen.spec());
        if (omitted.isEmpty() && !present.containsKey(RefusedEdits.OMITTED)) {
            return Map.of();
        }
        var changes = new TreeMap<>(new RefusedEdits(seen, record).holdOmitted(omitted));
        var template = addProtections(record.template(), omitted, seen.spec());
        if (record.hasFormed() && !template.equals(record.template())) {
            changes.putAll(BootstrapRecord.replaceTemplate(map, template));
        }
        changes.entrySet().removeIf(change -> Objects.equals(change.getValue(), present.get(change.getKey())));
        return Collections.unmodifiableMap(changes);
    }

    private static Set<String> findOmitted(ClusterSpec stated, ClusterSpec effective) {
        var fields = new TreeSet<String>();
        if (!stated.statesTls() && effective.statesTls()) {
            fields.add(RefusedEdits.TLS);
        }
        if (!stated.statesStorage() && effective.statesStorage()) {
            fields.add(RefusedEdits.STORAGE);
        }
        if (!stated.statesCompaction() && effective.statesCompaction()) {
            fields.add(RefusedEdits.OPTIONS);
        }
        return fields;
    }

    /** Adds what the members have got after their bootstrap. The peer URLs stay plain, because the recorded IDs follow from them. */
    private static MemberTemplate addProtections(MemberTemplate recorded, Set<String> omitted, ClusterSpec effective) {
        var members = MemberTemplate.of(effective, Optional.empty());
        var template = recorded;
        var tls = members.tls();
        if (omitted.contains(RefusedEdits.TLS) && template.tls() == null && tls != null) {
            template = template.with(new MemberTls(
                    tls.clients(), TlsSpec.Clients.OPTIONAL, tls.secrets(), null, tls.requireClientCertificate()));
        }
        if (omitted.contains(RefusedEdits.STORAGE) && template.persistent() == null) {
            template = template.storedIn(members.storage());
        }
        return omitted.contains(RefusedEdits.OPTIONS) && !template.compacts()
                ? template.withOptions(members.options())
                : template;
    }
}
