package io.operatorlib.internal.pods;

import static io.operatorlib.internal.pods.TemplateMerge.DELETE;
import static io.operatorlib.internal.pods.TemplateMerge.DIRECTIVE;
import static io.operatorlib.internal.pods.TemplateMerge.REPLACE;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.SerializedName;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Reads a partial pod template along the fields of client-java's models, which the codec alone would drop if misspelt. */
public final class TemplateReader {
    /** The rest of the metadata is not the user's to choose. */
    private static final Set<String> METADATA = Set.of("labels", "annotations");

    /** A pod may have one port for two protocols, and two constraints for one topology. */
    private static final Set<String> REPEATABLE = Set.of("ports", "topologySpreadConstraints");

    /** A name that needs more edits to become that of a field is no typo of it. */
    private static final int TYPO = 2;

    private static final TypeAdapter<JsonElement> TREES = new Gson().getAdapter(JsonElement.class);

    /** @param patch the template without the values that mean "not set" */
    public record Result(JsonObject patch, List<String> paths, List<String> problems) {}

    private final List<String> paths = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private TemplateReader() {}

    public static Result read(JsonElement template) {
        var reader = new TemplateReader();
        var patch = reader.value(template, V1PodTemplateSpec.class, "", "", true);
        return new Result(
                patch.map(JsonElement::getAsJsonObject).orElseGet(JsonObject::new),
                List.copyOf(reader.paths),
                List.copyOf(reader.problems));
    }

    /** A copy with sorted fields, and without those that are null. */
    public static JsonElement canonical(JsonElement json) {
        if (json instanceof JsonObject object) {
            var sorted = new JsonObject();
            new TreeMap<>(object.asMap()).forEach((name, value) -> {
                if (!value.isJsonNull()) {
                    sorted.add(name, canonical(value));
                }
            });
            return sorted;
        }
        if (json instanceof JsonArray array) {
            var copy = new JsonArray();
            array.forEach(item -> copy.add(canonical(item)));
            return copy;
        }
        return json;
    }

    public static void write(JsonElement json, JsonWriter out) throws IOException {
        TREES.write(out, json);
    }

