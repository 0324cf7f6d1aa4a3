package io.operatorlib.testing.apiserver.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the API server needs of JSON trees beyond the library's {@code Json}: strict parsing, the types and the equality of
 * Go, and copy-on-write changes.
 */
public final class JsonValues {
    /** Kubernetes' own limit of nesting is 10,000; a JVM's stack holds a tenth of it safely. */
    private static final int DEEPEST = 1_000;

    private JsonValues() {}

    /**
     * A parsed document.
     *
     * @param duplicates one warning for each duplicate field; the last value counts
     */
    public record Parsed(JsonElement value, List<String> duplicates) {}

    /** Thrown when a text is not JSON. */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1;

        MalformedException(String message) {
            super(message);
        }
    }

    public static Parsed parse(String text) throws MalformedException {
        var duplicates = new ArrayList<String>();
        try (var reader = new JsonReader(new StringReader(text))) {
            reader.setStrictness(Strictness.STRICT);
            reader.setNestingLimit(DEEPEST);
            JsonElement value = read(reader, "", duplicates);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new MalformedException("invalid character after top-level value");
            }
            return new Parsed(value, duplicates);
        } catch (EOFException _) {
            throw new MalformedException("unexpected end of JSON input");
        } catch (MalformedJsonException | NumberFormatException | IllegalStateException e) {
            throw new MalformedException(String.valueOf(e.getMessage()).split("\n")[0]);
        } catch (IOException e) {
            throw new MalformedException(String.valueOf(e.getMessage()));
        }
    }

    /** Reads an object that this server has written. It can nest more deeply than Gson allows by default. */
    public static JsonObject parseReply(String text) {
        var reader = new JsonReader(new StringReader(text));
        reader.setNestingLimit(Integer.MAX_VALUE);
        return JsonParser.parseReader(reader).getAsJsonObject();
    }

    private static JsonElement read(JsonReader reader, String path, List<String> duplicates) throws IOException {
        return switch (reader.peek()) {
            case BEGIN_OBJECT -> {
                var object = new JsonObject();
                reader.beginObject();
                while (reader.hasNext()) {
                    String name = reader.nextName();
                    String field = path.isEmpty() ? name : path + "." + name;
                    if (object.has(name)) {
                        duplicates.add("duplicate field \"" + field + "\"");
                    }
                    object.add(name, read(reader, field, duplicates));
                }
                reader.endObject();
                yield object;
            }
            case BEGIN_ARRAY -> {
                var array = new JsonArray();
                reader.beginArray();
                while (reader.hasNext()) {
                    array.add(read(reader, path + "[" + array.size() + "]", duplicates));
                }
                reader.endArray();
                yield array;
            }
            case STRING -> new JsonPrimitive(reader.nextString());
            case NUMBER -> number(reader.nextString());
            case BOOLEAN -> new JsonPrimitive(reader.nextBoolean());
            default -> {
                reader.nextNull();
                yield JsonNull.INSTANCE;
            }
        };
    }

    private static JsonPrimitive number(String text) {
        boolean integral = text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0;
        if (integral && text.length() < 19) {
            return new JsonPrimitive(Long.valueOf(text));
        }
        var exact = new BigDecimal(text);
        if (integral && exact.toBigInteger().bitLength() < Long.SIZE) {
            return new JsonPrimitive(exact.longValueExact());
        }
        return new JsonPrimitive(exact.doubleValue());
    }

    /** The member if it is a list, otherwise an empty list that must not be modified. */
    public static JsonArray array(JsonObject in, String name) {
        return in.get(name) instanceof JsonArray found ? found : new JsonArray();
    }

    public static @Nullable Long integer(JsonObject in, String name) {
        return in.get(name) instanceof JsonPrimitive primitive && primitive.isNumber()
                ? Long.valueOf(primitive.getAsBigDecimal().longValue())
                : null;
    }

    public static @Nullable Double decimal(JsonObject in, String name) {
        return in.get(name) instanceof JsonPrimitive primitive && primitive.isNumber()
                ? Double.valueOf(primitive.getAsDouble())
                : null;
    }

    /** Whether the field has a value other than null. */
    public static boolean has(JsonObject in, String name) {
        JsonElement value = in.get(name);
        return value != null && !value.isJsonNull();
    }

    public static boolean isNull(@Nullable JsonElement value) {
        return value == null || value instanceof JsonNull;
    }

    public static boolean isString(@Nullable JsonElement value) {
        return value instanceof JsonPrimitive primitive && primitive.isString();
    }

    /** Whether the number is written as an integer and fits into 64 bits, so that Go decodes it as int64. */
    public static boolean isInteger(JsonPrimitive number) {
        Number value = number.getAsNumber();
        if (value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte) {
            return true;
        }
        if (value instanceof Double || value instanceof Float) {
            return false;
        }
        String text = value.toString();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '.' || c == 'e' || c == 'E') {
                return false;
            }
        }
        return text.length() <= 18 || number.getAsBigInteger().bitLength() < Long.SIZE;
    }

    /** The JSON type of a value, as schemas call it; {@code null} for null. */
    public static String type(@Nullable JsonElement value) {
        if (value instanceof JsonObject) {
            return "object";
        }
        if (value instanceof JsonArray) {
            return "array";
        }
        if (value instanceof JsonPrimitive primitive) {
            return primitive.isString()
                    ? "string"
                    : primitive.isBoolean() ? "boolean" : isInteger(primitive) ? "integer" : "number";
        }
        return "null";
    }

    /** The strings of a list. */
    public static List<String> strings(JsonObject in, String name) {
        var strings = new ArrayList<String>();
        for (JsonElement item : array(in, name)) {
            if (item instanceof JsonPrimitive text) {
                strings.add(text.getAsString());
            }
        }
        return List.copyOf(strings);
    }

    public static JsonArray arrayOf(List<String> strings) {
        var array = new JsonArray(strings.size());
        strings.forEach(array::add);
        return array;
    }

    /** A new object with the same members. */
    public static JsonObject shallow(JsonObject of) {
        var copy = new JsonObject();
        of.asMap().forEach(copy::add);
        return copy;
    }

    /** A copy of the object with one member replaced, or removed if the value is null. */
    public static JsonObject with(JsonObject object, String name, @Nullable JsonElement value) {
        JsonObject copy = shallow(object);
        if (value == null) {
            copy.remove(name);
        } else {
            copy.add(name, value);
        }
        return copy;
    }

    public static JsonObject with(JsonObject object, String name, String value) {
        return with(object, name, new JsonPrimitive(value));
    }

    public static JsonObject with(JsonObject object, String name, long value) {
        return with(object, name, new JsonPrimitive(value));
    }

    /** Compares two values. An absent member equals one that is null or empty. */
    public static boolean same(@Nullable JsonElement a, @Nullable JsonElement b) {
        if (a instanceof JsonObject left && b instanceof JsonObject right) {
            for (String name : left.keySet()) {
                if (!same(left.get(name), right.get(name))) {
                    return false;
                }
            }
            for (String name : right.keySet()) {
                if (!left.has(name) && !empty(right.get(name))) {
                    return false;
                }
            }
            return true;
        }
        if (a instanceof JsonArray left && b instanceof JsonArray right) {
            if (left.size() != right.size()) {
                return false;
            }
            for (int i = 0; i < left.size(); i++) {
                if (!same(left.get(i), right.get(i))) {
                    return false;
                }
            }
            return true;
        }
        return (a == null || empty(a)) ? empty(b) : a.equals(b);
    }

    private static boolean empty(@Nullable JsonElement value) {
        return value == null
                || value.isJsonNull()
                || (value instanceof JsonObject object && object.isEmpty())
                || (value instanceof JsonArray array && array.isEmpty());
    }
}
