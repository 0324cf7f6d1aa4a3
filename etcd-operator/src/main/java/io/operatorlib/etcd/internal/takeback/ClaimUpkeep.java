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
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.TerminatingClaims;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.ClaimMetadata;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the members' volume claims ready for the deletion of their cluster: they have it as their owner only if they are to be
 * deleted with it, and they have the {@link UsersNote} and what the bootstrap record knows about restores.
 *
 * <p><b>Guarantees.</b> A claim gets an owner only if the operator has left it without one. So a retired claim stays, and so does
 * one whose owner reference a user has removed.
 */
public final class ClaimUpkeep {
    private ClaimUpkeep() {}

    /**
     * Removes the owner of claims that have to outlive the cluster, and ties the Secrets of their data to them. That must not wait,
     * not even for the end of a pause.
     */
    public static Contribution protect(ClusterView view) {
        var spec = view.spec();
        var plan = Plan.<ClusterStatus>withoutStatus();
        var kept = new ArrayList<Part>();
        for (var claim : areKept(spec, view.findRecord(), view.inventory()) ? findClaims(view) : List.<Part>of()) {
            boolean staleMark = !MemberVolume.isKeptOnRequest(spec) && !claim.isRetired() && wasKeptOnRequest(claim);
            if (Ownership.isOwn(claim.meta(), view.seen()) || staleMark) {
                plan = plan.independently(release(view.seen(), claim));
            }
            kept.add(claim);
        }
        return Contribution.of(plan.and(SecretRetention.plan(view, kept)));
    }

    /** Tells whether the claims have to outlive the cluster now. By default they do once a member has been ready. */
    static boolean areKept(ClusterSpec spec, Optional<BootstrapRecord> record, MemberInventory inventory) {
        boolean started = record.map(BootstrapRecord::hasFormed).orElse(true)
                || inventory.names().stream().anyMatch(inventory::isReady);
        return MemberVolume.isKeptOnRequest(spec) || (MemberVolume.outlivesCluster(spec) && started);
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

    /** The other changes. They concern only voting members, and retired or declined claims, because other claims may be about to go. */
    public static Contribution of(ClusterView view) {
        var seen = view.seen();
        if (!view.hasFormed()) {
            return Contribution.NONE;
        }
        var all = Contribution.of(Plan.<ClusterStatus>withoutStatus()
                .independently(DeclinedClaims.plan(view))
                .independently(UsersNote.update(Plan.withoutStatus(), view.spec(), Part.of(view.map()))));
        for (var claim : findClaims(view)) {
            if (claim.isRetired()) {
                all = all.with(Proposal.of(Priority.ROUTINE, Impact.NONE, label(Plan.withoutStatus(), view, claim))
                        .withMember(claim.name()));
            }
            if (claim.isRetired() || !view.record().formed().contains(claim.name())) {
                continue;
            }
            var plan = Plan.<ClusterStatus>withoutStatus();
            if (!MemberVolume.outlivesCluster(seen.spec()) && mayGetOwner(seen, claim)) {
                plan = own(seen, claim);
            }
            plan = UsersNote.update(plan, view.spec(), claim);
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
        return wasKept(claim)
                && !claim.isRetired()
                && Ownership.otherOwner(claim.meta(), seen).isEmpty();
    }

    /** Tells whether the operator has left the claim without an owner, so that it outlives its cluster. */
    static boolean wasKept(Part claim) {
        return wasKeptOnRequest(claim)
                || !claim.annotation(Annotations.KEPT_BY_DEFAULT).isEmpty();
    }

    private static boolean wasKeptOnRequest(Part claim) {
        return !claim.annotation(Annotations.KEPT).isEmpty()
                || findRetainingTemplate(claim).isPresent();
    }

    private static Optional<MemberTemplate> findRetainingTemplate(Part claim) {
        return Optional.of(claim.annotation(Annotations.TEMPLATE))
                .filter(json -> !json.isEmpty())
                .map(MemberTemplate::parse)
                .filter(template ->
                        template.persistent() != null && template.persistent().retained());
    }

    private static Plan<ClusterStatus> own(Observed<?, ?> seen, Part claim) {
        return changeOwner(seen, claim, /* owned= */ true, removeMarks(claim));
    }

    /** A claim that is kept by default loses each trace of a request, for which release 0.6.0 would give it an owner again. */
    private static Plan<ClusterStatus> release(Observed<ClusterSpec, ?> seen, Part claim) {
        var annotations = removeMarks(claim);
        annotations.put(MemberVolume.keptAnnotation(seen.spec()), "true");
        if (MemberVolume.isKeptOnRequest(seen.spec())) {
            annotations.remove(Annotations.TEMPLATE);
        }
        return changeOwner(seen, claim, /* owned= */ false, annotations);
    }

    private static MemberTemplate removeRetention(MemberTemplate template) {
        var volumes = Objects.requireNonNull(template.persistent());
        return template.storedIn(
                new Storage(null, new Storage.Persistent(volumes.size(), volumes.storageClassName(), null)));
    }

    private static Map<String, String> removeMarks(Part claim) {
        var annotations = new TreeMap<String, String>();
        annotations.put(Annotations.KEPT, null);
        annotations.put(Annotations.KEPT_BY_DEFAULT, null);
        findRetainingTemplate(claim)
                .ifPresent(template -> annotations.put(
                        Annotations.TEMPLATE, removeRetention(template).json()));
        return annotations;
    }

    private static Plan<ClusterStatus> changeOwner(
            Observed<?, ?> seen, Part claim, boolean owned, Map<String, String> annotations) {
        var metadata = Ownership.change(claim.meta(), seen, owned);
        metadata.put("annotations", annotations);
        return Plan.<ClusterStatus>withoutStatus().patch(claim.named(), Map.of("metadata", metadata));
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
