package io.operatorlib.etcd.internal.continuous;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1DeploymentStrategy;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Toleration;
import io.operatorlib.Observed;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.backup.BackupResources;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.SnapshotSource;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.yaml.KubeYaml;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the Deployment of an uploader, and the ConfigMap that owns it.
 *
 * <p>The operator does not watch Deployments: with the role of an earlier release it could then not start. It watches the
 * ConfigMap instead, and deletes that to remove the Deployment.
 */
final class UploaderDeployment {
    private static final String ENCRYPTED = "encrypted";
    private static final String SETTINGS = "settings";
    private static final String SINCE = "since";

    /** Kubernetes would leave the pod on a failed node for five minutes, during which nothing is stored. */
    private static final long ON_FAILED_NODE_SECONDS = 30;

    /** A restart loses what is not stored yet, so only a program that is silent for five minutes gets one. */
    private static final int PROBE_SECONDS = 30;

    private static final int FAILED_PROBES = 10;

    private final Observed<BackupSpec, BackupStatus> seen;
    private final String name;
    private final V1PodTemplateSpec template;
    private final String settings;

    UploaderDeployment(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source, String image) {
        this.seen = seen;
        this.name = BackupNames.uploader(seen.meta());
        this.template = BackupResources.uploader(seen, source, image);
        // a Deployment refuses the deadline that a user may have set for the Jobs
        var pod = Objects.requireNonNull(template.getSpec())
                .restartPolicy("Always")
                .activeDeadlineSeconds(null);
        pod.tolerations(leaveFailedNodes(Objects.requireNonNullElse(pod.getTolerations(), List.of())));
        pod.getContainers().forEach(UploaderDeployment::serveReport);
        var meta = Objects.requireNonNull(template.getMetadata())
                .putLabelsItem(UploaderPod.LABEL, name)
                .putAnnotationsItem(UploaderPod.CLUSTER, source.name());
        // sorted, because the order of a map may differ between processes
        this.settings = BackupNames.hash(
                KubeYaml.write(Map.of("template", template)).lines().sorted().collect(Collectors.joining("\n")));
        meta.putAnnotationsItem(UploaderPod.SETTINGS, settings);
    }

    private static void serveReport(V1Container program) {
        program.args(Stream.concat(
                                Objects.requireNonNull(program.getArgs()).stream(),
                                Stream.of("--port", String.valueOf(Uploaders.PORT)))
                        .toList())
                .addEnvItem(Pods.envFromField("POD_IP", "status.podIP"))
                .addPortsItem(new V1ContainerPort().name("http-status").containerPort(Uploaders.PORT))
                .livenessProbe(Pods.httpProbe(Uploaders.PATH, Uploaders.PORT)
                        .initialDelaySeconds(PROBE_SECONDS)
                        .periodSeconds(PROBE_SECONDS)
                        .timeoutSeconds(PROBE_SECONDS)
                        .failureThreshold(FAILED_PROBES));
    }

    private static List<V1Toleration> leaveFailedNodes(List<V1Toleration> declared) {
        var added = Stream.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
                .filter(taint -> declared.stream().noneMatch(any -> taint.equals(any.getKey())))
                .map(taint -> new V1Toleration()
                        .key(taint)
                        .operator("Exists")
                        .effect("NoExecute")
                        .tolerationSeconds(ON_FAILED_NODE_SECONDS));
        return Stream.concat(declared.stream(), added).toList();
    }

    /** Tells whether a pod has the settings that the spec declares now. */
    boolean describes(UploaderPod pod) {
        return settings.equals(pod.annotations().get(UploaderPod.SETTINGS));
    }

    static boolean isEncrypted(V1ConfigMap owner) {
        return Boolean.parseBoolean(BackupNames.map(owner.getData()).get(ENCRYPTED));
    }

    /** Since when the settings are declared, or else now. */
    Instant declaredAt(Optional<V1ConfigMap> owner) {
        return owner.map(V1ConfigMap::getData)
                .filter(data -> settings.equals(data.get(SETTINGS)))
                .flatMap(data -> CatchUp.parseSeconds(data.get(SINCE)))
                .orElse(seen.now());
    }

    V1ConfigMap owner(Instant declaredAt) {
        return new V1ConfigMap()
                .metadata(seen.ownedMeta(name).labels(BackupNames.labels()))
                .putDataItem(ENCRYPTED, String.valueOf(seen.spec().encryption() != null))
                .putDataItem(SETTINGS, settings)
                .putDataItem(SINCE, String.valueOf(declaredAt.getEpochSecond()));
    }

    V1Deployment deployment(V1ConfigMap owner) {
        return new V1Deployment()
                .metadata(new V1ObjectMeta()
                        .namespace(seen.meta().namespace())
                        .name(name)
                        .labels(BackupNames.labels())
                        .addOwnerReferencesItem(new V1OwnerReference()
                                .apiVersion("v1")
                                .kind("ConfigMap")
                                .name(name)
                                .uid(Objects.requireNonNull(Objects.requireNonNull(owner.getMetadata())
                                        .getUid()))
                                .controller(true)))
                .spec(new V1DeploymentSpec()
                        .replicas(1)
                        .revisionHistoryLimit(0)
                        // a rolling update would keep the former store and keys while the new pod cannot start
                        .strategy(new V1DeploymentStrategy().type("Recreate"))
                        .selector(new V1LabelSelector().putMatchLabelsItem(UploaderPod.LABEL, name))
                        .template(template));
    }
}
