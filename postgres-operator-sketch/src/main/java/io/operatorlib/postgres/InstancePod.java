package io.operatorlib.postgres;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EmptyDirVolumeSource;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.util.Yaml;
import io.operatorlib.Observed;
import io.operatorlib.Pods;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Renders an instance's pod. */
@SuppressWarnings("InlineFormatString") // the long template would hide the code that uses it
final class InstancePod {
    /**
     * The fields that all pods share. In the grace period PostgreSQL sends the rest of the log to the replicas and writes a
     * checkpoint.
     */
    private static final String TEMPLATE = """
            spec:
              terminationGracePeriodSeconds: 30
              enableServiceLinks: false
              subdomain: "%1$s"
              serviceAccountName: "%1$s-instance"
              containers:
              - name: postgres
                env:
                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
                - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
                - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: CLUSTER, value: "%1$s"}
                - {name: LEASE_SECONDS, value: "%2$d"}
                - {name: SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: "%1$s-passwords", key: superuser}}}
                - {name: REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: "%1$s-passwords", key: replication}}}
                - {name: AGENT_TOKEN, valueFrom: {secretKeyRef: {name: "%1$s-passwords", key: agent-token}}}
                readinessProbe: {httpGet: {path: /ready, port: 8008}, periodSeconds: 1, timeoutSeconds: 2}
                livenessProbe: {httpGet: {path: /live, port: 8008}, initialDelaySeconds: 30, timeoutSeconds: 2}
                volumeMounts:
                - {name: data, mountPath: /var/lib/postgresql}
                - {name: tmp, mountPath: /tmp}
              volumes:
              - {name: tmp, emptyDir: {}}
            """;

    /** {@code postgres} in PostgreSQL's official images. */
    private static final long USER = 999;

    private InstancePod() {}

    static V1Pod pod(Observed<ClusterSpec, ?> seen, String name, PodTemplate from) {
        String template = TEMPLATE.formatted(seen.meta().name(), from.leaseSeconds());
        var volume = Claims.chooseStorage(seen).isEmpty()
                ? new V1Volume().name("data").emptyDir(new V1EmptyDirVolumeSource())
                : Pods.claimVolume("data", name);
        V1Pod pod = Yaml.loadAs(template, V1Pod.class)
                .metadata(meta(seen, name).putAnnotationsItem(PodTemplate.ANNOTATION, from.json()));
        from.labels().forEach(Objects.requireNonNull(pod.getMetadata())::putLabelsItem);
        Objects.requireNonNull(pod.getSpec())
                .hostname(name)
                .securityContext(Pods.restrictedPod(USER))
                .addVolumesItem(volume);
        container(pod)
                .image(InstanceImage.choose(seen, from))
                .resources(from.resources())
                .securityContext(Pods.restrictedContainer());
        return pod;
    }

    /** The name of the instance to which a pod or a claim belongs. */
    static String name(KubernetesObject object) {
        return Objects.requireNonNull(object.getMetadata().getName());
    }

    /** The container that runs PostgreSQL. A webhook may have put others before it. */
    static V1Container container(V1Pod pod) {
        return Pods.container(pod, PodState.CONTAINER).orElseThrow();
    }

    /** A patch that restarts a pod's container with the image of another template. */
    static Map<String, Object> image(Observed<?, ?> seen, V1Pod pod, PodTemplate template) {
        String image = InstanceImage.choose(seen, template);
        boolean restarts = !image.equals(container(pod).getImage());
        var metadata = new TreeMap<>(PodTemplate.read(pod).orElse(template).metadata(template));
        var annotations = new HashMap<String, @Nullable Object>();
        annotations.put(PodTemplate.ANNOTATION, template.json());
        annotations.put(PodState.REPLACED, restarts ? PodState.container(pod).orElse(null) : null);
        metadata.put("annotations", annotations);
        return Map.of(
                "metadata",
                metadata,
                "spec",
                Map.of("containers", List.of(Map.of("name", PodState.CONTAINER, "image", image))));
    }

    static V1ObjectMeta meta(Observed<?, ?> seen, String name) {
        return ClusterResources.meta(seen, name).putLabelsItem(PostgresCluster.INSTANCE_LABEL, name);
    }
}
