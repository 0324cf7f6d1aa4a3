package io.operatorlib.etcd.internal.cluster.earlier;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The edits of a spec that an earlier release of the operator has refused, and that this one could carry out. They wait for the user,
 * so that an upgrade of the operator restarts no member.
 *
 * <p><b>Flow.</b> The record gets the names of the fields → the user reverts each, or names it in {@link #CONFIRM} → the names are
 * removed.
 *
 * <p><b>Limits.</b> An earlier release has recorded only the generation, and has told the user that any edit confirms. That still
 * holds for such a record, whose rollout may have begun.
 */
public record RefusedEdits(Observed<ClusterSpec, ?> seen, BootstrapRecord record) {
    /** On an EtcdCluster, by a user: fields of the spec, separated by commas. */
    public static final String CONFIRM = EtcdCluster.GROUP + "/confirm-edits";

    /** On the record, beside {@link BootstrapRecord#REFUSED}: fields of the spec, separated by commas. */
    public static final String FIELDS = EtcdCluster.GROUP + "/refused-edits";

    /** On the record: those of {@link #FIELDS} that are listed only for the {@link RollbackGuard}, and need no confirmation. */
    static final String OMITTED = EtcdCluster.GROUP + "/omitted-fields";

    static final String STORAGE = "storage";
    static final String TLS = "tls";
    static final String OPTIONS = "options";

    /** The fields that are neither reverted nor confirmed. */
    public Set<String> findUnconfirmed() {
        var fields = new TreeSet<>(isOfGeneration() ? findEdited() : readRecorded());
        if (!record.rollouts().storageEdits()) {
            fields.add(STORAGE);
        }
        if (!fields.isEmpty()) {
            fields.retainAll(findEdited());
            fields.removeAll(readConfirmed());
        }
        return fields;
    }

    private boolean isOfGeneration() {
        return record.rollouts()
                        .refusedGeneration()
                        .equals(Optional.of(seen.meta().generation()))
                && readList(FIELDS).isEmpty();
    }

    /** The releases that refused an edit have left that field of all members as it is in the record. */
    private Set<String> findEdited() {
        return record.template().differingFields(MemberTemplate.of(seen));
    }

    private Set<String> readConfirmed() {
        return split(seen.meta().annotations().getOrDefault(CONFIRM, ""));
    }

    private Set<String> readRecorded() {
        var fields = new TreeSet<>(readList(FIELDS));
        fields.removeAll(readList(OMITTED));
        return fields;
    }

    private Set<String> readList(String annotation) {
        return BootstrapRecord.find(seen)
                .filter(_ -> record.rollouts().refusedGeneration().isPresent()) // a restore removes only that
                .map(map ->
                        split(Ownership.meta(map.getMetadata()).annotations().getOrDefault(annotation, "")))
                .orElse(Set.of());
    }

    /** Tells whether the members keep their TLS although the spec omits it. */
    public boolean omitsTls() {
        return readList(OMITTED).contains(TLS);
    }

    /** The annotations of the record that list omitted fields beside the refused ones. A null value removes one. */
    Map<String, String> holdOmitted(Set<String> omitted) {
        var refused = isOfGeneration() ? findEdited() : readRecorded();
        var all = new TreeSet<>(refused);
        all.addAll(omitted);
        var onlyOmitted = new TreeSet<>(omitted);
        onlyOmitted.removeAll(refused);
        long generation =
                record.rollouts().refusedGeneration().orElse(seen.meta().generation());
        var annotations = new TreeMap<String, String>();
        annotations.put(FIELDS, all.isEmpty() ? null : String.join(",", all));
        annotations.put(OMITTED, onlyOmitted.isEmpty() ? null : String.join(",", onlyOmitted));
        annotations.put(BootstrapRecord.REFUSED, all.isEmpty() ? null : String.valueOf(generation));
        return annotations;
    }

    private static Set<String> split(String fields) {
        return Stream.of(fields.split(","))
                .map(field -> field.strip().replaceFirst("^spec[.]", ""))
                .filter(field -> !field.isEmpty())
                .collect(Collectors.toSet());
    }

    /** What the user can do. */
    public String advise() {
        var fields = new TreeSet<>(readConfirmed());
        fields.retainAll(findEdited());
        fields.addAll(findUnconfirmed());
        return (isOfGeneration() ? "Any other edit of the spec carries them out. " : "")
                + "Revert them, or confirm them with: kubectl -n " + seen.meta().namespace() + " annotate etcdcluster "
                + seen.meta().name() + " --overwrite " + CONFIRM + "=" + String.join(",", fields);
    }

    /** The annotations of the record that hold back all present edits. */
    public Map<String, String> holdAll() {
        return hold(findEdited());
    }

    /** A merge patch after which edits of the storage are carried out, except those that the spec has already. */
    public Map<String, ?> allowStorageEdits() {
        var annotations = new TreeMap<>(hold(findUnconfirmed()));
        annotations.put(BootstrapRecord.STORAGE_EDITS, "true");
        return Map.of("metadata", Map.of("annotations", annotations));
    }

    private Map<String, String> hold(Set<String> fields) {
        return fields.isEmpty()
                ? Map.of()
                : Map.of(
                        FIELDS,
                        String.join(",", fields),
                        BootstrapRecord.REFUSED,
                        String.valueOf(seen.meta().generation()));
    }

    /** Ends the refusal once the user has decided, so that later edits of these fields need no confirmation. */
    public <S> Plan<S> release(Plan<S> plan, V1ConfigMap map) {
        if (readRecorded().isEmpty() || !findUnconfirmed().isEmpty()) {
            return plan;
        }
        var none = new TreeMap<String, String>();
        none.put(FIELDS, null);
        none.put(BootstrapRecord.REFUSED, null);
        return plan.patch(map, Map.of("metadata", Map.of("annotations", none)));
    }
}
