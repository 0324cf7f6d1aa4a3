package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.gc.GarbageCollector;
import io.operatorlib.testing.internal.gc.NamespaceEmptier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The controllers of a cluster at work, all under one name.
 *
 * <p>Like Kubernetes' controllers, they also work on deleted objects on which they have no entry in {@code metadata.finalizers}: they
 * empty a namespace, and report the pods of a workload during a foreground deletion.
 */
public final class ClusterControllers {
    private static final String NAME = "kube-controller-manager";

    /** A fixed number, as in Kubernetes. Without one, a slow API server would get further requests from further threads. */
    private static final int WORKERS = 4;

    /** Between two looks into a deleted namespace: short, because a test waits in real time. */
    private static final Duration NAMESPACE_TURN = Duration.ofMillis(300);

    private final RunningOperator reconcilers;
    private final GarbageCollector collector;
    private final Scheduler.Task collecting;
    private final @Nullable NamespaceEmptier emptier;

    private ClusterControllers(
            RunningOperator reconcilers,
            GarbageCollector collector,
            @Nullable NamespaceEmptier emptier,
            Scheduler scheduler) {
        this.emptier = emptier;
        this.reconcilers = reconcilers;
        this.collector = collector;
        this.collecting = scheduler.fork("garbage-collector", collector::run);
    }

    /**
     * The settings of the controllers.
     *
     * @param kinds every kind that the API serves now
     * @param provisioner the name by which storage classes mean this cluster's folders
     * @param volumes the folder of new volumes' folders
     * @param deleter deletes a folder of this machine with all that is in it
     * @param caPem the certificate authority that pods trust
     */
    public record Surroundings(
            Supplier<List<KindRef>> kinds, String provisioner, Path volumes, Consumer<Path> deleter, String caPem) {}

    /** Starts all of them; returns at once. */
    public static ClusterControllers start(KubeApi kubeApi, Scheduler scheduler, Surroundings around) {
        var emptier = new NamespaceEmptier(new KubeClient(kubeApi), scheduler, around.kinds(), NAMESPACE_TURN);
        var namespaces = new Namespaces(emptier, around.caPem());
        var operator = Operator.named(NAME)
                .controller(namespaces.controller().workers(WORKERS))
                .controller(ReplicaSets.controller().workers(WORKERS))
                .controller(new Deployments().controller().workers(WORKERS))
                .controller(new StatefulSets().controller().workers(WORKERS))
                .controller(new DaemonSets().controller().workers(WORKERS))
                .controller(new Jobs().controller().workers(WORKERS))
                .controller(new CronJobs().controller().workers(WORKERS));
        operator = withStorage(operator, around)
                .controller(ServiceEndpoints.controller().workers(WORKERS))
                .controller(DisruptionBudgets.controller().workers(WORKERS));
        return new ClusterControllers(
                operator.start(OperatorEnvironment.of(new TerminatingNamespaces(kubeApi), scheduler)),
                new GarbageCollector(kubeApi, scheduler, around.kinds()),
                emptier,
                scheduler);
    }

    /**
     * Starts only what keeps data and what loses it: the binding and reclaiming of volumes, and garbage collection. For
     * simulations, in which each controller costs time.
     */
    public static ClusterControllers ofStorage(KubeApi kubeApi, Scheduler scheduler, Surroundings around) {
        var operator = withStorage(Operator.named(NAME), around);
        return new ClusterControllers(
                operator.start(OperatorEnvironment.of(kubeApi, scheduler)),
                new GarbageCollector(kubeApi, scheduler, around.kinds()).deletingNamespaces(around.kinds()),
                null,
                scheduler);
    }

    private static Operator withStorage(Operator operator, Surroundings around) {
        return operator.controller(new Claims(around.provisioner(), around.volumes())
                        .controller()
                        .workers(WORKERS))
                .controller(new PersistentVolumes(around.provisioner(), around.deleter())
                        .controller()
                        .workers(WORKERS));
    }

    /** Starts only what tells how many pods may be evicted. */
    public static RunningOperator ofBudgets(KubeApi kubeApi, Scheduler scheduler) {
        return Operator.named(NAME)
                .controller(DisruptionBudgets.controller().workers(WORKERS))
                .start(OperatorEnvironment.of(kubeApi, scheduler));
    }

    /** Starts only what runs pods to their end. */
    public static RunningOperator ofJobs(KubeApi kubeApi, Scheduler scheduler) {
        return Operator.named(NAME)
                .controller(new Jobs().controller().workers(WORKERS))
                .controller(new CronJobs().controller().workers(WORKERS))
                .start(OperatorEnvironment.of(kubeApi, scheduler));
    }

    /** Starts only what creates the pods of Deployments. */
    public static RunningOperator ofDeployments(KubeApi kubeApi, Scheduler scheduler) {
        return Operator.named(NAME)
                .controller(ReplicaSets.controller().workers(1))
                .controller(new Deployments().controller().workers(1))
                .start(OperatorEnvironment.of(kubeApi, scheduler));
    }

    /**
     * Starts only the controllers of workloads and of their autoscalers, and one that reports their pods as ready or succeeded
     * without a kubelet.
     *
     * @param fails selects the pods that are reported as failing
     */
    public static RunningOperator ofWorkloads(KubeApi kubeApi, Scheduler scheduler, Predicate<V1PodSpec> fails) {
        return Operator.named(NAME)
                .controller(ReplicaSets.controller().workers(1))
                .controller(new Deployments().controller().workers(1))
                .controller(new StatefulSets().controller().workers(1))
                .controller(new Jobs().controller().workers(1))
                .controller(PretendedPods.controller(fails).workers(1))
                .controller(new DaemonSets().controllerWithoutNodes().workers(1))
                .controller(IdleAutoscalers.controller().workers(1))
                .start(OperatorEnvironment.of(new TerminatingNamespaces(kubeApi), scheduler));
    }

    /** Stops all of them, in that time at the most. */
    public void stop(Duration atMost) throws InterruptedException {
        if (emptier != null) {
            emptier.stop();
        }
        collector.stop();
        reconcilers.stop(atMost);
        collecting.join(atMost);
    }
}
