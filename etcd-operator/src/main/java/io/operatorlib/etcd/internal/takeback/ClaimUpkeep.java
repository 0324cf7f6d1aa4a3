package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.steps.NextSteps;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the members' volume claims ready for the deletion of their cluster: they have it as their owner only if they are to be
 * deleted with it, and they have what the bootstrap record knows about restores.
 *
 * <p><b>Guarantees.</b> A claim gets an owner only if the operator has left it without one. So a retired claim stays, and so does
 * one whose owner reference a user has removed.
 */
public final class ClaimUpkeep {
    private ClaimUpkeep() {}

    /** @param next what the cluster needs besides */
    public static NextSteps with(Observed<ClusterSpec, ClusterStatus> seen, NextSteps next) {
        var map = BootstrapRecord.find(seen);
        var first = Plan.<ClusterStatus>withoutStatus();
        var last = Plan.<ClusterStatus>withoutStatus();
        boolean rests = !seen.spec().isPaused() && DeletionProtection.changesNoMember(next.plan());
        for (var claim : seen.watched(V1PersistentVolumeClaim.class)) {
            var part = Part.of(claim);
            if (!part.isOwn(seen) || part.meta().deleting()) {
                continue;
            }
            boolean owned = Ownership.isOwn(part.meta(), seen);
            if (owned && MemberVolume.outlivesCluster(seen.spec())) {
                first = first.independently(owner(Plan.withoutStatus(), seen, part, false));
            } else if (rests && !owned && !MemberVolume.outlivesCluster(seen.spec()) && mayGetOwner(seen, part)) {
                last = owner(last, seen, part, true);
            }
            if (rests && map.isPresent() && !part.isRetired()) {
                last = copies(last, map.get(), part);
            }
        }
        return next.withPlan(first.and(next.plan()).and(last));
    }

    private static boolean mayGetOwner(Observed<?, ?> seen, Part claim) {
        boolean retainedFromTheStart = Optional.of(claim.annotation(Annotations.TEMPLATE))
                .filter(json -> !json.isEmpty())
                .map(json -> MemberTemplate.parse(json).persistent())
                .filter(Storage.Persistent::retained)
                .isPresent();
        return (retainedFromTheStart || !claim.annotation(Annotations.KEPT).isEmpty())
                && !claim.isRetired()
                && Ownership.otherOwner(claim.meta(), seen).isEmpty();
    }

    private static Plan<ClusterStatus> owner(Plan<ClusterStatus> plan, Observed<?, ?> seen, Part claim, boolean owned) {
        var metadata = Ownership.change(claim.meta(), seen, owned);
        metadata.put("annotations", Collections.singletonMap(Annotations.KEPT, owned ? null : "true"));
        return plan.patch(claim.named(), Map.of("metadata", metadata));
    }

    private static Plan<ClusterStatus> copies(Plan<ClusterStatus> plan, V1ConfigMap map, Part claim) {
        var changes = new TreeMap<>(BootstrapRecord.history(Part.of(map).meta().annotations()));
        changes.entrySet().removeAll(claim.meta().annotations().entrySet());
        if (!claim.annotation(Annotations.UNFORMED).isEmpty()
                && BootstrapRecord.read(map).hasFormed()) {
            changes.put(Annotations.UNFORMED, null);
        }
        return changes.isEmpty() ? plan : plan.patch(claim.named(), Map.of("metadata", Map.of("annotations", changes)));
    }
}
