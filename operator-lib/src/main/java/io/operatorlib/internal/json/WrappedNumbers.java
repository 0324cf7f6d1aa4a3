package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSyntaxException;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the whole numbers that do not fit their Java type. Gson narrows a number of a tree without a check, so 5000000000 becomes 705032704.
 *
 * <p><b>Flow.</b> A tree with a large number is read once more, from a copy whose numbers notice how they are narrowed. That covers every adapter,
 * also those of {@code IntOrString} and Immutables. Gson reads a {@code byte} or a {@code short} as an {@code int}, so these have an adapter here.
 * A record's component that is itself a tree keeps its numbers whole, so they are {@linkplain #release released} before the constructor gets them.
 *
 * <p><b>Limits.</b> A {@code byte} or a {@code short} is not checked as a key, as a text, or in a class that Immutables or fabric8 reads.
 * A tree in a class that is no record is not released.
 */
final class WrappedNumbers implements TypeAdapterFactory {
    private static final Set<Class<?>> BYTES = Set.of(byte.class, Byte.class);
    private static final Set<Class<?>> SHORTS = Set.of(short.class, Short.class);

    /** The largest number that fits every type that has been read so far. Few programs have a byte or a short. */
    private volatile int harmless = Integer.MAX_VALUE;

    /** @param problem such as {@code 5000000000 does not fit into an int} */
    record Wrapped(String path, String problem) {}

    /** @param read decodes a tree, and has been called with this one */
    List<Wrapped> find(JsonElement json, String root, Consumer<JsonElement> read) {
        if (!hasLargeNumber(json)) {
            return List.of();
        }
        var found = new ArrayList<Wrapped>();
        read.accept(watch(json, root, found));
        return List.copyOf(found);
    }

    private boolean hasLargeNumber(JsonElement json) {
        if (json instanceof JsonPrimitive value) {
            return value.isNumber() && Math.abs(value.getAsDouble()) > harmless;
        }
        Iterable<JsonElement> inner = json instanceof JsonObject object
                ? object.asMap().values()
                : json instanceof JsonArray list ? list : List.of();
        for (JsonElement each : inner) {
            if (hasLargeNumber(each)) {
                return true;
            }
        }
        return false;
    }

    private JsonElement watch(JsonElement json, String path, List<Wrapped> found) {
        if (json instanceof JsonObject object) {
            var copy = new JsonObject();
            object.asMap()
                    .forEach((name, value) ->
                            copy.add(name, watch(value, path.isEmpty() ? name : path + "." + name, found)));
            return copy;
        }
        if (json instanceof JsonArray list) {
            var copy = new JsonArray();
            list.forEach(item -> copy.add(watch(item, path + "[" + copy.size() + "]", found)));
            return copy;
        }
        return hasLargeNumber(json)
                ? new JsonPrimitive(new Watched(json.getAsNumber(), problem -> found.add(new Wrapped(path, problem))))
                : json;
    }

    /**
     * Stops watching the numbers of the trees in a decoded value, also in its collections and maps. The author's code may ask such a number
     * for its {@code int} value only to learn its width.
     */
    static void release(@Nullable Object decoded) {
        if (decoded instanceof JsonPrimitive value
                && value.isNumber()
                && value.getAsNumber() instanceof Watched watched) {
            watched.problems = any -> {};
        } else if (decoded instanceof JsonObject object) {
            release(object.asMap());
        } else if (decoded instanceof JsonArray list) {
            release(list.asList());
        } else if (decoded instanceof Map<?, ?> map) {
            release(map.values());
        } else if (decoded instanceof Collection<?> items) {
            items.forEach(WrappedNumbers::release);
        }
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        boolean isByte = BYTES.contains(type.getRawType());
        if (!isByte && !SHORTS.contains(type.getRawType())) {
            return null;
        }
        harmless = Byte.MAX_VALUE;
        TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
        return new TypeAdapter<>() {
            @Override
            public T read(JsonReader in) throws IOException {
                if (in.getClass() == JsonReader.class) { // it reads a text, which has no watched numbers
                    return delegate.read(in);
                }
                JsonElement json = gson.getAdapter(JsonElement.class).read(in);
                if (json instanceof JsonPrimitive value
                        && value.isNumber()
                        && value.getAsNumber() instanceof Watched watched) {
                    watched.check(isByte ? Byte.MAX_VALUE : Short.MAX_VALUE, isByte ? "a byte" : "a short");
                }
                try {
                    return delegate.fromJsonTree(json);
                } catch (JsonSyntaxException e) {
                    throw new CodecException(in.getPreviousPath(), String.valueOf(e.getMessage()), e);
                }
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                delegate.write(out, value);
            }
        };
    }

    /** Converts as the original number does. */
    private static final class Watched extends Number {
        private static final long serialVersionUID = 1;

        private final Number original;
        private transient Consumer<String> problems;

        Watched(Number original, Consumer<String> problems) {
            this.original = original;
            this.problems = problems;
        }

        void check(long largest, String type) {
            var exact = new BigDecimal(original.toString());
            boolean fits = exact.compareTo(BigDecimal.valueOf(largest)) <= 0
                    && exact.compareTo(BigDecimal.valueOf(-largest - 1)) >= 0;
            if (!fits && exact.stripTrailingZeros().scale() <= 0) {
                problems.accept(original + " does not fit into " + type);
            }
        }

        @Override
        public int intValue() {
            check(Integer.MAX_VALUE, "an int");
            return original.intValue();
        }

        @Override
        public long longValue() {
            check(Long.MAX_VALUE, "a long");
            return original.longValue();
        }

        @Override
        public float floatValue() {
            return original.floatValue();
        }

        @Override
        public double doubleValue() {
            return original.doubleValue();
        }

        @Override
        public String toString() {
            return original.toString();
        }
    }
}
