package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Condition;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 * <p><b>Guarantees.</b> It needs no quorum, because a full disk may be why there is none. It waits for no other
 * member. No request is ever lowered.
 */
public final class VolumeExpansion {
    private static final String CONDITION = "VolumesExpanded";

    private final ClusterView view;

    private final MemberInventory inventory;
    private final BootstrapRecord record;

    public VolumeExpansion(ClusterView view) {
        this.view = view;
        this.inventory = view.inventory();
        this.record = view.record();
    }

    public static Contribution of(ClusterView view) {
        return view.hasFormed() ? new VolumeExpansion(view).propose() : Contribution.NONE;
    }

    /** A class that is misspelt, or has no capacity left, shows only as a claim that stays pending. */
    static String describeUnbound(ClusterView view) {
        return view.inventory().claims().entrySet().stream()
                .filter(claim -> MemberVolume.capacity(claim.getValue()).isEmpty())
                .flatMap(claim -> Stream.ofNullable(claim.getValue().getSpec())
                        .flatMap(spec -> Stream.ofNullable(spec.getStorageClassName()))
                        .map(name ->
                                ". The volume claim " + claim.getKey() + " of the class " + name + " is not bound yet"))
                .collect(Collectors.joining());
    }

    private Contribution propose() {
        var empty = Plan.<ClusterStatus>withoutStatus();
        var edits = new RefusedEdits(view.seen(), record);
        boolean needsConfirmation = !edits.findUnconfirmed().isEmpty();
        boolean refused = needsConfirmation || view.target().state() == RolloutTarget.State.REFUSED;
        var declared = inventory.declaredVolumes();
        var all = declared == null ? Contribution.NONE : Contribution.of(empty.condition(condition(declared, refused)));
        if (!record.rollouts().storageEdits()) {
            // one write at a time may record refused edits, and that of the cluster version comes first
            boolean awaitsClusterVersion =
                    view.findMembership().isPresent() && !record.rollouts().known();
            return awaitsClusterVersion ? all : all.with(empty.patch(view.map(), edits.allowStorageEdits()));
        }
        if (declared == null || refused) {
            return all;
        }
        for (var pod : inventory.pods().values()) {
            all = all.with(view.requeueAt(inventory.remountAt(pod)));
            if (isStuckBeforeRemount(pod)) {
                var steps = empty.event(
                        "MemberChanged", "changing " + pod.name() + ": its file system grows only in a new pod");
                all = all.with(Proposal.of(Priority.REPAIR, Impact.SILENT_RESTART, steps)
                        .withMember(pod.name())
                        .withDeletedPods(pod));
            }
        }
        for (String member : tooSmall()) {
            all = all.with(Proposal.of(Priority.ROUTINE, Impact.NONE, expandClaim(empty, member, declared))
                    .withMember(member));
        }
        return all;
    }

    /** etcd crashes on a full disk, and the restart of a container does not mount the volume again. */
    private boolean isStuckBeforeRemount(PodView pod) {
        return MemberVolume.isIdleIn(pod)
                && !pod.terminating()
                && !pod.health().nodeAway()
                && inventory.keptOnVolume(pod.name())
                && inventory
                        .remountAt(pod)
                        .filter(time -> !view.now().isBefore(time))
                        .isPresent();
    }

    /** The members whose claims have to grow. Kubernetes expands only those that are bound. */
    private List<String> tooSmall() {
        return inventory.claims().keySet().stream()
                .filter(name -> inventory.keptOnVolume(name)
                        && MemberVolume.capacity(claim(name)).isPresent())
                .filter(name -> view.findMember(name)
                        .map(member -> member.state().listed())
                        .orElse(true))
                .filter(name -> StorageSizes.grows(
                        inventory.templateOnVolume(name, record).persistent(), inventory.declaredVolumes()))
                .toList();
    }

    private Plan<ClusterStatus> expandClaim(Plan<ClusterStatus> plan, String member, Storage.Persistent declared) {
        var claim = claim(member);
        String template = inventory
                .templateOnVolume(member, record)
                .storedIn(view.spec().storage())
                .json();
        var patch = new TreeMap<String, Object>(BootstrapRecord.annotate(Annotations.TEMPLATE, template));
        if (StorageSizes.isLess(MemberVolume.request(claim), declared.size())) {
            patch.put("spec", Map.of("resources", Map.of("requests", Map.of("storage", declared.size()))));
        }
        return plan.patch(claim, patch);
    }

    /** Why the API server refuses to expand a claim, and what to do; empty if it does not. */
    public Optional<String> refusal() {
        if (!(view.lastOutcome() instanceof Outcome.Failed failed) || !failed.refused()) {
            return Optional.empty();
        }
        return tooSmall().stream()
                .filter(member -> failed.concerns("PersistentVolumeClaim", member))
                .findFirst()
                .map(member -> "the volume of " + member + " cannot grow to spec.storage.persistent.size: "
                        + ApiRefusals.quote(failed)
                        + ". Set allowVolumeExpansion in the StorageClass, or raise the quota."
                        + " Or name another storageClassName, which replaces the members; or set the size back");
    }

    private Condition condition(Storage.Persistent declared, boolean refused) {
        var refusal = refusal();
        if (refusal.isPresent()) {
            return Condition.of(CONDITION, false, "ExpansionRefused", refusal.get());
        }
        String small = inventory.claims().keySet().stream()
                .flatMap(member -> MemberVolume.capacity(claim(member))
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

    private V1PersistentVolumeClaim claim(String member) {
        return Objects.requireNonNull(inventory.claims().get(member));
    }
}
