package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.builtin.BuiltInValidation;
import io.operatorlib.testing.apiserver.internal.builtin.IngressRules;
import io.operatorlib.testing.apiserver.internal.builtin.PodDefaults;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Kinds;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The differences between kinds when objects are written. */
final class Strategies {

    /** What a user writes, apart from metadata: most kinds have a spec. */
    private static final List<String> CONTENT = List.of("spec", "webhooks", "template");

    private final Store store;
    private final Identities identities;
    private final ServiceAddresses addresses;

    Strategies(Store store, Identities identities) {
        this.store = store;
        this.identities = identities;
        this.addresses = new ServiceAddresses(store);
    }

    private static boolean isIngress(ServedKind kind) {
        return kind.resource().equals("ingresses.networking.k8s.io");
    }

    boolean validates(ServedKind kind) {
        return kind.custom() || isIngress(kind) || BuiltInValidation.covers(kind.kind());
    }

    /** Adds the errors of an Ingress. One of its rules holds only for a new object. */
    List<Cause> addIngressCauses(ServedKind kind, JsonObject object, boolean isNew, List<Cause> causes) {
        return isIngress(kind)
                ? Stream.concat(causes.stream(), IngressRules.check(object, isNew).stream())
                        .toList()
                : causes;
    }

    /** Whether a PUT without a resource version replaces the object unconditionally. */
    boolean unconditional(ServedKind kind) {
        return !kind.custom()
                && switch (kind.kind()) {
                    case "Lease", "CustomResourceDefinition", "PodDisruptionBudget" -> false;
                    default -> true;
                };
    }

    /** Whether a PUT creates the object if it does not exist. */
    boolean createsOnUpdate(ServedKind kind) {
        return !kind.custom()
                && switch (kind.kind()) {
                    case "Lease",
                            "Event",
                            "Endpoints",
                            "LimitRange",
                            "ClusterRole",
                            "ClusterRoleBinding",
                            "Role",
                            "RoleBinding" -> true;
                    default -> false;
                };
    }

    /** Rejects a new object if its namespace does not exist or is terminating. */
    void admitNamespace(ServedKind kind, JsonObject object) {
        if (!kind.namespaced()) {
            return;
        }
        String name = Meta.namespace(object);
        Stored namespace = store.get("namespaces", name);
        if (namespace == null) {
            throw ApiError.notFound("", "namespaces", name);
        }
        if (Meta.terminating(namespace.json())) {
            throw ApiError.terminatingNamespace(kind, Meta.name(object), name);
        }
    }

    /** Adds the fields that the server sets in new objects of the kind. */
    JsonObject begun(ServedKind kind, JsonObject object) {
        if (kind.resource().equals(Kinds.CRDS)) {
            return Definitions.begun(object);
        }
        if (kind.group().equals("batch") && kind.kind().equals("Job")) {
            return JobLabels.given(object);
        }
        if (kind.custom() || !kind.group().isEmpty()) {
            return object;
        }
        return switch (kind.kind()) {
            case "Namespace" -> namespace(object);
            case "Service" -> addresses.given(object);
            default -> object;
        };
    }

    private static JsonObject namespace(JsonObject object) {
        JsonObject meta = JsonValues.shallow(Meta.of(object));
        JsonObject labels = JsonValues.shallow(Json.object(meta, "labels"));
        labels.addProperty("kubernetes.io/metadata.name", Meta.name(object));
        meta.add("labels", labels);
        JsonObject spec = JsonValues.shallow(Json.object(object, "spec"));
        if (!JsonValues.strings(spec, "finalizers").contains("kubernetes")) {
            var finalizers = new JsonArray();
            JsonValues.array(spec, "finalizers").forEach(finalizers::add);
            finalizers.add("kubernetes");
            spec.add("finalizers", finalizers);
        }
        var status = new JsonObject();
        status.addProperty("phase", "Active");
        return JsonValues.with(
                JsonValues.with(JsonValues.with(object, "metadata", meta), "spec", spec), "status", status);
    }

