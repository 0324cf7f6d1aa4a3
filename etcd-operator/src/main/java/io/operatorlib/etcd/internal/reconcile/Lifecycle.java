package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Bootstrap;
import io.operatorlib.etcd.internal.cluster.steps.ClientService;
import io.operatorlib.etcd.internal.cluster.steps.Corrections;
import io.operatorlib.etcd.internal.cluster.steps.Hibernation;
import io.operatorlib.etcd.internal.cluster.steps.MemberHolds;
import io.operatorlib.etcd.internal.cluster.steps.ServingCluster;
import io.operatorlib.etcd.internal.cluster.steps.UnreachableCluster;
import io.operatorlib.etcd.internal.cluster.steps.VolumeExpansion;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.coreos.CoreOsMembers;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import io.operatorlib.etcd.internal.integrity.IntegritySteps;
import io.operatorlib.etcd.internal.maintenance.MaintenanceSteps;
import io.operatorlib.etcd.internal.restore.RestoreSteps;
import io.operatorlib.etcd.internal.security.UserSteps;
import io.operatorlib.etcd.internal.takeback.ClaimUpkeep;
import io.operatorlib.etcd.internal.takeback.TakeBack;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The states of a cluster, and the features that work in each.
 *
 * <p><b>Flow.</b> {@link #of} derives the state from each observation. It is never stored, so there is no transition that a crash or
 * an edit could interrupt.
 *
 * <p><b>Guarantees.</b> A feature gets the view and nothing else. The {@link Arbiter} decides between features. Their order here is
 * that of their steps, and decides whose report the status shows.
 */
sealed interface Lifecycle {
    /** What the features of this state say. */
    List<Contribution> ask(ClusterView view);

    /**
     * @param stated the spec as the user wrote it
     * @param operatorImage has the program that fetches snapshots
     */
    static Lifecycle of(ClusterView view, ClusterSpec stated, Optional<String> operatorImage) {
        var coreOs = findCoreOs(view);
        if (coreOs.isPresent()) {
            return new Held(coreOs.get(), false);
        }
        var adoption = TakeBack.of(view, stated);
        if (adoption.isPresent()) {
            return new Adopting(adoption.get());
        }
        var restore = RestoreSteps.of(view, operatorImage);
        if (restore.proposals().stream().anyMatch(proposal -> proposal.impact() == Impact.REPLACE_CLUSTER)) {
            return new Replacing(restore);
        }
        var problem = SpecCheck.problem(view.meta(), view.spec(), hasMembers(view));
        if (problem.isPresent()) {
            return new Held(
                    Contribution.blocked(Reason.SPEC_INVALID, problem.get()).and(restore), true);
        }
        if (awaitsPoll(view)) {
            return new Observing();
        }
        if (view.spec().isPaused()) {
            return new Held(
                    Contribution.of(Report.routine(
                            Reason.PAUSED, "spec.paused is true: the operator only renews certificates")),
                    true);
        }
        if (!view.hasStarted() || (!view.hasFormed() && view.findMembership().isEmpty())) {
            return new Bootstrapping(restore);
        }
        if (view.record().hibernating() && view.size() == 0) {
            return new Hibernating(restore);
        }
        return view.findMembership().isPresent() ? new Serving(restore) : new Unreachable(restore);
    }

    /** No member is changed: the cluster is paused, its spec is invalid, or it belongs to the CoreOS operator. */
    record Held(Contribution cause, boolean issuesCertificates) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(
                    ClaimUpkeep.protect(view),
                    cause,
                    describe(view),
                    VolumeExpansion.of(view).withoutSteps());
        }
    }

    /** An earlier EtcdCluster of this name has left objects. */
    record Adopting(Contribution adoption) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(adoption);
        }

        @Override
        public boolean issuesCertificates() {
            return false; // its Secrets may not be its own yet
        }
    }

    /** A member with restored data takes the place of all others. */
    record Replacing(Contribution restore) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(
                    ClaimUpkeep.protect(view),
                    restore,
                    describe(view),
                    VolumeExpansion.of(view).withoutSteps());
        }
    }

    /** The first poll after a start, an edit or an action is under way. The status stays as it is. */
    record Observing() implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(ClaimUpkeep.protect(view), MaintenanceSteps.storeError(view));
        }

        @Override
        public boolean issuesCertificates() {
            return false;
        }
    }

    /** etcd has never answered. */
    record Bootstrapping(Contribution restore) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(
                    ClaimUpkeep.protect(view), restore, Bootstrap.of(view), ClientService.of(view), describe(view));
        }
    }

    /** The size is 0: the pods are deleted, and the volumes are kept. */
    record Hibernating(Contribution restore) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return List.of(
                    ClaimUpkeep.protect(view),
                    restore,
                    Hibernation.of(view),
                    ClaimUpkeep.of(view),
                    VolumeExpansion.of(view),
                    ClientService.of(view),
                    describe(view));
        }
    }

    /** etcd answers quorum reads. */
    record Serving(Contribution restore) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return manage(view, restore, ServingCluster.of(view).and(MemberHolds.of(view)));
        }
    }

    /** etcd has answered before, and does not now. A cluster that resumes is in this state, too. */
    record Unreachable(Contribution restore) implements Lifecycle {
        @Override
        public List<Contribution> ask(ClusterView view) {
            return manage(view, restore, UnreachableCluster.of(view));
        }
    }

    default boolean issuesCertificates() {
        return true;
    }

    private static List<Contribution> manage(ClusterView view, Contribution restore, Contribution members) {
        return List.of(
                ClaimUpkeep.protect(view),
                restore,
                members,
                Corrections.of(view),
                IntegritySteps.of(view),
                Contribution.of(UserSteps.of(view).plan()),
                MaintenanceSteps.of(view),
                ClaimUpkeep.of(view),
                VolumeExpansion.of(view),
                ClientService.of(view));
    }

    /** The conditions of the features that have nothing to do in a state. */
    private static Contribution describe(ClusterView view) {
        return IntegritySteps.of(view)
                .with(UserSteps.of(view).plan())
                .and(MaintenanceSteps.postpone(view))
                .withoutSteps();
    }

    private static Optional<Contribution> findCoreOs(ClusterView view) {
        return CoreOsOperator.beside(view.seen())
                .map(operator -> Contribution.blocked(Reason.OLD_OPERATOR, operator.advice())
                        .with(operator.until()
                                .map(end -> Plan.<ClusterStatus>withoutStatus()
                                        .requeueAfter(Collections.max(
                                                List.of(Duration.ofSeconds(1), Duration.between(view.now(), end)))))
                                .orElseGet(Plan::withoutStatus)))
                .or(() -> Optional.of(CoreOsMembers.of(view.seen()))
                        .filter(members -> !members.isEmpty())
                        .map(members -> Contribution.blocked(Reason.OLD_MEMBERS, CoreOsMembers.advice(members))));
    }

    /** Tells whether members exist or are being created, and an edit of the spec would not replace them. */
    private static boolean hasMembers(ClusterView view) {
        return view.findRecord()
                .map(record -> record.hasFormed()
                        || record.template().differences(view.declared()).isEmpty())
                .orElse(!view.inventory().names().isEmpty());
    }

    private static boolean awaitsPoll(ClusterView view) {
        if (view.findMembership().isEmpty()) {
            return view.isUnobserved() && !view.record().hibernating();
        }
        return UserSteps.of(view).state() == UserSteps.State.PENDING || MaintenanceSteps.awaitsPoll(view);
    }
}
