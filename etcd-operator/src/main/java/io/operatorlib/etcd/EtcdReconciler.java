package io.operatorlib.etcd;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import io.operatorlib.etcd.internal.reconcile.ClusterReconciler;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import java.util.List;

/**
 * The reconciler of {@code EtcdCluster}: decides what to do for one cluster, from what was observed. It knows the fields of
 * {@link EtcdClusterSpec}; the operator itself knows all fields of the custom resource.
 */
public final class EtcdReconciler implements Reconciler<EtcdClusterSpec, EtcdClusterStatus> {
    @Override
    public Plan<EtcdClusterStatus> reconcile(Observed<EtcdClusterSpec, EtcdClusterStatus> seen) {
        var cluster = new Resource<>(
                seen.meta(),
                ClusterSpec.of(seen.spec()),
                seen.status().map(ClusterStatus::of).orElse(null));
        var plan = ClusterReconciler.plan(Observed.of(ClusterSpec.KIND, cluster)
                .owned(PodView.class, seen.owned(PodView.class))
                .owned(V1ConfigMap.class, seen.owned(V1ConfigMap.class))
                .owned(V1PodDisruptionBudget.class, seen.owned(V1PodDisruptionBudget.class))
                .owned(IssuedSecret.class, List.of())
                .watched(V1PersistentVolumeClaim.class, seen.watched(V1PersistentVolumeClaim.class))
                .watched(CoreOsOperator.class, seen.watched(CoreOsOperator.class))
                .watched(RestoreRequest.class, List.of())
                .externalState(Membership.class, seen.externalState(Membership.class))
                .externalState(ClusterVersion.class, ExternalState.unknown("this reconciler does not change versions"))
                .externalState(NamedSecrets.class, ExternalState.known(NamedSecrets.NONE))
                .externalState(Survivors.class, ExternalState.known(Survivors.NONE))
                .lastOutcome(seen.lastOutcome())
                .now(seen.now())
                .nonce(seen.nonce())
                .build());
        var status = plan.status();
        return new Plan<>(
                status == null ? null : status.common(),
                plan.steps(),
                plan.conditions(),
                plan.events(),
                plan.finalizers(),
                plan.requeueAfter());
    }
}
