package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.NextSteps;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replaces the data of a cluster with that of a snapshot, as an EtcdRestore requests.
 *
 * <p><b>Flow.</b> {@link Restoration} describes the states. A new member restores the data beside the old members, and the
 * cluster is managed as before. When it serves, one write to the bootstrap record makes it the only member → the old volume
 * claims are marked, the old pods are deleted → the cluster grows to its size as always → the old claims are deleted.
 *
 * <p><b>Guarantees.</b> Until the new member serves, the old ones are not touched, and deleting the EtcdRestore ends the restore.
 * Old volumes are deleted only after all members of the restored cluster serve.
 */
public final class RestoreSteps {
    /** In these states the operator changes nothing, or has not observed etcd yet. */
    private static final Set<Reason> HANDS_OFF = EnumSet.of(
            Reason.ASKING,
            Reason.PAUSED,
            Reason.OLD_OPERATOR,
            Reason.OLD_MEMBERS,
            Reason.SPEC_INVALID,
            Reason.HIBERNATED);

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final Optional<String> operatorImage;
    private final V1ConfigMap map;
    private final NextSteps next;

    private RestoreSteps(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            Optional<String> operatorImage,
            V1ConfigMap map,
            NextSteps next) {
        this.seen = seen;
        this.inventory = inventory;
        this.operatorImage = operatorImage;
        this.map = map;
        this.next = next;
    }

    /**
     * Adds the steps of a restore to those of a cluster.
     *
     * @param next what the cluster needs without a restore
     */
    public static NextSteps with(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            Optional<String> operatorImage,
            NextSteps next) {
        var map = BootstrapRecord.find(seen);
        if (map.isEmpty()) {
            return next;
        }
        var steps = new RestoreSteps(seen, inventory, operatorImage, map.get(), next);
        var restoration = Restoration.find(map.get());
        if (restoration.filter(Restoration::isReplaced).isPresent()) {
            return next.reason() == Reason.PAUSED ? next : steps.replaced(restoration.get());
        }
        var record = BootstrapRecord.read(map.get());
        if (HANDS_OFF.contains(next.reason()) || !record.isArmed() || record.wiping()) {
            return next;
        }
        return restoration.isPresent() ? steps.restoring(restoration.get()) : steps.idle();
    }

    private List<RestoreRequest> requests() {
        return seen.watched(RestoreRequest.class).stream()
                .filter(request -> request.clusterUid().equals(seen.meta().uid()) && !request.deleting())
                .sorted(Comparator.comparing(RestoreRequest::madeAt).thenComparing(RestoreRequest::name))
                .toList();
    }

    /** No restore is under way: removes what a cancelled one has left, or begins the next. */
    private NextSteps idle() {
        var leftovers = cleaned();
        if (!leftovers.steps().isEmpty()) {
            return first(leftovers);
        }
        boolean valid = SeedRestore.problem(seen.spec().version()).isEmpty()
                && SpecCheck.settingsProblem(seen.spec()).isEmpty();
        var request = requests().stream()
                .filter(any -> any.done().isEmpty() && !Restoration.isFinished(map, any.restoreUid()))
                .findFirst();
        boolean certified =
                seen.spec().tls() == null || ClusterTls.of(seen).trust().isPresent();
        if (!valid || !certified || request.isEmpty() || operatorImage.isEmpty()) {
            return next;
        }
        return first(Plan.<ClusterStatus>withoutStatus()
                .patch(map, begun(request.get()).begin())
                .event(
                        "RestoreBegun",
                        "a new member restores the data of the EtcdRestore "
                                + request.get().restore()));
    }

    private Restoration begun(RestoreRequest request) {
        var taken = new TreeSet<>(inventory.names());
        seen.watched(V1PersistentVolumeClaim.class).forEach(claim -> taken.add(name(claim)));
        return new Restoration(
                request.uid(),
                request.restore(),
                request.restoreUid(),
                MemberNames.draw(seen.meta().name(), seen.nonce(), 1, taken).get(0),
                seen.meta().uid() + "-" + request.restoreUid() + "-" + MemberNames.suffix(seen.nonce()),
                MemberTemplate.of(seen).json(),
                new SeedRestore(
                                operatorImage.orElseThrow(),
                                request.spec().source(),
                                request.spec().member(),
                                seen.spec().userSecret())
                        .json(),
                Boolean.TRUE.equals(request.spec().keepVolumes()),
                List.of(),
                null);
    }

    /** The new member restores the data. The old members are managed as before. */
    private NextSteps restoring(Restoration restoration) {
        if (requests().stream().noneMatch(request -> request.uid().equals(restoration.request()))) {
            return first(Plan.<ClusterStatus>withoutStatus()
                    .patch(map, BootstrapRecord.removeAnnotation(Restoration.ANNOTATION))
                    .event("RestoreCancelled", "the EtcdRestore was deleted or changed: the cluster keeps its data"));
        }
        var member = new RestoringMember(seen, restoration);
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (member.needsClaim()
                && MemberVolume.of(seen).stream().noneMatch(claim -> name(claim).equals(restoration.seed()))) {
            plan = plan.create(member.claim());
        }
        var pod = seen.owned(PodView.class).stream()
                .filter(any -> any.name().equals(restoration.seed()))
                .findFirst();
        if (pod.isEmpty()) {
            return first(plan.create(member.pod()));
        }
        if (pod.get().ended() && !pod.get().terminating()) {
            return first(plan.delete(pod.get().named()));
        }
        return pod.get().ready() && !pod.get().terminating() ? replace(restoration, pod.get()) : first(plan);
    }

