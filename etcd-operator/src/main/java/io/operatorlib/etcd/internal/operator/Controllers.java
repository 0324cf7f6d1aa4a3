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
import io.operatorlib.Selection;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.backup.KeyReport;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.membership.MemberSecrets;
import io.operatorlib.etcd.internal.cluster.membership.MembershipActionHandler;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.membership.VersionObserver;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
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
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.restore.Restores;
import io.operatorlib.etcd.internal.restore.ReturnedRequest;
import io.operatorlib.etcd.internal.restore.seed.RestoredMember;
import io.operatorlib.etcd.internal.security.CertificateIssuer;
import io.operatorlib.etcd.internal.security.ChangeUsers;
import io.operatorlib.etcd.internal.security.Users;
import io.operatorlib.etcd.internal.takeback.DeletionProtection;
import io.operatorlib.etcd.internal.takeback.ReturnedBackups;
import io.operatorlib.etcd.internal.takeback.TakeBack;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The controllers of the operator, one for each kind of custom resource. A program that embeds the operator may run them with
 * {@link io.operatorlib.Defaults#V0_2}, so the reconcilers of backups and restores also expect a deleted resource.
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
            controller = controller.watches(NodeView.SELECTION, (cluster, node) -> true);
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
                        .gauges(ClusterGauges::of))
                .reconcile(seen -> PlatformIds.detect(seen)
                        .orElseGet(() -> ClusterReconciler.plan(
                                seen,
                                image.in(seen),
                                readsNodes ? seen.watched(NodeView.class) : List.of(),
                                uploaders.isPresent())));
        return DeletionProtection.of(TakeBack.watchedBy(RequestLabels.guardClusters(clusters)));
    }

    public static Controller<?, ?> backups(OperatorImage image, Uploaders uploaders) {
        var backups = ContinuousBackup.addTo(Backups.controller(image), image, uploaders);
        var reconciler = Objects.requireNonNull(backups.reconciler());
        return ReturnedBackups.of(backups.reconcile(seen -> KeyReport.addCondition(reconciler.reconcile(seen))));
    }

    public static Controller<?, ?> restores(OperatorImage image) {
        return ReturnedRequest.adoptedBy(RequestLabels.guardRestores(Restores.controller(image)));
    }
}
