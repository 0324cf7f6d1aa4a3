package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.RestoredMember;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The first half of a restore: a new member restores the data beside the old members, until it can replace them. */
final class SeedSteps {
    /** How long an overdue member may run no step of the restore: enough to pull an image, and to open the largest database. */
    private static final Duration LONGEST_IDLE = Duration.ofHours(1);

    /** Ends a step that hangs. It is far more than the largest database needs, and no data is replaced days after the request. */
    private static final Duration LONGEST_RESTORE = Duration.ofHours(12);

    /** The end of a restore that has no other trouble. */
    private static final ProgramResult.Failed LATE =
            new ProgramResult.Failed(RestoreReconciler.EXPIRED, "the restore has not succeeded in time");

    /** A restore that begins again needs a few reconciles before its request expires. */
    private static final Duration TIME_TO_BEGIN = Duration.ofSeconds(30);

    /** On the new member's pod: the time in seconds since 1970 at which it passed its check. */
    private static final String CHECKED = EtcdCluster.GROUP + "/restore-checked";

    /** If the check fails after it has passed once, the old members are managed again after this time. */
    private static final Duration CHECK_COUNTS = Duration.ofMinutes(1);

    private final RestoreTarget target;
    private final ClusterView view;
    private final Restoration restoration;

    SeedSteps(RestoreTarget target, Restoration restoration) {
        this.target = target;
        this.view = target.view();
        this.restoration = restoration;
    }

    Contribution work() {
        var found = target.request(restoration);
        if (found.isEmpty()) {
            return Contribution.of(abandon()
                    .event("RestoreCancelled", "the EtcdRestore was deleted or changed: the cluster keeps its data"));
        }
        var request = found.get();
        var pod = target.pod(restoration.seed()).map(seed -> seed.ignoreBriefReadiness(view.now()));
        var attempt = pod.map(RestoreAttempt::new);
        boolean nameTaken = target.inventory().names().contains(restoration.seed());
        if (request.refusal().isPresent()
                || nameTaken
                || (pod.filter(PodView::ready).isEmpty() && needsOtherSettings(request))) {
            return Contribution.of(abandon());
        }
        var recovery = new Recovery(target, request);
        if (recovery.isOutdated(attempt)) {
            return Contribution.of(recovery.recordProgress().and(abandon()));
        }
        var refusal = refusal(request, attempt);
        if (refusal.filter(why -> restsOnTheClockAlone(why, request)).isPresent()
                && trouble(request, attempt).isEmpty()) {
            return Contribution.of(
                    request.hold(describeSuspension(request)).requeueAfter(RestoreRequest.LOOK_AT_THE_CLOCK));
        }
        if (refusal.isPresent()) {
            return Contribution.of(request.refuse(Plan.<ClusterStatus>withoutStatus(), refusal.get())
                    .warningEvent(
                            "RestoreRefused",
                            "the EtcdRestore " + restoration.restore() + " has ended, and the cluster keeps its data: "
                                    + refusal.get().message()));
        }
        var problem = target.specProblem();
        if (problem.isPresent()) {
            return Contribution.of(
                    request.hold(RestoreRequest.ofCluster(problem.get())).and(target.lookAgainAt(request.expiresAt())));
        }
        if (pod.filter(any -> any.ready() && !any.terminating() && !any.ended()).isPresent()) {
            return replace(request, pod.get());
        }
        return Contribution.of(findHold(pod)
                .map(request::hold)
                .orElseGet(request::release)
                .and(runSeed(pod))
                .and(target.lookAgainAt(pod.map(seed -> seed.start().steadyAt())
                        .filter(view.now()::isBefore)
                        .orElseGet(() -> findNextCheck(request)))));
    }

    /** Why the new member cannot be created, or gets no volume while retired claims have one. */
    private Optional<String> findHold(Optional<PodView> pod) {
        var advice = RetiredClaims.advise(view);
        return target.writeFailure(restoration.seed())
                .map(why -> "the API server refuses the new member: " + why)
                .or(() -> pod.filter(seed -> advice.isPresent() && !seed.bound())
                        .flatMap(seed -> seed.findObstacle(view.now()))
                        .map(why -> "the new member does not start: " + why))
                .map(why -> why + advice.map(text -> ". " + text).orElse(""));
    }

    /** No event tells that an overdue restore has reached a limit. */
    private Instant findNextCheck(RestoreRequest request) {
        return view.now().isBefore(request.expiresAt())
                ? request.expiresAt()
                : view.now().plus(RestoreRequest.LOOK_AT_THE_CLOCK);
    }

    private String describeSuspension(RestoreRequest request) {
        return "the restore is suspended, because it is overdue and makes no progress. It expires at "
                + request.suspendedUntil().truncatedTo(ChronoUnit.SECONDS)
                + ". Check the clock of the operator's node, and see kubectl -n "
                + view.meta().namespace() + " describe pod " + restoration.seed()
                + ". To try again, delete the EtcdRestore and create it again";
    }

    /** After this step, the new member is deleted. A request that is still open then begins again. */
    private Plan<ClusterStatus> abandon() {
        return Plan.<ClusterStatus>withoutStatus()
                .patch(target.map(), BootstrapRecord.removeAnnotation(Restoration.ANNOTATION));
    }