    /** The restored data is served: one write replaces the members of the cluster. */
    private NextSteps replace(Restoration restoration, PodView pod) {
        var endpoint = inventory.endpoints(pod).get(0);
        var plan = Plan.<ClusterStatus>withoutStatus()
                .run(new RestoredMember(restoration.next(seen).clusterId(), endpoint))
                .patch(
                        map,
                        restoration.replace(
                                seen,
                                pod.uid(),
                                List.copyOf(inventory.names()),
                                pod.restored().orElse("the EtcdRestore " + restoration.restore())));
        // whichever failed last comes last, so that neither prevents the other
        boolean othersFail = seen.lastOutcome() instanceof Outcome.Failed failed
                && !failed.step().contains(RestoredMember.NAME);
        return othersFail ? first(plan) : next.withPlan(NextSteps.joined(next.plan(), plan));
    }

    /** The new member is the only one in the record: the old ones end, and the others join it. */
    private NextSteps replaced(Restoration restoration) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : MemberVolume.of(seen)) {
            if (restoration.replaced().contains(name(claim))) {
                plan = plan.label(claim, Labels.RETIRED, restoration.request());
            }
            if (name(claim).equals(restoration.seed()) && isRestoring(claim)) {
                plan = plan.patch(claim, adopted(Map.of()));
            }
        }
        for (var pod : seen.owned(PodView.class)) {
            if (restoration.replaced().contains(pod.name()) && !pod.terminating()) {
                plan = plan.delete(pod.named());
            }
        }
        for (var pod : seen.owned(PodView.class)) {
            if (pod.name().equals(restoration.seed()) && pod.annotations().containsKey(Annotations.RESTORE)) {
                plan = plan.patch(pod.named(), adopted(Labels.of(seen.meta(), pod.name())));
            }
        }
        if (!plan.steps().isEmpty()) {
            return waiting(plan, "the old members are being replaced with one that has the restored data");
        }
        long id = BootstrapRecord.read(map).clusterId();
        var membership = seen.externalState(Membership.class);
        if (membership instanceof ExternalState.Known<Membership> known
                && known.value().clusterId() != id) {
            return waiting(plan, "the restored cluster has not been observed yet");
        }
        return next.reason() == Reason.ALL_SERVING ? finished(restoration) : next;
    }

    private NextSteps waiting(Plan<ClusterStatus> plan, String message) {
        return NextSteps.waiting(plan, Reason.RESTORING, message).withRecord(BootstrapRecord.read(map));
    }

    private static Map<String, ?> adopted(Map<String, String> labels) {
        var none = new LinkedHashMap<String, Object>();
        none.put(Annotations.RESTORE, null);
        return Map.of("metadata", Map.of("annotations", none, "labels", labels));
    }

    /** All members serve the restored data: deletes the old volumes, and then the state of the restore. */
    private NextSteps finished(Restoration restoration) {
        var storage = BootstrapRecord.read(map).template().persistent();
        boolean keeps = restoration.keepVolumes() || (storage != null && storage.retained());
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : seen.watched(V1PersistentVolumeClaim.class)) {
            boolean old = restoration.request().equals(labels(claim).get(Labels.RETIRED));
            plan = old && !keeps ? plan.delete(claim) : plan;
        }
        String source = Objects.requireNonNull(restoration.source());
        for (var request : requests()) {
            plan = request.uid().equals(restoration.request())
                    ? plan.patch(request.named(), BootstrapRecord.annotate(RestoreRequest.OUTCOME, source))
                    : plan;
        }
        return first(plan.patch(map, restoration.finish(map))
                .event("Restored", "the cluster has the data of " + source + "; later writes are missing"));
    }

    /** Deletes what a cancelled restore has left. */
    private Plan<ClusterStatus> cleaned() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var pod : seen.owned(PodView.class)) {
            boolean left = pod.annotations().containsKey(Annotations.RESTORE) && !pod.terminating();
            plan = left ? plan.delete(pod.named()) : plan;
        }
        for (var claim : MemberVolume.of(seen)) {
            boolean left = isRestoring(claim) && meta(claim).getDeletionTimestamp() == null;
            plan = left ? plan.delete(claim) : plan;
        }
        return plan;
    }

    /** These steps, and then those that the cluster needs anyway. */
    private NextSteps first(Plan<ClusterStatus> plan) {
        return next.withPlan(NextSteps.joined(plan, next.plan()));
    }

    private static boolean isRestoring(V1PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(meta(claim).getAnnotations(), Map.of())
                .containsKey(Annotations.RESTORE);
    }

    private static Map<String, String> labels(V1PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(meta(claim).getLabels(), Map.of());
    }

    private static String name(V1PersistentVolumeClaim claim) {
        return Objects.requireNonNull(meta(claim).getName());
    }

    private static V1ObjectMeta meta(V1PersistentVolumeClaim claim) {
        return Objects.requireNonNull(claim.getMetadata());
    }
}
