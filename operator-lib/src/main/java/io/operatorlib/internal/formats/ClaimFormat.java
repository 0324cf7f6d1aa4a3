package io.operatorlib.internal.formats;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import java.util.Optional;

/**
 * How the claim of a shard is stored in a resource. Pure.
 *
 * <p><b>Format.</b> The label {@code <Lease of the operator>.operatorlib.io/held-by} has the name of the shard that holds the
 * resource, and is empty after a release. The annotation with the same key has the namespace of that shard's Lease. The annotation
 * {@code released-by} of that domain names the last holder, until a shard that selects the resource claims it.
 *
 * @param unsharded the Lease of the operator without shards
 */
public record ClaimFormat(ResourceKey unsharded) {
    public static final String DOMAIN = ".operatorlib.io";

    public static ClaimFormat of(LeaderElection election) {
        return new ClaimFormat(
                new ResourceKey(election.namespace().isEmpty() ? "default" : election.namespace(), election.name()));
    }

    public String key() {
        return unsharded.name() + DOMAIN + "/held-by";
    }

    private String releaseKey() {
        return unsharded.name() + DOMAIN + "/released-by";
    }

    /** The Lease of the shard that holds a resource; empty if none does. */
    public Optional<ResourceKey> holder(JsonObject resource) {
        String shard = Json.text(resource, "metadata", "labels", key());
        String namespace = Json.text(resource, "metadata", "annotations", key());
        return shard.isEmpty()
                ? Optional.empty()
                : Optional.of(new ResourceKey(
                        namespace.isEmpty() ? unsharded.namespace() : namespace, unsharded.name() + "-" + shard));
    }

    public boolean hasLabel(JsonObject resource) {
        return Json.object(resource, "metadata", "labels").has(key());
    }

    public String releasedBy(JsonObject resource) {
        return Json.text(resource, "metadata", "annotations", releaseKey());
    }

    /** The merge patch for this version of a resource. An empty name stands for no shard. */
    public JsonObject patch(String resourceVersion, String heldBy, String releasedBy) {
        var labels = new JsonObject();
        labels.addProperty(key(), heldBy);
        var annotations = new JsonObject();
        annotations.addProperty(key(), heldBy.isEmpty() ? null : unsharded.namespace());
        annotations.addProperty(releaseKey(), releasedBy.isEmpty() ? null : releasedBy);
        var metadata = new JsonObject();
        metadata.addProperty("resourceVersion", resourceVersion);
        metadata.add("labels", labels);
        metadata.add("annotations", annotations);
        return Json.with(new JsonObject(), "metadata", metadata);
    }
}
