package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.steps.StepName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a resource whose reconciler would see less than the user has declared, and would undo the rest. Each kind
 * whose CRD has a schema revision has one.
 *
 * <p><b>Guarantees.</b> No plan is made for a spec that sets a field of a later revision, in the reconciler's version or in the hub
 * of that revision. Nor is one made for a spec that has lost a field while the CRD lacked that field: the API server causes such
 * a loss when any client writes the resource. The first edit under a complete CRD ends that hold.
 *
 * <p><b>Limits.</b> Only a process that has reconciled the whole spec notices a loss. Later processes learn of it from the
 * condition {@code Reconciled}: the status is the one place that every operator may write, and here it can only prevent writes.
 * Under a CRD that the process could not read, a loss is noticed only if the spec was not edited.
 */
final class SpecGuard {
    private static final StepName STEP = StepName.of("Observe");

    /** Keeps a message readable if each item of a long list has the field. */
    private static final int MAX_NAMED = 10;

    private final InstalledCrds crds;
    private final KindRef kind;
    private final JsonObject own;
    private final long revision;
    private final String version;
    private final SpecSchema schema;
    private final @Nullable Conversion<?, ?> conversion;
    private final CrdHistory history;
    private final Map<ResourceKey, Accepted> accepted = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Held> withLostFields = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Held> withUnknownFields = new ConcurrentHashMap<>();

    /**
     * One edit of a resource.
     *
     * @param number the generation, without the one that a deletion adds
     */
    private record Edit(String uid, long number) {
        static Edit of(JsonObject resource) {
            long generation = Json.number(0, resource, "metadata", "generation");
            return new Edit(Json.uid(resource), generation - (Json.deleting(resource) ? 1 : 0));
        }
    }

    /**
     * The last spec that was reconciled.
     *
     * @param spec as text, because that takes a tenth of the memory
     * @param crdGeneration the first generation of the CRD that may have caused a loss that is not known yet
     */
    private record Accepted(Edit edit, String spec, long crdGeneration) {}

    private record Held(Edit edit, List<String> fields) {}

    /** @param own the manifest of the operator's CRD */
    SpecGuard(InstalledCrds crds, KindRef kind, JsonObject own, @Nullable Conversion<?, ?> conversion) {
        this.crds = crds;
        this.kind = kind;
        this.own = own;
        this.revision = SchemaRevision.of(own);
        this.version = kind.version();
        this.schema = SpecSchema.of(own, version);
        this.conversion = conversion;
        this.history = crds.recordHistory(kind);
    }

    /**
     * Finds the losses once the CRD is complete again. A field that a resource loses later was removed by a user.
     *
     * @param listed the resources, as they were listed under the complete CRD
     */
    void recordLosses(Function<ResourceKey, Optional<JsonObject>> listed) {
        accepted.forEach((key, before) -> listed.apply(key)
                .filter(resource -> Json.uid(resource).equals(before.edit().uid()))
                .ifPresent(resource -> recordLoss(before, resource)));
    }

    /** Returns why the resource must not be reconciled. Reads the installed CRD if a new spec has unknown or fewer fields. */
    Optional<Failure> check(JsonObject resource) {
        ResourceKey key = Json.key(resource);
        JsonObject spec = Json.object(resource, "spec");
        var now = new Accepted(Edit.of(resource), spec.toString(), history.generation());
        Accepted before = accepted.get(key);
        Optional<Failure> failure;
        if (before == null || !before.edit().uid().equals(now.edit().uid())) {
            failure = findReportedLoss(resource);
        } else if (before.edit().equals(now.edit()) && before.spec().equals(now.spec())) {
            return Optional.empty();
        } else {
            if (!schema.findLost("spec", Json.parse(before.spec()), spec, SpecSchema.NONE)
                    .isEmpty()) {
                var _ = crds.reread(kind); // the event about the resource may have overtaken the one about its CRD
            }
            recordLoss(before, resource);
            failure = Optional.ofNullable(withLostFields.get(key)).map(SpecGuard::reportLoss);
        }
        failure = failure.or(() -> findUnknownVersion(resource))
                .or(() -> findUnknownFields(resource))
                .or(() -> findLostUnknownFields(resource));
        if (failure.isEmpty()) {
            withUnknownFields.remove(key);
            accepted.put(key, now);
        }
        return failure;
    }

