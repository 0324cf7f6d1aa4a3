package io.operatorlib.internal.json;

import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds out which members a generated adapter reads, by offering it one member at a time. An adapter skips the value of a
 * member that it does not know.
 *
 * <p>Immutables decides by annotations that are not kept at run time which methods are attributes, and the user can
 * change their names. The adapter that it generates knows the result.
 */
final class MemberProbe {
    /** A name that no type has. */
    private static final String NONE = "\u0001";

    /** What a value without content returns; null for all other types. */
    private static final Map<Class<?>, Object> BLANKS = Map.ofEntries(
            Map.entry(boolean.class, false),
            Map.entry(int.class, 0),
            Map.entry(long.class, 0L),
            Map.entry(short.class, (short) 0),
            Map.entry(byte.class, (byte) 0),
            Map.entry(char.class, ' '),
            Map.entry(float.class, 0f),
            Map.entry(double.class, 0d),
            Map.entry(List.class, List.of()),
            Map.entry(Set.class, Set.of()),
            Map.entry(Map.class, Map.of()),
            Map.entry(Optional.class, Optional.empty()),
            Map.entry(OptionalInt.class, OptionalInt.empty()),
            Map.entry(OptionalLong.class, OptionalLong.empty()),
            Map.entry(OptionalDouble.class, OptionalDouble.empty()));

    private MemberProbe() {}

    /** Tells whether the adapter skips what it does not know, and so can be asked. */
    static boolean answers(TypeAdapter<?> adapter) {
        return !reads(adapter, NONE);
    }

    /** Tells whether the adapter reads a member of that name. */
    static boolean reads(TypeAdapter<?> adapter, String name) {
        var reader = new Recorder("{" + new JsonPrimitive(name) + ":null}");
        try {
            var _ = adapter.read(reader);
        } catch (IOException | RuntimeException _) {
            return !reader.skipped; // an object with one member is incomplete, and none is needed
        }
        return !reader.skipped;
    }

    /** The names of the members that the adapter writes of an interface's value. */
    @SuppressWarnings("unchecked") // the proxy is of the adapter's type
    static Set<String> written(TypeAdapter<?> adapter, Class<?> type) {
        var names = new HashSet<String>();
        var writer = new NameRecorder(names);
        try {
            Object blank = Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (_, called, _) -> BLANKS.get(called.getReturnType()));
            ((TypeAdapter<Object>) adapter).write(writer, blank);
        } catch (IOException | RuntimeException _) {
            return names; // no interface, or a value that cannot be blank: what was written before counts
        }
        return names;
    }

    private static final class NameRecorder extends JsonWriter {
        private final Set<String> names;
        private int depth;

        NameRecorder(Set<String> names) {
            super(new StringWriter());
            this.names = names;
            setSerializeNulls(true);
        }

        @Override
        public JsonWriter beginObject() throws IOException {
            depth++;
            return super.beginObject();
        }

        @Override
        public JsonWriter endObject() throws IOException {
            depth--;
            return super.endObject();
        }

        @Override
        public JsonWriter name(String name) throws IOException {
            if (depth == 1) {
                names.add(name);
            }
            return super.name(name);
        }
    }

    private static final class Recorder extends JsonReader {
        private boolean skipped;

        Recorder(String json) {
            super(new StringReader(json));
        }

        @Override
        public void skipValue() throws IOException {
            skipped = true;
            super.skipValue();
        }
    }
}
