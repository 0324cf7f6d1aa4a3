package io.operatorlib.internal.crd;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.internal.schema.DefinitionDiff;
import io.operatorlib.internal.schema.Release;
import io.operatorlib.internal.schema.SchemaChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A CRD as the API server stores it. */
public record LiveCrd(JsonObject json) {

    private Optional<Release> release() {
        return Release.in(json);
    }

    /** Its release and its revision, for messages. */
    String origin() {
        long revision = SchemaRevision.of(json);
        return Stream.concat(
                        release().map(Release::text).stream(),
                        revision == SchemaRevision.NONE ? Stream.empty() : Stream.of("schema revision " + revision))
                .collect(Collectors.joining(", "));
    }

    /** Tells whether this CRD comes after the given one: by revision if they have different ones, else by release. */
    public boolean newerThan(Crd crd) {
        var desired = new CrdInternals(crd);
        long revision = SchemaRevision.of(json);
        if (revision != SchemaRevision.NONE && revision != desired.revision()) {
            return revision > desired.revision();
        }
        return release().isPresent()
                && desired.release()
                        .filter(ours -> release().get().compareTo(ours) > 0)
                        .isPresent();
    }

    /** Tells whether the revision or the release is missing, or older than that of the given CRD, or if other metadata of its file is missing. The same holds if only one of the two has the default status. */
    boolean needsAnnotations(Crd crd) {
        var desired = new CrdInternals(crd);
        return SchemaRevision.of(json) < desired.revision()
                || DefaultStatus.isIn(manifest()) != DefaultStatus.isIn(desired.manifest())
                || (!crd.isGenerated() && lacksMetadataOf(desired.tree()))
                || desired.release()
                        .filter(ours -> release()
                                .filter(known -> known.compareTo(ours) >= 0)
                                .isEmpty())
                        .isPresent();
    }

    private boolean lacksMetadataOf(JsonObject desired) {
        return Stream.of("labels", "annotations")
                .anyMatch(part -> !Json.object(json, "metadata", part)
                        .entrySet()
                        .containsAll(Json.object(desired, "metadata", part).entrySet()));
    }

    /**
     * The fields of the spec of a CRD with a revision that this one lacks. The annotations do not tell: an apply of a CRD without
     * them leaves the former ones in place.
     */
    public List<String> findMissingSpecFields(Crd crd) {
        var desired = new CrdInternals(crd);
        if (desired.revision() == SchemaRevision.NONE) {
            return List.of();
        }
        return new DefinitionDiff(desired.tree(), json)
                .changes().stream()
                        .filter(change -> change.category() == SchemaChange.Category.FIELD_REMOVED
                                && change.part().equals(crd.kind().version())
                                && change.path().startsWith(".spec."))
                        .map(SchemaChange::where)
                        .toList();
    }

    /** Tells whether this CRD serves a version through a webhook, and stores the only version of a CRD with a revision. */
    boolean needsWebhookMissingIn(Crd crd) {
        var desired = new CrdInternals(crd);
        return desired.revision() != SchemaRevision.NONE
                && crd.versions().size() == 1
                && manifest().hasWebhook()
                && manifest().storesOnly(crd.kind().version())
                && manifest().served().stream()
                        .anyMatch(version -> !version.equals(manifest().storage()));
    }

    /** The changes by which a CRD would replace this one. */
    public List<SchemaChange> findChangesTo(Crd crd) {
        var desired = new CrdInternals(crd);
        long accepted = AcceptedNarrowing.in(desired.manifest());
        boolean restores = accepted > 0
                && desired.revision() != SchemaRevision.NONE
                && manifest().revision() == desired.revision()
                && (accepted == desired.revision() || !hasSchemasOfItsRevision());
        return new CrdInternals(desired.adaptTo(manifest()))
                .findChangesSince(json).stream()
                        .map(change -> change.excuseIf(restores && change.isNarrowing()))
                        .toList();
    }

    /** False after a tool has applied a CRD without annotations, which leaves the former revision in place. */
    private boolean hasSchemasOfItsRevision() {
        return Json.objects(json, "metadata", "managedFields").stream()
                .map(entry -> Json.object(entry, "fieldsV1"))
                .anyMatch(fields -> Json.at(fields, "f:spec", "f:versions") != null
                        && Json.at(fields, "f:metadata", "f:annotations", "f:" + SchemaRevision.ANNOTATION) != null);
    }

    public CrdManifest manifest() {
        return new CrdManifest(json);
    }

    public boolean serves(String version) {
        return manifest().serves(version);
    }

    /** Tells whether no version describes any field. This library never generates such a CRD. */
    boolean schemaless() {
        return manifest().versions().stream()
                .allMatch(version ->
                        Json.object(manifest().schema(version), "properties").isEmpty());
    }

    /** A copy with the schemas and subresources of another CRD. The names, the scope and the versions stay. */
    JsonObject withSchemasOf(JsonObject other) {
        JsonObject withSchemasOf = json.deepCopy();
        Json.object(withSchemasOf, "spec").remove("preserveUnknownFields");
        for (JsonObject version : new CrdManifest(withSchemasOf).entries()) {
            new CrdManifest(other)
                    .entries().stream()
                            .filter(known -> Json.text(known, "name").equals(Json.text(version, "name")))
                            .forEach(known -> {
                                version.add("schema", known.get("schema"));
                                version.add("subresources", known.get("subresources"));
                            });
        }
        return withSchemasOf;
    }

    /** Tells whether it is being deleted, and still exists because of its objects. */
    public boolean terminating() {
        return Json.deleting(json);
    }

    /**
     * The field manager that changed it last, apart from its status.
     *
     * @param own the operator's field manager; if another one wrote in the same second, that one is returned
     */
    public String author(String own) {
        return Json.objects(json, "metadata", "managedFields").stream()
                .filter(entry -> Json.text(entry, "subresource").isEmpty())
                .max(Comparator.comparing((JsonObject entry) -> Json.text(entry, "time"))
                        .thenComparing(entry -> !Json.text(entry, "manager").equals(own)))
                .map(entry -> Json.text(entry, "manager"))
                .orElse("an unknown client");
    }

    public String resourceVersion() {
        return Json.resourceVersion(json);
    }

    /** What is still missing before the CRD is served; empty if it is served. */
    public Optional<String> missing() {
        var established = condition("Established");
        if (Json.text(established, "status").equals("True")) {
            return Optional.empty(); // it stays served under the names that were accepted before
        }
        Optional<String> conflict = findNameConflict();
        if (conflict.isPresent()) {
            throw new CrdException(
                    "the names of the CRD " + Json.text(json, "metadata", "name") + " are taken: " + conflict.get());
        }
        return Optional.of(
                Json.text(condition("NamesAccepted"), "status").equals("True")
                        ? "it is not established yet: " + Json.text(established, "message")
                        : "its names are not accepted yet");
    }

    /** The API server's message about a name that is taken. */
    Optional<String> findNameConflict() {
        return Optional.of(condition("NamesAccepted"))
                .filter(names -> Json.text(names, "status").equals("False"))
                .map(names -> Json.text(names, "message"));
    }

    private JsonObject condition(String type) {
        return Json.objects(json, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .findFirst()
                .orElseGet(JsonObject::new);
    }
}