    /** The part of an applied configuration that the main resource, or a subresource, accepts. */
    static JsonObject applicable(ServedKind kind, String subresource, JsonObject configuration) {
        if (subresource.isEmpty()) {
            return kind.subresources().contains("status")
                    ? JsonValues.with(configuration, "status", (JsonElement) null)
                    : configuration;
        }
        var taken = new JsonObject();
        for (String name :
                List.of("apiVersion", "kind", "metadata", subresource.equals("status") ? "status" : "spec")) {
            if (configuration.has(name)) {
                taken.add(name, configuration.get(name));
            }
        }
        JsonObject meta = JsonValues.shallow(Meta.of(configuration));
        meta.keySet().retainAll(List.of("name", "namespace", "uid", "resourceVersion", "managedFields"));
        taken.add("metadata", meta);
        return taken;
    }

    /** The object after an update through the main resource or a subresource. */
    JsonObject updated(ServedKind kind, String subresource, JsonObject next, JsonObject before) {
        return switch (subresource) {
            case "status" -> status(kind, next, before);
            case "approval" -> SigningRequests.approved(next, before, identities.now());
            case "binding" -> next;
            case "finalize" -> finalized(next, before);
            default -> main(kind, next, before);
        };
    }

    private static JsonObject status(ServedKind kind, JsonObject next, JsonObject before) {
        if (!kind.custom() && !kind.resource().equals(Kinds.CRDS)) {
            return builtInStatus(kind, next, before);
        }
        JsonObject result = JsonValues.with(before, "status", next.get("status"));
        JsonElement fields = Meta.of(next).get("managedFields");
        return Meta.with(Meta.with(result, "managedFields", fields), "resourceVersion", (JsonElement) null);
    }

    /** Built-in kinds accept most of the metadata in a status update. */
    private static JsonObject builtInStatus(ServedKind kind, JsonObject next, JsonObject before) {
        JsonObject result = JsonValues.with(next, "spec", before.get("spec"));
        String kept = switch (kind.kind()) {
            case "Pod" -> "ownerReferences";
            case "Deployment", "DaemonSet" -> "labels";
            default -> "";
        };
        return kept.isEmpty() ? result : Meta.with(result, kept, Meta.of(before).get(kept));
    }

    private static JsonObject finalized(JsonObject next, JsonObject before) {
        JsonObject spec = JsonValues.with(
                Json.object(before, "spec"),
                "finalizers",
                Json.object(next, "spec").get("finalizers"));
        return Meta.with(JsonValues.with(before, "spec", spec), "resourceVersion", (JsonElement) null);
    }

    private JsonObject main(ServedKind kind, JsonObject next, JsonObject before) {
        JsonObject result = next;
        if (kind.subresources().contains("status")) {
            result = JsonValues.with(result, "status", before.get("status"));
        }
        if (kind.kind().equals("Service") && kind.group().isEmpty()) {
            result = addresses.updated(result, before);
        }
        if (kind.kind().equals("Pod") && kind.group().isEmpty()) {
            result = PodDefaults.admitUpdate(result, before);
        }
        if (Identities.countsGenerations(kind) && contentChanged(kind, result, before)) {
            result = Meta.with(result, "generation", Meta.generation(before) + 1);
        }
        return result;
    }

    private static boolean contentChanged(ServedKind kind, JsonObject next, JsonObject before) {
        if (!kind.custom()) {
            return CONTENT.stream().anyMatch(name -> !JsonValues.same(next.get(name), before.get(name)));
        }
        var names = new ArrayList<>(next.keySet());
        names.addAll(before.keySet());
        names.removeAll(List.of("apiVersion", "kind", "metadata"));
        if (kind.subresources().contains("status")) {
            names.removeAll(List.of("status"));
        }
        return names.stream().anyMatch(name -> !java.util.Objects.equals(next.get(name), before.get(name)));
    }
}
