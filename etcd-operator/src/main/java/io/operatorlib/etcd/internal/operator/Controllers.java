package io.operatorlib.etcd.internal.operator;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.backup.BackupReconciler;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.backup.KeptEncryption;
import io.operatorlib.etcd.internal.backup.KeyReport;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.backup.StoppedBackups;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.earlier.RollbackGuard;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.MemberSecrets;
import io.operatorlib.etcd.internal.cluster.membership.MembershipActionHandler;
import io.operatorlib.etcd.internal.cluster.membership.Protections;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.membership.VersionObserver;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.pods.DefaultRequests;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PlatformIds;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.continuous.CatchUp;
import io.operatorlib.etcd.internal.continuous.ContinuousBackup;
import io.operatorlib.etcd.internal.continuous.Uploaders;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import io.operatorlib.etcd.internal.integrity.Comparison;
import io.operatorlib.etcd.internal.integrity.ComparisonObserver;
import io.operatorlib.etcd.internal.integrity.DisarmCorrupt;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.maintenance.MaintenanceAction;
import io.operatorlib.etcd.internal.reconcile.ClusterGauges;
import io.operatorlib.etcd.internal.reconcile.ClusterReconciler;
import io.operatorlib.etcd.internal.reconcile.MembershipObserver;
import io.operatorlib.etcd.internal.restore.RestoreReconciler;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.restore.RestoreSpec;
import io.operatorlib.etcd.internal.restore.RestoreStatus;
import io.operatorlib.etcd.internal.restore.Restores;
import io.operatorlib.etcd.internal.restore.ReturnedRequest;
import io.operatorlib.etcd.internal.restore.seed.RestoredMember;
import io.operatorlib.etcd.internal.restore.seed.UnchangedMembers;
import io.operatorlib.etcd.internal.security.CertificateIssuer;
import io.operatorlib.etcd.internal.security.ChangeUsers;
import io.operatorlib.etcd.internal.security.Users;
import io.operatorlib.etcd.internal.takeback.DeletionProtection;
import io.operatorlib.etcd.internal.takeback.ReturnedBackups;
import io.operatorlib.etcd.internal.takeback.TakeBack;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The controllers of the operator, one for each kind of custom resource. For each kind, one method declares what the controller
 * observes and how it acts, and the method after it shows the order in which the plan is made.
 */
public final class Controllers {
    /** Volume claims can outlive their cluster, so they are watched rather than owned. */
    public static final ControllerOptions CLUSTER_OPTIONS = ControllerOptions.of(ClusterSpec.KIND)
            .watchesWithinNamespace()
            .expectsFailedPolls()
            .readyDespite(CertificateIssuer::lacksRoomForReserve)
            .plansMay(V1PersistentVolumeClaim.class, "create", "patch", "delete");

    /** A CronJob owns the Jobs that it starts, so all Jobs are watched rather than owned. */
    public static final ControllerOptions BACKUP_OPTIONS = ControllerOptions.of(BackupSpec.KIND)
            .expectsFailedPolls()
            .plansMay(V1Job.class, "create", "patch", "delete")
            .plansMay(V1Deployment.class, "get", "create", "patch", "delete")
            .plansMay(V1Pod.class, "create", "patch");

    private Controllers() {}

    public static Controller<ClusterSpec, ClusterStatus> clusters(Etcd etcd) {
        return clusters(etcd, OperatorImage.of(System.getenv()));
    }

    /** @param image has the program that fetches snapshots */
    public static Controller<ClusterSpec, ClusterStatus> clusters(Etcd etcd, OperatorImage image) {
        return clusters(etcd, image, /* readsNodes= */ false);
    }

    /** @param readsNodes whether it has the cluster-wide permission for that */
    public static Controller<ClusterSpec, ClusterStatus> clusters(Etcd etcd, OperatorImage image, boolean readsNodes) {
        return clusters(etcd, image, readsNodes, Optional.empty());
    }

    /** @param uploaders empty for an operator without backups */
    public static Controller<ClusterSpec, ClusterStatus> clusters(
            Etcd etcd, OperatorImage image, boolean readsNodes, Optional<Uploaders> uploaders) {
        var controller = Controller.of(ClusterSpec.KIND);
        if (uploaders.isPresent()) {
            controller = CatchUp.observedBy(controller, etcd, uploaders.get());
        }
        if (readsNodes) {
            controller = controller.watches(NodeView.SELECTION, (_, _) -> true);
        }
        var comparisons = new ComparisonObserver(etcd);
        var clusters = image.watchedBy(controller
                .owns(Selection.of(V1Pod.class).withLabel(Labels.MEMBER).transform(PodView.class, PodView::of))
                .owns(Labels.select(V1ConfigMap.class))
                .owns(SnapshotRequest.SELECTION)
                .owns(Labels.select(V1Service.class))
                .owns(Labels.select(V1PodDisruptionBudget.class))
                .owns(IssuedSecret.SELECTION)
                .watches(MemberVolume.SELECTION, MemberVolume::clusterOf)
                .watches(CoreOsOperator.LOCKS, (cluster, operator) -> operator.concerns(cluster))
                .watches(RestoreRequest.SELECTION, RestoreRequest::target)
                .reads(V1Secret.class, NamedSecrets.class, MemberSecrets::interval, MemberSecrets::read)
                .serverPerResource()
                .polls(Membership.class, MembershipObserver::interval, new MembershipObserver(etcd))
                .polls(ClusterVersion.class, VersionObserver::interval, new VersionObserver(etcd))
                .polls(Survivors.class, Survivors.Observer::interval, new Survivors.Observer(etcd))
                .polls(Users.class, Users.Observer::interval, new Users.Observer(etcd))
                .polls(Comparison.class, comparisons::interval, ComparisonObserver.DEADLINE, comparisons)
                .handles(DisarmCorrupt.class, new DisarmCorrupt.Handler(etcd))
                .polls(Databases.class, Databases.Observer::interval, new Databases.Observer(etcd))
                .handles(MaintenanceAction.class, new MaintenanceAction.Handler(etcd))
                .handles(ChangeUsers.class, new ChangeUsers.Handler(etcd))
                .handles(EtcdAct.class, new MembershipActionHandler(etcd))
                .handles(RestoredMember.class, new RestoredMember.Handler(etcd))
                .handles(UnchangedMembers.class, new UnchangedMembers.Handler(etcd))
                .gauges(ClusterGauges::of));
        return TakeBack.watchedBy(clusters.looksUp(V1ConfigMap.class, RequestLabels::nameBegunRestore)
                        .looksUp(V1ConfigMap.class, RequestLabels::nameUpgradeSnapshot))
                .cleanup(
                        DeletionProtection.FINALIZER,
                        KeptFields::needsFinalizer,
                        seen -> DeletionProtection.cleanUp(KeptFields.apply(seen)))
                .reconcile(seen -> planCluster(seen, image, readsNodes, uploaders.isPresent()));
    }