    /** Tells whether the cluster's spec has been edited, and there is time to begin again with it. */
    private boolean needsOtherSettings(RestoreRequest request) {
        return view.now().plus(TIME_TO_BEGIN).isBefore(request.expiresAt())
                && SpecCheck.settingsProblem(view.spec())
                        .or(target::seedProblem)
                        .isEmpty()
                && !MemberTemplate.parse(restoration.template())
                        .differingFields(MemberTemplate.parse(target.template().json()))
                        .isEmpty();
    }

    private Plan<ClusterStatus> runSeed(Optional<PodView> pod) {
        var plan = target.deleteLeftovers(List.of(restoration.seed()));
        var member = new RestoringMember(view.seen(), restoration);
        if (member.needsClaim()
                && view.allClaims().stream()
                        .noneMatch(claim -> RestoreTarget.meta(claim).name().equals(restoration.seed()))) {
            plan = plan.create(member.claim());
        }
        if (pod.isEmpty()) {
            return plan.create(member.pod());
        }

        if (pod.get().ended() && !pod.get().terminating()) {
            return Disruption.deleteIdlePod(plan, view, pod.get());
        }
        return new RestoreAttempt(pod.get())
                .repeat(plan, view.now(), before -> Disruption.deleteIdlePod(before, view, pod.get()));
    }

    /** Why a restore ends without a change of the cluster; empty if it goes on. */
    private Optional<ProgramResult.Failed> refusal(RestoreRequest request, Optional<RestoreAttempt> attempt) {
        var refusal = attempt.flatMap(RestoreAttempt::refusal).or(() -> new Recovery(target, request).findRefusal());
        if (refusal.isPresent() || view.now().isBefore(request.expiresAt())) {
            return refusal;
        }
        var trouble = trouble(request, attempt);
        var recently = view.now().minus(LONGEST_IDLE);
        boolean works = attempt.isPresent()
                && trouble.isEmpty()
                && (request.expiresAt().isAfter(recently) || attempt.get().hasWorkedSince(recently))
                && view.now().isBefore(request.declaredAt().plus(LONGEST_RESTORE));
        return works
                ? Optional.empty()
                : Optional.of(trouble.map(why -> new ProgramResult.Failed(LATE.reason(), LATE.message() + ": " + why))
                        .orElse(LATE));
    }

    /** What keeps the new member from serving; empty if nothing is known. */
    private Optional<String> trouble(RestoreRequest request, Optional<RestoreAttempt> attempt) {
        return attempt.filter(any -> !any.retriesFailureBefore(request.expiresAt()))
                .flatMap(RestoreAttempt::failure)
                .map(ProgramResult.Failed::message)
                .or(() -> target.writeFailure(restoration.seed()))
                .or(() -> target.specProblem().map(RestoreRequest::ofCluster))
                .or(() -> attempt.flatMap(any -> memberFailure(any.pod()))
                        .filter(failed ->
                                failed.since().plus(RestoreRequest.PATIENCE).isBefore(view.now()))
                        .map(Outcome.Failed::message));
    }

    /** Such a restore stands still before it ends for good, so that it goes on if the clock was only wrong for a while. */
    private boolean restsOnTheClockAlone(ProgramResult.Failed refusal, RestoreRequest request) {
        return refusal.reason().equals(LATE.reason())
                && !(view.lastOutcome() instanceof Outcome.Failed failed && failed.refused())
                && request.isWithinClockError(view.now());
    }

    private RestoredMember check(PodView pod) {
        return new RestoredMember(
                restoration.next(view.seen()).clusterId(),
                target.inventory().endpoints(pod).get(0));
    }

    /** The failure of the last plan, if the member with the restored data was the cause. */
    private Optional<Outcome.Failed> memberFailure(PodView pod) {
        return view.lastOutcome() instanceof Outcome.Failed failed && failed.concerns(check(pod))
                ? Optional.of(failed)
                : Optional.empty();
    }

    /** The restored data is served: one write replaces the members of the cluster. */
    private Contribution replace(RestoreRequest request, PodView pod) {
        var checked = RestoreWarnings.addOfFetch(request.release(), pod).run(check(pod));
        long now = view.now().getEpochSecond();
        String passed = pod.annotations().getOrDefault(CHECKED, "");
        if (!passed.matches("[0-9]{1,18}") || Math.abs(now - Long.parseLong(passed)) > CHECK_COUNTS.toSeconds()) {
            // the check may fail for long, as with wrong credentials, and the old members are managed meanwhile
            return Contribution.of(checked.patch(pod.named(), BootstrapRecord.annotate(CHECKED, String.valueOf(now))));
        }
        var old = List.copyOf(target.inventory().names());
        var undo = Undo.of(target, restoration, request.spec(), pod).orElse(null);
        return Replacement.propose(
                checked.and(new Recovery(target, request).checkOnceMore(new RestoreAttempt(pod)))
                        .patch(target.map(), restoration.replace(view.seen(), pod, old, undo)),
                Replacement.UNDER_WAY);
    }
}
