package io.operatorlib;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.ClusterName;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import java.util.Optional;

/**
 * The runtime dependencies of an operator: the Kubernetes API client, the clock and threads, the registry of its metrics,
 * its tracing, and the name of its cluster. An immutable value; {@link Operator#run} makes one by itself.
 *
 * <p>A program with its own {@code main} starts an operator like this:
 *
 * <pre>{@code
 * RunningOperator running = operator.start(OperatorEnvironment.detect().meterRegistry(registry));
 * }</pre>
 */
public final class OperatorEnvironment {
    private final KubeApi kubeApi;
    private final Scheduler scheduler;
    private final MeterRegistry meterRegistry;
    private final Tracing tracing;
    private final String clusterName;

    private OperatorEnvironment(
            KubeApi kubeApi, Scheduler scheduler, MeterRegistry meterRegistry, Tracing tracing, String clusterName) {
        this.kubeApi = kubeApi;
        this.scheduler = scheduler;
        this.meterRegistry = meterRegistry;
        this.tracing = tracing;
        this.clusterName = clusterName;
    }

    /**
     * The environment of this process: the cluster that {@link KubeApis#fromEnvironment} finds, and the machine's clock,
     * threads and randomness. The {@linkplain #clusterName(String) name of the cluster} is that in the variable {@code OPERATORLIB_CLUSTER}.
     *
     * @throws IllegalStateException if there is no cluster, if its kubeconfig cannot be used, or in a test
     */
    public static OperatorEnvironment detect() {
        return of(KubeApis.fromEnvironment()).clusterName(ClusterName.readVariable());
    }

    /** An environment with this API client, and the machine's clock, threads and randomness. */
    public static OperatorEnvironment of(KubeApi kubeApi) {
        return of(kubeApi, new RealScheduler());
    }

    /** An environment with this API client and this source of time, threads and randomness, for example simulated ones. */
    public static OperatorEnvironment of(KubeApi kubeApi, Scheduler scheduler) {
        return new OperatorEnvironment(kubeApi, scheduler, new SimpleMeterRegistry(), Tracing.NONE, "");
    }

    /** Sets the registry of the operator's metrics, which no other operator uses. */
    public OperatorEnvironment meterRegistry(MeterRegistry registry) {
        return new OperatorEnvironment(kubeApi, scheduler, registry, tracing, clusterName);
    }

    /** Sets where reconciles are traced. */
    public OperatorEnvironment tracing(Tracing other) {
        return new OperatorEnvironment(kubeApi, scheduler, meterRegistry, other, clusterName);
    }

    /**
     * Sets the name of the Kubernetes cluster, which an operator needs for the owner keys of {@link io.operatorlib.external.ExternalSystem#of}.
     * Clusters that share an external system need different names. All replicas and shards in a cluster use the same name, and a rebuilt cluster keeps it.
     *
     * <p>{@link #detect} and {@link Operator#run} take the name from the variable {@code OPERATORLIB_CLUSTER}. {@link #of} does not, because
     * one process may serve several clusters.
     *
     * @param name up to 63 lower-case letters, digits and hyphens, so it cannot contain the separator of a key; empty for none
     */
    public OperatorEnvironment clusterName(String name) {
        Names.requireLabelOrEmpty("a cluster", name);
        return new OperatorEnvironment(kubeApi, scheduler, meterRegistry, tracing, name);
    }

    /**
     * The name of the Kubernetes cluster, if it has been set.
     *
     * @hidden
     */
    public Optional<String> clusterName() {
        return Optional.of(clusterName).filter(name -> !name.isEmpty());
    }

    /** The Kubernetes API client. */
    public KubeApi kubeApi() {
        return kubeApi;
    }

    /** The source of time, waiting, threads and randomness. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The registry of the operator's metrics. */
    public MeterRegistry meterRegistry() {
        return meterRegistry;
    }

    /** Where reconciles are traced. */
    public Tracing tracing() {
        return tracing;
    }
}
