package io.operatorlib.testing.cluster.controllers;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties namespaces. A task for each waits until its objects are gone: to the engine, a reconciler that repeats this action
 * would be a hot loop.
 */
final class NamespaceEmptier {
    private static final KindRef NAMESPACES = new KindRef("", "v1", "Namespace", "namespaces", false);

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceEmptier.class);

    /** How often a namespace is listed while its objects wait for finalizers and grace periods. */
    private static final Duration INTERVAL = Duration.ofMillis(300);

    private final Set<String> awaitedUids = ConcurrentHashMap.newKeySet();
    private final Scheduler scheduler;
    private final KubeClient client;
    private final Supplier<List<KindRef>> kinds;
    private volatile boolean stopped;

    NamespaceEmptier(KubeApi kubeApi, Scheduler scheduler, Supplier<List<KindRef>> kinds) {
        this.scheduler = scheduler;
        this.client = new KubeClient(kubeApi);
        this.kinds = kinds;
    }

    /** Begins to empty a namespace that is being deleted. */
    void start(String namespace, String uid) {
        if (!empty(namespace, uid) && awaitedUids.add(uid)) {
            scheduler.fork("empty-" + namespace, () -> repeat(namespace, uid));
        }
    }

    void stop() {
        stopped = true;
    }

    private void repeat(String namespace, String uid) {
        try {
            do {
                scheduler.sleep(INTERVAL);
            } while (!stopped && !tryToEmpty(namespace, uid));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            awaitedUids.remove(uid);
        }
    }

    private boolean tryToEmpty(String namespace, String uid) {
        try {
            return empty(namespace, uid);
        } catch (ApiException | KubeApi.NoReplyException e) {
            LOG.info("a namespace cannot be emptied yet namespace={} problem={}", namespace, e.getMessage());
            return false;
        }
    }

    /** Deletes the objects that are not being deleted yet; removes the namespace's own finalizer when there are none. */
    private boolean empty(String namespace, String uid) {
        if (client.find(NAMESPACES, new ResourceKey("", namespace))
                .filter(live -> Json.uid(live).equals(uid))
                .isEmpty()) {
            return true;
        }
        boolean empty = true;
        var ordered = new ArrayList<>(kinds.get());
        // Services first, or their endpoints would be written again for each pod that goes
        ordered.sort(Comparator.comparing(kind -> !kind.plural().equals("services")));
        for (KindRef kind : ordered) {
            if (kind.namespaced()) {
                empty &= empty(kind, namespace);
            }
        }
        if (empty) {
            finish(namespace);
        }
        return empty;
    }

    private boolean empty(KindRef kind, String namespace) {
        var objects = new ArrayList<JsonObject>();
        try {
            client.list(ListQuery.all(kind).in(namespace), objects::add);
            for (JsonObject object : objects) {
                if (Json.text(object, "metadata", "deletionTimestamp").isEmpty()) {
                    client.delete(kind, Json.key(object), DeleteOptions.DEFAULT.uid(Json.uid(object)));
                }
            }
        } catch (ApiException e) {
            if (!e.notFound() && !e.conflict() && e.code() != 405) {
                throw e;
            }
        }
        return objects.isEmpty();
    }

    private void finish(String name) {
        client.find(NAMESPACES, new ResourceKey("", name)).ifPresent(namespace -> {
            var spec = Json.with(Json.object(namespace, "spec"), "finalizers", new JsonArray());
            var path = NAMESPACES.path(new ResourceKey("", name), "finalize");
            client.send(ApiRequest.of(Method.PUT, path)
                    .withBody(
                            "application/json",
                            Json.with(namespace, "spec", spec).toString()));
        });
    }
}
