package io.operatorlib;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1Capabilities;
import io.kubernetes.client.openapi.models.V1ConfigMapVolumeSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1HTTPGetAction;
import io.kubernetes.client.openapi.models.V1ObjectFieldSelector;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1SeccompProfile;
import io.kubernetes.client.openapi.models.V1SecretKeySelector;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1SecurityContext;
import io.kubernetes.client.openapi.models.V1TCPSocketAction;
import io.kubernetes.client.openapi.models.V1Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads pods, and builds the parts of a pod that take several of client-java's models. {@link PodProblem} tells why a pod does
 * not run.
 *
 * <pre>{@code
 * var container = new V1Container()
 *         .name("app")
 *         .addEnvItem(Pods.envFromSecret("PASSWORD", "app-admin", "password"))
 *         .readinessProbe(Pods.httpProbe("/ready", 8080))
 *         .securityContext(Pods.restrictedContainer());
 * }</pre>
 *
 * <p>Each part is a new model, which the caller may change. Its content is the same in every release, so an update of the
 * library restarts no pod.
 */
public final class Pods {
    private Pods() {}

    /** Tells whether the condition {@code Ready} is true. A pod that is being deleted can still be ready. */
    public static boolean isReady(V1Pod pod) {
        return condition(pod, Condition.READY)
                .filter(ready -> "True".equals(ready.getStatus()))
                .isPresent();
    }

    /** The condition of a type, such as {@code PodScheduled}; empty if it has not been written yet. */
    public static Optional<V1PodCondition> condition(V1Pod pod, String type) {
        return find(
                Optional.ofNullable(pod.getStatus()).map(V1PodStatus::getConditions), V1PodCondition::getType, type);
    }

    /** The container with a name; not an init container. Do not rely on its position: webhooks put sidecars before it. */
    public static Optional<V1Container> container(V1Pod pod, String name) {
        return find(Optional.ofNullable(pod.getSpec()).map(V1PodSpec::getContainers), V1Container::getName, name);
    }

    /** The status of that container, with its image and its restarts; empty if the kubelet has not written it yet. */
    public static Optional<V1ContainerStatus> containerStatus(V1Pod pod, String name) {
        var statuses = Optional.ofNullable(pod.getStatus()).map(V1PodStatus::getContainerStatuses);
        return find(statuses, V1ContainerStatus::getName, name);
    }

    private static <T> Optional<T> find(Optional<List<T>> items, Function<T, String> key, String wanted) {
        return items.orElse(List.of()).stream()
                .filter(item -> wanted.equals(key.apply(item)))
                .findFirst();
    }

    /** A variable with the value of a key of a Secret. */
    public static V1EnvVar envFromSecret(String name, String secret, String key) {
        var selector = new V1SecretKeySelector().name(secret).key(key);
        return new V1EnvVar().name(name).valueFrom(new V1EnvVarSource().secretKeyRef(selector));
    }

    /** A variable with the value of a field of the pod, such as {@code status.podIP}. */
    public static V1EnvVar envFromField(String name, String fieldPath) {
        var selector = new V1ObjectFieldSelector().fieldPath(fieldPath);
        return new V1EnvVar().name(name).valueFrom(new V1EnvVarSource().fieldRef(selector));
    }

    /** A probe that sends a GET request, with Kubernetes' default times. */
    public static V1Probe httpProbe(String path, int port) {
        return new V1Probe().httpGet(new V1HTTPGetAction().path(path).port(new IntOrString(port)));
    }

    /** A probe that opens a TCP connection, with Kubernetes' default times. */
    public static V1Probe tcpProbe(int port) {
        return new V1Probe().tcpSocket(new V1TCPSocketAction().port(new IntOrString(port)));
    }

    /** A volume with a file for each key of a Secret. */
    public static V1Volume secretVolume(String name, String secret) {
        return new V1Volume().name(name).secret(new V1SecretVolumeSource().secretName(secret));
    }

    /** A volume with a file for each key of a ConfigMap. */
    public static V1Volume configMapVolume(String name, String configMap) {
        return new V1Volume().name(name).configMap(new V1ConfigMapVolumeSource().name(configMap));
    }

    /** The volume of a PersistentVolumeClaim. */
    public static V1Volume claimVolume(String name, String claim) {
        return new V1Volume()
                .name(name)
                .persistentVolumeClaim(new V1PersistentVolumeClaimVolumeSource().claimName(claim));
    }

    /**
     * The security context of a pod that the Pod Security level {@code restricted} admits, if all containers have
     * {@link #restrictedContainer()}.
     *
     * @param user the ID of the user and group that run the containers. The group owns the volumes
     * @throws IllegalArgumentException if the ID is not positive
     */
    public static V1PodSecurityContext restrictedPod(long user) {
        if (user <= 0) {
            throw new IllegalArgumentException("a restricted pod needs a user ID above 0, such as 65532, not " + user);
        }
        return new V1PodSecurityContext()
                .runAsNonRoot(true)
                .runAsUser(user)
                .runAsGroup(user)
                .fsGroup(user)
                .fsGroupChangePolicy("OnRootMismatch")
                .seccompProfile(new V1SeccompProfile().type("RuntimeDefault"));
    }

    /** The security context of a container without capabilities and privilege escalation, which writes only to its volumes. */
    public static V1SecurityContext restrictedContainer() {
        return new V1SecurityContext()
                .allowPrivilegeEscalation(false)
                .readOnlyRootFilesystem(true)
                .capabilities(new V1Capabilities().addDropItem("ALL"));
    }
}
