package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import java.io.Writer;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the path of a value that cannot be written. Gson's writers keep no path, so a write that has failed is repeated with this one, which
 * discards its output. A write that succeeds pays nothing.
 */
final class PathWriter extends JsonWriter {
    /** For each open object the latest name, and for each open list the index of its next item. */
    private final List<Object> steps = new ArrayList<>();

    private PathWriter() {
        super(Writer.nullWriter());
    }

    /**
     * Writes a value as a tree.
     *
     * @throws CodecException with a path that begins with {@code $}
     */
    static JsonElement toTree(Gson gson, @Nullable Object value, Type type) {
        if (value instanceof JsonElement tree) {
            return tree.deepCopy(); // Gson would leave out its nulls
        }
        try {
            return gson.toJsonTree(value, type);
        } catch (CodecException | IllegalArgumentException refused) {
            var writer = new PathWriter();
            try {
                gson.toJson(value, type, writer);
            } catch (CodecException | IllegalArgumentException again) {
                throw locate(again, writer.formatPath());
            }
            throw refused;
        }
    }

    private static CodecException locate(RuntimeException refused, String path) {
        return refused instanceof CodecException own
                ? own.below(path)
                : new CodecException(path, String.valueOf(refused.getMessage()), refused);
    }

    private String formatPath() {
        var path = new StringBuilder("$");
        steps.forEach(step -> path.append(step instanceof Integer ? "[" + step + "]" : "." + step));
        return path.toString();
    }

    private JsonWriter open(Object step) {
        steps.add(step);
        return this;
    }

    private JsonWriter end() {
        steps.removeLast();
        return advance();
    }

    private JsonWriter advance() {
        if (!steps.isEmpty() && steps.getLast() instanceof Integer index) {
            steps.set(steps.size() - 1, index + 1);
        }
        return this;
    }

    @Override
    public JsonWriter beginObject() {
        return open("");
    }

    @Override
    public JsonWriter endObject() {
        return end();
    }

    @Override
    public JsonWriter beginArray() {
        return open(0);
    }

    @Override
    public JsonWriter endArray() {
        return end();
    }

    @Override
    public JsonWriter name(String name) {
        steps.set(steps.size() - 1, name);
        return this;
    }

    @Override
    public JsonWriter nullValue() {
        return advance();
    }

    @Override
    public JsonWriter value(@Nullable String value) {
        return advance();
    }

    @Override
    public JsonWriter value(boolean value) {
        return advance();
    }

    @Override
    public JsonWriter value(@Nullable Boolean value) {
        return advance();
    }

    @Override
    public JsonWriter value(float value) {
        return advance();
    }

    @Override
    public JsonWriter value(double value) {
        return advance();
    }

    @Override
    public JsonWriter value(long value) {
        return advance();
    }

    @Override
    public JsonWriter value(@Nullable Number value) {
        return advance();
    }
}
