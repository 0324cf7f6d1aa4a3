package io.operatorlib.crashtest.internal.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.internal.state.Snapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reads and writes the cluster as an administrator, without faults. */
public final class ClusterClient {
    private static final String FIELD_MANAGER = "crash-test";

    /** A real API server serves a new CRD within a second when it is idle. */
    private static final int DISCOVERY_ATTEMPTS = 50;

    private static final Duration DISCOVERY_PAUSE = Duration.ofMillis(200);

    /** A real API server answers 429 until the cache of a new CRD is filled, which is slow on a busy machine. */
    private static final int THROTTLED_ATTEMPTS = 150;

    private static final Duration THROTTLED_PAUSE = Duration.ofMillis(200);

    /** Logs, locks, and the cluster's own bookkeeping. */
    private static final Set<String> NOT_COMPARED = Set.of(
            "/events",
            "events.k8s.io/events",
            "coordination.k8s.io/leases",
            "/endpoints",
            "discovery.k8s.io/endpointslices",
            "/persistentvolumes",
            "apps/controllerrevisions",
            "apiextensions.k8s.io/customresourcedefinitions",
            "apiregistration.k8s.io/apiservices",
            "flowcontrol.apiserver.k8s.io/flowschemas",
            "flowcontrol.apiserver.k8s.io/prioritylevelconfigurations",
            "networking.k8s.io/ipaddresses",
            "networking.k8s.io/servicecidrs");

    private final KubeApi api;
    private final KubeClient client;
    private final CopyOnWriteArrayList<KindRef> kinds = new CopyOnWriteArrayList<>();

    ClusterClient(KubeApi api) {
        this.client = new KubeClient(api);
        this.api = api;
    }

    public KubeApi api() {
        return api;
    }

    /** A live view of the kinds found so far, so that the garbage collector learns of new CRDs. */
    List<KindRef> kinds() {
        return Collections.unmodifiableList(kinds);
    }

    /** Looks for kinds that are new. */
    public void discover() {
        var versions = new ArrayList<>(List.of("v1"));
        for (JsonObject group : Json.objects(get("/apis"), "groups")) {
            Json.objects(group, "versions").forEach(version -> versions.add(Json.text(version, "groupVersion")));
        }
        for (String version : versions) {
            for (KindRef kind : served(version)) {
                if (kinds.stream()
                        .noneMatch(known -> known.group().equals(kind.group())
                                && known.kind().equals(kind.kind()))) {
                    kinds.add(readable(kind, versions));
                }
            }
        }
    }

    /** Like {@link #discover}, and also replaces the versions that are no longer served. */
    public void rediscover() {
        kinds.removeIf(kind -> kind.group().contains(".")
                && find(kind.apiVersion(), kind.kind()).isEmpty());
        discover();
    }

    /** A kind with a conversion webhook can be read while the operator is down only at its storage version. */
    private KindRef readable(KindRef kind, List<String> apiVersions) {
        if (apiVersions.stream()
                        .filter(each -> each.startsWith(kind.group() + "/"))
                        .count()
                < 2) {
            return kind;
        }
        JsonObject spec = Json.object(definition(kind.plural() + "." + kind.group()), "spec");
        if (!Json.text(spec, "conversion", "strategy").equals("Webhook")) {
            return kind;
        }
        return Json.objects(spec, "versions").stream()
                .filter(version -> Json.flag(version, "storage") && Json.flag(version, "served"))
                .map(version -> new KindRef(
                        kind.group(), Json.text(version, "name"), kind.kind(), kind.plural(), kind.namespaced()))
                .findFirst()
                .orElse(kind);
    }

