package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the numbers that an adapter has narrowed without asking {@link ExactScalars}, as those of Immutables and Jackson do.
 *
 * <p><b>Flow.</b> If a type may contain such an adapter, and the tree has a fraction or a number beyond an {@code int}, the decoded value is written
 * again. A number that comes back as the result of a cast is refused.
 *
 * <p><b>Limits.</b> A number that fits an {@code int} is not compared, so such an adapter can still narrow it to a {@code byte} or a {@code short}.
 */
final class NarrowedNumbers {
    private static final ClassValue<Boolean> MAY_NARROW = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return JacksonClasses.findReachable(type).stream().anyMatch(NarrowedNumbers::mayHaveOwnAdapter);
            } catch (LinkageError | TypeNotPresentException | IllegalArgumentException _) {
                return true; // the class of an ignored field may need a missing jar
            }
        }
    };

    private NarrowedNumbers() {}

    private static boolean mayHaveOwnAdapter(Class<?> type) {
        return !(type.isPrimitive()
                || type.isEnum()
                || type.isRecord()
                || type.getName().startsWith("java.")
                || JacksonClasses.needsGson(type));
    }

    /**
     * Checks a tree that has been decoded.
     *
     * @param writeAgain writes the decoded value
     * @throws CodecException naming the first number that was narrowed
     */
    static void check(Type type, JsonElement json, String root, Supplier<JsonElement> writeAgain) {
        boolean mayNarrow = !(type instanceof Class<?> plain)
                || MAY_NARROW.get(plain)
                || ForeignClasses.findDeclared(type).isPresent();
        if (!mayNarrow || !hasWideNumber(json)) {
            return;
        }
        JsonElement written;
        try {
            written = writeAgain.get();
        } catch (RuntimeException _) {
            return; // an adapter may be made only for reading
        }
        compare(json, written, root);
    }

    private static boolean hasWideNumber(JsonElement json) {
        if (json instanceof JsonPrimitive value) {
            return value.isNumber() && value.getAsDouble() != (int) value.getAsDouble();
        }
        Iterable<JsonElement> inner = json instanceof JsonObject object
                ? object.asMap().values()
                : json instanceof JsonArray list ? list : List.of();
        for (JsonElement each : inner) {
            if (hasWideNumber(each)) {
                return true;
            }
        }
        return false;
    }

    private static void compare(JsonElement read, @Nullable JsonElement written, String path) {
        if (read instanceof JsonObject object && written instanceof JsonObject other) {
            object.asMap()
                    .forEach((name, value) ->
                            compare(value, other.get(name), path.isEmpty() ? name : path + "." + name));
        } else if (read instanceof JsonArray list
                && written instanceof JsonArray other
                && list.size() == other.size()) {
            for (int i = 0; i < list.size(); i++) {
                compare(list.get(i), other.get(i), path + "[" + i + "]");
            }
        } else if (read instanceof JsonPrimitive number
                && written instanceof JsonPrimitive other
                && other.isNumber()
                && hasWideNumber(number)
                && isCast(number, other.getAsString())) {
            throw new CodecException(path, number + " does not fit into its Java type, which would hold " + other);
        }
    }

    private static boolean isCast(JsonPrimitive number, String written) {
        try {
            BigDecimal exact = number.getAsBigDecimal();
            return (written.equals(Integer.toString(exact.intValue()))
                            || written.equals(Long.toString(exact.longValue())))
                    && exact.compareTo(new BigDecimal(written)) != 0;
        } catch (NumberFormatException _) {
            return false; // Gson converts no such number, so it has stayed in a tree
        }
    }
}
