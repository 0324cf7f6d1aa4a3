package io.operatorlib.etcd.e2e.histories;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import testsupport.Await;

/**
 * A writer and a watcher of ConfigMaps on an API server. The watcher lists again only when the server tells it that its resource
 * version has expired, so it stays wrong if the server loses a change.
 */
final class ApiServerClients implements AutoCloseable {
    private static final KindRef MAPS = BuiltInKinds.of(V1ConfigMap.class);
    private static final KindRef NAMESPACES = BuiltInKinds.of(V1Namespace.class);
    private static final List<KindRef> CONTENTS = List.of(MAPS, BuiltInKinds.of(V1Secret.class));
    private static final ListQuery ALL = ListQuery.all(MAPS).in("default");
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int GONE = 410;

    private final KubeApi api;
    private final KubeClient client;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final List<Thread> threads = List.of(new Thread(this::write, "writer"), new Thread(this::watch, "watcher"));
    private volatile Map<String, String> watched = Map.of();
    private volatile boolean paused;
    private volatile boolean closed;

    ApiServerClients(KubeApi api) {
        this.api = api;
        this.client = new KubeClient(api);
    }

    /**
     * Waits until the server is ready, and starts both.
     *
     * @param alive throws if the server has ended
     */
    void start(Runnable alive) {
        Await.until("the API server is ready", () -> {
            alive.run();
            return answers("/readyz") && answers("/api/v1/namespaces/default");
        });
        threads.forEach(Thread::start);
    }

    private boolean answers(String path) {
        try (var reply = api.send(ApiRequest.of(ApiRequest.Method.GET, path))) {
            return reply.ok();
        } catch (KubeApi.NoReplyException _) {
            return false;
        }
    }

    void create(String name) {
        client.create(MAPS, "default", Json.parse("{\"metadata\":{\"name\":\"" + name + "\"}}"), "test");
    }

    /** Creates a namespace with a ConfigMap and a Secret of the same name. */
    void createNamespace(String name) {
        client.create(NAMESPACES, "", Json.parse("{metadata: {name: " + name + "}}"), "test");
        CONTENTS.forEach(kind -> client.create(
                kind, name, Json.parse("{metadata: {name: " + name + "}, data: {any: dGV4dHMh}}"), "test"));
    }

    /** Those of the three objects that exist. */
    List<JsonObject> readNamespace(String name) {
        return Stream.concat(
                        client.find(NAMESPACES, new ResourceKey("", name)).stream(),
                        CONTENTS.stream().flatMap(kind -> client.find(kind, new ResourceKey(name, name)).stream()))
                .toList();
    }

    /** Also does the work of the namespace controller, which does not run. */
    void deleteNamespace(String name) {
        var key = new ResourceKey("", name);
        client.delete(NAMESPACES, key, DeleteOptions.DEFAULT);
        CONTENTS.forEach(kind -> client.delete(kind, new ResourceKey(name, name), DeleteOptions.DEFAULT));
        var finalized = client.get(NAMESPACES, key);
        finalized.remove("spec");
        api.send(ApiRequest.of(ApiRequest.Method.PUT, "/api/v1/namespaces/" + name + "/finalize")
                        .withBody("application/json", finalized.toString()))
                .close();
    }

    /** Lets the writer go on until it has made some more changes. */
    void awaitWrites() {
        paused = false;
        int wanted = acknowledged.get() + 10;
        Await.until("the API server accepts writes", () -> acknowledged.get() >= wanted);
    }

    void pauseWriter() {
        paused = true;
    }

    private void write() {
        for (int number = 0; !closed; number++) {
            Await.pause(PAUSE);
            try {
                if (!paused) {
                    create("load-" + number);
                    acknowledged.incrementAndGet();
                    var earlier = new ResourceKey("default", "load-" + number / 2);
                    if (number % 3 == 0) {
                        client.delete(MAPS, earlier, DeleteOptions.DEFAULT);
                    } else {
                        client.mergePatch(MAPS, earlier, Json.parse("{\"data\":{\"n\":\"" + number + "\"}}"), "test");
                    }
                }
            } catch (RuntimeException _) {
                // etcd is away, or the earlier object is gone: the comparison with etcd needs no result
            }
        }
    }

    /** The resource versions by name, as the watcher knows them. */
    Map<String, String> watched() {
        return watched;
    }

    /** @param cached whether the server may answer from its cache without asking etcd, as for the first list of an informer */
    Map<String, String> listed(boolean cached) {
        var request = ApiRequest.of(ApiRequest.Method.GET, MAPS.collection("default"));
        var versions = new TreeMap<String, String>();
        try (var reply = api.send(cached ? request.with("resourceVersion", "0") : request)) {
            if (reply.ok()) {
                Json.objects(Json.parse(reply.text()), "items").forEach(item -> put(item, versions));
            }
        }
        return versions;
    }

    private static void put(JsonObject object, Map<String, String> versions) {
        versions.put(Json.text(object, "metadata", "name"), Json.text(object, "metadata", "resourceVersion"));
    }

    private void watch() {
        var versions = new TreeMap<String, String>();
        String version = "";
        while (!closed) {
            try {
                if (version.isEmpty()) {
                    versions.clear();
                    version = client.list(ALL, object -> put(object, versions));
                    watched = new TreeMap<>(versions);
                }
                try (var watch = client.watch(ALL, version, Duration.ofHours(1))) {
                    while (!closed && !version.isEmpty()) {
                        var next = watch.next(PAUSE);
                        if (next instanceof ApiWatch.Ended) {
                            break;
                        }
                        if (next instanceof ApiWatch.Line line) {
                            version = apply(Json.parse(line.json()), versions, version);
                        }
                    }
                }
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                version = e instanceof ApiException refused && refused.code() == GONE ? "" : version;
            }
            Await.pause(PAUSE);
        }
    }

    /** Returns the resource version after an event; empty if it has expired. */
    private String apply(JsonObject event, Map<String, String> versions, String before) {
        var object = Json.object(event, "object");
        switch (Json.text(event, "type")) {
            case "ERROR" -> {
                return Json.number(0, object, "code") == GONE ? "" : before;
            }
            case "ADDED", "MODIFIED" -> put(object, versions);
            case "DELETED" -> versions.remove(Json.text(object, "metadata", "name"));
            default -> {}
        }
        watched = new TreeMap<>(versions);
        return Json.text(object, "metadata", "resourceVersion");
    }

    @Override
    public void close() {
        closed = true;
        Await.until("the clients end", () -> threads.stream().noneMatch(Thread::isAlive));
    }
}
