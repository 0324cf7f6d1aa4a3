package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Expands the volumes of members in place. Every other change of the storage replaces members, which is a rollout.
 *
 * <p><b>Flow.</b> One write raises the request of a claim and records the size in its template → the storage driver expands the
 * volume → if the file system can only grow at a mount, the rollout recreates the pod. It waits for all members to serve, so a
 * pod that cannot run is deleted here.
 *
 * <p><b>Guarantees.</b> It needs no quorum, because a full disk may be why there is none. Its writes come last, so one that is
 * refused holds up nothing else. No request is ever lowered.
 */
public final class VolumeExpansion {
    private static final String CONDITION = "VolumesExpanded";

    /** The operator changes nothing, or a member is about to be changed. */
    private static final Set<Reason> NOT_NOW =
            EnumSet.of(Reason.PAUSED, Reason.CHANGING, Reason.LEARNER_STARTING, Reason.ROLLING_OUT, Reason.RESTORING);

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final BootstrapRecord record;

    public VolumeExpansion(
            Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory, BootstrapRecord record) {
        this.seen = seen;
        this.inventory = inventory;
        this.record = record;
    }

    /** @param next what the cluster needs besides */
    public static NextSteps with(Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory, NextSteps next) {
        return next.record()
                .filter(BootstrapRecord::hasFormed)
                .map(record -> new VolumeExpansion(seen, inventory, record))
                .map(volumes -> next.withPlan(next.plan().and(volumes.plan(next)))
                        .withMessage(
                                next.message() + (next.reason() == Reason.LEARNER_STARTING ? volumes.unbound() : "")))
                .orElse(next);
    }

    /** A class that is misspelt, or has no capacity left, shows only as a claim that stays pending. */
    private String unbound() {
        return inventory.claims().keySet().stream()
                .filter(member -> capacity(claim(member)).isEmpty())
                .flatMap(member -> Stream.ofNullable(claim(member).getSpec())
                        .flatMap(spec -> Stream.ofNullable(spec.getStorageClassName()))
                        .map(name -> ". The volume claim " + member + " of the class " + name + " is not bound yet"))
                .collect(Collectors.joining());
    }

