package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the data of a cluster with that of a snapshot, as an EtcdRestore requests.
 *
 * <p><b>Flow.</b> {@link Restoration} describes the states. This class begins a restore → a new member restores the data
 * beside the old members, which are managed as before ({@link SeedSteps}).
 * When it serves, one write to the bootstrap record makes it the only member → the old volume
 * claims are marked, the old pods are deleted → the cluster grows to its size as always → the old claims are deleted,
 * at once or when the time for an {@link Undo} is over ({@link Replacement}).
 *
 * <p><b>Guarantees.</b> Until the new member serves, the old ones are not touched, and deleting the EtcdRestore ends the restore.
 * Old volumes are deleted only after all members of the restored cluster serve. One decision of a user causes at most one restore,
 * at that time: a request that is refused, or has not succeeded in time, is never tried again.
 *
 * <p><b>Changes meanwhile.</b> If the EtcdCluster is edited before the new member is ready, the restore starts over with the new
 * settings, or with those of the old members if the new ones are invalid. A second EtcdRestore needs the ID that the first one gives
 * the cluster, and starts when the first has added all members. It starts sooner if the first is deleted, makes no progress or has
 * lost its data, and before it would expire itself.
 */
public final class RestoreSteps {

    private final RestoreTarget target;
    private final ClusterView view;
    private final V1ConfigMap map;
    private final Optional<String> operatorImage;

    private RestoreSteps(RestoreTarget target, Optional<String> operatorImage) {
        this.target = target;
        this.view = target.view();
        this.map = target.map();
        this.operatorImage = operatorImage;
    }

    /** What the restores of a cluster need now, in any state of it. */
    public static Contribution of(ClusterView view, Optional<String> operatorImage) {
        return view.findRecord().isEmpty() || view.spec().isPaused()
                ? Contribution.NONE
                : new RestoreSteps(new RestoreTarget(view), operatorImage).work();
    }

    private Contribution work() {
        var restoration = Restoration.find(map);
        if (restoration.filter(Restoration::isReplaced).isPresent()) {
            return new Replacement(target, restoration.get()).work();
        }
        var record = target.record();
        if (view.isUnobserved() || !record.isArmed() || record.wiping() || view.awaitsDatabaseSize()) {
            return Contribution.NONE;
        }
        if (restoration.isPresent()) {
            return new SeedSteps(target, restoration.get())
                    .work()
                    .with(Hold.of(
                            Hold.Kind.COPY,
                            Report.routine(
                                            Reason.RESTORING,
                                            "the EtcdRestore "
                                                    + restoration.get().restore() + " is under way")
                                    .withSince(target.request(restoration.get()).map(RestoreRequest::declaredAt))));
        }
        boolean bootstraps = !record.hasFormed()
                && record.restore().isPresent()
                && target.specProblem().isEmpty();
        return (bootstraps ? repeatBootstrap() : Optional.<Contribution>empty())
                .orElseGet(() -> Contribution.of(idle()))
                .and(record.restore()
                        .map(SeedRestore::parse)
                        .map(this::followRestoreFrom)
                        .orElse(Contribution.NONE));
    }