    /**
     * Plans an EtcdCluster, with its {@link KeptFields} and the {@link EffectiveSpec}.
     *
     * <ol>
     *   <li>A request for a snapshot or a restore that has lost its label gets it back, and nothing else happens.
     *   <li>Otherwise, if the platform has just refused the pods' user ID or a default request, that is noted, and nothing else happens.
     *   <li>Otherwise {@link ClusterReconciler} plans the members. This is the usual case: the creation, a resize, a repair, an upgrade.
     *   <li>Each of these plans also gets what protects the cluster's data from a deletion, and from a rollback of the operator.
     * </ol>
     */
    private static Plan<ClusterStatus> planCluster(
            Observed<ClusterSpec, ClusterStatus> written,
            OperatorImage image,
            boolean readsNodes,
            boolean observesUploaders) {
        var stated = KeptFields.apply(written);
        var seen = EffectiveSpec.apply(stated);
        var plan = RequestLabels.repairUpgradeSnapshot(seen)
                .or(() -> RequestLabels.repairBegunRestore(seen))
                .or(() -> PlatformIds.detect(seen))
                .or(() -> DefaultRequests.giveWay(seen))
                .orElseGet(() -> ClusterReconciler.plan(
                        seen,
                        stated.spec(),
                        image.in(seen),
                        readsNodes ? seen.watched(NodeView.class) : List.of(),
                        observesUploaders));
        var inventory = MemberInventory.of(seen);
        plan = DeletionProtection.addNoteAndConditions(
                seen, inventory, noteProtections(stated.spec(), seen, inventory).and(plan));
        return KeptFields.addMarkAndCondition(written, seen.spec(), plan);
    }

    /** Writes into the bootstrap record what omitted fields stand for. A refusal stops no other step. */
    private static Plan<ClusterStatus> noteProtections(
            ClusterSpec stated, Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory) {
        var none = Plan.<ClusterStatus>withoutStatus();
        var map = BootstrapRecord.find(seen).orElse(null);
        if (map == null) {
            return none;
        }
        var record = BootstrapRecord.read(map);
        var changes = new TreeMap<>(RollbackGuard.findChanges(map, record, stated, seen));
        changes.putAll(Protections.findNote(map, record, inventory, seen.spec()));
        changes.putAll(KeptFields.findNotes(map, seen));
        return changes.isEmpty()
                ? none
                : none.independently(none.patch(map, Map.of("metadata", Map.of("annotations", changes))));
    }

    public static Controller<BackupSpec, BackupStatus> backups(OperatorImage image, Uploaders uploaders) {
        return ReturnedBackups.watchedBy(ContinuousBackup.observedBy(Backups.observe(image), uploaders))
                .reconcile(seen -> planBackup(seen, image));
    }

    /**
     * Plans an EtcdBackup, with its {@link KeptEncryption}: its snapshots first, then its uploader, the reports on its keys and on omitted
     * fields, and the adoption of earlier children.
     */
    private static Plan<BackupStatus> planBackup(Observed<BackupSpec, BackupStatus> stated, OperatorImage image) {
        var seen = KeptEncryption.apply(stated);
        var plan = ContinuousBackup.addUploader(seen, BackupReconciler.plan(seen, image), image);
        plan = KeyReport.addCondition(seen, plan);
        plan = StoppedBackups.addNoteAndCondition(seen, plan);
        plan = KeptEncryption.addRecordAndCondition(stated, plan);
        return ReturnedBackups.addAdoptions(seen, plan);
    }

    public static Controller<RestoreSpec, RestoreStatus> restores(OperatorImage image) {
        return Restores.observe(image)
                .looksUp(V1ConfigMap.class, RequestLabels::nameOwnRequest)
                .watches(ReturnedRequest.SELECTION, ReturnedRequest::restore)
                .reconcile(seen -> planRestore(seen, image));
    }

    /** Plans an EtcdRestore. It first gets back its request, if that has lost its owner or its label, so that it never runs twice. */
    private static Plan<RestoreStatus> planRestore(Observed<RestoreSpec, RestoreStatus> seen, OperatorImage image) {
        return ReturnedRequest.adopt(seen)
                .or(() -> RequestLabels.repairOwnRequest(seen))
                .orElseGet(() -> RestoreReconciler.plan(seen, image.in(seen)));
    }
}
