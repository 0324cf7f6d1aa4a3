package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.RequestedChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proposes the maintenance of a cluster.
 *
 * <p><b>Flow.</b> {@link RequestSteps} accepts requests. Then the first line that applies decides:
 * <ol>
 *   <li>a member is being defragmented: wait for it
 *   <li>a defragmentation is requested: {@link DefragmentationSteps}
 *   <li>the alarm NOSPACE is raised: {@link NoSpaceSteps}
 *   <li>the {@link DefragmentationPolicy} finds members due: {@link DefragmentationSteps}
 * </ol>
 */
public final class MaintenanceSteps {
    /** The readiness probe succeeds again within this time after a defragmentation. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    private MaintenanceSteps() {}

    /** Why the settings of {@code spec.maintenance} are refused; empty if they are valid. */
    public static Optional<String> problem(ClusterSpec spec) {
        var requests = Request.of(spec);
        return DefragmentationPolicy.of(spec)
                .problem()
                .or(() -> Stream.of(Request.values())
                        .flatMap(request -> request.problem(spec).stream())
                        .findFirst())
                .or(() -> Optional.ofNullable(requests.moveLeaderTo())
                        .filter(_ -> requests.moveLeaderAt() == null)
                        .map(_ -> Request.PATH
                                + "moveLeaderTo has no effect alone: set moveLeaderAt to the present time"));
    }

    /** What the rollout has to do for maintenance. */
    public static RequestedChanges changes(Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory) {
        var record = DefragmentationRecord.of(seen);
        var requests = RequestRecord.of(seen);
        return new RequestedChanges(
                requests.open(Request.RESTART, seen.spec())
                        .map(RequestRecord.Accepted::subjects)
                        .orElse(List.of()),
                requests.open(Request.REPLACE, seen.spec()).map(RequestRecord.Accepted::value),
                record.isBusy(),
                findStalled(record, inventory));
    }

    /** The member that is being defragmented, or whose pod is not ready again yet. */
    private static Optional<String> findStalled(DefragmentationRecord record, MemberInventory inventory) {
        return Optional.ofNullable(record.attempt())
                .filter(attempt -> DefragmentationSteps.goesOn(attempt, inventory))
                .map(DefragmentationRecord.Attempt::member)
                .or(() -> record.finished().keySet().stream()
                        .filter(member -> inventory.stays(member) && !inventory.isReady(member))
                        .filter(member -> record.finishedAt(member, inventory.now())
                                .plus(RECOVERY)
                                .isAfter(inventory.now()))
                        .findFirst());
    }

    /** Tells whether the next step depends on sizes that are being read. */
    public static boolean awaitsPoll(ClusterView view) {
        return view.findMembership()
                        .filter(known -> view.requested().busy() || Databases.hasNoSpace(known))
                        .isPresent()
                && view.seen().externalState(Databases.class) instanceof ExternalState.Unknown<Databases> unknown
                && unknown.pending();
    }

    /** Reports on the requests of a cluster in which none can be carried out now. */
    public static Contribution postpone(ClusterView view) {
        return new RequestSteps(view, Optional.empty()).propose();
    }

    /** Stores the error of a defragmentation, which the next reconcile no longer sees. It is reported when the sizes are known. */
    public static Contribution storeError(ClusterView view) {
        return DefragmentationSteps.findError(view)
                .map(record ->
                        Contribution.of(Plan.<ClusterStatus>withoutStatus().patch(view.map(), record.stored())))
                .orElse(Contribution.NONE);
    }

    public static Contribution of(ClusterView view) {
        var record = DefragmentationSteps.findError(view).orElseGet(() -> DefragmentationRecord.of(view.seen()));
        var attempt = record.attempt();
        if (view.members().isEmpty() || !view.hasFormed()) {
            // while its only member is defragmented, a cluster does not answer
            return attempt != null && DefragmentationSteps.goesOn(attempt, view.inventory())
                    ? postpone(view).and(DefragmentationSteps.hold(attempt))
                    : postpone(view);
        }
        var cluster = new MaintainedCluster(view);
        var requests = new RequestSteps(view, Optional.of(cluster));
        var all = requests.propose().and(ofServing(cluster, record, requests));
        return view.requested()
                .stalled()
                .map(member -> all.with(Report.routine(Reason.DEFRAGMENTING, member + " has been defragmented"))
                        .with(view.requeueAt(view.now().plus(RECOVERY))))
                .orElse(all);
    }

    private static Contribution ofServing(
            MaintainedCluster cluster, DefragmentationRecord record, RequestSteps requests) {
        var steps = new DefragmentationSteps(cluster, record);
        var alarm = Optional.of(new NoSpaceSteps(cluster, record)).filter(_ -> cluster.hasNoSpace());
        var request = RequestRecord.of(cluster.view().seen())
                .open(Request.DEFRAGMENT, cluster.view().spec());
        var requested = request.map(open -> RequestSteps.toDefragment(cluster, open, record))
                .orElse(List.of());
        var attempt = record.attempt();
        boolean allAnswer = cluster.spaces().size() == cluster.voters().size();
        if (attempt != null
                || (!requested.isEmpty() && steps.whyNot(requested).isEmpty() && (allAnswer || alarm.isEmpty()))) {
            var work = attempt != null
                    ? steps.follow(attempt)
                    : steps.propose(
                            requested,
                            alarm.isPresent() ? Priority.NO_SPACE : Priority.REQUEST,
                            request.orElseThrow().value(),
                            requests::reportWait);
            return alarm.map(full -> full.reportWork(work, "The members are being defragmented"))
                    .orElse(work);
        }
        if (alarm.isPresent()) {
            return alarm.get().steps();
        }
        return record.hasAlarm()
                ? Contribution.of(NoSpaceSteps.forgetAlarm(Plan.withoutStatus(), cluster, record))
                : routine(cluster, record);
    }

    private static Contribution routine(MaintainedCluster cluster, DefragmentationRecord record) {
        var policy = DefragmentationPolicy.of(cluster.view().spec());
        var now = cluster.view().now();
        var plan = Plan.<ClusterStatus>withoutStatus();
        var due = new ArrayList<Space>();
        for (Space space : cluster.spaces()) {
            if (DefragmentationPolicy.isRisky(
                            cluster.view().template(space.name()).version())
                    && !Space.isNearlyFull(space.size(), space.quota())) {
                continue;
            }
            var time = policy.due(space, cluster.voters().size() == 1, record.finishedAt(space.name(), now), now);
            if (time.filter(now::isBefore).isPresent()) {
                plan = plan.and(cluster.view().requeueAt(time));
            } else if (time.isPresent()) {
                due.add(space);
            }
        }
        return new DefragmentationSteps(cluster, record)
                .propose(due, Priority.ROUTINE, "", _ -> Plan.withoutStatus())
                .with(plan);
    }
}
