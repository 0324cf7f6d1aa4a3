package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The second half of a restore: the new member is the only one in the record. The old ones end, and others join it. */
final class Replacement {
    static final String UNDER_WAY = "the old members are being replaced with one that has the restored data";

    /** A cluster whose pods have not changed for so long is not waited for. */
    private static final Duration STALLED = Duration.ofMinutes(2);

    private final RestoreTarget target;
    private final ClusterView view;
    private final Restoration restoration;

    Replacement(RestoreTarget target, Restoration restoration) {
        this.target = target;
        this.view = target.view();
        this.restoration = restoration;
    }

    /** Steps during which nothing else may change the members or the record. */
    static Contribution propose(Plan<ClusterStatus> steps, String message) {
        return Contribution.of(Proposal.of(Arbiter.Priority.RESTORE, Impact.REPLACE_CLUSTER, steps)
                .withReport(Report.waiting(Reason.RESTORING, message)));
    }

    Contribution work() {
        var plan = exchangeMembers();
        if (plan.hasSteps()) {
            return propose(plan, UNDER_WAY);
        }
        if (view.findMembership()
                .filter(known -> known.clusterId() != view.clusterId())
                .isPresent()) {
            return propose(plan, "the restored cluster has not been observed yet");
        }
        if (target.isComplete()) {
            var due = target.changedAt().plus(STALLED);
            var removal = SeedRemoval.propose(target);
            if (removal.isPresent() && view.now().isBefore(due)) {
                return Contribution.of(removal.get()).with(target.lookAgainAt(due));
            }
            return Contribution.of(awaitsNewPod() && view.now().isBefore(due) ? target.lookAgainAt(due) : finish());
        }
        return Contribution.of(target.openRequests()
                .filter(any ->
                        !any.uid().equals(restoration.request()) && view.now().isBefore(any.expiresAt()))
                .filter(_ -> !view.isUnobserved())
                .findFirst()
                .map(this::giveWayTo)
                .orElse(plan));
    }

    private Plan<ClusterStatus> exchangeMembers() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : view.allClaims()) {
            var meta = RestoreTarget.meta(claim);
            if (restoration.replaced().contains(meta.name())) {
                plan = plan.patch(claim, Undo.retire(restoration, meta.name()));
            }
            if (meta.name().equals(restoration.seed()) && meta.annotations().containsKey(Annotations.RESTORE)) {
                plan = plan.patch(claim, adopt(Map.of()));
            }
        }
        for (var pod : view.allPods()) {
            if (restoration.replaced().contains(pod.name()) && !pod.terminating()) {
                plan = Disruption.deleteIdlePod(plan, view, pod);
            }
        }
        for (var pod : view.allPods()) {
            if (pod.name().equals(restoration.seed()) && pod.annotations().containsKey(Annotations.RESTORE)) {
                plan = plan.patch(pod.named(), adopt(Labels.of(view.meta(), pod.name())));
            }
        }
        return plan;
    }

    private static Map<String, ?> adopt(Map<String, String> labels) {
        var none = new LinkedHashMap<String, Object>();
        none.put(Annotations.RESTORE, null);
        return Map.of("metadata", Map.of("annotations", none, "labels", labels));
    }

    /** Tells whether the first member still has the pod with access to the store, and a rollout can replace it. */
    private boolean awaitsNewPod() {
        return SpecCheck.settingsProblem(view.spec()).isEmpty()
                && target.pod(restoration.seed())
                        .filter(pod -> pod.annotations().containsKey(Annotations.HAS_SOURCE))
                        .flatMap(PodView::template)
                        .filter(SeedRemoval::isLeftToRollout)
                        .isPresent();
    }

    /** Ends this restore if it was deleted, has lost its data or makes no progress, and before the next one would expire. */
    private Plan<ClusterStatus> giveWayTo(RestoreRequest next) {
        var inventory = target.inventory();
        boolean hasData = target.record().formed().stream()
                .anyMatch(name -> inventory.stays(name) || inventory.keptOnVolume(name));
        var due = Collections.min(
                List.of(target.changedAt().plus(STALLED), next.expiresAt().minus(STALLED)));
        if (hasData && target.request(restoration).isPresent() && view.now().isBefore(due)) {
            return target.lookAgainAt(due);
        }
        return end(next.restore())
                .warningEvent(
                        "RestoreSuperseded",
                        "the EtcdRestore " + next.restore() + " supersedes " + restoration.restore()
                                + ", whose members have not all joined");
    }

    private Plan<ClusterStatus> finish() {
        return end(null)
                .event(
                        "Restored",
                        "the cluster has the data of " + restoration.source() + "; later writes are missing");
    }

    /**
     * Deletes the old volumes or sets their time, and deletes the state of the restore.
     *
     * @param successor the EtcdRestore that supersedes this one, in which case no volume is deleted yet
     */
    private Plan<ClusterStatus> end(@Nullable String successor) {
        var undo = Optional.ofNullable(restoration.undo());
        var until = undo.map(Undo::keepUntil);
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var claim : target.retiredClaims()) {
            boolean old = restoration
                    .request()
                    .equals(RestoreTarget.meta(claim).labels().get(Labels.RETIRED));
            if (old && !restoration.keepsVolumes(view.spec())) {
                plan = successor != null || (until.isPresent() && !MemberVolume.lost(claim))
                        ? Undo.keep(plan, claim, until.orElse(view.now().toString()))
                        : plan.delete(claim);
            }
        }
        var request = target.request(restoration);
        if (request.isPresent()) {
            plan = request.get().finish(plan, restoration, successor);
        }
        return plan.patch(target.map(), restoration.finish(target.map()));
    }
}
