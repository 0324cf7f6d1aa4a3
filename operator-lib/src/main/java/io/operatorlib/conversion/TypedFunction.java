package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's function on the Java types of a spec or a status, as a function on JSON that also takes incomplete values.
 *
 * <p>For a server-side apply, the API server removes fields from an object, has the rest converted, and looks which fields
 * the result has. A field too many survives its removal from the manifest. A field too few is deleted.
 *
 * <p><b>Flow.</b> The absent fields get {@link Placeholders}. The function runs again with other placeholders, and with
 * other values in the fields that are present. A field of the result that changes only with the placeholders, or is a copy
 * of one, is left out.
 *
 * <p><b>Limits.</b> If the function refuses the other placeholders, fields that come from defaults stay in the result.
 */
final class TypedFunction implements UnaryOperator<JsonElement> {
    private final String name;
    private final SchemaNode schema;
    private final UnaryOperator<JsonElement> function;

    /** Adapts a function on the member with this name. It changes the schema, which is that of the argument. */
    @SuppressWarnings("unchecked") // the function was declared with the types of the kinds
    <A, B> TypedFunction(String name, SchemaNode schema, Type from, Type to, Function<A, B> typed) {
        this.name = name;
        this.schema = schema;
        exemptKeys(schema.schema());
        this.function = value -> {
            Object result = typed.apply((A) Codec.SHARED.decodeUncut(from, value, name));
            return result == null
                    ? JsonNull.INSTANCE
                    : Codec.SHARED.encodeWithNulls(result, Codec.SHARED.isUnion(to) ? to : result.getClass());
        };
    }

    /** The API server never removes the key of an item, so one that is absent stays an error. */
    private static void exemptKeys(JsonObject schema) {
        if (Json.at(schema, "items", "required") instanceof JsonArray required) {
            Json.list(schema, "x-kubernetes-list-map-keys").forEach(required::remove);
        }
        Stream.concat(
                        Json.object(schema, "properties").asMap().values().stream(),
                        Stream.of(schema.get("items"), schema.get("additionalProperties")))
                .filter(JsonObject.class::isInstance)
                .forEach(inner -> exemptKeys((JsonObject) inner));
    }

    @Override
    public JsonElement apply(JsonElement value) {
        if (!Placeholders.lacks(value, schema)) {
            return function.apply(value);
        }
        var first = new Placeholders(0, false);
        JsonElement complete = first.complete(value, schema, name);
        if (first.invented().isEmpty()) {
            JsonElement result = function.apply(complete);
            return withoutPlaceholders(value, 0).orElse(result);
        }
        for (int text = 0; text < Placeholders.TEXTS.size(); text++) {
            Optional<JsonElement> result = withoutPlaceholders(value, text);
            if (result.isPresent()) {
                return result.get();
            }
        }
        String field = first.invented().get(0);
        String problem = field + ": is required, because the converter fails with a placeholder for it";
        try {
            var _ = function.apply(complete);
        } catch (CodecException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new ConversionException(field, problem + ": " + e, e);
        }
        throw new ConversionException(field, problem);
    }

    private Optional<JsonElement> withoutPlaceholders(JsonElement value, int text) {
        Optional<Values> given = results(value, text);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Values probe = results(Placeholders.other(value, schema), text).orElse(new Values(null, null));
        Values inputs = inputs(value, text);
        JsonElement rest = rest(given.get(), probe, inputs);
        return Optional.of(rest == null ? new JsonObject() : rest);
    }

    private Values inputs(JsonElement value, int text) {
        return new Values(
                new Placeholders(text, false).complete(value, schema, name),
                new Placeholders(text, true).complete(value, schema, name));
    }

    private Optional<Values> results(JsonElement value, int text) {
        Values inputs = inputs(value, text);
        try {
            return Optional.of(new Values(
                    function.apply(Objects.requireNonNull(inputs.usual())),
                    function.apply(Objects.requireNonNull(inputs.varied()))));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    /** What stands at one place with the usual placeholders, and with the other ones. */
    private record Values(
            @Nullable JsonElement usual, @Nullable JsonElement varied) {
        Values member(String name) {
            return new Values(
                    usual instanceof JsonObject object ? object.get(name) : null,
                    varied instanceof JsonObject object ? object.get(name) : null);
        }

        Values item(int index) {
            return new Values(
                    usual instanceof JsonArray array && index < array.size() ? array.get(index) : null,
                    varied instanceof JsonArray array && index < array.size() ? array.get(index) : null);
        }

        boolean same(Values other) {
            return Json.equal(usual, other.usual) && Json.equal(varied, other.varied);
        }

        boolean contains(Values other) {
            if (same(other)) {
                return true;
            }
            if (usual instanceof JsonArray array) {
                return IntStream.range(0, array.size()).anyMatch(i -> item(i).contains(other));
            }
            return usual instanceof JsonObject object
                    && object.keySet().stream().anyMatch(key -> member(key).contains(other));
        }
    }

    /** The part of a result that does not come from placeholders alone; null if there is none. */
    private static @Nullable JsonElement rest(Values given, Values probe, Values inputs) {
        if (Json.equal(given.usual(), given.varied())) {
            return given.usual();
        }
        if (given.usual() instanceof JsonObject object && given.varied() instanceof JsonObject) {
            var members = new JsonObject();
            for (String key : object.keySet()) {
                JsonElement inner = rest(given.member(key), probe.member(key), inputs);
                if (inner != null) {
                    members.add(key, inner);
                }
            }
            return members.isEmpty() ? null : members;
        }
        if (given.usual() instanceof JsonArray array
                && given.varied() instanceof JsonArray varied
                && array.size() == varied.size()) {
            var items = new JsonArray();
            for (int i = 0; i < array.size(); i++) {
                JsonElement inner = rest(given.item(i), probe.item(i), inputs);
                if (inner != null) {
                    items.add(inner);
                }
            }
            return items.isEmpty() ? null : items;
        }
        return given.same(probe) || inputs.contains(given) ? null : given.usual();
    }
}
