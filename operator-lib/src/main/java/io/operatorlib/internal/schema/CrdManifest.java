package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;

/** What the manifest of a CRD says about its versions. */
public record CrdManifest(JsonObject json) {
    /** The annotation in which a storage migration keeps its progress. */
    public static final String MIGRATION_PROGRESS = "operatorlib.io/storage-migration";

    public static final KindRef KIND =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);

    public String name() {
        return Json.text(json, "metadata", "name");
    }

    public long generation() {
        return Json.number(0, json, "metadata", "generation");
    }

    public long revision() {
        return SchemaRevision.of(json);
    }

    public List<JsonObject> entries() {
        return Json.objects(json, "spec", "versions");
    }

    public List<String> versions() {
        return entries().stream().map(version -> Json.text(version, "name")).toList();
    }

    /** The entry of a version; empty if the CRD lacks it. */
    public JsonObject entry(String version) {
        return entries().stream()
                .filter(entry -> Json.text(entry, "name").equals(version))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    public JsonObject schema(String version) {
        return Json.object(entry(version), "schema", "openAPIV3Schema");
    }

    public boolean serves(String version) {
        return Json.flag(entry(version), "served");
    }

    public List<String> served() {
        return versions().stream().filter(this::serves).toList();
    }

    public boolean isDeprecated(String version) {
        return Json.flag(entry(version), "deprecated");
    }

    /** Tells whether a version is only prepared for its promotion: it is neither served nor stored, and is not being retired. */
    public boolean isUnpublished(String version) {
        return !serves(version) && !isDeprecated(version) && !storage().equals(version) && !stored().contains(version);
    }

    /** The version in which the API server writes objects. */
    public String storage() {
        return versions().stream()
                .filter(version -> Json.flag(entry(version), "storage"))
                .findFirst()
                .orElse("");
    }

    /** The versions in which objects may be stored; empty for a manifest without a status. */
    public List<String> stored() {
        return Json.list(json, "status", "storedVersions").stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    public boolean storesOnly(String version) {
        return stored().equals(List.of(version));
    }

    public JsonObject conversion() {
        return Json.object(json, "spec", "conversion");
    }

    public boolean hasWebhook() {
        return Json.text(conversion(), "strategy").equals("Webhook");
    }

    /** Tells whether an object changes its version by losing the fields that the other schema lacks. */
    public boolean convertsByPruning() {
        return !hasWebhook() && !Json.flag(json, "spec", "preserveUnknownFields");
    }
}
