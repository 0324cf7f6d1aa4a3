package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.SchemaRevision;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefinitionDiff;
import io.operatorlib.internal.schema.DroppedFields;
import io.operatorlib.internal.schema.SchemaChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A CRD as the API server stores it. */
record LiveCrd(JsonObject json) {

    /** The release that wrote this CRD; empty if the annotation is missing or cannot be parsed. */
    Optional<Release> release() {
        String text = Json.text(json, "metadata", "annotations", Crd.RELEASE);
        return Release.readable(text) ? Optional.of(Release.of(text)) : Optional.empty();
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
    boolean newerThan(Crd crd) {
        long revision = SchemaRevision.of(json);
        if (revision != SchemaRevision.NONE && revision != crd.schemaRevision()) {
            return revision > crd.schemaRevision();
        }
        return release().isPresent()
                && crd.release()
                        .filter(ours -> release().get().compareTo(ours) > 0)
                        .isPresent();
    }

    /** Tells whether the revision or the release is missing, or older than that of the given CRD, or if other metadata of its file is missing. */
    boolean needsAnnotations(Crd crd) {
        return SchemaRevision.of(json) < crd.schemaRevision()
                || (!crd.isGenerated() && lacksMetadataOf(crd.tree()))
                || crd.release()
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
    List<String> findMissingSpecFields(Crd crd) {
        if (crd.schemaRevision() == SchemaRevision.NONE) {
            return List.of();
        }
        return new DefinitionDiff(crd.tree(), json)
                .changes().stream()
                        .filter(change -> change.category() == SchemaChange.Category.FIELD_REMOVED
                                && change.part().equals(crd.kind().version())
                                && change.path().startsWith(".spec."))
                        .map(SchemaChange::where)
                        .toList();
    }

    /** Tells whether this CRD serves a version through a webhook, and stores the only version of a CRD with a revision. */
    boolean needsWebhookMissingIn(Crd crd) {
        return crd.schemaRevision() != SchemaRevision.NONE
                && crd.versions().size() == 1
                && manifest().hasWebhook()
                && manifest().storesOnly(crd.kind().version())
                && manifest().served().stream()
                        .anyMatch(version -> !version.equals(manifest().storage()));
    }

    /** The changes by which a CRD would replace this one. */
    List<SchemaChange> findChangesTo(Crd crd) {
        long accepted = AcceptedNarrowing.in(crd.manifest());
        boolean restores = accepted > 0
                && crd.schemaRevision() != SchemaRevision.NONE
                && manifest().revision() == crd.schemaRevision()
                && (accepted == crd.schemaRevision() || !hasSchemasOfItsRevision());
        return CrdCompatibility.findChanges(json, crd.withNamesOf(this).withConditionsOf(this)).stream()
                .map(change -> change.excuseIf(restores && change.isNarrowing()))
                .map(change -> change.excuseIf(crd.settings().computedStatus()
                        && change.category() == SchemaChange.Category.LOST_IN_HUB
                        && DroppedFields.STATUS.covers(change.path())))
                .toList();
    }

    /** False after a tool has applied a CRD without annotations, which leaves the former revision in place. */
    private boolean hasSchemasOfItsRevision() {
        return Json.objects(json, "metadata", "managedFields").stream()
                .map(entry -> Json.object(entry, "fieldsV1"))
                .anyMatch(fields -> Json.at(fields, "f:spec", "f:versions") != null
                        && Json.at(fields, "f:metadata", "f:annotations", "f:" + SchemaRevision.ANNOTATION) != null);
    }

    CrdManifest manifest() {
        return new CrdManifest(json);
    }

    boolean serves(String version) {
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
    boolean terminating() {
        return Json.deleting(json);
    }

    /**
     * The field manager that changed it last, apart from its status.
     *
     * @param own the operator's field manager; if another one wrote in the same second, that one is returned
     */
    String author(String own) {
        return Json.objects(json, "metadata", "managedFields").stream()
                .filter(entry -> Json.text(entry, "subresource").isEmpty())
                .max(Comparator.comparing((JsonObject entry) -> Json.text(entry, "time"))
                        .thenComparing(entry -> !Json.text(entry, "manager").equals(own)))
                .map(entry -> Json.text(entry, "manager"))
                .orElse("an unknown client");
    }

    String resourceVersion() {
        return Json.resourceVersion(json);
    }

    /** What is still missing before the CRD is served; empty if it is served. */
    Optional<String> missing() {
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
