package io.operatorlib.internal.engine.shard;

import com.google.gson.JsonObject;
import io.operatorlib.Condition;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.formats.ClaimFormat;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.selector.ResourceSelector;
import io.operatorlib.leader.LeaderElection;
import java.util.Map;

/**
 * One shard, and the resources that it may claim. Pure.
 *
 * @param unsharded the election of the operator without shards
 */
public record ShardSettings(String name, ResourceSelector selector, LeaderElection unsharded) {
    public ShardSettings {
        Names.requireObject("a shard's Lease", unsharded.name() + "-" + name);
        Names.requireObject(
                "the domain of a shard's label, which begins with the Lease's name",
                unsharded.name() + ClaimFormat.DOMAIN);
    }

    /** The election among the replicas of this shard. */
    public LeaderElection election() {
        return unsharded.ofShard(name);
    }

    /** The labels of the resources that this shard holds. */
    public Map<String, String> heldLabels() {
        return Map.of(format().key(), name);
    }

    ClaimFormat format() {
        return ClaimFormat.of(unsharded);
    }

    /** The resources that this shard selects and does not hold. */
    ListQuery candidates(KindRef kind, String namespace) {
        return ListQuery.all(kind)
                .in(namespace)
                .labelled(selector.andLabels(format().key() + "!=" + name).labelSelector())
                .where(selector.fieldSelector());
    }

    /** The resources that a shard has released, and none has claimed. */
    ListQuery released(KindRef kind, String namespace) {
        return ListQuery.all(kind).in(namespace).labelled(format().key() + "=");
    }

    /** Tells whether a resource is being deleted, and no shard has selected it after this one. */
    boolean isLeftOver(StoredObject resource) {
        return resource.deleting() && format().releasedBy(resource.json()).equals(name);
    }

    /** Tells whether a resource may have been reconciled before. {@code kubectl replace} removes the label, not the status. */
    boolean hasHistory(JsonObject resource) {
        return format().hasLabel(resource)
                || Json.objects(resource, "status", "conditions").stream()
                        .anyMatch(condition -> Json.text(condition, "type").equals(Condition.RECONCILED));
    }
}
