package io.operatorlib.postgres;

import com.google.gson.Gson;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a spec from which an instance's pod is made. Each pod keeps it in an annotation: a pod has to be changed when
 * its template differs from the one that the spec gives today. What the operator renders from a template does not matter, so
 * an update of the operator restarts no instance.
 *
 * @param image as the spec names it; null if it names none
 * @param requests quantities by resource
 * @param limits quantities by resource
 * @param labels besides those that the operator sets
 */
record PodTemplate(
        @Nullable String image,
        int leaseSeconds,
        Map<String, String> requests,
        Map<String, String> limits,
        Map<String, String> labels) {
    private static final Gson GSON = new Gson();

    /** The annotation of a pod with its template, as JSON. */
    static final String ANNOTATION = PostgresCluster.GROUP + "/template";

    /** How much of a pod has to change. */
    enum Change {
        /** Nothing, or labels, which change in place. */
        NONE,
        /** The image: the container restarts with another one, and the pod keeps its data. */
        IMAGE,
        /** More than the image: the pod has to be replaced. */
        POD,
        /** The same, but the data is not on a volume and would be lost with the pod: a new instance has to take its place. */
        INSTANCE
    }

    // Gson leaves absent components null, and the first templates had no collections
    @SuppressWarnings("ConstantConditions")
    PodTemplate {
        requests = requests == null ? Map.of() : requests;
        limits = limits == null ? Map.of() : limits;
        labels = labels == null ? Map.of() : labels;
    }

    static PodTemplate of(ClusterSpec spec) {
        var resources = spec.resources() == null ? new V1ResourceRequirements() : spec.resources();
        var labels = new TreeMap<>(spec.pod() == null ? Map.of() : spec.pod().labels());
        labels.keySet().removeIf(name -> name.equals("app") || name.startsWith(PostgresCluster.GROUP + "/"));
        return new PodTemplate(
                spec.image(),
                spec.leaseSeconds(),
                texts(resources.getRequests()),
                texts(resources.getLimits()),
                labels);
    }

    private static Map<String, String> texts(@Nullable Map<String, Quantity> quantities) {
        var texts = new TreeMap<String, String>();
        if (quantities != null) {
            quantities.forEach((name, quantity) -> texts.put(name, quantity.toSuffixedString()));
        }
        return texts;
    }

    /** The template of a pod; empty for one that an earlier release of the operator created. */
    static Optional<PodTemplate> read(V1Pod pod) {
        return read(pod, ANNOTATION);
    }

    /** The template in an annotation of a pod or a claim. */
    static Optional<PodTemplate> read(KubernetesObject object, String annotation) {
        var annotations = object.getMetadata().getAnnotations();
        return Optional.ofNullable(annotations == null ? null : annotations.get(annotation))
                .map(json -> GSON.fromJson(json, PodTemplate.class));
    }

    String json() {
        return GSON.toJson(this);
    }

    private String describeImage() {
        return image == null ? "(default)" : image;
    }

    V1ResourceRequirements resources() {
        var resources = new V1ResourceRequirements();
        requests.forEach((name, quantity) -> resources.putRequestsItem(name, Quantity.fromString(quantity)));
        limits.forEach((name, quantity) -> resources.putLimitsItem(name, Quantity.fromString(quantity)));
        return resources;
    }

    Change changeTo(PodTemplate desired) {
        boolean samePod = leaseSeconds == desired.leaseSeconds
                && numbers(requests).equals(numbers(desired.requests))
                && numbers(limits).equals(numbers(desired.limits));
        return !samePod ? Change.POD : Objects.equals(image, desired.image) ? Change.NONE : Change.IMAGE;
    }

    /** What quantities mean: {@code 1024Mi} is {@code 1Gi}. */
    private static Map<String, BigDecimal> numbers(Map<String, String> quantities) {
        var numbers = new TreeMap<String, BigDecimal>();
        quantities.forEach((name, text) ->
                numbers.put(name, Quantity.fromString(text).getNumber().stripTrailingZeros()));
        return numbers;
    }

    /** A patch of a pod's metadata with the labels of another template, and the template itself. */
    Map<String, Object> metadata(PodTemplate desired) {
        var changed = new TreeMap<String, @Nullable Object>();
        labels.keySet().forEach(name -> changed.put(name, null));
        changed.putAll(desired.labels);
        return Map.of("labels", changed, "annotations", Map.of(ANNOTATION, desired.json()));
    }

    /** The fields of the spec that differ, with both values. */
    String differences(PodTemplate desired) {
        var fields = new ArrayList<String>();
        add(fields, "image", describeImage(), desired.describeImage());
        add(fields, "failover.leaseSeconds", leaseSeconds, desired.leaseSeconds);
        add(fields, "resources.requests", requests, desired.requests);
        add(fields, "resources.limits", limits, desired.limits);
        return String.join(", ", fields);
    }

    private static void add(ArrayList<String> fields, String name, Object has, Object desired) {
        if (!has.equals(desired)) {
            fields.add(name + " " + has + " → " + desired);
        }
    }
}
