package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.UpgradeSnapshot;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.steps.ClaimProtection;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.Extensions;
import io.operatorlib.etcd.internal.continuous.CatchUp;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.maintenance.MaintenanceSteps;
import io.operatorlib.etcd.internal.restore.seed.SnapshotData;
import io.operatorlib.etcd.internal.security.CertificateIssuer;
import io.operatorlib.etcd.internal.security.ClientAdmission;
import io.operatorlib.etcd.internal.security.TokenKeySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what to do for one etcd cluster, from what was observed.
 *
 * <p><b>Flow.</b> The observation is parsed into a {@link ClusterView} → its {@link Lifecycle} says which features are asked → they
 * propose changes and declare holds → the {@link Arbiter} grants some → {@link Disruption} turns these into steps → {@link
 * StatusReport} adds the status, the conditions and the Events.
 */
public final class ClusterReconciler {
    private ClusterReconciler() {}

    /** The plan of an operator that does not know its own image, so that it cannot restore snapshots. */
    public static Plan<ClusterStatus> plan(Observed<ClusterSpec, ClusterStatus> seen) {
        return plan(seen, Optional.empty());
    }

    /** @param operatorImage has the program that fetches snapshots */
    public static Plan<ClusterStatus> plan(Observed<ClusterSpec, ClusterStatus> seen, Optional<String> operatorImage) {
        return plan(seen, operatorImage, List.of());
    }

    /** @param nodes all nodes; empty if the operator may not read them */
    public static Plan<ClusterStatus> plan(
            Observed<ClusterSpec, ClusterStatus> seen, Optional<String> operatorImage, List<NodeView> nodes) {
        return plan(seen, seen.spec(), operatorImage, nodes, /* observesUploaders= */ false);
    }

    /**
     * @param stated the spec as the user wrote it, before its omitted fields were filled in
     * @param observesUploaders whether the observation has what {@link CatchUp} reads
     */
    public static Plan<ClusterStatus> plan(
            Observed<ClusterSpec, ClusterStatus> seen,
            ClusterSpec stated,
            Optional<String> operatorImage,
            List<NodeView> nodes,
            boolean observesUploaders) {
        var view = view(seen, operatorImage, nodes);
        var state = Lifecycle.of(view, stated, operatorImage);
        var certificates =
                state.issuesCertificates() ? CertificateIssuer.of(view).and(TokenKeySteps.of(view)) : Contribution.NONE;
        var contributions = new ArrayList<>(state.ask(view));
        contributions.add(certificates);
        if (!(state instanceof Lifecycle.Observing)) {
            contributions.add(ClaimProtection.of(view));
        }
        var arbiter = new Arbiter(contributions, view.now());
        if (observesUploaders && arbiter.wouldDelay(Hold.Kind.UPLOAD)) {
            // its deadline runs only from the time at which nothing else is in the way
            contributions.add(CatchUp.hold(view));
            arbiter = new Arbiter(contributions, view.now());
        }
        var disruption = new Disruption(view, contributions, arbiter);
        if (state instanceof Lifecycle.Observing) {
            return disruption.plan();
        }
        boolean lacksOnlyReserve =
                certificates.holds().isEmpty() && CertificateIssuer.lacksRoomForReserve(seen.lastOutcome());
        var summary = new Summary(view, contributions, arbiter, disruption, lacksOnlyReserve);
        return new StatusReport(view, state, summary).plan().and(disruption.plan());
    }

    static ClusterView view(
            Observed<ClusterSpec, ClusterStatus> seen, Optional<String> operatorImage, List<NodeView> nodes) {
        var inventory = MemberInventory.of(seen);
        var extensions = new Extensions(
                new SnapshotData(operatorImage, seen.now()),
                UpgradeSnapshot::new,
                MaintenanceSteps.changes(seen, inventory),
                Databases.largest(seen),
                ClientAdmission::voterRole);
        return new ClusterView(seen, inventory, extensions, nodes);
    }
}
