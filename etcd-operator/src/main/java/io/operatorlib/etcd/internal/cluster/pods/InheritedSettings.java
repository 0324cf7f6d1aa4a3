package io.operatorlib.etcd.internal.cluster.pods;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Affinity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Pods;
import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterOptions;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import io.operatorlib.etcd.internal.cluster.spec.TemplateRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a cluster's spec that the pods of its backups follow: what lets a pod run where the members run. What belongs to
 * etcd stays with the members: sidecars, variables, volumes, the ServiceAccount, and the rules that keep members apart.
 */
public record InheritedSettings(
        @Nullable V1ResourceRequirements resources,
        @Nullable ClusterOptions options,
        @Nullable Scheduling scheduling,
        @Nullable PodSettings pod,
        @Nullable Map<String, Object> legacy) {

    /** For endpoints that are not those of an EtcdCluster. */
    public static final InheritedSettings NONE = new InheritedSettings(null, null, null, null, null);

    private static final Gson GSON = new Gson();

    /** Begins annotations that name a container. The API server refuses a pod that has no such container. */
    private static final String OF_CONTAINER = "container.apparmor.security.beta.kubernetes.io/";

    public static InheritedSettings of(JsonObject spec) {
        return GSON.fromJson(spec, InheritedSettings.class);
    }

    /** These settings for a cluster that has {@link PlatformIds}. */
    public InheritedSettings withPlatformIds() {
        return new InheritedSettings(resources, options, scheduling, PlatformIds.addTo(settings()), legacy);
    }

    /** The resources of the snapshot program, unless the backup names its own. */
    public V1ResourceRequirements programResources() {
        return ProgramResources.ofBackup(resources, options == null ? null : options.plain());
    }

    private PodSettings settings() {
        return Objects.requireNonNullElse(PodSettings.of(pod, legacy), PodSettings.NONE);
    }

    /** Why the settings cannot be followed; none if they can. */
    public List<String> problems() {
        return TemplateRules.MEMBER.problems(
                "the EtcdCluster's spec.pod.template", settings().template());
    }

    /** @param job has the container of the snapshot program only, and may be changed */
    public V1PodTemplateSpec applied(V1PodTemplateSpec job) {
        var settings = settings();
        var etcd = new V1Container().name(Containers.ETCD).securityContext(Pods.restrictedContainer());
        var own = new V1PodSpec().securityContext(PodOverrides.podSecurity()).addContainersItem(etcd);
        V1PodSpec member = Objects.requireNonNull(PodOverrides.applied(new V1PodTemplateSpec().spec(own), settings)
                .getSpec());
        var placement = Objects.requireNonNullElse(scheduling, Scheduling.DEFAULT);
        var spec = Objects.requireNonNull(job.getSpec())
                .securityContext(member.getSecurityContext())
                .hostUsers(member.getHostUsers())
                .runtimeClassName(member.getRuntimeClassName())
                .schedulerName(member.getSchedulerName())
                .dnsPolicy(member.getDnsPolicy())
                .dnsConfig(member.getDnsConfig())
                .hostAliases(member.getHostAliases())
                .nodeSelector(placement.nodeSelector())
                .tolerations(placement.tolerations())
                .priorityClassName(placement.priorityClassName());
        if (placement.affinity() != null && placement.affinity().getNodeAffinity() != null) {
            spec.affinity(new V1Affinity().nodeAffinity(placement.affinity().getNodeAffinity()));
        }
        spec.getContainers().forEach(program -> Containers.likeEtcd(program, member));
        var labels = new TreeMap<>(settings.labels());
        labels.remove(Labels.COMPONENT);
        var annotations = new TreeMap<>(settings.annotations());
        annotations.keySet().removeIf(key -> key.startsWith(OF_CONTAINER) || key.equals(Containers.DEFAULT));
        return PodOverrides.applied(job, new PodSettings(labels, annotations, settings.imagePullSecrets(), null, null));
    }
}
