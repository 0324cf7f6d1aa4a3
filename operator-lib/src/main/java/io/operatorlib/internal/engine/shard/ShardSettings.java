package io.operatorlib.internal.engine.shard;

import com.google.gson.JsonObject;
import io.operatorlib.Condition;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.leader.LeaderElection;
import java.util.Map;
import java.util.Optional;

/**
 * One shard, and how its claim is stored in a resource. Pure.
 *
 * <p><b>Format.</b> The label {@code <Lease of the operator>.operatorlib.io/held-by} has the name of the shard that holds the
 * resource, and is empty after a release. The annotation with the same key has the namespace of that shard's Lease.
 *
 * @param unsharded the election of the operator without shards
 */
public record ShardSettings(String name, ResourceSelector selector, LeaderElection unsharded) {
    private static final String DOMAIN = ".operatorlib.io";

    public ShardSettings {
        Names.requireObject("a shard's Lease", unsharded.name() + "-" + name);
        Names.requireObject(
                "the domain of a shard's label, which begins with the Lease's name", unsharded.name() + DOMAIN);
    }

    /** The election among the replicas of this shard. */
    public LeaderElection election() {
        return new LeaderElection(
                unsharded.name() + "-" + name,
                unsharded.namespace(),
                unsharded.duration(),
                unsharded.retry(),
                unsharded.identity(),
                unsharded.exclusive());
    }

    /** The labels of the resources that this shard holds. */
    public Map<String, String> heldLabels() {
        return Map.of(key(), name);
    }

    private String key() {
        return unsharded.name() + DOMAIN + "/held-by";
    }

    /** The resources that this shard selects and does not hold. */
    ListQuery candidates(KindRef kind, String namespace) {
        return ListQuery.all(kind)
                .in(namespace)
                .labelled(selector.andLabels(key() + "!=" + name).labelSelector())
                .where(selector.fieldSelector());
    }

    ResourceKey unshardedLease() {
        return new ResourceKey(unsharded.namespace().isEmpty() ? "default" : unsharded.namespace(), unsharded.name());
    }

    /** The Lease of the shard that holds a resource; empty if none does. */
    Optional<ResourceKey> holder(JsonObject resource) {
        String shard = Json.text(resource, "metadata", "labels", key());
        String namespace = Json.text(resource, "metadata", "annotations", key());
        return shard.isEmpty()
                ? Optional.empty()
                : Optional.of(new ResourceKey(
                        namespace.isEmpty() ? unshardedLease().namespace() : namespace,
                        unsharded.name() + "-" + shard));
    }

    /** Tells whether a resource may have been reconciled before. {@code kubectl replace} removes the label, not the status. */
    boolean hasHistory(JsonObject resource) {
        return Json.object(resource, "metadata", "labels").has(key())
                || Json.objects(resource, "status", "conditions").stream()
                        .anyMatch(condition -> Json.text(condition, "type").equals(Condition.RECONCILED));
    }

    /** The merge patch that claims this version of a resource. */
    JsonObject claim(String resourceVersion) {
        return patch(resourceVersion, name, unshardedLease().namespace());
    }

    /** The merge patch that releases this version of a resource. */
    JsonObject release(String resourceVersion) {
        return patch(resourceVersion, "", "");
    }

    private JsonObject patch(String resourceVersion, String shard, String namespace) {
        var labels = new JsonObject();
        labels.addProperty(key(), shard);
        var annotations = new JsonObject();
        annotations.addProperty(key(), namespace.isEmpty() ? null : namespace);
        var metadata = new JsonObject();
        metadata.addProperty("resourceVersion", resourceVersion);
        metadata.add("labels", labels);
        metadata.add("annotations", annotations);
        var patch = new JsonObject();
        patch.add("metadata", metadata);
        return patch;
    }
}
