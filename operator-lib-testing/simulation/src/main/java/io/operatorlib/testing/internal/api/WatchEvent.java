package io.operatorlib.testing.internal.api;

import com.google.gson.stream.JsonReader;
import io.operatorlib.internal.json.Nesting;
import io.operatorlib.spi.ApiWatch;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A watch event about one object.
 *
 * @param type {@code ADDED}, {@code MODIFIED} or {@code DELETED}
 * @param object its kind, namespace and name
 * @param revision the object's resource version; empty if that is not a number
 */
record WatchEvent(String type, String object, OptionalLong revision) {
    private static final Set<String> FIELDS = Set.of(
            "type",
            "object.kind",
            "object.metadata.namespace",
            "object.metadata.name",
            "object.metadata.resourceVersion");

    /** Parses a line of a watch; empty for bookmarks and errors. */
    static Optional<WatchEvent> of(ApiWatch.Line line) {
        var fields = new HashMap<String, String>();
        try (var reader = new JsonReader(Nesting.cut(new StringReader(line.json())))) {
            read(reader, fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "");
        var type = field.apply("type");
        if (type.equals("BOOKMARK") || type.equals("ERROR")) {
            return Optional.empty();
        }
        return Optional.of(new WatchEvent(
                type,
                field.apply("object.kind") + " " + field.apply("object.metadata.namespace") + "/"
                        + field.apply("object.metadata.name"),
                number(field.apply("object.metadata.resourceVersion"))));
    }

    /** Reads no further than needed: the fields come first, and are a small part of each event. */
    private static void read(JsonReader reader, Map<String, String> fields) throws IOException {
        reader.beginObject();
        while (reader.hasNext()) {
            var _ = reader.nextName(); // the path ends with it
            String path = reader.getPath().substring("$.".length());
            if (FIELDS.contains(path)) {
                fields.put(path, reader.nextString());
            } else if (path.equals("object") || path.equals("object.metadata")) {
                read(reader, fields);
            } else {
                reader.skipValue();
            }
            if (fields.size() == FIELDS.size()) {
                return;
            }
        }
        reader.endObject();
    }

    /** A resource version as a number, if it is one. */
    static OptionalLong number(String text) {
        return text.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    @Override
    public String toString() {
        return type + " " + object;
    }
}
