package io.operatorlib.internal.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Pods;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.internal.formats.ChildNames;
import io.operatorlib.internal.kube.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A label whose value names the resource to which a pod or a claim belongs. Unlike an owner reference, it is still there when that resource has gone. */
public record InstanceLabel(String key) {
    /** The label in which Kubernetes repeats the name of a StatefulSet's pod. */
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    public InstanceLabel {
        Names.requireQualified("a label", key);
    }

    /** What distinguishes a pod from the same pod after a restart, or without an answer. */
    private record PodState(String uid, int restarts, boolean serves) {}

    /** The value for the resource with this name. */
    public static String toValue(String resource) {
        return ChildNames.shorten(resource, ChildNames.LONGEST_LABEL);
    }

    /**
     * Adds watches of the pods and claims with this label, in each resource's namespace.
     *
     * @param instance gives the name in the label
     * @param call the author's, for the message
     */
    <S, T> ImmutableDeclarations<S, T> addWatches(
            ImmutableDeclarations<S, T> controller, Function<Resource<S, T>, String> instance, String call) {
        if (!controller.kind().namespaced()) {
            throw new IllegalArgumentException(
                    controller.kind().kind() + " has no namespace for pods, so it cannot use " + call);
        }
        var watches = new ArrayList<>(controller.watches());
        for (Class<? extends KubernetesObject> type : List.of(V1Pod.class, V1PersistentVolumeClaim.class)) {
            if (watches.stream().anyMatch(watch -> watch.selection().seenAs().equals(type))) {
                throw new IllegalArgumentException(
                        call + " watches " + type.getSimpleName() + ", and the controller of "
                                + controller.kind() + " does so already: remove that watch, give it another class with"
                                + " Selection.transform, or use a second controller");
            }
            watches.add(toWatch(type, instance));
        }
        return controller.withWatches(watches);
    }

    private <S, T, C extends KubernetesObject> Watch<S, T, C, C> toWatch(
            Class<C> type, Function<Resource<S, T>, String> instance) {
        return new Watch.ByPredicate<>(Selection.of(type).withLabel(key), (resource, object) -> {
            V1ObjectMeta meta = object.getMetadata();
            return resource.meta().namespace().equals(meta.getNamespace())
                    && meta.getLabels() != null
                    && toValue(instance.apply(resource)).equals(meta.getLabels().get(key));
        });
    }

    /** The names of the claims that a pod mounts. */
    public static List<String> listClaims(V1Pod pod) {
        return Optional.ofNullable(pod.getSpec()).map(V1PodSpec::getVolumes).orElse(List.of()).stream()
                .map(V1Volume::getPersistentVolumeClaim)
                .filter(Objects::nonNull)
                .map(V1PersistentVolumeClaimVolumeSource::getClaimName)
                .toList();
    }

    /** Tells whether a pod is ready, and is not stopping. */
    public static boolean serves(V1Pod pod) {
        return Pods.isReady(pod) && pod.getMetadata().getDeletionTimestamp() == null;
    }

    /** A value that changes when one of the pods comes, goes, restarts, or begins or ceases to serve. */
    static Object fingerprintPods(Stream<V1Pod> pods) {
        return pods.map(pod ->
                        new PodState(Objects.toString(pod.getMetadata().getUid()), countRestarts(pod), serves(pod)))
                .toList();
    }

    /** The restarts of all containers of a pod. */
    public static int countRestarts(V1Pod pod) {
        return Optional.ofNullable(pod.getStatus()).map(V1PodStatus::getContainerStatuses).orElse(List.of()).stream()
                .mapToInt(V1ContainerStatus::getRestartCount)
                .sum();
    }
}
