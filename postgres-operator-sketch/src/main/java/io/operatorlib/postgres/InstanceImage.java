package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import java.util.Comparator;
import java.util.Optional;

/**
 * Chooses the image of an instance. Each release of the operator has another default, which the nodes may lack. So a cluster
 * without {@code spec.image} keeps the default with which it runs.
 */
final class InstanceImage {
    static final String REMEMBERED = "default-image";

    private InstanceImage() {}

    static String choose(Observed<?, ?> seen, PodTemplate template) {
        return Optional.ofNullable(template.image())
                .or(() -> findDefaultOfPods(seen))
                .orElseGet(() -> readDefault(seen));
    }

    /** Remembers the default of another release, for the time when no pod has it, as after the eviction of a single instance. */
    static <T> Plan<T> rememberDefault(Observed<ClusterSpec, ?> seen, Plan<T> plan) {
        return findDefaultOfPods(seen)
                .filter(image -> PodTemplate.of(seen.spec()).image() == null && !image.equals(readDefault(seen)))
                .map(image -> plan.independently(part -> part.remember(REMEMBERED, image)))
                .orElse(plan);
    }

    private static String readDefault(Observed<?, ?> seen) {
        return seen.remembered(REMEMBERED).orElse(ClusterSpec.IMAGE);
    }

    /** If the pods differ, an image that runs is preferred. */
    private static Optional<String> findDefaultOfPods(Observed<?, ?> seen) {
        return seen.owned(V1Pod.class).stream()
                .filter(pod -> PodTemplate.read(pod).map(PodTemplate::image).isEmpty())
                .max(Comparator.comparing(Pods::isReady))
                .map(pod -> InstancePod.container(pod).getImage());
    }
}
