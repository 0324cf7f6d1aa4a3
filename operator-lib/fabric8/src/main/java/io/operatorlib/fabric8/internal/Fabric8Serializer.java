package io.operatorlib.fabric8.internal;

import com.google.common.base.Throwables;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.ForeignSerializer;
import io.operatorlib.internal.json.Json;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes values with fabric8's serializer. It names no class of Jackson, because fabric8 7 has Jackson 2, and
 * fabric8 8 has Jackson 3 in other packages.
 *
 * <p>fabric8 refuses a field that a class does not know. Such a field is skipped here, as everywhere in the library: otherwise
 * an upgrade of a watched kind's CRD would stop the operator.
 */
public record Fabric8Serializer(KubernetesSerialization serialization) implements ForeignSerializer {
    /** Shared, because it inspects each class once. */
    private static final KubernetesSerialization STANDARD = new KubernetesSerialization();

    /** Each unknown field costs another attempt to read the value. */
    private static final int MOST_UNKNOWN_FIELDS = 500;

    /** The serializer with fabric8's default settings. */
    public Fabric8Serializer() {
        this(STANDARD);
    }

    @Override
    public JsonElement write(Object value, boolean keepsNulls) {
        JsonElement json = toJson(value);
        if (Json.hasNull(json)) {
            new MapNulls(value, this::toJson).sortOut(json, "$", keepsNulls);
        }
        return json;
    }

    private JsonElement toJson(Object value) {
        return JsonParser.parseString(serialization.asJson(value));
    }

    @Override
    public @Nullable Object read(Type type, JsonElement json) {
        Class<?> raw = TypeToken.of(type).getRawType();
        JsonElement known = json;
        for (int skipped = 0; skipped <= MOST_UNKNOWN_FIELDS; skipped++) {
            try {
                // unmarshal would take a scalar for YAML
                return known.isJsonPrimitive()
                        ? serialization.convertValue(Codec.SHARED.decode(Object.class, known), raw)
                        : serialization.unmarshal(known.toString(), raw);
            } catch (RuntimeException e) {
                Problem problem = Problem.of(e);
                known = skipped == 0 ? json.deepCopy() : known;
                if (!problem.unknownField() || !problem.removeFrom(known)) {
                    throw new CodecException(problem.formatPath(), problem.message(), e);
                }
            }
        }
        throw new CodecException(
                "$",
                "has more than " + MOST_UNKNOWN_FIELDS + " fields that " + raw.getSimpleName()
                        + " does not know: remove"
                        + " them, or annotate the classes with @JsonIgnoreProperties(ignoreUnknown = true)");
    }

    /**
     * What Jackson's exception says, without the excerpt of the input.
     *
     * @param path names of members and indexes of items
     */
    private record Problem(List<Object> path, String message, boolean unknownField) {
        static Problem of(RuntimeException thrown) {
            for (Throwable cause : Throwables.getCausalChain(thrown)) {
                if (call(cause, "getPath").orElse(null) instanceof List<?> references) {
                    return new Problem(
                            references.stream().map(Problem::toStep).toList(),
                            call(cause, "getOriginalMessage").orElse(cause).toString(),
                            cause.getClass().getSimpleName().equals("UnrecognizedPropertyException"));
                }
            }
            return new Problem(List.of(), Throwables.getRootCause(thrown).toString(), false);
        }

        private static Object toStep(Object reference) {
            return call(reference, "getFieldName")
                    .or(() -> call(reference, "getPropertyName"))
                    .or(() -> call(reference, "getIndex"))
                    .orElse("?");
        }

        private static Optional<Object> call(Object target, String getter) {
            try {
                return Optional.ofNullable(target.getClass().getMethod(getter).invoke(target));
            } catch (ReflectiveOperationException _) {
                return Optional.empty(); // not of Jackson, or of its other version
            }
        }

        String formatPath() {
            return path.stream()
                    .map(step -> step instanceof Integer ? "[" + step + "]" : "." + step)
                    .collect(Collectors.joining("", "$", ""));
        }

        /** Removes the member at the path, and tells whether it was there. */
        boolean removeFrom(JsonElement root) {
            if (path.isEmpty()) {
                return false;
            }
            JsonElement parent = root;
            for (Object step : path.subList(0, path.size() - 1)) {
                if (parent instanceof JsonArray list && step instanceof Integer index) {
                    parent = index >= 0 && index < list.size() ? list.get(index) : null;
                } else {
                    parent = parent instanceof JsonObject object ? object.get(step.toString()) : null;
                }
            }
            return parent instanceof JsonObject object
                    && object.remove(path.getLast().toString()) != null;
        }
    }
}
