package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.NextSteps;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Replaces the data of a cluster with that of a snapshot, as an EtcdRestore requests.
 *
 * <p><b>Flow.</b> {@link Restoration} describes the states. A new member restores the data beside the old members, and the
 * cluster is managed as before. When it serves, one write to the bootstrap record makes it the only member → the old volume
 * claims are marked, the old pods are deleted → the cluster grows to its size as always → the old claims are deleted,
 * at once or when the time for an {@link Undo} is over.
 *
 * <p><b>Guarantees.</b> Until the new member serves, the old ones are not touched, and deleting the EtcdRestore ends the restore.
 * Old volumes are deleted only after all members of the restored cluster serve. One decision of a user causes at most one restore,
 * at that time: a request that is refused, or has not succeeded in time, is never tried again.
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

    /** How long a member that is not in trouble may take after {@link RestoreRequest#PATIENCE}: the limit of a fetch. */
    private static final Duration LONGEST_ATTEMPT = Duration.ofHours(1);

    /** The end of a restore that has no other trouble. */
    private static final ProgramResult.Failed LATE =
            new ProgramResult.Failed(RestoreReconciler.EXPIRED, "the restore has not succeeded in time");

    /** Covers a clock that is set to the local time of a nearby zone. */
    private static final Duration LARGEST_CLOCK_ERROR = Duration.ofHours(3);

    /** No event tells that a clock was corrected. */
    private static final Duration LOOK_AT_THE_CLOCK = Duration.ofMinutes(1);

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
        if (restoration.isEmpty() && !record.hasFormed() && record.restore().isPresent()) {
            return steps.bootstrapping();
        }
        return restoration.isPresent() ? steps.restoring(restoration.get()) : steps.idle();
    }

    /** The only seed member of a new cluster restores the snapshot of {@code spec.restoreFrom}. */
    private NextSteps bootstrapping() {
        var attempt = inventory.pods().values().stream().findFirst().map(RestoreAttempt::new);
        var plan = attempt.map(any -> any.repeated(
                        Plan.<ClusterStatus>withoutStatus(),
                        seen.now(),
                        before ->
                                before.patch(map, BootstrapRecord.annotate(BootstrapRecord.WIPING, "etcdutl failed"))))
                .filter(any -> !any.steps().isEmpty() || any.requeueAfter().isPresent());
        return plan.map(steps -> first(steps)
                        .withMessage(attempt.flatMap(RestoreAttempt::failure)
                                        .orElseThrow()
                                        .message() + ". No member has run yet, and the restore is repeated"))
                .orElseGet(this::idle);
    }

    private List<RestoreRequest> requests() {
        return seen.watched(RestoreRequest.class).stream()
                .filter(request -> request.clusterUid().equals(seen.meta().uid()) && !request.deleting())
                .sorted(Comparator.comparing(RestoreRequest::declaredAt).thenComparing(RestoreRequest::name))
                .toList();
    }

    /** No restore is under way: removes what a cancelled one has left, or begins the next. */
    private NextSteps idle() {
        var leftovers = cleaned();
        if (!leftovers.steps().isEmpty()) {
            return first(leftovers);
        }
        var unrecorded = requests().stream()
                .filter(any -> any.done().isPresent())
                .map(RestoreRequest::decision)
                .filter(decision -> !Restoration.finished(map).contains(decision))
                .toList();
        if (!unrecorded.isEmpty()) {
            return first(leftovers.patch(map, Restoration.remember(map, unrecorded)));
        }
        boolean valid = RestoreSource.versionProblem(seen.spec().version()).isEmpty()
                && SpecCheck.settingsProblem(seen.spec()).isEmpty();
        var open = requests().stream()
                .filter(any -> any.done().isEmpty() && any.refusal().isEmpty() && !Restoration.isFinished(map, any))
                .filter(any -> any.spec().problem().isEmpty())
                .toList();
        var request = open.stream()
                .filter(any -> seen.now().isBefore(any.expiresAt()))
                .findFirst();
        if (request.isEmpty()) {
            var steps = next.reason() == Reason.ALL_SERVING ? first(Undo.expired(leftovers, seen)) : next;
            boolean perhapsInTime = open.stream().anyMatch(this::withinClockError);
            return perhapsInTime ? lookingAtTheClock(steps) : steps;
        }
        boolean certified =
                seen.spec().tls() == null || ClusterTls.of(seen).trust().isPresent();
        if (!valid || !certified || operatorImage.isEmpty()) {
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
                                seen.spec().userSecret(),
                                Revisions.at(seen.now(), Restoration.lastRevision(map)),
                                Long.toHexString(BootstrapRecord.read(map).clusterId()),
                                toBeSaved(request.spec()))
                        .json(),
                Boolean.TRUE.equals(request.spec().keepVolumes()),
                List.of(),
                null,
                request.decision(),
                null);
    }

    /** The members of which a snapshot is stored before they are replaced: those that serve, and have no volumes. */
    private List<String> toBeSaved(RestoreSpec spec) {
        boolean persistent = serving().stream().anyMatch(inventory::keptOnVolume);
        return persistent || !spec.isUndoable() || spec.member() != null ? List.of() : serving();
    }

    /** The voting members that serve and are not corrupt, the leader first. */
    private List<String> serving() {
        return next.members().stream()
                .filter(member -> member.state() == MemberState.VOTER_SERVING)
                .filter(member -> !CorruptMembers.of(seen).isOutvoted(member.name()))
                .sorted(Comparator.comparing(member -> !member.leader()))
                .map(Member::name)
                .toList();
    }

    /** The new member restores the data. The old members are managed as before. */
    private NextSteps restoring(Restoration restoration) {
        var request = requests().stream()
                .filter(any -> any.uid().equals(restoration.request()))
                .findFirst();
        if (request.flatMap(RestoreRequest::refusal).isPresent()) {
            return first(Plan.<ClusterStatus>withoutStatus()
                    .patch(map, BootstrapRecord.removeAnnotation(Restoration.ANNOTATION)));
        }
        if (request.isEmpty()) {
            return first(Plan.<ClusterStatus>withoutStatus()
                    .patch(map, BootstrapRecord.removeAnnotation(Restoration.ANNOTATION))
                    .event("RestoreCancelled", "the EtcdRestore was deleted or changed: the cluster keeps its data"));
        }
        var pod = seen.owned(PodView.class).stream()
                .filter(any -> any.name().equals(restoration.seed()))
                .findFirst();
        var plan = Plan.<ClusterStatus>withoutStatus();
        var refusal = refusal(restoration, request.get(), pod.map(RestoreAttempt::new));
        if (refusal.filter(why -> restsOnTheClockAlone(why, request.get())).isPresent()
                && trouble(restoration, pod.map(RestoreAttempt::new)).isEmpty()) {
            return lookingAtTheClock(next);
        }
        if (refusal.isPresent()) {
            return first(request.get()
                    .refused(plan, refusal.get())
                    .warningEvent(
                            "RestoreRefused",
                            "the EtcdRestore " + restoration.restore() + " has ended, and the cluster keeps its data: "
                                    + refusal.get().message()));
        }
        var member = new RestoringMember(seen, restoration);
        if (member.needsClaim()
                && MemberVolume.of(seen).stream().noneMatch(claim -> name(claim).equals(restoration.seed()))) {
            plan = plan.create(member.claim());
        }
        if (pod.isEmpty()) {
            return first(plan.create(member.pod()));
        }
        var named = pod.get().named();
        if (pod.get().ended() && !pod.get().terminating()) {
            return first(plan.delete(named));
        }
        return pod.get().ready() && !pod.get().terminating()
                ? replace(restoration, request.get(), pod.get())
                : first(new RestoreAttempt(pod.get()).repeated(plan, seen.now(), before -> before.delete(named)));
    }

    /** Why a restore ends without a change of the cluster; empty if it goes on. */
    private Optional<ProgramResult.Failed> refusal(
            Restoration restoration, RestoreRequest request, Optional<RestoreAttempt> attempt) {
        var refusal = attempt.flatMap(RestoreAttempt::refusal);
        if (refusal.isPresent() || seen.now().isBefore(request.expiresAt())) {
            return refusal;
        }
        var trouble = trouble(restoration, attempt);
        boolean works = attempt.isPresent()
                && trouble.isEmpty()
                && seen.now().isBefore(request.expiresAt().plus(LONGEST_ATTEMPT));
        return works
                ? Optional.empty()
                : Optional.of(trouble.map(why -> new ProgramResult.Failed(LATE.reason(), LATE.message() + ": " + why))
                        .orElse(LATE));
    }

    /** What keeps the new member from serving; empty if nothing is known. */
    private Optional<String> trouble(Restoration restoration, Optional<RestoreAttempt> attempt) {
        return attempt.flatMap(RestoreAttempt::failure)
                .map(ProgramResult.Failed::message)
                .or(() -> attempt.flatMap(any -> memberFailure(restoration, any.pod()))
                        .filter(failed ->
                                failed.since().plus(RestoreRequest.PATIENCE).isBefore(seen.now()))
                        .map(Outcome.Failed::message));
    }

    /** Such a restore stands still before it ends for good, so that it goes on if the clock was only wrong for a while. */
    private boolean restsOnTheClockAlone(ProgramResult.Failed refusal, RestoreRequest request) {
        return refusal.reason().equals(LATE.reason())
                && !(seen.lastOutcome() instanceof Outcome.Failed failed && failed.refused())
                && withinClockError(request);
    }

    private boolean withinClockError(RestoreRequest request) {
        return seen.now().isBefore(request.expiresAt().plus(LARGEST_CLOCK_ERROR));
    }

    private static NextSteps lookingAtTheClock(NextSteps steps) {
        var later = Plan.<ClusterStatus>withoutStatus().requeueAfter(LOOK_AT_THE_CLOCK);
        return steps.withPlan(steps.plan().and(later));
    }

    private RestoredMember check(Restoration restoration, PodView pod) {
        return new RestoredMember(
                restoration.next(seen).clusterId(), inventory.endpoints(pod).get(0));
    }

    /** The failure of the last plan, if the member with the restored data was the cause. */
    private Optional<Outcome.Failed> memberFailure(Restoration restoration, PodView pod) {
        return seen.lastOutcome() instanceof Outcome.Failed failed && failed.concerns(check(restoration, pod))
                ? Optional.of(failed)
                : Optional.empty();
    }

    /** The way back to the present data; empty if it is not kept, or if the cluster does not serve and has no volumes. */
    private Optional<Undo> undo(Restoration restoration, RestoreRequest request, PodView pod) {
        if (!request.spec().isUndoable()) {
            return Optional.empty();
        }
        return Stream.concat(serving().stream(), inventory.names().stream())
                .filter(inventory::keptOnVolume)
                .findFirst()
                .map(member -> Undo.byVolume(member, seen.now(), keepsVolumes(restoration)))
                .or(() -> Undo.bySnapshot(pod, seen.meta().name()));
    }

    private boolean keepsVolumes(Restoration restoration) {
        return restoration.keepVolumes() || MemberVolume.isRetained(seen.spec());
    }

    /** The restored data is served: one write replaces the members of the cluster. */
    private NextSteps replace(Restoration restoration, RestoreRequest request, PodView pod) {
        var plan = Plan.<ClusterStatus>withoutStatus()
                .run(check(restoration, pod))
                .patch(
                        map,
                        restoration.replace(
                                seen,
                                pod.uid(),
                                List.copyOf(inventory.names()),
                                pod.restored().orElse("the EtcdRestore " + restoration.restore()),
                                undo(restoration, request, pod).orElse(null)));
        // a restore must not wait for repairs of the cluster that it replaces
        return next.withPlan(
                Plan.<ClusterStatus>withoutStatus().independently(next.plan()).and(plan));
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

    /** All members serve the restored data: deletes the old volumes or sets their time, and deletes the state of the restore. */
    private NextSteps finished(Restoration restoration) {
        var undo = Optional.ofNullable(restoration.undo());
        var until = undo.map(Undo::keepUntil);
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : seen.watched(V1PersistentVolumeClaim.class)) {
            boolean old = restoration.request().equals(labels(claim).get(Labels.RETIRED));
            if (old && !keepsVolumes(restoration)) {
                plan = until.isPresent() && !MemberVolume.lost(claim)
                        ? Undo.kept(plan, claim, until.get())
                        : plan.delete(claim);
            }
        }
        String source = Objects.requireNonNull(restoration.source());
        for (var request : requests()) {
            plan = request.uid().equals(restoration.request())
                    ? request.finished(plan, source, undo.map(Undo::advice).orElse(null))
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
        return next.withPlan(plan.and(next.plan()));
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
