package io.operatorlib.internal.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the values that the {@link Codec} writes as null: those of an anonymous or local class, as double braces make one.
 *
 * <p>The listener belongs to a thread. A reconciler can lose such a value before its plan exists, in a static helper such as
 * {@code Resources.deployment}, which copies its argument and knows no engine.
 */
public final class DroppedValues {
    private static final ThreadLocal<@Nullable Consumer<Class<?>>> LISTENER = new ThreadLocal<>();

    private DroppedValues() {}

    /** Runs some work, and gives the listener the class of each value that this thread drops meanwhile. Calls can be nested. */
    public static void reportDuring(Runnable work, Consumer<Class<?>> listener) {
        Consumer<Class<?>> outer = LISTENER.get();
        LISTENER.set(outer == null ? listener : listener.andThen(outer));
        try {
            work.run();
        } finally {
            LISTENER.set(outer);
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
                Consumer<Class<?>> listener = LISTENER.get();
                if (value != null && listener != null) {
                    listener.accept(value.getClass());
                }
                dropping.write(out, value);
            }
        };
    }
}
