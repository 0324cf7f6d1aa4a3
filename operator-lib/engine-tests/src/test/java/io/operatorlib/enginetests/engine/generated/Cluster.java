package io.operatorlib.enginetests.engine.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The objects of one run, through plain requests. JSON in its arguments may have single quotes. */
final class Cluster {
    /** Far more than one move needs. A loop without a delay would stop virtual time. */
    private static final int MOST_STATUS_WRITES = 400;

    private final AtomicInteger statusWrites = new AtomicInteger();
    private final Set<String> succeededPods = new HashSet<>();
    private final KubeApi api;
    private final Situation now;
    /** The API of each kind. Resources come first, so that no child in a listing is older than their status. */
    private final Map<String, String> kinds = new LinkedHashMap<>();

    Cluster(KubeApi api, Situation now) {
        this.api = api;
        this.now = now;
        kinds.put("apps", "/apis/" + now.group() + "/v1");
        kinds.put("clusterrolebindings", "/apis/rbac.authorization.k8s.io/v1");
        kinds.put("jobs", "/apis/batch/v1");
        List.of("statefulsets", "deployments").forEach(plural -> kinds.put(plural, "/apis/apps/v1"));
        List.of("pods", "persistentvolumeclaims", "secrets", "configmaps")
                .forEach(plural -> kinds.put(plural, "/api/v1"));
    }

    String collection(String plural, String namespace) {
        return kinds.get(plural) + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + plural;
    }

    List<Item> list() {
        return listAll(kinds.keySet());
    }

    private List<Item> listAll(Collection<String> plurals) {
        List<Item> all =
                plurals.stream().flatMap(plural -> list(plural).stream()).toList();
        if (now.program.tracksContents()) {
            now.contents.update(all);
        }
        return all;
    }

    private List<Item> list(String plural) {
        var all = new ArrayList<Item>();
        var request = ApiRequest.of(Method.GET, collection(plural, "")).with("labelSelector", "run=" + now.id);
        for (JsonElement json :
                send(request).map(list -> list.getAsJsonArray("items")).orElseGet(JsonArray::new)) {
            String namespace = new Item(plural, "", json.getAsJsonObject()).at("metadata.namespace");
            all.add(new Item(plural, collection(plural, namespace), json.getAsJsonObject()));
        }
        if (plural.equals("pods")) {
            all.forEach(this::noteSuccess);
        }
        return all;
    }

    List<Item> listWarnings() {
        return send(ApiRequest.of(Method.GET, "/api/v1/events")).orElseThrow().getAsJsonArray("items").asList().stream()
                .map(event -> new Item("events", "", event.getAsJsonObject()))
                .filter(event -> event.at("type").equals("Warning"))
                .toList();
    }

    /** Adds the Jobs that have just succeeded to the runs. The pod of a cleanup is gone before the next look. */
    void noteSuccesses() {
        listAll(now.program.tracksContents() ? List.of("pods", "persistentvolumeclaims") : List.of("pods"));
    }

    private synchronized void noteSuccess(Item pod) {
        if (pod.at("status.phase").equals("Succeeded") && succeededPods.add(pod.uid())) {
            now.runs.add(new Run(pod.site(), pod.part(), Situation.SUCCEEDED + pod.at("spec.containers.image")));
        }
    }

    JsonObject create(String collection, String json) {
        return write(Method.POST, collection, "application/json", json).orElseThrow();
    }

    void patch(String path, String json) {
        write(Method.PATCH, path, "application/merge-patch+json", json);
    }

    /** Tells whether the object was still in the listed version. */
    boolean replace(Item item, String manifest) {
        JsonObject json = JsonParser.parseString(manifest).getAsJsonObject();
        json.getAsJsonObject("metadata").addProperty("resourceVersion", item.at("metadata.resourceVersion"));
        return write(Method.PUT, item.path(), "application/json", json.toString())
                .isPresent();
    }

    void delete(Item item) {
        delete(item, "Background");
    }

    /** Returns the finalizers for which the deletion waits, as JSON. */
    String delete(Item item, String propagation) {
        return send(ApiRequest.of(Method.DELETE, item.path()).with("propagationPolicy", propagation))
                .map(reply -> new Item(item.plural(), item.collection(), reply).at("metadata.finalizers"))
                .orElse("");
    }

