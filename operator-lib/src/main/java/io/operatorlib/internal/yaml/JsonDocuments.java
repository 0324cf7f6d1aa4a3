package io.operatorlib.internal.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;

/** The JSON objects with which a text begins, one after the other, as {@code jq} prints them. */
final class JsonDocuments {
    private final String text;
    private final YamlReader rules;
    private int position;

    JsonDocuments(String text, YamlReader rules) {
        this.text = text;
        this.rules = rules;
    }

    /** The next object; empty if the {@link #rest} is anything else. */
    Optional<JsonElement> next() {
        int end = end();
        if (end < 0) {
            return Optional.empty();
        }
        try (var in = new JsonReader(new StringReader(text.substring(position, end)))) {
            JsonElement object = value(in, 0);
            position = end;
            return Optional.of(object);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** What has not been read, at its original line. */
    String rest() {
        String rest = text.substring(position);
        return rest.isBlank()
                ? ""
                : "\n".repeat((int) text.chars()
                                .limit(position)
                                .filter(c -> c == '\n')
                                .count())
                        + rest;
    }

    /** The index behind the brace that closes the next object; -1 if there is none. Gson reads only one strictly. */
    private int end() {
        int open = 0;
        boolean quoted = false;
        int at = position;
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (open == 0 && next != '{' && !Character.isWhitespace(next)) {
                return -1;
            } else if (next == '\\') {
                at++;
            } else if (next == '"') {
                quoted = !quoted;
            } else if (!quoted && next == '{') {
                open++;
            } else if (!quoted && next == '}' && --open == 0) {
                return at;
            }
        }
        return -1;
    }

    private JsonElement value(JsonReader in, int depth) throws IOException {
        if (depth > YamlReader.MAX_DEPTH) {
            throw new IllegalArgumentException(YamlReader.TOO_DEEP);
        }
        return switch (in.peek()) {
            case BEGIN_OBJECT -> object(in, depth);
            case BEGIN_ARRAY -> {
                var items = new JsonArray();
                in.beginArray();
                while (in.hasNext()) {
                    items.add(value(in, depth + 1));
                }
                in.endArray();
                yield items;
            }
            case NULL -> {
                in.nextNull();
                yield JsonNull.INSTANCE;
            }
            case BOOLEAN -> scalar(String.valueOf(in.nextBoolean()));
            case NUMBER -> scalar(in.nextString());
            default -> new JsonPrimitive(in.nextString());
        };
    }

    private JsonElement scalar(String unquoted) {
        return rules.typed() ? Scalars.resolve(unquoted) : new JsonPrimitive(unquoted);
    }

    private JsonObject object(JsonReader in, int depth) throws IOException {
        var members = new JsonObject();
        in.beginObject();
        while (in.hasNext()) {
            String name = in.nextName();
            if (members.has(name) && rules.strict()) {
                throw new IllegalArgumentException(YamlReader.duplicate(name));
            }
            members.add(name, value(in, depth + 1));
        }
        in.endObject();
        return members;
    }
}
