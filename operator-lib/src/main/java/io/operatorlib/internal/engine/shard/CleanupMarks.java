package io.operatorlib.internal.engine.shard;

import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.IncompleteCrdException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Records in a resource which installation has to clean it up if its namespace loses the labels that selected it. A finalizer
 * alone does not tell: the installations for other labels use the same one, perhaps for another external system.
 *
 * <p><b>Format.</b> For each finalizer, the annotation {@code cleanup.operatorlib.io/<hash of the finalizer>} has the operator's
 * name and its namespace labels, as in {@code greeter,team=web}. An operator without such labels removes it.
 */
public final class CleanupMarks {
    private static final Logger LOG = Loggers.get(CleanupMarks.class);

    private final String operator;
    private final String mark;
    private final Caches caches;
    private final KubeClient client;
    private final Map<KindRef, Set<String>> finalizers = new HashMap<>();

    /** Another installation's mark is replaced once, so that two which select a resource do not write in turns. */
    private final Set<ObjectRef> replaced = ConcurrentHashMap.newKeySet();

    public CleanupMarks(
            String operator,
            Map<String, String> labels,
            List<Declarations<?, ?>> controllers,
            Caches caches,
            KubeClient client) {
        this.operator = operator;
        this.mark = labels.isEmpty()
                ? ""
                : new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=" + label.getValue())
                                .collect(Collectors.joining(",", operator + ",", ""));
        this.caches = caches;
        this.client = client;
        for (Declarations<?, ?> controller : controllers) {
            if (controller.kind().namespaced() && !controller.finalizers().isEmpty()) {
                finalizers
                        .computeIfAbsent(KindRef.of(controller.kind()), _ -> new TreeSet<>())
                        .addAll(controller.finalizers());
            }
        }
    }

    /** Tells whether a resource is being deleted, and waits for a finalizer that this installation has looked after last. */
    public boolean awaitsCleanup(KindRef kind, ResourceKey key) {
        return caches.of(kind)
                .get(key)
                .filter(stored -> stored.deleting() && readMarks(kind, stored).containsValue(mark))
                .isPresent();
    }

    /** The annotation of each of our finalizers that a resource has; the value is empty if it is missing. */
    private Map<String, String> readMarks(KindRef kind, StoredObject stored) {
        JsonObject metadata = Json.object(stored.remains(), "metadata");
        var marks = new TreeMap<String, String>();
        for (String finalizer : finalizers.getOrDefault(kind, Set.of())) {
            if (Json.list(metadata, "finalizers").contains(new JsonPrimitive(finalizer))) {
                String key = OwnAnnotations.CLEANUP_PREFIX
                        + Hashing.sha256()
                                .hashString(finalizer, StandardCharsets.UTF_8)
                                .toString()
                                .substring(0, 10);
                marks.put(key, Json.text(metadata, "annotations", key));
            }
        }
        return marks;
    }

    /**
     * Called before each reconcile. A write that fails does not hold it up, and is repeated before the next one.
     *
     * @return whether the resource was changed, so that the reconcile has to wait for its new version
     */
    public boolean update(KindRef kind, ResourceKey key, Function<ResourceKey, Optional<StoredObject>> selected) {
        if (!finalizers.containsKey(kind)) {
            return false;
        }
        var resource = new ObjectRef(kind, key);
        StoredObject stored = selected.apply(key).orElse(null);
        if (stored == null || stored.broken()) {
            replaced.remove(resource);
            return false;
        }
        if (mark.isEmpty() && !stored.text().contains(OwnAnnotations.CLEANUP_PREFIX)) {
            return false;
        }
        Map<String, String> outdated = readMarks(kind, stored);
        outdated.values().removeIf(value -> value.equals(mark) || (!value.isEmpty() && replaced.contains(resource)));
        if (outdated.isEmpty() || !write(resource, stored.resourceVersion(), outdated.keySet())) {
            return false;
        }
        if (outdated.values().stream().anyMatch(value -> !value.isEmpty())) {
            replaced.add(resource);
        }
        return true;
    }

    private boolean write(ObjectRef resource, String version, Set<String> keys) {
        var annotations = new JsonObject();
        keys.forEach(key -> annotations.addProperty(key, mark.isEmpty() ? null : mark));
        JsonObject metadata = Json.with(new JsonObject(), "annotations", annotations);
        metadata.addProperty("resourceVersion", version);
        try {
            JsonObject written = client.mergePatch(
                    resource.kind(), resource.key(), Json.with(new JsonObject(), "metadata", metadata), operator);
            return keys.stream()
                    .allMatch(key ->
                            Json.text(written, "metadata", "annotations", key).equals(mark));
        } catch (ApiException | KubeApi.NoReplyException | LeadershipLostException | IncompleteCrdException e) {
            LOG.debug("the installation was not recorded in a resource object={}", resource, e);
            return false;
        }
    }
}