    /** A CRD; empty if there is none. */
    public JsonObject definition(String name) {
        return get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name);
    }

    private List<KindRef> served(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        return Json.objects(get((slash < 0 ? "/api/" : "/apis/") + apiVersion), "resources").stream()
                .filter(resource -> Json.list(resource, "verbs").contains(new JsonPrimitive("watch")))
                .map(resource -> new KindRef(
                        apiVersion.substring(0, Math.max(0, slash)),
                        apiVersion.substring(slash + 1),
                        Json.text(resource, "kind"),
                        Json.text(resource, "name"),
                        Json.flag(resource, "namespaced")))
                .toList();
    }

    /** Applies on the server side. A CRD is served when this returns. */
    public void apply(Manifest manifest) throws InterruptedException {
        JsonObject object = manifest.object();
        send(
                manifest,
                ApiRequest.of(Method.PATCH, path(manifest))
                        .with("fieldManager", FIELD_MANAGER)
                        .with("force", "true")
                        .with("fieldValidation", "Strict")
                        .withBody("application/apply-patch+yaml", object.toString()));
        awaitDefinition(manifest);
    }

    /**
     * Also writes the status of a custom resource, whose own operator does not run here. The status of a built-in kind
     * is left to its controller. A status that does not fit the schema is no error, because kubectl accepts that file.
     */
    public void applyWithStatus(Manifest manifest) throws InterruptedException {
        apply(manifest);
        JsonObject status = Json.object(manifest.object(), "status");
        if (status.isEmpty()) {
            return;
        }
        KindRef kind = kind(manifest);
        if (definition(kind.plural() + "." + kind.group()).isEmpty()) {
            return;
        }
        try {
            // without the subresource, the apply has stored the status
            sendIfFound(ApiRequest.of(Method.PATCH, path(manifest) + "/status")
                    .with("fieldManager", FIELD_MANAGER)
                    .withBody("application/merge-patch+json", "{\"status\":" + status + "}"));
        } catch (ApiException e) {
            System.err.println("crash-test: Warning: the status of " + manifest + " is left out: " + e.status());
        }
    }

    /** Creates an object as Helm does, which ignores unknown fields. One that exists is patched. */
    public void install(Manifest manifest, String namespace) throws InterruptedException {
        KindRef kind = kind(manifest);
        ResourceKey key = manifest.key(namespace);
        try {
            if (!create(kind, key.namespace(), manifest.object())) {
                client.mergePatch(kind, key, manifest.object(), FIELD_MANAGER);
            }
        } catch (ApiException e) {
            throw refused(manifest, e);
        }
        awaitDefinition(manifest);
    }

    /** Creates an object of a built-in kind that the installation implies, unless it exists. */
    public void ensure(JsonObject object) {
        var manifest = new Manifest(Path.of("the installation"), object);
        try {
            create(kind(manifest), Json.key(object).namespace(), object);
        } catch (ApiException e) {
            throw refused(manifest, e);
        }
    }

    private boolean create(KindRef kind, String namespace, JsonObject object) {
        try {
            sendWithRetries(ApiRequest.of(Method.POST, kind.collection(kind.namespaced() ? namespace : ""))
                    .with("fieldManager", FIELD_MANAGER)
                    .with("fieldValidation", "Ignore")
                    .withBody("application/json", object.toString()));
            return true;
        } catch (ApiException e) {
            if (e.alreadyExists()) {
                return false;
            }
            throw e;
        }
    }

    private void awaitDefinition(Manifest manifest) throws InterruptedException {
        JsonObject object = manifest.object();
        if (manifest.kind().equals("CustomResourceDefinition")) {
            for (JsonObject version : Json.objects(object, "spec", "versions")) {
                if (Json.flag(version, "served")) {
                    awaitServed(
                            Json.text(object, "spec", "group") + "/" + Json.text(version, "name"),
                            Json.text(object, "spec", "names", "kind"));
                }
            }
        }
    }

    /** Empty if the object or its kind does not exist. */
    Optional<JsonObject> read(Manifest manifest) {
        return find(Json.text(manifest.object(), "apiVersion"), manifest.kind())
                .map(kind -> get(kind.path(manifest.key("default"))))
                .filter(object -> !object.isEmpty());
    }

    /** Requests the deletion, and does not wait for finalizers. */
    public void delete(Manifest manifest) {
        delete(manifest, "default");
    }

    /** @param namespace for an object that names none */
    public void delete(Manifest manifest, String namespace) {
        try {
            sendIfFound(ApiRequest.of(Method.DELETE, kind(manifest).path(manifest.key(namespace)))
                    .with("propagationPolicy", "Background"));
        } catch (ApiException e) {
            throw refused(manifest, e);
        }
    }

    private void send(Manifest manifest, ApiRequest request) {
        try {
            sendWithRetries(request);
        } catch (ApiException e) {
            throw refused(manifest, e);
        }
    }

    private static CannotTestException refused(Manifest manifest, ApiException e) {
        return new CannotTestException("the API server refused " + manifest + ": " + e.status(), e);
    }

    private void awaitServed(String apiVersion, String kind) throws InterruptedException {
        for (int attempt = 0;
                attempt < DISCOVERY_ATTEMPTS && find(apiVersion, kind).isEmpty();
                attempt++) {
            Thread.sleep(DISCOVERY_PAUSE.toMillis());
        }
    }

    private Optional<KindRef> find(String apiVersion, String kind) {
        return served(apiVersion).stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst();
    }

    private String path(Manifest manifest) {
        return kind(manifest).path(manifest.key("default"));
    }

    private KindRef kind(Manifest manifest) {
        String apiVersion = Json.text(manifest.object(), "apiVersion");
        return find(apiVersion, manifest.kind())
                .orElseThrow(() -> new CannotTestException(
                        manifest + ": the API server has no such kind in " + apiVersion + "; give its CRD with --crd"));
    }

    /** The revision of the whole store. It grows with every change. */
    public long revision() {
        return Long.parseLong(Json.resourceVersion(get("/api/v1/namespaces/kube-public/limitranges")));
    }

    /** The objects that are compared. */
    public List<JsonObject> objects() {
        return kinds.stream()
                .flatMap(kind -> list(kind, "").stream().filter(object -> !madeByCluster(kind, object)))
                .toList();
    }

    /** @param name empty for all objects of the kind */
    public List<JsonObject> objects(String group, String plural, String name) {
        return kinds.stream()
                .filter(kind -> kind.group().equals(group) && kind.plural().equals(plural))
                .flatMap(kind -> list(kind, name).stream())
                .toList();
    }

    /** The objects that are compared, and those that the cluster has made, such as the pods of workloads. */
    public List<JsonObject> allObjects() {
        return kinds.stream().flatMap(kind -> list(kind, "").stream()).toList();
    }

    private List<JsonObject> list(KindRef kind, String name) {
        if (NOT_COMPARED.contains(kind.group() + "/" + kind.plural())) {
            return List.of();
        }
        var all = ApiRequest.of(Method.GET, kind.collection("")).with("labelSelector", "!kubernetes.io/bootstrapping");
        List<JsonObject> objects = Json.objects(
                sendIfFound(name.isEmpty() ? all : all.with("fieldSelector", "metadata.name=" + name)), "items");
        for (JsonObject object : objects) {
            object.addProperty("apiVersion", kind.apiVersion());
            object.addProperty("kind", kind.kind());
        }
        return objects;
    }

    /** The pods and ReplicaSets of a workload depend on its history. The workload's status stands for them. */
    private static boolean madeByCluster(KindRef kind, JsonObject object) {
        return switch (kind.kind()) {
            case "Pod", "ReplicaSet", "Job" ->
                Json.objects(object, "metadata", "ownerReferences").stream()
                        .anyMatch(owner -> Json.text(owner, "apiVersion").matches("(apps|batch)/v1"));
            case "ConfigMap" ->
                Json.key(object)
                        .name()
                        .matches("kube-root-ca.crt|extension-apiserver-authentication|kube-apiserver-legacy-.*");
            case "Service" -> Json.key(object).equals(new ResourceKey("default", "kubernetes"));
            case "ServiceAccount", "ClusterRoleBinding" ->
                Json.key(object).name().equals(Installation.ADMINISTRATOR.name());
            default -> false;
        };
    }

    /** Gives the object at a path a new resource version, by adding an annotation and removing it again. */
    public void touch(String path) {
        for (String value : List.of("\"true\"", "null")) {
            sendIfFound(ApiRequest.of(Method.PATCH, path)
                    .with("fieldManager", FIELD_MANAGER + "-conflict")
                    .withBody(
                            "application/merge-patch+json",
                            "{\"metadata\":{\"annotations\":{\"" + Snapshot.CONFLICT_ANNOTATION + "\":" + value
                                    + "}}}"));
        }
    }

    public void deleteLease(ResourceKey key) {
        sendIfFound(ApiRequest.of(
                Method.DELETE, new KindRef("coordination.k8s.io", "v1", "Lease", "leases", true).path(key)));
    }

    /** Empty if there is nothing at the path. */
    public JsonObject get(String path) {
        return sendIfFound(ApiRequest.of(Method.GET, path));
    }

    JsonObject sendIfFound(ApiRequest request) {
        try {
            return sendWithRetries(request);
        } catch (ApiException e) {
            if (e.code() == 404) {
                return new JsonObject();
            }
            throw e;
        }
    }

    public JsonObject sendWithRetries(ApiRequest request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.send(request);
            } catch (ApiException e) {
                if (e.code() != 429 || attempt == THROTTLED_ATTEMPTS) {
                    throw e;
                }
            }
            try {
                Thread.sleep(THROTTLED_PAUSE.toMillis());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            }
        }
    }
}
