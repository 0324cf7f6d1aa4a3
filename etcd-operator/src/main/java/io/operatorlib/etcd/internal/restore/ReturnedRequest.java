package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The request of an earlier EtcdRestore of the same name that has no owner, as after a restore of the namespace. The EtcdRestore
 * adopts it, and with it its outcome and the time of its declaration. So one that has ended does not run again.
 */
public record ReturnedRequest(Meta meta, RestoreRequest request) {
    public static final Selection<V1ConfigMap, ReturnedRequest> SELECTION = RestoreRequest.SELECTION.transform(
            ReturnedRequest.class,
            map -> new ReturnedRequest(Ownership.meta(map.getMetadata()), RestoreRequest.of(map)));

    /** The plan that adopts or replaces such a request; empty if there is none. */
    public static Optional<Plan<RestoreStatus>> adopt(Observed<RestoreSpec, RestoreStatus> seen) {
        return seen.watched(ReturnedRequest.class).stream().findFirst().map(returned -> returned.plan(seen));
    }

    /** The EtcdRestore that may adopt this request. */
    public Set<ResourceKey> restore() {
        return meta.owners().isEmpty() && !meta.deleting() && !request.restore().isEmpty()
                ? Set.of(new ResourceKey(meta.namespace(), request.restore()))
                : Set.of();
    }

    /** Another spec is another decision, which needs the name for its own request. */
    private Plan<RestoreStatus> plan(Observed<RestoreSpec, RestoreStatus> seen) {
        var plan = Plan.<RestoreStatus>withoutStatus();
        return request.decision().equals(seen.spec().decision(request.restore()))
                ? plan.patch(request.named(), Map.of("metadata", Ownership.change(meta, seen, true)))
                : plan.delete(request.named());
    }
}
