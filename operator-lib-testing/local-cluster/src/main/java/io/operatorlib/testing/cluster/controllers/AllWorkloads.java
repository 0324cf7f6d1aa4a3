package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.util.function.Predicate;

/**
 * The controllers of {@link ClusterControllers#ofWorkloads}, and one that gives each DaemonSet a pod.
 *
 * @hidden
 */
@InternalApi(stable = false)
public final class AllWorkloads {
    private AllWorkloads() {}

    /** @param scales whether {@link IdleAutoscalers} run too */
    public static RunningOperator start(
            KubeApi kubeApi, Scheduler scheduler, Predicate<V1PodSpec> fails, boolean scales) {
        var controllers = ClusterControllers.createWorkloads(fails)
                .controller(new DaemonSets().controllerWithoutNodes().workers(1));
        return (scales ? controllers.controller(IdleAutoscalers.controller().workers(1)) : controllers)
                .start(OperatorEnvironment.of(new TerminatingNamespaces(kubeApi), scheduler));
    }
}
