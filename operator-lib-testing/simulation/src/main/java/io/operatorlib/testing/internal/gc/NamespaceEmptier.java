package io.operatorlib.testing.internal.gc;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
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
public final class NamespaceEmptier {
    private static final KindRef NAMESPACES = new KindRef("", "v1", "Namespace", "namespaces", false);

    private static final KindRef PODS = new KindRef("", "v1", "Pod", "pods", true);

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceEmptier.class);

    private static final String CLAIM_PROTECTION = "kubernetes.io/pvc-protection";

    private final Set<String> awaitedUids = ConcurrentHashMap.newKeySet();
    private final Scheduler scheduler;
    private final KubeClient client;
    private final Supplier<List<KindRef>> kinds;
    private final Duration interval;
    private volatile boolean stopped;

    /** @param interval how often a namespace is listed while its objects wait for finalizers and grace periods */
    public NamespaceEmptier(KubeClient client, Scheduler scheduler, Supplier<List<KindRef>> kinds, Duration interval) {
        this.interval = interval;
        this.scheduler = scheduler;
        this.client = client;
        this.kinds = kinds;
    }

    /** Begins to empty a namespace that is being deleted. */
    public void start(String namespace, String uid) {
        if (!empty(namespace, uid)) {
            startLater(namespace, uid);
        }
    }

    /** The same after one interval, without a request in this thread. */
    void startLater(String namespace, String uid) {
        if (awaitedUids.add(uid)) {
            scheduler.fork("empty-" + namespace, () -> repeat(namespace, uid));
        }
    }

    public void stop() {
        stopped = true;
    }

    private void repeat(String namespace, String uid) {
        try {
            do {
                scheduler.sleep(interval);
            } while (!stopped && !tryToEmpty(namespace, uid));
        } catch (InterruptedException _) {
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
                .filter(live -> Json.uid(live).equals(uid) && Json.deleting(live))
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
                } else if (kind.plural().equals("persistentvolumeclaims")) {
                    release(kind, object);
                }
            }
        } catch (ApiException e) {
            if (!e.notFound() && !e.conflict() && e.code() != 405) {
                throw e;
            }
        }
        return objects.isEmpty();
    }

    /** Ends the protection of a claim when the pods are gone. A simulation may lack the controller that does so. */
    private void release(KindRef kind, JsonObject claim) {
        JsonObject next = claim.deepCopy();
        if (Json.at(next, "metadata", "finalizers") instanceof JsonArray finalizers
                && finalizers.remove(new JsonPrimitive(CLAIM_PROTECTION))) {
            var pods = new ArrayList<JsonObject>();
            client.list(ListQuery.all(PODS).in(Json.key(claim).namespace()), pods::add);
            if (pods.isEmpty()) {
                client.replace(kind, Json.key(claim), next, "kube-controller-manager");
            }
        }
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