    /** @param merged false within a list that is replaced as a whole */
    private Optional<JsonElement> value(JsonElement json, Type type, String name, String path, boolean merged) {
        if (json.isJsonNull() || (type != String.class && json.equals(new JsonPrimitive("")))) {
            return Optional.empty();
        }
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? list(json, arguments[0], name, path, merged)
                    : object(json, path, merged, _ -> Optional.of(arguments[1]));
        }
        var raw = (Class<?>) type;
        if (raw.getPackageName().equals(V1ObjectMeta.class.getPackageName())) {
            var fields = fields(raw);
            return object(json, path, merged, key -> field(fields, key, path));
        }
        var expected = expected(json, raw);
        if (expected.isPresent()) {
            return refused(path, "must be " + expected.get());
        }
        if (merged && !json.getAsString().isEmpty()) {
            paths.add(path);
        }
        return Optional.of(json);
    }

    private Optional<JsonElement> object(
            JsonElement json, String path, boolean merged, Function<String, Optional<Type>> types) {
        if (!(json instanceof JsonObject object)) {
            return refused(path, "must be an object");
        }
        var read = new JsonObject();
        for (var field : object.entrySet()) {
            String name = field.getKey();
            if (!name.equals(DIRECTIVE)) {
                types.apply(name)
                        .flatMap(type -> value(field.getValue(), type, name, below(path, name), merged))
                        .ifPresent(value -> read.add(name, value));
            } else if (!merged) {
                problems.add(below(path, name) + " is in a list that is replaced as a whole: remove it");
            } else if (TemplateMerge.says(object, DELETE) || TemplateMerge.says(object, REPLACE)) {
                paths.add(below(path, name));
                read.add(name, field.getValue());
            } else {
                problems.add(below(path, name) + " must be delete or replace");
            }
        }
        return Optional.of(read);
    }

    private Optional<JsonElement> list(JsonElement json, Type type, String name, String path, boolean merged) {
        if (!(json instanceof JsonArray items)) {
            return refused(path, "must be a list");
        }
        String key = merged ? TemplateMerge.KEYS.get(name) : null;
        var read = new JsonArray();
        var seen = new HashSet<String>();
        for (int i = 0; i < items.size(); i++) {
            JsonElement item = items.get(i);
            String id = key == null ? "" : Json.text(item, key);
            String at = path + "[" + (id.isEmpty() ? String.valueOf(i) : id) + "]";
            if (key == null || !(item instanceof JsonObject object)) {
                value(item, type, name, at, false).ifPresent(read::add);
            } else if (TemplateMerge.says(object, REPLACE) && object.size() == 1) {
                paths.add(below(path, DIRECTIVE));
                read.add(item);
            } else if (TemplateMerge.says(object, REPLACE)) {
                problems.add(at + " has $patch: replace, which replaces the whole list: make it an item of its own");
            } else if (id.isEmpty()) {
                problems.add(at + " needs " + key + ", by which the list is merged");
            } else if (!seen.add(id) && !REPEATABLE.contains(name)) {
                problems.add(at + " is in the list twice");
            } else {
                value(item, type, name, at, true).ifPresent(read::add);
            }
        }
        if (merged && key == null && !read.isEmpty()) {
            paths.add(path);
        }
        return read.isEmpty() ? Optional.empty() : Optional.of(read);
    }

    private static Map<String, Type> fields(Class<?> model) {
        var fields = new TreeMap<String, Type>();
        for (var field : model.getDeclaredFields()) {
            var named = field.getAnnotation(SerializedName.class);
            if (named != null && (model != V1ObjectMeta.class || METADATA.contains(named.value()))) {
                fields.put(named.value(), field.getGenericType());
            }
        }
        return fields;
    }

    private Optional<Type> field(Map<String, Type> fields, String name, String path) {
        if (!fields.containsKey(name)) {
            problems.add(below(path, name) + " is not a field: "
                    + fields.keySet().stream()
                            .filter(known -> distance(name, known) <= TYPO)
                            .min(Comparator.comparingInt(known -> distance(name, known)))
                            .map(known -> "did you mean " + known + "?")
                            .orElse("there are " + String.join(", ", fields.keySet())));
        }
        return Optional.ofNullable(fields.get(name));
    }

    /** What a value has to be; empty if it is that. */
    private static Optional<String> expected(JsonElement json, Class<?> type) {
        var primitive = json instanceof JsonPrimitive any ? any : null;
        boolean text = primitive != null && primitive.isString();
        boolean number = primitive != null && primitive.isNumber();
        if (type == String.class) {
            return unless(text, primitive == null ? "a string" : "a string: put it in quotation marks");
        }
        if (type == Boolean.class) {
            return unless(primitive != null && primitive.isBoolean(), "true or false");
        }
        if (type == Quantity.class) {
            return unless((text || number) && decodes(json, type), "a quantity, such as 500m or 1Gi");
        }
        if (type == IntOrString.class) {
            return unless(text || (number && isWhole(json, Integer.SIZE)), "a whole number or a name");
        }
        if (type == Integer.class || type == Long.class) {
            return unless(number && isWhole(json, type == Long.class ? Long.SIZE : Integer.SIZE), "a whole number");
        }
        return unless(primitive != null && decodes(json, type), "a valid " + type.getSimpleName());
    }

    private static boolean isWhole(JsonElement number, int bits) {
        try {
            return number.getAsBigDecimal().toBigIntegerExact().bitLength() < bits;
        } catch (ArithmeticException | NumberFormatException _) {
            return false;
        }
    }

    private static boolean decodes(JsonElement json, Class<?> type) {
        try {
            return type.isInstance(Codec.SHARED.decode(type, json));
        } catch (CodecException _) {
            return false;
        }
    }

    private static Optional<String> unless(boolean fits, String expected) {
        return fits ? Optional.empty() : Optional.of(expected);
    }

    private Optional<JsonElement> refused(String path, String why) {
        problems.add((path.isEmpty() ? "the template" : path) + " " + why);
        return Optional.empty();
    }

    private static String below(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /** The Levenshtein distance, whatever the case. */
    private static int distance(String one, String other) {
        String from = one.toLowerCase(Locale.ROOT);
        String to = other.toLowerCase(Locale.ROOT);
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
