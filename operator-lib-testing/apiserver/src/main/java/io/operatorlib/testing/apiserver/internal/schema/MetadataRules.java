package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Validates metadata.
 *
 * @param names the syntax of the kind's names
 * @param namespaced whether the kind is namespaced
 */
public record MetadataRules(Names.Form names, boolean namespaced) {
    /** The maximum size of all annotations together. */
    private static final int ANNOTATIONS_LENGTH = 256 * 1024;

    private static final List<String> NEVER_CHANGED =
            List.of("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds");

    public List<Cause> create(JsonObject metadata) {
        return create(metadata, Path.of("metadata"));
    }

    public List<Cause> create(JsonObject metadata, Path path) {
        List<Cause> causes = new ArrayList<>();
        String prefix = Json.text(metadata, "generateName");
        if (!prefix.isEmpty()) {
            object(causes, path.child("generateName"), prefix, names.prefixErrors(prefix));
        }
        String name = Json.text(metadata, "name");
        if (name.isEmpty()) {
            causes.add(Cause.required(path.child("name").toString(), "name or generateName is required"));
        } else {
            object(causes, path.child("name"), name, names.errors(name));
        }
        String namespace = Json.text(metadata, "namespace");
        if (namespaced && namespace.isEmpty()) {
            causes.add(Cause.required(path.child("namespace").toString(), ""));
        } else if (namespaced) {
            object(causes, path.child("namespace"), namespace, Names.label(namespace));
        } else if (!namespace.isEmpty()) {
            causes.add(Cause.forbidden(path.child("namespace").toString(), "not allowed on this type"));
        }
        causes.addAll(contents(metadata, path));
        finalizers(causes, metadata, path.child("finalizers"));
        return causes;
    }

    public List<Cause> update(JsonObject metadata, JsonObject old) {
        Path path = Path.of("metadata");
        List<Cause> causes = new ArrayList<>();
        if (JsonValues.has(old, "deletionTimestamp")) {
            Set<String> added = new TreeSet<>(JsonValues.strings(metadata, "finalizers"));
            added.removeAll(JsonValues.strings(old, "finalizers"));
            if (!added.isEmpty()) {
                String list = added.stream().map(Go::quote).collect(Collectors.joining(", ", "[]string{", "}"));
                causes.add(Cause.forbidden(
                        path.child("finalizers").toString(),
                        "no new finalizers can be added if the object is being deleted, found new finalizers " + list));
            }
        }
        if (Json.number(0, metadata, "generation") < Json.number(0, old, "generation")) {
            causes.add(Cause.invalid(
                    path.child("generation").toString(), metadata.get("generation"), "must not be decremented"));
        }
        for (String field : NEVER_CHANGED) {
            JsonElement before = value(old, field);
            JsonElement after = value(metadata, field);
            if (!before.equals(after)) {
                causes.add(Cause.invalid(path.child(field).toString(), after, "field is immutable"));
            }
        }
        causes.addAll(contents(metadata, path));
        return causes;
    }

    /** The warnings about new finalizers of custom resources. */
    public static List<String> finalizerWarnings(JsonObject metadata, JsonObject old) {
        Set<String> added = new TreeSet<>(JsonValues.strings(metadata, "finalizers"));
        added.removeAll(JsonValues.strings(old, "finalizers"));
        List<String> warnings = new ArrayList<>();
        for (String finalizer : added) {
            String start = "metadata.finalizers: " + Go.quote(finalizer) + ": ";
            Names.qualified(finalizer).forEach(error -> warnings.add(start + error));
            boolean standard =
                    Set.of("orphan", "foregroundDeletion", "kubernetes").contains(finalizer);
            if (!finalizer.contains("/") && !standard) {
                warnings.add(start + "prefer a domain-qualified finalizer name"
                        + (finalizer.contains(".") ? " including a path (/)" : "")
                        + " to avoid accidental conflicts with other finalizer writers");
            }
        }
        return warnings;
    }

    private static JsonElement value(JsonObject metadata, String field) {
        JsonElement value = metadata.get(field);
        return value != null ? value : field.startsWith("deletion") ? JsonNull.INSTANCE : new JsonPrimitive("");
    }

    private static List<Cause> contents(JsonObject metadata, Path path) {
        List<Cause> causes = new ArrayList<>(labels(Json.object(metadata, "labels"), path.child("labels")));
        annotations(causes, Json.object(metadata, "annotations"), path.child("annotations"));
        owners(causes, metadata, path.child("ownerReferences"));
        return causes;
    }

    public static List<Cause> labels(JsonObject labels, Path path) {
        List<Cause> causes = new ArrayList<>();
        for (String key : labels.keySet()) {
            object(causes, path, key, Names.qualified(key));
            String value = Json.text(labels, key);
            object(causes, path, value, Names.labelValue(value));
        }
        return causes;
    }

    private static void annotations(List<Cause> causes, JsonObject annotations, Path path) {
        int length = 0;
        for (String key : annotations.keySet()) {
            object(causes, path, key, Names.annotation(key));
            length += key.length() + Json.text(annotations, key).length();
        }
        if (length > ANNOTATIONS_LENGTH) {
            causes.add(Causes.tooLong(path.toString(), ANNOTATIONS_LENGTH));
        }
    }

    private static void owners(List<Cause> causes, JsonObject metadata, Path path) {
        String controller = "";
        List<JsonObject> owners = Json.objects(metadata, "ownerReferences");
        for (int i = 0; i < owners.size(); i++) {
            JsonObject owner = owners.get(i);
            String apiVersion = Json.text(owner, "apiVersion");
            for (String field : List.of("apiVersion", "kind", "name", "uid")) {
                if (Json.text(owner, field).isEmpty()) {
                    causes.add(Cause.required(path.index(i).child(field).toString(), "must not be empty"));
                }
            }
            if (apiVersion.equals("v1") && Json.text(owner, "kind").equals("Event")) {
                causes.add(Causes.invalidAs(
                        path.index(i).toString(),
                        GoStructs.owner(owner),
                        "/v1, Kind=Event is disallowed from being an owner"));
            }
            if (Json.flag(owner, "controller")) {
                String name = Json.text(owner, "kind") + "/" + Json.text(owner, "name");
                if (!controller.isEmpty()) {
                    causes.add(Causes.invalidAs(
                            path.toString(),
                            GoStructs.owners(owners),
                            "Only one reference can have Controller set to true. Found \"true\" in references for "
                                    + controller + " and " + name));
                }
                controller = name;
            }
        }
    }

    private static void finalizers(List<Cause> causes, JsonObject metadata, Path path) {
        List<String> finalizers = JsonValues.strings(metadata, "finalizers");
        for (String finalizer : finalizers) {
            object(causes, path, finalizer, Names.qualified(finalizer));
        }
        if (finalizers.contains("orphan") && finalizers.contains("foregroundDeletion")) {
            causes.add(Cause.invalid(
                    path.toString(),
                    metadata.get("finalizers"),
                    "finalizer orphan and foregroundDeletion cannot be both set"));
        }
    }

    static void object(List<Cause> causes, Path path, String value, List<String> errors) {
        for (String error : errors) {
            causes.add(Cause.invalid(path.toString(), value, error));
        }
    }
}
