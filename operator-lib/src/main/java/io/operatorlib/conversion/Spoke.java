package io.operatorlib.conversion;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A version that is not the hub, with its conversion functions to the hub and back. The functions work on an object
 * without its kind and its metadata.
 */
record Spoke(Kind<?, ?> kind, SchemaNode schema, UnaryOperator<JsonObject> toHub, UnaryOperator<JsonObject> fromHub) {

    String version() {
        return kind.version();
    }

    /** Adapts a function on maps, lists and plain Java values. */
    static UnaryOperator<JsonObject> tree(UnaryOperator<Map<String, Object>> function) {
        return body -> guarded(() -> Trees.object(function.apply(Trees.map(body))));
    }

    /** Adapts a function on one typed member. Other members, and objects without that member, pass unchanged. */
    static UnaryOperator<JsonObject> member(String name, TypedFunction typed) {
        return body -> {
            JsonElement value = Json.at(body, name);
            if (value == null) {
                return body;
            }
            return guarded(() -> with(body, name, typed.apply(value)));
        };
    }

    /** A copy with one member replaced. It is shallow, because the other members can be large. */
    static JsonObject with(JsonObject body, String name, JsonElement value) {
        var copy = new JsonObject();
        body.entrySet().forEach(member -> copy.add(member.getKey(), member.getValue()));
        copy.add(name, value);
        return copy;
    }

    private interface Work {
        JsonObject run();
    }

    private static JsonObject guarded(Work work) {
        try {
            return work.run();
        } catch (ConversionException e) {
            throw e;
        } catch (CodecException e) {
            throw new ConversionException(e.path(), String.valueOf(e.getMessage()), e);
        } catch (RuntimeException | StackOverflowError e) {
            throw new ConversionException("", "the converter failed: " + e, e);
        }
    }
}
