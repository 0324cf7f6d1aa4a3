package io.operatorlib;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.JsonAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.pods.TemplateMerge;
import io.operatorlib.internal.pods.TemplateReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A part of a pod template that users write in a spec, and that the operator merges over its own.
 *
 * <pre>{@code
 * record SiteSpec(String image, @Default("{}") PartialPodTemplate podTemplate) {}
 *
 * var partial = seen.spec().podTemplate();
 * if (!partial.problems().isEmpty()) {
 *     return plan.condition(Condition.ready(false, "SpecInvalid", String.join("; ", partial.problems())));
 * }
 * return plan.apply(Resources.deployment(meta, labels, replicas, partial.mergedOver(own)));
 * }</pre>
 *
 * <p>The merge is that of {@code kubectl patch}: containers, variables and volumes are merged by their names, mounts by their
 * paths, and lists without a merge key, such as {@code args} and {@code tolerations}, are replaced. New items come first.
 * {@code $patch: delete} removes an object or an item, and {@code $patch: replace} replaces an object, or as an item of its
 * own, a list. Unlike there, null and empty values change nothing: Helm writes them for what is not set.
 *
 * <p>In a CRD the field is an object with any content, because the schema of a pod has thousands of lines. So the API server
 * does not check it; {@link #problems()} does.
 */
@JsonAdapter(PartialPodTemplate.Adapter.class)
public final class PartialPodTemplate {
    /** The template that changes nothing. */
    public static final PartialPodTemplate EMPTY = of(Map.of());

    /** Immutable, and the same for all orders of the fields. */
    private final String json;

    private PartialPodTemplate(JsonElement json) {
        this.json = TemplateReader.canonical(json).toString();
    }

    /** A template from its fields as a manifest has them, for example {@code Map.of("spec", Map.of("hostUsers", false))}. */
    public static PartialPodTemplate of(Map<String, ?> fields) {
        return new PartialPodTemplate(Codec.SHARED.encodeUntyped(fields));
    }

    /**
     * What is wrong with this template: unknown fields, values of another type, and items without their merge key.
     *
     * @return messages that begin with a path, such as {@code spec.containers[app].resource is not a field: did you mean
     *     resources?}; none if the template can be merged
     */
    public List<String> problems() {
        return read().problems();
    }

    /**
     * The paths of the values that this template sets, so that an operator can refuse those that it needs for itself.
     *
     * @return paths such as {@code spec.containers[app].env[MODE].value} and {@code spec.volumes[cache].$patch}. A list
     *     without a merge key is one value
     */
    public List<String> paths() {
        return read().paths();
    }

    /**
     * Returns the operator's template with this one merged over it. The argument is neither changed nor shared.
     *
     * @throws IllegalStateException if this template has {@link #problems()}
     */
    public V1PodTemplateSpec mergedOver(V1PodTemplateSpec own) {
        var read = read();
        if (!read.problems().isEmpty()) {
            throw new IllegalStateException("the pod template is invalid: " + String.join("; ", read.problems()));
        }
        return Codec.SHARED.decode(
                V1PodTemplateSpec.class, TemplateMerge.merged(Codec.SHARED.encodeObject(own), read.patch()));
    }

    private TemplateReader.Result read() {
        return TemplateReader.read(JsonParser.parseString(json));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartialPodTemplate template && json.equals(template.json);
    }

    @Override
    public int hashCode() {
        return json.hashCode();
    }

    /** The template in JSON. */
    @Override
    public String toString() {
        return json;
    }

    /** Keeps whatever the user wrote, so that a mistake does not make the whole resource unreadable. */
    static final class Adapter extends TypeAdapter<PartialPodTemplate> {
        @Override
        public PartialPodTemplate read(JsonReader in) {
            return new PartialPodTemplate(JsonParser.parseReader(in));
        }

        @Override
        public void write(JsonWriter out, PartialPodTemplate template) throws IOException {
            TemplateReader.write(JsonParser.parseString(template.json), out);
        }
    }
}
