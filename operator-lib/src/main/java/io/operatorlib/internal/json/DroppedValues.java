package io.operatorlib.internal.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.operatorlib.internal.log.Loggers;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the values that the {@link Codec} writes as null: those of an anonymous or local class, as double braces make one. Writing them would
 * change the pod templates of running programs. Each such class is logged once, and a listener gets each value.
 *
 * <p>The listener belongs to a thread. A reconciler can lose such a value before its plan exists, in a static helper such as
 * {@code Resources.deployment}, which copies its argument and knows no engine.
 */
public final class DroppedValues {
    public static final String ADVICE =
            "use chained setters instead of double braces, or declare the class outside the method. In a pod template, that restarts running pods";

    private static final ThreadLocal<@Nullable Consumer<Dropped>> LISTENER = new ThreadLocal<>();

    /** The dropped values of the running write. An adapter does not know its field, so that is searched afterwards. */
    private static final ThreadLocal<@Nullable List<Object>> UNREPORTED = new ThreadLocal<>();

    private static final ClassValue<AtomicBoolean> LOGGED = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    /** @param field such as {@code V1Volume.persistentVolumeClaim}; empty if the value is in no field */
    public record Dropped(Class<?> type, String field) {
        /** The type that the author has meant. */
        public String typeName() {
            return (type.isAnonymousClass() ? type.getSuperclass() : type).getSimpleName();
        }

        public String describe() {
            Method method = type.getEnclosingMethod();
            return "a " + typeName() + " of the " + (type.isAnonymousClass() ? "anonymous" : "local") + " class "
                    + type.getName()
                    + (method == null ? "" : " in " + method.getName() + "()") + " is written as null"
                    + (field.isEmpty() ? "" : " in the field " + field);
        }
    }

    /** The time during which a listener gets values. */
    public interface Listening extends AutoCloseable {
        @Override
        void close();
    }

    private DroppedValues() {}

    /** Gives the listener each value that this thread drops until the result is closed. Calls can be nested. */
    public static Listening listen(Consumer<Dropped> listener) {
        Consumer<Dropped> outer = LISTENER.get();
        LISTENER.set(outer == null ? listener : listener.andThen(outer));
        return () -> LISTENER.set(outer);
    }

    /** Writes or copies a value, and reports what is dropped from it. */
    static <R> R reportIn(Object root, Supplier<R> writing) {
        try {
            return writing.get();
        } finally {
            List<Object> values = UNREPORTED.get();
            if (values != null) {
                UNREPORTED.remove();
                var fields = new IdentityHashMap<Object, String>();
                findFields(root, "", fields, Collections.newSetFromMap(new IdentityHashMap<>()));
                values.forEach(value -> report(new Dropped(value.getClass(), fields.getOrDefault(value, ""))));
            }
        }
    }

    private static void report(Dropped dropped) {
        if (!LOGGED.get(dropped.type()).getAndSet(true)) {
            Loggers.get(DroppedValues.class)
                    .warn("a value is lost problem=\"{}\" advice=\"{}\"", dropped.describe(), ADVICE);
        }
        Optional.ofNullable(LISTENER.get()).ifPresent(listener -> listener.accept(dropped));
    }

    /** Collects the field of each value of a dropped class. */
    private static void findFields(
            @Nullable Object value, String field, IdentityHashMap<Object, String> found, Set<Object> seen) {
        if (value == null || !seen.add(value)) {
            return;
        }
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, inner) ->
                    findFields(inner, field.isEmpty() ? String.valueOf(key) : field + "." + key, found, seen));
        } else if (value instanceof Collection<?> items) {
            items.forEach(item -> findFields(item, field, found, seen));
        } else if (isDropped(value.getClass())) {
            found.put(value, field);
        } else {
            for (Class<?> type = value.getClass(); !type.getName().startsWith("java."); type = type.getSuperclass()) {
                for (Field member : type.getDeclaredFields()) {
                    if ((member.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && member.trySetAccessible()) {
                        findFields(
                                ModelAdapters.valueOf(member, value),
                                type.getSimpleName() + "." + member.getName(),
                                found,
                                seen);
                    }
                }
            }
        }
    }

    /** Whether Gson refuses to write the fields of a class, because they may include captured variables. */
    static boolean isDropped(Class<?> type) {
        return (type.isAnonymousClass() || type.isLocalClass()) && !Modifier.isStatic(type.getModifiers());
    }

    /** Adds the report to the adapter of such a class. What it writes stays as it is. */
    static <T> TypeAdapter<T> addReport(TypeAdapter<T> dropping) {
        return new TypeAdapter<>() {
            @Override
            public T read(JsonReader in) throws IOException {
                return dropping.read(in);
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                if (value != null) {
                    List<Object> values = Optional.ofNullable(UNREPORTED.get()).orElseGet(ArrayList::new);
                    values.add(value);
                    UNREPORTED.set(values);
                }
                dropping.write(out, value);
            }
        };
    }
}
