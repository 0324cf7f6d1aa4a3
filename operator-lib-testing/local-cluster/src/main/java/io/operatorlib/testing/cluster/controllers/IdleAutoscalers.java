package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscaler;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscalerSpec;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscalerStatus;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Acts for HorizontalPodAutoscalers whose pods have no load: each keeps its Deployment or StatefulSet at {@code minReplicas}. As in
 * Kubernetes, a workload with zero replicas is left alone.
 *
 * <p><b>Limits.</b> It scales down at once, and writes no status.
 */
final class IdleAutoscalers {
    private IdleAutoscalers() {}

    static Controller<V2HorizontalPodAutoscalerSpec, V2HorizontalPodAutoscalerStatus> controller() {
        Kind<V2HorizontalPodAutoscalerSpec, V2HorizontalPodAutoscalerStatus> kind =
                Kind.builtIn(V2HorizontalPodAutoscaler.class);
        return Controller.of(kind)
                .referencesLocal(V1Deployment.class, scaler -> findTarget(scaler.spec(), "Deployment"))
                .referencesLocal(V1StatefulSet.class, scaler -> findTarget(scaler.spec(), "StatefulSet"))
                .whileDeleted(IdleAutoscalers::reconcile)
                .reconcile(IdleAutoscalers::reconcile);
    }

    private static Set<String> findTarget(V2HorizontalPodAutoscalerSpec spec, String kind) {
        var target = spec.getScaleTargetRef();
        return target.getKind().equals(kind) ? Set.of(target.getName()) : Set.of();
    }

    private static Plan<V2HorizontalPodAutoscalerStatus> reconcile(
            Observed<V2HorizontalPodAutoscalerSpec, V2HorizontalPodAutoscalerStatus> seen) {
        int least = Objects.requireNonNullElse(seen.spec().getMinReplicas(), 1);
        Plan<V2HorizontalPodAutoscalerStatus> plan = Plan.withoutStatus();
        for (V1Deployment deployment : seen.watched(V1Deployment.class)) {
            plan = scale(plan, deployment, deployment.getSpec().getReplicas(), least);
        }
        for (V1StatefulSet set : seen.watched(V1StatefulSet.class)) {
            plan = scale(plan, set, set.getSpec().getReplicas(), least);
        }
        return plan;
    }

    private static <T> Plan<T> scale(Plan<T> plan, KubernetesObject workload, @Nullable Integer replicas, int least) {
        return replicas == null || replicas == 0 || replicas == least
                ? plan
                : plan.patch(workload, Map.of("spec", Map.of("replicas", least)));
    }
}
