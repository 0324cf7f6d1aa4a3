package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.SimCallers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A neighbour's client. It calls the API server directly: no other thread runs between its read and its write. */
public final class NeighbourApi {
    private static final String JSON = "application/json";

    private final Sim sim;
    private final SimCluster cluster;
    private final KubeApi api;
    private final Map<String, ServedKind> kinds = new HashMap<>();

    NeighbourApi(Sim sim, SimCluster cluster) {
        this.sim = sim;
        this.cluster = cluster;
        this.api = cluster.server().as(SimCallers.NEIGHBOUR);
    }

    /** All kinds, each in the version that needs no conversion. */
    List<ServedKind> kinds() {
        return cluster.server().served().stream()
                .filter(kind -> kind.version().equals(kind.storageVersion()))
                .toList();
    }

    public Optional<ServedKind> kind(String resource) {
        if (!kinds.containsKey(resource)) {
            kinds().forEach(kind -> kinds.put(kind.resource(), kind));
        }
        return Optional.ofNullable(kinds.get(resource));
    }

    /** To be called when a CRD has changed. */
    void forgetKinds() {
        kinds.clear();
    }

    String collection(ObjectKey id) {
        return kind(id.resource())
                .map(kind -> (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion()
                        + (kind.namespaced() && !id.namespace().isEmpty() ? "/namespaces/" + id.namespace() : "") + "/"
                        + kind.plural())
                .orElse("/" + id.resource());
    }

    public String path(ObjectKey id) {
        return collection(id) + "/" + id.name();
    }

    public Optional<JsonObject> get(ObjectKey id) {
        return read(path(id));
    }

    public Map<ObjectKey, JsonObject> list(String resource) {
        var all = new TreeMap<ObjectKey, JsonObject>();
        read(collection(new ObjectKey(resource, "", "")))
                .ifPresent(list -> Json.objects(list, "items")
                        .forEach(item -> all.put(
                                new ObjectKey(
                                        resource,
                                        Json.key(item).namespace(),
                                        Json.key(item).name()),
                                item)));
        return all;
    }

    private Optional<JsonObject> read(String path) {
        try (var reply = api.send(ApiRequest.of(ApiRequest.Method.GET, path))) {
            return reply.ok() ? Optional.of(Json.parse(reply.text())) : Optional.empty();
        }
    }

    /** Creates an object with the content, labels and annotations of a manifest, and tells whether that was accepted. */
    public boolean create(ObjectKey id, JsonObject manifest) {
        return write(creation(id, manifest));
    }

    /** Creates an object from an export, with all its annotations and finalizers, and tells whether that was accepted. */
    public boolean createFromExport(ObjectKey id, JsonObject export) {
        JsonObject object = export.deepCopy();
        JsonObject meta = Json.object(object, "metadata");
        meta.keySet().retainAll(Set.of("labels", "annotations", "finalizers"));
        meta.addProperty("name", id.name());
        return write(ApiRequest.of(ApiRequest.Method.POST, collection(id)).withBody(JSON, object.toString()));
    }

    /** The schema of a custom resource's spec; empty for a built-in kind. */
    JsonObject specSchema(ObjectKey id) {
        return kind(id.resource()).flatMap(ServedKind::definition).stream()
                .flatMap(crd -> Json.objects(crd, "spec", "versions").stream())
                .filter(version -> Json.flag(version, "storage"))
                .map(version -> Json.object(version, "schema", "openAPIV3Schema", "properties", "spec"))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    /** Whether the API server would create such an object. */
    public boolean accepts(ObjectKey id, JsonObject manifest) {
        return write(creation(id, manifest).with("dryRun", "All"));
    }

    private ApiRequest creation(ObjectKey id, JsonObject manifest) {
        JsonObject object = manifest.deepCopy();
        var meta = new JsonObject();
        meta.addProperty("name", id.name());
        for (String field : List.of("labels", "annotations")) {
            Optional.ofNullable(Json.at(object, "metadata", field)).ifPresent(value -> meta.add(field, value));
        }
        // a user's manifest lacks these; with them, a generated Secret would count as lost and a Job as done
        Json.object(meta, "annotations").keySet().removeIf(key -> key.startsWith(Remembered.PREFIX));
        object.add("metadata", meta);
        object.remove("status");
        kind(id.resource()).ifPresent(kind -> {
            object.addProperty("apiVersion", kind.apiVersion());
            object.addProperty("kind", kind.kind());
        });
        return ApiRequest.of(ApiRequest.Method.POST, collection(id)).withBody(JSON, object.toString());
    }

    /** @param subresource empty, or such as {@code /status} */
    public boolean patch(ObjectKey id, String subresource, JsonObject mergePatch) {
        return write(ApiRequest.of(ApiRequest.Method.PATCH, path(id) + subresource)
                .withBody("application/merge-patch+json", mergePatch.toString()));
    }

    /** @param propagation {@code Background}, {@code Foreground} or {@code Orphan} */
    public boolean delete(ObjectKey id, String propagation) {
        return write(ApiRequest.of(ApiRequest.Method.DELETE, path(id))
                .withBody(JSON, "{\"propagationPolicy\": \"" + propagation + "\"}"));
    }

    private boolean write(ApiRequest request) {
        try (var reply = api.send(request.with("fieldManager", Marks.MARK))) {
            sim.note(reply.status() + " " + request.method() + " " + request.path() + " by a neighbour");
            sim.changed();
            return reply.ok();
        }
    }
}
