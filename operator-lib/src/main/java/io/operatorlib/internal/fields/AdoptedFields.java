package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The entries of an object's managed fields that a controller takes over from the program that it replaces. Once they bear
 * the operator's names, its ordinary writes remove what the plan does not have.
 *
 * <p><b>Guarantees.</b> Only names change, and no value, so a crash before the next write does no damage. A finalizer never
 * becomes applied. The spec of the reconciled resource is never taken: a client library's default manager may have created it
 * for a user.
 */
public final class AdoptedFields {
    private static final String APPLY = "Apply";
    private static final String UPDATE = "Update";
    private static final String STATUS = "status";

    private final JsonObject object;
    private final List<JsonObject> taken;

    private AdoptedFields(JsonObject object, Set<String> managers, Predicate<JsonObject> takes) {
        this.object = object;
        this.taken = managers.isEmpty()
                ? List.of()
                : ManagedFields.entries(object).stream()
                        .filter(entry -> managers.contains(Json.text(entry, "manager")) && takes.test(entry))
                        .toList();
    }

    /**
     * The entries of an object that a plan applies. If the plan does not own the object, it may describe only some fields. It
     * then replaces only applies, and only if the object has no owner.
     *
     * @param owned whether the desired object has an owner reference to the resource
     */
    public static AdoptedFields ofChild(JsonObject child, Set<String> managers, boolean owned) {
        boolean ownerless = Json.list(child, "metadata", "ownerReferences").isEmpty();
        return new AdoptedFields(
                child,
                managers,
                entry -> Json.text(entry, "subresource").isEmpty()
                        && (owned || (ownerless && Json.text(entry, "operation").equals(APPLY))));
    }

    /** The entries of a reconciled resource that are about its status, or only about its metadata. */
    public static AdoptedFields ofResource(JsonObject resource, Set<String> managers) {
        return new AdoptedFields(
                resource,
                managers,
                entry -> Json.text(entry, "subresource").equals(STATUS)
                        || ManagedFields.fields(entry).keySet().equals(Set.of("f:metadata")));
    }

    public boolean isEmpty() {
        return taken.isEmpty();
    }

    /** The fields of all these entries. */
    public JsonObject fields() {
        return taken.stream().map(ManagedFields::fields).reduce(new JsonObject(), ManagedFields::union);
    }

    /** The finalizers among the fields. */
    public List<String> finalizers() {
        return Json.object(fields(), "f:metadata", "f:finalizers").keySet().stream()
                .filter(edge -> edge.startsWith("v:"))
                .map(edge -> OwnedItems.identity(edge).getAsString())
                .toList();
    }

    /** The paths of the fields that a desired object does not have, for people. */
    public List<String> missingIn(JsonObject desired) {
        var paths = new ArrayList<String>();
        addPaths(FieldTakeover.dropped(removable(fields(), desired), desired), "", paths);
        return paths;
    }

    private static void addPaths(JsonObject fields, String path, List<String> paths) {
        fields.asMap().forEach((edge, below) -> {
            String longer = path + (edge.startsWith("f:") ? "." + edge.substring(2) : "[" + edge.substring(2) + "]");
            if (below.getAsJsonObject().isEmpty()) {
                paths.add(longer);
            } else {
                addPaths(below.getAsJsonObject(), longer, paths);
            }
        });
    }

    /**
     * The managed fields of a child in which the controller has applied these fields.
     *
     * @param retired names the manager for fields in another API version, whose paths only the server can convert
     */
    public JsonArray asApplied(JsonObject desired, String applier, String updater, UnaryOperator<String> retired) {
        String ours = ManagedFields.applied(object, applier)
                .map(entry -> Json.text(entry, "apiVersion"))
                .orElse(Json.text(desired, "apiVersion"));
        Entries entries = others();
        for (JsonObject entry : taken) {
            String version = Json.text(entry, "apiVersion");
            JsonObject fields = ManagedFields.fields(entry);
            entries.add(
                    entry, version.equals(ours) ? applier : retired.apply(version), APPLY, removable(fields, desired));
            entries.add(entry, updater, UPDATE, FieldTakeover.finalizers(fields));
            entries.add(entry, updater, UPDATE, unplannedReplicas(fields, desired));
        }
        return entries.json();
    }

    /**
     * The managed fields of a resource in which the operator has patched these fields.
     *
     * @param custom whether the kind has a CRD. Conditions that were written as one atomic list then lose their owner, by which
     *     {@link StatusOwners} counts each as the controller's
     */
    public JsonArray asPatched(String updater, boolean custom) {
        Entries entries = others();
        for (JsonObject entry : taken) {
            JsonObject fields = ManagedFields.fields(entry);
            if (custom && ManagedFields.leaf(Json.object(fields, "f:status", "f:conditions"))) {
                fields = ManagedFields.without(fields, ManagedFields.path(List.of("f:status", "f:conditions")));
            }
            entries.add(entry, updater, UPDATE, fields);
        }
        return entries.json();
    }

    private static JsonObject removable(JsonObject fields, JsonObject desired) {
        JsonObject finalizers = ManagedFields.path(FieldTakeover.FINALIZERS);
        return ManagedFields.without(fields, ManagedFields.union(finalizers, unplannedReplicas(fields, desired)));
    }

    /** A plan without replicas leaves them to an autoscaler. Removing the field would scale the workload down to one. */
    private static JsonObject unplannedReplicas(JsonObject fields, JsonObject desired) {
        JsonObject replicas = ManagedFields.path(List.of("f:spec", "f:replicas"));
        boolean unplanned =
                Json.text(desired, "apiVersion").equals("apps/v1") && Json.at(desired, "spec", "replicas") == null;
        return unplanned && ManagedFields.contains(fields, replicas) ? replicas : new JsonObject();
    }

    private Entries others() {
        var entries = new Entries();
        ManagedFields.entries(object).stream()
                .filter(entry -> !taken.contains(entry))
                .forEach(entry -> entries.add(
                        entry,
                        Json.text(entry, "manager"),
                        Json.text(entry, "operation"),
                        ManagedFields.fields(entry)));
        return entries;
    }

    /** Merges the entries that the API server cannot tell apart, of which it would keep only the last. */
    private static final class Entries {
        private final Map<List<String>, JsonObject> all = new LinkedHashMap<>();

        void add(JsonObject like, String manager, String operation, JsonObject fields) {
            if (fields.isEmpty()) {
                return;
            }
            JsonObject entry = Json.with(like, "fieldsV1", fields);
            entry.addProperty("manager", manager);
            entry.addProperty("operation", operation);
            all.merge(
                    List.of(manager, operation, Json.text(like, "subresource"), Json.text(like, "apiVersion")),
                    entry,
                    (first, _) ->
                            Json.with(first, "fieldsV1", ManagedFields.union(ManagedFields.fields(first), fields)));
        }

        JsonArray json() {
            var entries = new JsonArray();
            all.values().forEach(entries::add);
            if (entries.isEmpty()) {
                entries.add(new JsonObject()); // the API's way to clear the list
            }
            return entries;
        }
    }
}
