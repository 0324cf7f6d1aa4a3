package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.MaintenanceSpec;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Ends the alarm NOSPACE, or tells the user what prevents that.
 *
 * <p><b>Flow.</b> {@link #steps} applies the first of these rules that fits:
 * <ol>
 *   <li>The sizes are not known yet: wait for them.
 *   <li>No database is full: clear the alarm.
 *   <li>A defragmentation has not made room, or cannot: delete the history if the spec allows that, and begin again. Otherwise name the edits that help.
 *   <li>Defragment the full members if the spec allows that. Otherwise name the edits that help.
 * </ol>
 *
 * <p><b>Guarantees.</b> The alarm is never cleared while a member that answers is full. One member is defragmented even if its
 * size in use is too large: etcd updates that figure only with later writes, and it counts pages that are half empty.
 *
 * <p><b>Other changes.</b> A joining member has no vote, so the defragmentation waits for it only until its pod is two minutes old. An
 * upgrade that waits for its snapshot causes no delay.
 */
final class NoSpaceSteps {
    /** Leases that end keep raising the revision, and each compaction is followed by a defragmentation. */
    private static final Duration BETWEEN_COMPACTIONS = Duration.ofMinutes(1);

    /** One failure may have nothing to do with the data, such as a restart of the operator. */
    private static final int FAILURES_BEFORE_COMPACTION = 2;

    private final MaintainedCluster cluster;
    private final DefragmentationRecord record;
    private final ClusterView view;
    private final DefragmentationSteps defragmentation;

    NoSpaceSteps(MaintainedCluster cluster, DefragmentationRecord record) {
        this.cluster = cluster;
        this.view = cluster.view();
        this.record = record;
        this.defragmentation = new DefragmentationSteps(cluster, record);
    }

    /** The same steps, with what is done about the alarm in the conditions. */
    private Contribution report(Contribution steps, String remedy, Report.Level level) {
        var report = new Report(Reason.MEMBER_COMPLAINS, describe(remedy), level, Optional.empty());
        var reported = steps.mapReports(_ -> report)
                .with(Plan.<ClusterStatus>withoutStatus().condition(DatabaseReport.noSpace(report.message())));
        return steps.proposals().isEmpty() ? reported.with(report) : reported;
    }

    private String describe(String remedy) {
        return DatabaseReport.NO_SPACE
                + cluster.spaces().stream()
                        .max(Comparator.comparing(Space::size))
                        // sizes from before the alarm would contradict it
                        .filter(_ -> Databases.of(cluster.view().seen()).members().stream()
                                .anyMatch(Etcd.Database::noSpace))
                        .map(space -> ": the database has " + Space.text(space.size()) + ", of which "
                                + Space.text(space.inUse()) + " are in use, and the quota is "
                                + Space.text(space.quota()))
                        .orElse("")
                + ". " + remedy;
    }

    /** The condition while the arbiter grants nothing. */
    private Plan<ClusterStatus> reportWait(String cause) {
        return Plan.<ClusterStatus>withoutStatus()
                .condition(DatabaseReport.noSpace(
                        describe("Space is freed once all members serve, and none is being changed: " + cause)));
    }

    Contribution steps() {
        if (!areSizesKnown()) {
            return reportWork(Contribution.NONE, "The sizes are being read");
        }
        var full = cluster.spaces().stream().filter(Space::isFull).toList();
        if (full.isEmpty()) {
            return clearAlarm();
        }
        return needsLessHistory(full) ? deleteHistory(full.get(0)) : defragment(full);
    }

    /** Tells whether each serving member has told its size since the alarm was raised. */
    private boolean areSizesKnown() {
        var spaces = cluster.spaces();
        long serving = cluster.voters().stream()
                .filter(voter -> voter.state() == MemberState.VOTER_SERVING)
                .count();
        return !spaces.isEmpty()
                && spaces.size() >= serving
                && Databases.of(view.seen()).members().stream().anyMatch(Etcd.Database::noSpace);
    }

    private Contribution clearAlarm() {
        // a member that is being stopped still has its former quota
        boolean stopping = cluster.voters().stream().anyMatch(voter -> voter.state() == MemberState.VOTER_LEAVING);
        return stopping || cluster.hasOtherErrors()
                ? reportWork(idle(), "The alarm is cleared once no member is stopping or reports another error")
                : disarm(cluster.spaces());
    }

    private boolean needsLessHistory(List<Space> full) {
        boolean inVain = full.stream()
                .anyMatch(space -> !space.wouldFit()
                        && (record.tried().contains(space.name()) || (!mayDefragment() && record.compacted() == 0)));
        boolean tooLarge = onlyLessDataCouldBeCopied(full) || keepsFailingWithHistory(full);
        return inVain || (mayCompact() && record.compacted() == 0 && tooLarge);
    }

    private Contribution deleteHistory(Space full) {
        if (!mayCompact()) {
            return reportBlock(
                    idle(),
                    "To delete all history and keep the present values, set spec.maintenance.compactWhenFull: true; or "
                            + larger(full) + DatabaseReport.compactionAdvice(view.spec()));
        }
        long revision = Databases.of(view.seen()).members().stream()
                .mapToLong(Etcd.Database::revision)
                .min()
                .orElseThrow();
        return compact(full, revision);
    }

    private Contribution defragment(List<Space> full) {
        if (!mayDefragment()) {
            return reportBlock(
                    idle(),
                    "To free space, set " + DefragmentationPolicy.PATH + "automatic: true, or set " + Request.PATH
                            + "defragmentAt to the present time");
        }
        var steps = defragmentation.propose(full, Priority.NO_SPACE, "", this::reportWait);
        return defragmentation
                .whyNot(full)
                .map(why -> reportBlock(steps, "No space is freed: " + why))
                .orElseGet(() -> reportWork(steps, "The members are being defragmented"));
    }

    private boolean mayDefragment() {
        return DefragmentationPolicy.of(view.spec()).isAutomatic();
    }

    private boolean mayCompact() {
        return Boolean.TRUE.equals(MaintenanceSpec.of(view.spec()).compactWhenFull());
    }

    /** Tells whether defragmentations fail that are not expected to make room anyway. */
    private boolean keepsFailingWithHistory(List<Space> full) {
        int failures = defragmentation.pause().map(last -> last.times()).orElse(0);
        return failures >= FAILURES_BEFORE_COMPACTION && !full.stream().allMatch(Space::wouldFit);
    }

    /**
     * Tells whether nothing prevents the defragmentation of these members but the size of the copy: the volume has no room for it,
     * or an old liveness probe no time. Only a user can change either, and writes would fail until then.
     */
    private boolean onlyLessDataCouldBeCopied(List<Space> full) {
        return !full.isEmpty()
                && full.stream().allMatch(space -> cluster.obstacle(space).isPresent())
                && full.stream()
                        .map(space -> new Space(space.member(), space.size(), 0, space.quota()))
                        .allMatch(emptied -> cluster.obstacle(emptied).isEmpty());
    }

    private Contribution disarm(List<Space> spaces) {
        var limits = new TreeMap<Long, Long>();
        spaces.forEach(space -> limits.put(space.member().id(), space.limit()));
        var plan = defragmentation
                .idle(List.of())
                .run(new MaintenanceAction.Disarm(view.membership().clusterId(), limits))
                .event("AlarmCleared", "cleared the alarm NOSPACE: all databases have room again");
        return reportWork(Contribution.of(forgetAlarm(plan, cluster, record)), "The alarm is being cleared");
    }

    /** The plan, after which nothing is remembered of an alarm. */
    static Plan<ClusterStatus> forgetAlarm(
            Plan<ClusterStatus> plan, MaintainedCluster cluster, DefragmentationRecord record) {
        return record.hasAlarm()
                ? plan.patch(cluster.view().map(), record.withCompacted(0).stored())
                : plan;
    }

    private Contribution compact(Space full, long revision) {
        var due = record.compacted() == 0
                ? view.now()
                : cluster.names().stream()
                        .map(name -> record.finishedAt(name, view.now()))
                        .max(Comparator.naturalOrder())
                        .orElseThrow()
                        .plus(BETWEEN_COMPACTIONS);
        if (revision <= record.compacted() || due.isAfter(view.now())) {
            return reportBlock(
                    idle().with(view.requeueAt(due)),
                    "The history is deleted, and the present values are too large: delete keys, or " + larger(full));
        }
        var after = record.withCompacted(revision).withShortPause(view.now());
        var plan = Plan.<ClusterStatus>withoutStatus()
                .run(new MaintenanceAction.Compact(view.membership().clusterId(), revision))
                .patch(cluster.view().map(), after.stored())
                .warningEvent(
                        "HistoryDeleted",
                        "deleted the history before revision " + revision + " to end the alarm NOSPACE"
                                + DatabaseReport.compactionAdvice(view.spec()));
        return reportWork(
                Contribution.of(Proposal.of(Priority.NO_SPACE, Impact.DROP_HISTORY, plan)
                        .withReport(Report.waiting(Reason.MEMBER_COMPLAINS, "compacting"))
                        .withFallback(cause -> defragmentation.idle(List.of()).and(reportWait(cause)))),
                "The history is being deleted");
    }

    private static String larger(Space full) {
        long times = Math.max(2, full.size() * 3 / 2 / full.quota() + 1);
        return "set spec.options.quotaBackendBytes: " + Space.text(times * full.quota());
    }

    private Contribution idle() {
        return Contribution.of(defragmentation.idle(List.of()));
    }

    Contribution reportWork(Contribution steps, String what) {
        return report(steps, what, Report.Level.WAITING);
    }

    private Contribution reportBlock(Contribution steps, String remedy) {
        return report(steps, remedy, Report.Level.BLOCKED);
    }
}