    String resources(String site) {
        return collection("apps", now.program.is(Trait.CLUSTER_SCOPED) ? "" : Site.namespaceOf(site));
    }

    /** Creates a resource from the output of {@code kubectl get -o yaml}, without the fields that the server sets. */
    void applyExport(Item resource, String site) {
        JsonObject json = resource.json().deepCopy();
        JsonObject meta = json.getAsJsonObject("metadata");
        meta.keySet().retainAll(List.of("labels", "annotations", "finalizers"));
        meta.addProperty("name", Site.resourceOf(site));
        meta.getAsJsonObject("labels").addProperty("site", site);
        json.remove("status");
        create(resources(site), json.toString());
    }

    /** Creates a saved object as Velero does, without owners and status and with its field managers, and returns its UID. */
    String restore(Item saved, String site) {
        // the program's own mentions of the site move with it, and those of the library do not
        String text = saved.json().toString().replace("\"site\":\"" + saved.site(), "\"site\":\"" + site);
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        json.getAsJsonObject("metadata").keySet().retainAll(List.of("name", "labels", "annotations", "finalizers"));
        json.remove("status");
        String collection = saved.collection().replace(saved.site(), site);
        var made = new Item(saved.plural(), collection, create(collection, json.toString()));
        patch(made.path(), "{'metadata':{'managedFields':" + saved.at("metadata.managedFields") + "}}");
        return made.uid();
    }

    /** Reports a pending pod as ready or succeeded, in place of a kubelet. */
    void run(Item pod) {
        patch(
                pod.path() + "/status",
                pod.at("spec.restartPolicy").equals("Never")
                        ? "{'status':{'phase':'Succeeded'}}"
                        : "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True',"
                                + "'lastTransitionTime':'2020-01-01T00:00:00Z'}]}}");
    }

    private Optional<JsonObject> write(Method method, String path, String type, String json) {
        return send(ApiRequest.of(method, path)
                .with("fieldManager", "user")
                .withBody(type, JsonParser.parseString(json).toString()));
    }

    /** The reply; empty if the object is gone or has changed. */
    private Optional<JsonObject> send(ApiRequest request) {
        try (ApiResponse reply = api.send(request)) {
            if (reply.status() == 404 || reply.status() == 409) {
                return Optional.empty();
            }
            if (!reply.ok()) {
                throw new IllegalStateException(request + ": " + reply.text());
            }
            return Optional.of(JsonParser.parseString(reply.text()).getAsJsonObject());
        }
    }

    /** The operator's connection, with the faults of the situation. */
    KubeApi connect() {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                boolean mayRelease =
                        request.method() == Method.PATCH && request.body().contains("\"finalizers\"");
                boolean deletesJob =
                        request.method() == Method.DELETE && request.path().contains("/jobs/");
                if (mayRelease || (deletesJob && now.program.tracksContents())) {
                    noteSuccesses();
                }
                return refuses(request) ? ApiResponse.of(403, "{}") : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return refuses(request) ? new RefusedWatch(403, "{}") : api.watch(request);
            }
        };
    }

    void beginMove() {
        statusWrites.set(0);
    }

    boolean isFlooded() {
        return statusWrites.get() > MOST_STATUS_WRITES;
    }

    private boolean refuses(ApiRequest request) {
        String path = request.path();
        if (now.forbidding && path.contains(now.namespace("routes"))) {
            return true;
        }
        if (path.endsWith("/status") && statusWrites.incrementAndGet() > MOST_STATUS_WRITES) {
            return true;
        }
        boolean creates = request.method() == Method.POST && !path.endsWith("/events");
        return request.method().mutating()
                && (now.refuses(creates ? request.body() : path)
                        || (now.refusingMetadata && (path.endsWith("/apps/app") || path.endsWith("/apps/copy"))));
    }

    private record RefusedWatch(int status, String refusal) implements ApiWatch {
        @Override
        public Next next(Duration atMost) {
            return new Ended();
        }

        @Override
        public void close() {}
    }
}
