package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;

/** What the manifest of a CRD says about its versions. */
public record CrdManifest(JsonObject json) {
    public String name() {
        return Json.text(json, "metadata", "name");
    }

    public List<String> versions() {
        return Json.objects(json, "spec", "versions").stream()
                .map(version -> Json.text(version, "name"))
                .toList();
    }

    /** The entry of a version; empty if the CRD lacks it. */
    public JsonObject entry(String version) {
        return Json.objects(json, "spec", "versions").stream()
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

    public boolean hasWebhook() {
        return Json.text(json, "spec", "conversion", "strategy").equals("Webhook");
    }

    /** Tells whether an object changes its version by losing the fields that the other schema lacks. */
    public boolean convertsByPruning() {
        return !hasWebhook() && !Json.flag(json, "spec", "preserveUnknownFields");
    }
}
