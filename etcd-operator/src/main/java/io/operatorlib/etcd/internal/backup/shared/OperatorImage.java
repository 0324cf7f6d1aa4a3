package io.operatorlib.etcd.internal.backup.shared;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The image of the operator, which also has the program that takes and fetches snapshots. It is read from the operator's own
 * pod, so that it is right however the image was set.
 *
 * @param given the image, for an operator that does not run in a pod; else empty
 * @param namespace that of the operator's pod
 * @param pod the name of the operator's pod; empty if it is not known
 */
public record OperatorImage(String given, String namespace, String pod) {
    /** The environment variable for an operator that does not run in a pod. */
    public static final String VARIABLE = "OPERATOR_IMAGE";

    /** The operator's container in its pod, to which a service mesh adds others. */
    private static final String CONTAINER = "etcd-operator";

    /** Why the program of the image cannot be used, and what to do. */
    public static final String UNKNOWN =
            "the operator does not know its own image, which stores and fetches snapshots: set the environment variables"
                    + " POD_NAME and POD_NAMESPACE and name the container " + CONTAINER
                    + " as install.yaml does, or set "
                    + VARIABLE;

    /** The image of a running operator. */
    public record Running(String namespace, String image) {
        public static Running of(V1Pod pod) {
            var meta = Objects.requireNonNull(pod.getMetadata());
            List<V1Container> containers = Optional.ofNullable(pod.getSpec())
                    .map(V1PodSpec::getContainers)
                    .orElse(List.of());
            String marked = BackupNames.map(meta.getAnnotations()).getOrDefault(Containers.DEFAULT, "");
            return new Running(
                    Objects.requireNonNullElse(meta.getNamespace(), ""),
                    Stream.of(CONTAINER, marked)
                            .flatMap(name -> containers.stream().filter(any -> name.equals(any.getName())))
                            .findFirst()
                            .or(() -> containers.stream().findFirst().filter(_ -> containers.size() == 1))
                            .map(V1Container::getImage)
                            .orElse(""));
        }
    }

    public static OperatorImage of(Map<String, String> environment) {
        return new OperatorImage(
                environment.getOrDefault(VARIABLE, ""),
                environment.getOrDefault("POD_NAMESPACE", ""),
                environment.getOrDefault("POD_NAME", ""));
    }

    /** An image that is known. */
    public static OperatorImage named(String image) {
        return new OperatorImage(image, "", "");
    }

    /** Tells whether the pod has to be watched. */
    private boolean isInPod() {
        return given.isEmpty() && !namespace.isEmpty() && !pod.isEmpty();
    }

    /** Adds the operator's own pod to what a controller watches, if the image is to be read there. */
    public <S, T> Controller<S, T> watchedBy(Controller<S, T> controller) {
        return isInPod() ? controller.watches(selection(), (_, running) -> isOwn(running)) : controller;
    }

    /** The operator's own pod. */
    private Selection<V1Pod, Running> selection() {
        return Selection.of(V1Pod.class)
                .withField("metadata.namespace", namespace)
                .withField("metadata.name", pod)
                .transform(Running.class, Running::of);
    }

    private boolean isOwn(Running running) {
        return running.namespace().equals(namespace);
    }

    /** The image; empty if it is not known. */
    public Optional<String> in(Observed<?, ?> seen) {
        return isInPod()
                ? seen.watched(Running.class).stream()
                        .filter(this::isOwn)
                        .map(Running::image)
                        .filter(image -> !image.isEmpty())
                        .findFirst()
                : Optional.of(given).filter(image -> !image.isEmpty());
    }
}
