package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.TerminatingClaims;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.ClaimMetadata;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Collections;
import java.util.List;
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

    /** Removes the owner of claims that have to outlive the cluster. That must not wait, not even for the end of a pause. */
    public static Contribution protect(ClusterView view) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : MemberVolume.outlivesCluster(view.spec()) ? findClaims(view) : List.<Part>of()) {
            if (Ownership.isOwn(claim.meta(), view.seen())) {
                plan = plan.independently(owner(Plan.withoutStatus(), view.seen(), claim, false));
            }
        }
        return Contribution.of(plan);
    }

    /**
     * The admission policy refuses the deletion of a cluster with retained volumes until this condition is true, or is
     * false only because claims are terminating: a user who has deleted those may want to get rid of the data.
     */
    static Condition reportRetention(Observed<?, ?> seen, TerminatingClaims terminating) {
        boolean owned = seen.watched(V1PersistentVolumeClaim.class).stream()
                .map(Part::of)
                .anyMatch(claim ->
                        Ownership.isOwn(claim.meta(), seen) && !claim.meta().deleting());
        if (owned) {
            return Condition.of(
                    "VolumesRetained", false, "Changing", "some volume claims still have the cluster as their owner");
        }
        return terminating.exist()
                ? Condition.of(
                        "VolumesRetained",
                        false,
                        Reason.CLAIM_TERMINATING.code(),
                        "a deletion of the cluster does not keep these volume claims, because they were deleted: "
                                + String.join(", ", terminating.members()))
                : Condition.of(
                        "VolumesRetained", true, "DataOutlivesDeletion", "a deletion of the cluster keeps its volumes");
    }

    /** The other changes. They concern only voting members and retired claims, because other claims may be about to go. */
    public static Contribution of(ClusterView view) {
        var seen = view.seen();
        var all = Contribution.NONE;
        for (var claim : view.hasFormed() ? findClaims(view) : List.<Part>of()) {
            if (claim.isRetired()) {
                all = all.with(Proposal.of(Priority.ROUTINE, Impact.NONE, label(Plan.withoutStatus(), view, claim))
                        .withMember(claim.name()));
            }
            if (claim.isRetired() || !view.record().formed().contains(claim.name())) {
                continue;
            }
            var plan = Plan.<ClusterStatus>withoutStatus();
            if (!Ownership.isOwn(claim.meta(), seen)
                    && !MemberVolume.outlivesCluster(seen.spec())
                    && mayGetOwner(seen, claim)) {
                plan = owner(plan, seen, claim, true);
            }
            all = all.with(Proposal.of(
                            Priority.ROUTINE, Impact.NONE, label(copies(plan, view.map(), claim), view, claim))
                    .withMember(claim.name()));
        }
        return all;
    }

    private static Plan<ClusterStatus> label(Plan<ClusterStatus> plan, ClusterView view, Part claim) {
        var changes = ClaimMetadata.findChanges(claim.meta(), view.spec());
        return changes.isEmpty() ? plan : plan.patch(claim.named(), Map.of("metadata", changes));
    }

    private static List<Part> findClaims(ClusterView view) {
        return view.seen().watched(V1PersistentVolumeClaim.class).stream()
                .map(Part::of)
                .filter(part -> part.isOwn(view.seen()) && !part.meta().deleting())
                .toList();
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
        if (!claim.annotation(Annotations.UNFORMED).isEmpty()) {
            changes.put(Annotations.UNFORMED, null);
        }
        return changes.isEmpty() ? plan : plan.patch(claim.named(), Map.of("metadata", Map.of("annotations", changes)));
    }
}