    private void recordLoss(Accepted before, JsonObject resource) {
        ResourceKey key = Json.key(resource);
        Edit edit = Edit.of(resource);
        JsonObject spec = Json.object(resource, "spec");
        long crdGeneration = history.generation();
        List<String> lost = schema.findLost("spec", Json.parse(before.spec()), spec, SpecSchema.NONE);
        if (!lost.isEmpty()) {
            var pruned = new LinkedHashSet<>(findPruned(before, edit, spec));
            Held held = withLostFields.get(key);
            if (held != null && held.edit().equals(edit)) {
                pruned.addAll(held.fields());
            }
            lost = List.copyOf(pruned);
        }
        if (lost.isEmpty()) {
            withLostFields.remove(key);
        } else {
            withLostFields.put(key, new Held(edit, lost));
        }
        accepted.replace(key, before, new Accepted(before.edit(), before.spec(), crdGeneration));
    }

    /** The missing fields that a CRD has lacked by mistake. A user has removed the others, or they had a default that has changed. */
    private List<String> findPruned(Accepted before, Edit edit, JsonObject spec) {
        JsonElement former = Json.parse(before.spec());
        findNewer().ifPresent(newer -> schema.removeDropped(".spec", former, DroppedFields.in(newer.json())));
        var pruned = new ArrayList<String>();
        for (SpecSchema installed : history.since(before.crdGeneration())) {
            pruned.addAll(schema.findLost("spec", former, spec, installed));
        }
        if (before.edit().equals(edit) && history.hasGapSince(before.crdGeneration())) {
            JsonElement declared = former;
            for (SpecSchema installed : history.since(0)) {
                declared = installed.removeUndeclared(declared);
            }
            pruned.addAll(schema.findLost("spec", declared, spec, SpecSchema.NONE));
        }
        return pruned;
    }

    /** Unknown fields are gone by a user's decision only after an edit under a CRD that has them, or after this report. */
    private Optional<Failure> findLostUnknownFields(JsonObject resource) {
        Held held = withUnknownFields.get(Json.key(resource));
        Edit edit = Edit.of(resource);
        if (held == null || held.fields().isEmpty() || !held.edit().uid().equals(edit.uid())) {
            return Optional.empty();
        }
        boolean reported = findReport(resource, held.edit()).isPresent();
        if (!held.edit().equals(edit) && (reported || crds.reread(kind).mayBeNewerThan(revision))) {
            return Optional.empty();
        }
        var lost = new Held(edit, held.fields());
        withUnknownFields.put(Json.key(resource), lost);
        return Optional.of(reportLoss(lost));
    }

    private static Failure reportLoss(Held lost) {
        return Failure.ofUndecodable(
                STEP,
                Failure.SPEC_PRUNED,
                name(lost.fields())
                        + " disappeared under an older CRD. Nothing is changed until you edit the spec: set these fields"
                        + " again, for example by applying the resource's manifest, or change another field to go on"
                        + " without them" + mark(lost.edit()));
    }

    private static Optional<Failure> findReportedLoss(JsonObject resource) {
        return findReport(resource, Edit.of(resource))
                .map(message ->
                        Failure.ofUndecodable(STEP, Failure.SPEC_PRUNED, message.replaceFirst("^" + STEP + ": ", "")));
    }