    private Plan<ClusterStatus> plan(NextSteps next) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        boolean refused = record.hasUnconfirmedEdits(seen)
                || next.target()
                        .filter(target -> target.state() == RolloutTarget.State.REFUSED)
                        .isPresent();
        var declared = inventory.declaredVolumes();
        if (declared != null) {
            plan = plan.condition(condition(declared, refused));
        }
        for (var pod : inventory.pods().values()) {
            var time = remountAt(inventory, pod);
            plan = time.isPresent() ? NextSteps.lookingAgain(plan, seen.now(), time.get()) : plan;
        }
        if (NOT_NOW.contains(next.reason()) || !next.plan().steps().stream().allMatch(Step.Apply.class::isInstance)) {
            return plan;
        }
        if (!record.rollouts().storageEdits()) {
            return plan.patch(BootstrapRecord.find(seen).orElseThrow(), record.allowStorageEdits(seen));
        }
        if (declared == null || refused) {
            return plan;
        }
        for (var pod : inventory.pods().values()) {
            if (isStuckBeforeRemount(pod)) {
                plan = plan.delete(pod.named())
                        .event("MemberChanged", "changing " + pod.name() + ": its file system grows only in a new pod");
            }
        }
        for (String member : tooSmall()) {
            plan = expanded(plan, member, declared);
        }
        return plan;
    }

    /** etcd crashes on a full disk, and the restart of a container does not mount the volume again. */
    private boolean isStuckBeforeRemount(PodView pod) {
        return MemberVolume.isIdleIn(pod)
                && !pod.terminating()
                && !pod.health().nodeAway()
                && inventory.keptOnVolume(pod.name())
                && remountAt(inventory, pod)
                        .filter(time -> !seen.now().isBefore(time))
                        .isPresent();
    }

    /** The members whose claims have to grow. Kubernetes expands only those that are bound. */
    private List<String> tooSmall() {
        return inventory.claims().keySet().stream()
                .filter(name ->
                        inventory.keptOnVolume(name) && capacity(claim(name)).isPresent())
                .filter(name -> StorageSizes.grows(
                        inventory.templateOnVolume(name, record).persistent(), inventory.declaredVolumes()))
                .toList();
    }

    private Plan<ClusterStatus> expanded(Plan<ClusterStatus> plan, String member, Storage.Persistent declared) {
        var claim = claim(member);
        String template = inventory
                .templateOnVolume(member, record)
                .storedIn(seen.spec().storage())
                .json();
        var patch = new TreeMap<String, Object>(BootstrapRecord.annotate(Annotations.TEMPLATE, template));
        if (StorageSizes.isLess(MemberVolume.request(claim), declared.size())) {
            patch.put("spec", Map.of("resources", Map.of("requests", Map.of("storage", declared.size()))));
        }
        return plan.patch(claim, patch);
    }

    /** Why the API server refuses to expand a claim, and what to do; empty if it does not. */
    public Optional<String> refusal() {
        if (!(seen.lastOutcome() instanceof Outcome.Failed failed) || !failed.refused()) {
            return Optional.empty();
        }
        return tooSmall().stream()
                .filter(member -> failed.concerns("PersistentVolumeClaim", member))
                .findFirst()
                .map(member -> "the volume of " + member + " cannot grow to spec.storage.persistent.size: "
                        + failed.message() + ". Set allowVolumeExpansion in the StorageClass, or raise the quota."
                        + " Or name another storageClassName, which replaces the members; or set the size back");
    }

    private Condition condition(Storage.Persistent declared, boolean refused) {
        var refusal = refusal();
        if (refusal.isPresent()) {
            return Condition.of(CONDITION, false, "ExpansionRefused", refusal.get());
        }
        String small = inventory.claims().keySet().stream()
                .flatMap(member -> capacity(claim(member))
                        .filter(capacity -> StorageSizes.isLess(capacity, declared.size()))
                        .map(capacity -> member + " has " + capacity + progress(claim(member)))
                        .stream())
                .collect(Collectors.joining("; "));
        return small.isEmpty()
                ? Condition.of(CONDITION, true, "LargeEnough", "no volume is smaller than the spec says")
                : Condition.of(
                        CONDITION,
                        false,
                        refused ? "EditRefused" : "Expanding",
                        "volumes are smaller than " + declared.size() + ": " + small);
    }

    /** What the storage driver reports, such as why it cannot expand a volume that is in use. */
    private static String progress(V1PersistentVolumeClaim claim) {
        return MemberVolume.conditions(claim).stream()
                .map(condition -> " (" + condition.getType()
                        + (condition.getMessage() == null ? "" : ": " + condition.getMessage()) + ")")
                .collect(Collectors.joining());
    }

    /** When a pod is recreated so that its file system reaches the declared size; empty if it need not be. */
    static Optional<Instant> remountAt(MemberInventory inventory, PodView pod) {
        var claim = inventory.claims().get(pod.name());
        var declared = inventory.declaredVolumes();
        return claim == null || declared == null
                ? Optional.empty()
                : capacity(claim)
                        .filter(capacity -> StorageSizes.isLess(capacity, declared.size()))
                        .flatMap(any -> MemberVolume.remountAt(claim, pod));
    }

    /** The size of the volume; empty until the claim is bound. */
    private static Optional<String> capacity(V1PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .filter(status -> "Bound".equals(status.getPhase()))
                .map(V1PersistentVolumeClaimStatus::getCapacity)
                .map(capacity -> capacity.get("storage"))
                .map(quantity -> quantity.toSuffixedString());
    }

    private V1PersistentVolumeClaim claim(String member) {
        return Objects.requireNonNull(inventory.claims().get(member));
    }
}
