package io.operatorlib.kubectl.internal.io;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.ToNumberPolicy;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** A JSON value that is read by paths such as {@code status.leader}. What is missing reads as empty, so any release's objects do. */
public record Doc(JsonElement json) {
    public static final Doc NONE = new Doc(JsonNull.INSTANCE);

    /** The API server stores 10,000 levels, and a list adds two. Gson's own limit would let one object hide all others. */
    private static final int DEEPEST = 10_002;

    private static final Gson GSON = new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .create();

    /** {@link #NONE} unless the text is a JSON object. */
    public static Doc parse(String text) {
        try {
            var reader = new JsonReader(new StringReader(text));
            reader.setNestingLimit(DEEPEST);
            var parsed = JsonParser.parseReader(reader);
            return parsed.isJsonObject() && reader.peek() == JsonToken.END_DOCUMENT ? new Doc(parsed) : NONE;
        } catch (JsonParseException | IOException _) {
            return NONE;
        }
    }

    /** Converts records, maps, lists and plain values. */
    public static Doc of(Object value) {
        if (value instanceof List<?> list) {
            var array = new JsonArray();
            list.forEach(item -> array.add(of(item).json));
            return new Doc(array);
        }
        return value instanceof Doc doc ? doc : new Doc(GSON.toJsonTree(value));
    }

    public boolean exists() {
        return !json.isJsonNull();
    }

    public boolean has(String path) {
        return at(path).exists();
    }

    /** A field whose name may contain dots. */
    public Doc field(String name) {
        return json instanceof JsonObject object && object.has(name) ? new Doc(object.get(name)) : NONE;
    }

    public Doc at(String path) {
        var found = this;
        for (String name : path.split("\\.")) {
            found = found.field(name);
        }
        return found;
    }

    public String text() {
        return json.isJsonPrimitive() ? json.getAsString() : "";
    }

    public String text(String path) {
        return at(path).text();
    }

    public boolean is(String path, String value) {
        return text(path).equals(value);
    }

    public long number(String path) {
        return at(path).json instanceof JsonPrimitive value && value.isNumber() ? value.getAsLong() : 0;
    }

    /** The epoch if there is no valid time. */
    public Instant time(String path) {
        try {
            return OffsetDateTime.parse(text(path)).toInstant();
        } catch (DateTimeException _) {
            return Instant.EPOCH;
        }
    }

    public List<Doc> items() {
        return json instanceof JsonArray array
                ? array.asList().stream().map(Doc::new).toList()
                : List.of();
    }

    public List<Doc> list(String path) {
        return at(path).items();
    }

    public List<String> texts(String path) {
        return list(path).stream().map(Doc::text).toList();
    }

    public Map<String, Doc> fields() {
        var fields = new LinkedHashMap<String, Doc>();
        if (json instanceof JsonObject object) {
            object.asMap().forEach((name, value) -> fields.put(name, new Doc(value)));
        }
        return fields;
    }

    /** The first item of a list that has a value in a field. */
    public Doc find(String path, String field, String value) {
        return list(path).stream()
                .filter(item -> item.is(field, value))
                .findFirst()
                .orElse(NONE);
    }

    public String name() {
        return text("metadata.name");
    }

    public Doc condition(String type) {
        return find("status.conditions", "type", type);
    }

    /** Tells whether the status is about the present spec. */
    public boolean isObserved() {
        return has("status") && number("status.observedGeneration") >= number("metadata.generation");
    }

    /** A copy with a value at a path. {@link #NONE} gives null, which removes the field in a merge patch. */
    public Doc with(String path, Object value) {
        String[] parts = path.split("\\.", 2);
        return withField(parts[0], parts.length == 1 ? value : field(parts[0]).with(parts[1], value));
    }

    public Doc withField(String name, Object value) {
        var copy = filter(_ -> true);
        copy.json.getAsJsonObject().add(name, of(value).json);
        return copy;
    }

    /** A copy after a JSON merge patch: objects are merged, null removes a field, and other values replace it. */
    public Doc merge(Doc patch) {
        if (!patch.json.isJsonObject()) {
            return patch;
        }
        var merged = filter(_ -> true);
        for (String name : patch.fields().keySet()) {
            merged = patch.field(name).exists()
                    ? merged.withField(name, field(name).merge(patch.field(name)))
                    : merged.without(name);
        }
        return merged;
    }

    /** The text that a value in Base64 stands for, as in a Secret or in etcdctl's output. */
    public String decode() {
        return new String(Base64.getDecoder().decode(text()), StandardCharsets.UTF_8);
    }

    public Doc only(String... names) {
        return filter(List.of(names)::contains);
    }

    public Doc without(String... names) {
        return filter(name -> !List.of(names).contains(name));
    }

    /** A copy with the fields whose names pass. */
    public Doc filter(Predicate<String> kept) {
        var copy = new JsonObject();
        fields().forEach((name, value) -> {
            if (kept.test(name)) {
                copy.add(name, value.json);
            }
        });
        return new Doc(copy);
    }

    public String toIndentedJson() {
        return GSON.toJson(json);
    }

    public String toYaml() {
        var options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        options.setAllowUnicode(false);
        options.setSplitLines(false);
        return new Yaml(options).dump(GSON.fromJson(toIndentedJson(), Object.class));
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