    private static Optional<String> findReport(JsonObject resource, Edit edit) {
        return Json.objects(resource, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "reason").equals(Failure.SPEC_PRUNED))
                .map(condition -> Json.text(condition, "message"))
                .filter(message -> message.endsWith(mark(edit)))
                .findFirst();
    }

    /** Ends the report of a loss. The condition's own generation would also count a deletion. */
    private static String mark(Edit edit) {
        return " (spec of generation " + edit.number() + ")";
    }

    /** During a rollback, the webhook of a newer pod may convert from a hub that this release does not have at all. */
    private Optional<Failure> findUnknownVersion(JsonObject resource) {
        String annotation =
                conversion == null ? Json.text(own, "spec", "group") + "/conversion-data" : conversion.annotation();
        String preserved = Json.text(resource, "metadata", "annotations", annotation);
        if (!preserved.isEmpty() && crds.current(kind).find().isEmpty()) {
            var _ = crds.reread(kind);
        }
        return findNewer()
                .map(CrdManifest::storage)
                .filter(stored ->
                        !new CrdManifest(own).versions().contains(stored) && preserved.contains('"' + stored + "\":{"))
                .map(stored -> Failure.ofUndecodable(
                        STEP,
                        Failure.UNKNOWN_FIELDS,
                        "this operator has the schema revision " + revision + ", which lacks the stored version "
                                + stored
                                + " and some of its fields. Nothing is changed until you upgrade the operator"));
    }

    private Optional<Failure> findUnknownFields(JsonObject resource) {
        JsonObject spec = Json.object(resource, "spec");
        List<StoredVersion> spokes = convertToNewerHub(resource);
        if (spokes.isEmpty()
                && (spec.isEmpty() || schema.findUnknown("spec", spec, schema).isEmpty())) {
            return Optional.empty();
        }
        InstalledCrd read = crds.reread(kind);
        if (!read.mayBeNewerThan(revision)) {
            return Optional.empty();
        }
        JsonObject installed = read.find().map(CrdManifest::json).orElseGet(JsonObject::new);
        var unknown = new ArrayList<>(schema.findUnknown("spec", spec, SpecSchema.of(installed, version)));
        if (conversion != null && !read.mayStore(version)) {
            unknown.replaceAll(path -> path + " in " + version); // the stored version may not show the field
        }
        var unseen = new LinkedHashSet<String>();
        for (StoredVersion spoke : spokes) {
            String name = spoke.kind().version();
            if (read.mayStore(name)) {
                unknown.addAll(spoke.findUnknown(SpecSchema.of(own, name), SpecSchema.of(installed, name)));
                unseen.addAll(spoke.findUnconverted(SpecSchema.of(installed, name)));
            }
        }
        unseen.addAll(unknown);
        if (unseen.isEmpty()) {
            return Optional.empty();
        }
        withUnknownFields.put(Json.key(resource), new Held(Edit.of(resource), unknown));
        return Optional.of(Failure.ofUndecodable(
                STEP,
                Failure.UNKNOWN_FIELDS,
                "this operator has the schema revision " + revision + ", which lacks " + name(List.copyOf(unseen))
                        + ". Nothing is changed until you upgrade the operator, or remove these fields"));
    }

    /** A resource with preserved fields, in the hub of a later revision. If the CRD is not known, that can be any spoke. */
    private List<StoredVersion> convertToNewerHub(JsonObject resource) {
        Conversion<?, ?> by = conversion;
        if (by == null || Json.at(resource, "metadata", "annotations", by.annotation()) == null) {
            return List.of();
        }
        InstalledCrd installed = crds.current(kind);
        return by.spokes().stream()
                .filter(spoke -> !spoke.version().equals(version))
                .filter(spoke -> installed.mayBeNewerThan(revision) && installed.mayStore(spoke.version()))
                .flatMap(spoke -> StoredVersion.of(by, spoke, resource).stream())
                .toList();
    }

    private Optional<CrdManifest> findNewer() {
        return crds.current(kind).find().filter(crd -> crd.revision() > revision);
    }

    private static String name(List<String> fields) {
        return fields.size() <= MAX_NAMED
                ? String.join(", ", fields)
                : String.join(", ", fields.subList(0, MAX_NAMED)) + " and " + (fields.size() - MAX_NAMED) + " more";
    }

    void forget(ResourceKey key) {
        accepted.remove(key);
        withLostFields.remove(key);
        withUnknownFields.remove(key);
    }
}
