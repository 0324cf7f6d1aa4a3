package io.operatorlib.testing.cluster;

import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import java.util.function.Predicate;

/**
 * Stand-ins for the controllers of Deployments, ReplicaSets, StatefulSets, DaemonSets and Jobs in a simulated cluster, with the garbage
 * collector and the deletion of Namespaces. They create ReplicaSets and pods, and roll them out as Kubernetes does. No container runs: two seconds after its
 * creation a pod is ready, or has succeeded if its restart policy is not {@code Always}.
 *
 * <pre>{@code
 * scenario.setup((sim, cluster, choice) -> SimulatedWorkloads.addTo(cluster))
 * }</pre>
 *
 * <p>Chaos tests do not compare the objects that the stand-ins create. Pods do not wait for their claims, Secrets or
 * ConfigMaps. Do not use them beside a simulated kubelet. A DaemonSet gets one pod, and a
 * HorizontalPodAutoscaler keeps its workload at {@code minReplicas}, as it does without load.
 */
public final class SimulatedWorkloads {
    private SimulatedWorkloads() {}

    /** Starts the controllers in a cluster. Call it once in each run. */
    public static void addTo(SimCluster cluster) {
        addTo(cluster, _ -> false);
    }

    /**
     * The same, with pods that fail: they never become ready, and those of a Job end with exit code 1.
     *
     * @param fails a pure function, which for example looks for an image
     */
    public static void addTo(SimCluster cluster, Predicate<V1PodSpec> fails) {
        cluster.collectGarbage();
        SimInternals.workloads(
                cluster, ports -> ClusterControllers.ofWorkloads(ports.kubeApi(), ports.scheduler(), fails));
    }
}
