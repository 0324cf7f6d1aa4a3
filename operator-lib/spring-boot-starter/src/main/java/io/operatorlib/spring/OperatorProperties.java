package io.operatorlib.spring;

import io.operatorlib.crd.CrdPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code operatorlib.*}.
 *
 * @param enabled whether the operator starts with the application
 * @param name the operator's name; {@code spring.application.name} if it is not set
 * @param cluster the name of the Kubernetes cluster, for the owner keys of external systems
 * @param namespaces the namespaces that it watches; none means all
 * @param namespaceLabels the labels that a namespace needs for its resources to be reconciled
 * @param shard the name of this installation, if several divide the resources
 * @param shardLabels the label selector for the resources of this shard
 * @param shardFields the field selector for the resources of this shard
 * @param crdPolicy what to do about the CRDs at startup
 * @param leaderElection whether replicas elect a leader, with a Lease of the operator's name
 * @param httpPort the port of the operator's own server for probes and metrics; by default it has none
 * @param kubeconfig the kubeconfig to use; by default that of kubectl, or the pod's service account, and in a test none
 * @param shutdownTimeout how long running reconciles may take to end when the application stops
 */
@ConfigurationProperties("operatorlib")
record OperatorProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String name,
        @DefaultValue("") String cluster,
        @DefaultValue List<String> namespaces,
        @DefaultValue Map<String, String> namespaceLabels,
        @DefaultValue("") String shard,
        @DefaultValue("") String shardLabels,
        @DefaultValue("") String shardFields,
        @DefaultValue("apply") CrdPolicy crdPolicy,
        @DefaultValue("false") boolean leaderElection,
        @Nullable Integer httpPort,
        @Nullable Path kubeconfig,
        @DefaultValue("20s") Duration shutdownTimeout) {}
