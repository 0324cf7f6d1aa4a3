package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a kind that its CRD does not serve, whether or not it still lists them, and what metadata looks like without them.
 *
 * @param crd as the API server has it
 */
record RetiredVersions(
        KindRef hub, CrdManifest crd, @Nullable Conversion<?, ?> conversion) {
    private static final String API_VERSION = "apiVersion";

    /** Tells whether the CRD lists a version that it does not serve. */
    boolean anyListed() {
        return !crd.served().equals(crd.versions());
    }

    boolean include(String apiVersion) {
        return apiVersion.startsWith(hub.group() + "/") && !Json.flag(version(apiVersion), "served");
    }

    private JsonObject version(String apiVersion) {
        return crd.entry(apiVersion.substring(apiVersion.indexOf('/') + 1));
    }

    boolean inManagedFields(JsonObject resource) {
        return ManagedFields.entries(resource).stream().anyMatch(entry -> include(Json.text(entry, API_VERSION)));
    }

    /** The same, for the retired versions that a release's own CRD does not have. */
    boolean inManagedFields(JsonObject resource, Crd own) {
        return ManagedFields.entries(resource).stream()
                .map(entry -> Json.text(entry, API_VERSION))
                .anyMatch(version -> include(version)
                        && own.versions().stream()
                                .noneMatch(known -> known.kind().apiVersion().equals(version)));
    }

    boolean inOwnerReferences(JsonObject child) {
        return Json.objects(child, "metadata", "ownerReferences").stream().anyMatch(this::inReference);
    }

    private boolean inReference(JsonObject reference) {
        return Json.text(reference, "kind").equals(hub.kind()) && include(Json.text(reference, API_VERSION));
    }

    JsonArray migrateOwnerReferences(JsonObject child) {
        var references = new JsonArray();
        Json.objects(child, "metadata", "ownerReferences")
                .forEach(reference -> references.add(inReference(reference) ? withHubVersion(reference) : reference));
        return references;
    }

    /** The entries of a resource that was read in the hub's version. */
    JsonArray migrateManagedFields(JsonObject resource) {
        // a manager that updates has an entry for each version, and the API server would keep only one of two equal
        // ones
        var byIdentity = new LinkedHashMap<List<String>, JsonObject>();
        for (JsonObject stored : ManagedFields.entries(resource)) {
            JsonObject entry = include(Json.text(stored, API_VERSION))
                    ? Json.with(withHubVersion(stored), "fieldsV1", translate(stored, resource))
                    : stored;
            byIdentity.merge(
                    List.of(
                            Json.text(entry, "manager"),
                            Json.text(entry, "operation"),
                            Json.text(entry, "subresource"),
                            Json.text(entry, API_VERSION)),
                    entry,
                    (earlier, later) -> Json.with(
                            later,
                            "fieldsV1",
                            ManagedFields.union(ManagedFields.fields(earlier), ManagedFields.fields(later))));
        }
        var entries = new JsonArray();
        byIdentity.values().forEach(entries::add);
        return entries;
    }

    private JsonObject translate(JsonObject entry, JsonObject resource) {
        JsonObject from = version(Json.text(entry, API_VERSION));
        return conversion == null || !conversion.versions().contains(Json.text(from, "name"))
                ? ManagedFields.fields(entry)
                : new FieldSetTranslation(conversion, from, version(hub.apiVersion()))
                        .translate(ManagedFields.fields(entry), resource);
    }

    private JsonObject withHubVersion(JsonObject entry) {
        return Json.with(entry, API_VERSION, new JsonPrimitive(hub.apiVersion()));
    }
}