    private Contribution followRestoreFrom(SeedRestore restore) {
        if (target.record().hasFormed()) {
            return SeedRemoval.propose(target)
                    .filter(_ -> Boolean.TRUE.equals(restore.removesSeed()))
                    .map(Contribution::of)
                    .orElse(Contribution.NONE);
        }
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var pod : target.inventory().pods().values()) {
            plan = RestoreWarnings.addOfFetch(plan, pod);
        }
        var clients = RestoreWarnings.describeClients(
                        view.spec(), target.record().template())
                .filter(_ -> hasFetchedData());
        if (clients.isPresent()) {
            plan = plan.warningEvent(
                    RestoreWarnings.RESTART_CLIENTS, "if they have used the former cluster, " + clients.get());
        }
        return Contribution.of(plan);
    }

    /** An empty start reports no revision. */
    private boolean hasFetchedData() {
        return target.inventory().pods().values().stream()
                .flatMap(pod -> new RestoreAttempt(pod).findFetched().stream())
                .anyMatch(fetched -> fetched.revision() != null);
    }

    /** The only seed member of a new cluster restores the snapshot of {@code spec.restoreFrom}. */
    private Optional<Contribution> repeatBootstrap() {
        var attempt = target.inventory().pods().values().stream().findFirst().map(RestoreAttempt::new);
        var plan = attempt.map(any -> any.repeat(
                        Plan.<ClusterStatus>withoutStatus(),
                        view.now(),
                        before ->
                                before.patch(map, BootstrapRecord.annotate(BootstrapRecord.WIPING, "etcdutl failed"))))
                .filter(planned -> planned.hasSteps() || planned.requeueAfter().isPresent());
        return plan.map(steps -> Contribution.waiting(
                steps,
                Reason.POD_NOT_RUNNING,
                attempt.flatMap(RestoreAttempt::failure).orElseThrow().message()
                        + ". No member has run yet, and the restore is repeated"));
    }

    /** No restore is under way: removes what earlier ones have left, or begins the next. */
    private Plan<ClusterStatus> idle() {
        var request = target.openRequests()
                .filter(any -> view.now().isBefore(any.expiresAt()))
                .findFirst();
        var choice = request.flatMap(any -> any.spec().isFromBestVolume()
                ? Optional.<SourceChoice>of(new RecoveryChoice(target, any))
                : UndoChoice.of(target, any));
        var upkeep = target.deleteLeftovers(choice.map(SourceChoice::readers).orElse(List.of()))
                .and(completeRecord())
                .and(target.refuseUnsafeRequests());
        if (upkeep.hasSteps()) {
            return upkeep;
        }
        if (request.isEmpty()) {
            boolean perhapsInTime = target.openRequests().anyMatch(any -> any.isWithinClockError(view.now()));
            return Undo.expire(target)
                    .and(perhapsInTime ? upkeep.requeueAfter(RestoreRequest.LOOK_AT_THE_CLOCK) : upkeep);
        }
        var asked = request.get();
        var problem = target.specProblem().or(target::seedProblem);
        if (problem.isPresent() || operatorImage.isEmpty()) {
            return asked.hold(problem.map(RestoreRequest::ofCluster).orElse(OperatorImage.UNKNOWN));
        }
        var obstacle = new Recovery(target, asked).findObstacle();
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        return choice.map(any -> any.plan(
                        source -> new RestoringMember(view.seen(), draft(asked, source, null)),
                        (source, origin) -> begin(asked, source, origin)))
                .orElseGet(() -> begin(asked, asked.source(), null));
    }

    /** Records what an earlier release has carried out, and the revision to which {@code spec.restoreFrom} has led. */
    private Plan<ClusterStatus> completeRecord() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        var unrecorded = target.requests().stream()
                .filter(any -> any.done().isPresent())
                .map(RestoreRequest::decision)
                .filter(decision -> !Restoration.finished(map).contains(decision))
                .toList();
        if (!unrecorded.isEmpty()) {
            return plan.patch(map, Restoration.remember(map, unrecorded));
        }
        long recorded = Restoration.lastRevision(map);
        return target.inventory().pods().values().stream()
                .map(pod -> new RestoreAttempt(pod).revision(recorded))
                .filter(reached -> recorded > 0 && reached > recorded)
                .findFirst()
                .map(reached -> plan.patch(
                        map, BootstrapRecord.annotate(BootstrapRecord.RESTORED_REVISION, reached.toString())))
                .orElse(plan);
    }

    private Plan<ClusterStatus> begin(RestoreRequest request, RestoreSource source, @Nullable String origin) {
        return request.release()
                .and(new Recovery(target, request).recordStart())
                .patch(map, draft(request, source, origin).begin())
                .event("RestoreBegun", "a new member restores the data of the EtcdRestore " + request.restore());
    }

    private Restoration draft(RestoreRequest request, RestoreSource source, @Nullable String origin) {
        var taken = new TreeSet<>(target.inventory().names());
        view.seen()
                .watched(V1PersistentVolumeClaim.class)
                .forEach(claim -> taken.add(RestoreTarget.meta(claim).name()));
        // a member that is added in the same reconcile draws its name from the same nonce
        taken.addAll(MemberNames.draw(view.meta().name(), view.seen().nonce(), 1, taken));
        return new Restoration(
                request.uid(),
                request.restore(),
                request.restoreUid(),
                MemberNames.draw(view.meta().name(), view.seen().nonce(), 1, taken)
                        .get(0),
                view.meta().uid() + "-" + request.restoreUid() + "-"
                        + MemberNames.suffix(view.seen().nonce()),
                target.template().json(),
                new SeedRestore(
                                operatorImage.orElseThrow(),
                                source,
                                request.spec().member(),
                                view.spec().userSecret(),
                                Revisions.at(view.now(), Restoration.lastRevision(map)),
                                Long.toHexString(target.record().clusterId()),
                                toBeSaved(request.spec()),
                                request.spec().snapshotOf() == null
                                        ? request.spec().backup()
                                        : null,
                                null,
                                request.undoKeys(),
                                null,
                                null)
                        .json(),
                Boolean.TRUE.equals(request.spec().keepVolumes()),
                List.of(),
                null,
                request.decision(),
                null,
                origin,
                null,
                null);
    }

    /** The members of which a snapshot is stored before they are replaced: those that serve, and have no volumes. */
    private List<String> toBeSaved(RestoreSpec spec) {
        boolean persistent = target.serving().stream().anyMatch(target.inventory()::keptOnVolume);
        return persistent || !spec.isUndoable() || spec.member() != null ? List.of() : target.serving();
    }
}
