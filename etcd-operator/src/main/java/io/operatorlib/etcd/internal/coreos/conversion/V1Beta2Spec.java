package io.operatorlib.etcd.internal.coreos.conversion;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.openapi.models.V1Affinity;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.kubernetes.client.openapi.models.V1Toleration;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.crd.PreserveUnknown;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The spec of the CoreOS operator's {@code v1beta2}, in both shapes that had this name: the one of releases 0.7 to
 * 0.9.4, and the one of 0.5 and 0.6, to which {@code baseImage}, {@code backup}, {@code restore}, {@code selfHosted} and
 * {@code pod.pv} belong. It only describes the schema: {@link ClusterConversion} reads objects as they were stored.
 */
@Description(
        "The desired state of an etcd cluster, as the CoreOS operator defined it. Each field names its successor in v1.")
public record V1Beta2Spec(
        @Description("Number of members. In v1: spec.size. 0 means that no size is set.") @Nullable
        Integer size,

        @Description("Image name without its tag. In v1: spec.repository.") @Nullable
        String repository,

        @Description("Version of etcd. In v1: spec.version. Default: 3.2.13.") @Nullable
        String version,

        @Description("Whether the operator leaves the cluster alone. In v1: spec.paused.") @Nullable
        Boolean paused,

        @Description(
                "Settings of the members' pods. In v1: spec.scheduling, spec.resources, spec.storage and spec.options.")
        @Nullable
        PodPolicy pod,

        @Description("TLS certificates. In v1: spec.tls.secrets.") @SerializedName("TLS") @PreserveUnknown @Nullable
        Object tls,

        @Description("Image name of releases 0.5 and 0.6. In v1: spec.repository.") @Nullable
        String baseImage,

        @Description("Backups of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy.")
        @PreserveUnknown
        @Nullable
        Object backup,

        @Description("Restore of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy.")
        @PreserveUnknown
        @Nullable
        Object restore,

        @Description("Self-hosted etcd of releases 0.5 and 0.6. Not supported: in v1 it is kept in spec.legacy.")
        @PreserveUnknown
        @Nullable
        Object selfHosted) {

    /** The settings of members' pods. */
    public record PodPolicy(
            @Description("Additional labels. In v1: spec.pod.labels.")
            Map<String, String> labels,

            @Description("Labels that a node must have. In v1: spec.scheduling.nodeSelector.")
            Map<String, String> nodeSelector,

            @Description("Affinity rules. In v1: spec.scheduling.affinity.") @Nullable
            V1Affinity affinity,

            @Description("Whether members never share a node. In v1: spec.scheduling.antiAffinity: Required.") @Nullable
            Boolean antiAffinity,

            @Description("CPU and memory. In v1: spec.resources.") @Nullable
            V1ResourceRequirements resources,

            @Description("Tolerated taints. In v1: spec.scheduling.tolerations.")
            List<V1Toleration> tolerations,

            @Description("Environment variables of etcd. In v1: spec.options; a variable without a field there is not"
                    + " supported, and kept in spec.legacy.pod.")
            @ListMapKeys("name")
            List<V1EnvVar> etcdEnv,

            @Description(
                    "Volume claim of each member. In v1: spec.storage.persistent; a claim with settings that have no"
                            + " field there is not supported, and kept in spec.legacy.pod.")
            @Nullable
            V1PersistentVolumeClaimSpec persistentVolumeClaimSpec,

            @Description("Additional annotations. In v1: spec.pod.annotations.")
            Map<String, String> annotations,

            @Description("Image of the init container. Not needed any more.") @Nullable
            String busyboxImage,

            @Description("Security context of the pod. Not supported: in v1 it is kept in spec.legacy.pod.") @Nullable
            V1PodSecurityContext securityContext,

            @Description("Time limit of the DNS check in the init container, in seconds. Not needed any more.")
            @SerializedName("DNSTimeoutInSecond")
            @Nullable
            Long dnsTimeoutInSecond,

            @Description("DNS domain of the Kubernetes cluster. Not needed any more.")
            @SerializedName("ClusterDomain")
            @Nullable
            String clusterDomain,

            @Description("Volume of releases 0.5 and 0.6. In v1: spec.storage.persistent.") @Nullable
            Volume pv,

            @Description("Whether pods get a service account token. Not needed any more: they never do.") @Nullable
            Boolean automountServiceAccountToken) {}

    /** A volume of each member, as releases 0.5 and 0.6 defined it. */
    public record Volume(
            @Description("Size in MiB. In v1: spec.storage.persistent.size.") @Nullable
            Integer volumeSizeInMB,

            @Description("Name of the StorageClass. In v1: spec.storage.persistent.storageClassName.") @Nullable
            String storageClass) {}
}
