package io.operatorlib.etcd.internal.coreos.conversion;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and changes JSON trees whose fields may have any type, because they were stored without a schema. */
public final class JsonTree {
    private JsonTree() {}

    /** A copy of the object with this name, which the caller may change; an empty one if there is none. */
    @SuppressWarnings("unchecked") // the keys of JSON objects are strings
    public static Map<String, Object> object(Map<String, Object> in, String name) {
        return in.get(name) instanceof Map<?, ?> object
                ? new LinkedHashMap<>((Map<String, Object>) object)
                : new LinkedHashMap<>();
    }

    /** Sets the value at a path, and creates the objects on the way. A null value changes nothing. */
    public static void put(Map<String, Object> in, @Nullable Object value, String... path) {
        if (value == null) {
            return;
        }
        Map<String, Object> here = in;
        for (int i = 0; i < path.length - 1; i++) {
            Map<String, Object> next = object(here, path[i]);
            here.put(path[i], next);
            here = next;
        }
        here.put(path[path.length - 1], value);
    }

    /** The value at a path, or null if there is none. */
    public static @Nullable Object at(Map<String, Object> in, String... path) {
        Map<String, Object> here = in;
        for (int i = 0; i < path.length - 1; i++) {
            here = object(here, path[i]);
        }
        return here.get(path[path.length - 1]);
    }

    /** The string at a path; empty if there is none. */
    public static Optional<String> text(Map<String, Object> in, String... path) {
        return at(in, path) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Removes a field and passes its value on, if it has the given type and is not empty. */
    public static <T> void take(Map<String, Object> from, String name, Class<T> type, Consumer<T> to) {
        Object value = from.get(name);
        if (type.isInstance(value) && !empty(value)) {
            from.remove(name);
            to.accept(type.cast(value));
        }
    }

    public static boolean empty(@Nullable Object value) {
        return value == null
                || (value instanceof Map<?, ?> map && map.isEmpty())
                || (value instanceof List<?> list && list.isEmpty());
    }
}
