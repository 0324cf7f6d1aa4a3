package io.operatorlib.internal.json;

import com.google.common.base.Defaults;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonIOException;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.json.RecordShape.Component;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes records. Unlike Gson's adapter, it never reads an absent member as null or 0. It throws with the
 * path of the member, unless the component is nullable, is a collection, or has a Kotlin default.
 *
 * <p>An empty collection is left out only if it is read back as empty, and never in a patch, where an absent member
 * stays as it is.
 */
final class RecordAdapters implements TypeAdapterFactory {
    private final boolean forPatches;
    private final JavaNames names;
    private final ExactWriting exact;

    RecordAdapters(boolean forPatches, JavaNames names, ExactWriting exact) {
        this.exact = exact;
        this.names = names;
        this.forPatches = forPatches;
    }

    @Override
    @SuppressWarnings("unchecked") // the adapter of a record creates values of that record
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        if (!type.getRawType().isRecord()) {
            return null;
        }
        // all codecs of a process must read alike: which of two stored names counts does not depend on what is written
        var shape = RecordShape.of(type.getType(), JavaNames.DEFAULT);
        var written = names.equals(JavaNames.DEFAULT) ? shape : RecordShape.of(type.getType(), names);
        var members = shape.components().stream()
                .map(component -> new Member(component, (TypeAdapter<Object>) adapter(gson, component)))
                .toList();
        return (TypeAdapter<T>) new RecordAdapter(written, members);
    }

    private TypeAdapter<?> adapter(Gson gson, Component component) {
        try {
            return exact.adapter(gson, component.type());
        } catch (JsonIOException | IllegalArgumentException noJsonForm) {
            if (!component.ignored()) {
                throw noJsonForm;
            }
            return Adapters.passedOver();
        }
    }

    private record Member(Component component, TypeAdapter<Object> adapter) {
        boolean hasDefault() {
            return component.absence() == RecordShape.Absence.DEFAULT;
        }

        @Nullable
        Object absent(JsonReader in) throws IOException {
            return switch (component.absence()) {
                case NULL, DEFAULT -> null;
                case EMPTY ->
                    fixed(adapter.fromJsonTree(
                            Map.class.isAssignableFrom(component.raw()) ? new JsonObject() : new JsonArray()));
                case REFUSED -> {
                    if (!component.ignored()) {
                        throw new CodecException(in.getPreviousPath() + "." + component.name(), "is required");
                    }
                    yield Defaults.defaultValue(component.raw());
                }
            };
        }

        @Nullable
        Object read(JsonReader in) throws IOException {
            try {
                return fixed(adapter.read(in));
            } catch (CodecException e) {
                throw e;
            } catch (RuntimeException e) {
                throw new CodecException(in.getPath(), String.valueOf(e.getMessage()), e);
            }
        }

        /** Tells whether the API server may have set a value. Then a value under another name counts instead. */
        boolean isDefault(Object value) {
            Default declared = component.annotations().getAnnotation(Default.class);
            if (declared == null) {
                return false;
            }
            String text = declared.value();
            return Stream.<Supplier<JsonElement>>of(() -> new JsonPrimitive(text), () -> JsonParser.parseString(text))
                    .anyMatch(form -> {
                        try {
                            return Objects.deepEquals(value, adapter.fromJsonTree(form.get()));
                        } catch (RuntimeException _) {
                            return false;
                        }
                    });
        }

        // the decoded value is shared by several readers, so it must be immutable
        private @Nullable Object fixed(@Nullable Object value) {
            Class<?> raw = component.raw();
            if (raw == List.class && value instanceof List<?> list) {
                return Collections.unmodifiableList(list);
            }
            if (raw == Set.class && value instanceof Set<?> set) {
                return Collections.unmodifiableSet(set);
            }
            return raw == Map.class && value instanceof Map<?, ?> map ? Collections.unmodifiableMap(map) : value;
        }
    }

    private final class RecordAdapter extends TypeAdapter<@Nullable Object> {
        private final Constructor<?> constructor;
        private final boolean hasDefaults;
        private final List<Member> members;
        private final List<Component> written;
        /** The index of a name's component; for its other names, that plus the number of components. */
        private final Map<String, Integer> places = new HashMap<>();

        RecordAdapter(RecordShape shape, List<Member> members) {
            this.members = members;
            this.written = shape.components();
            this.hasDefaults = members.stream().anyMatch(Member::hasDefault);
            var types = shape.type().getRecordComponents();
            var parameters = new Class<?>[types.length];
            for (int i = 0; i < types.length; i++) {
                parameters[i] = types[i].getType();
                places.put(members.get(i).component().name(), i);
                for (String name : members.get(i).component().otherNames()) {
                    places.put(name, types.length + i);
                }
            }
            try {
                constructor = hasDefaults
                        ? KotlinRecords.constructor(shape.type(), parameters)
                        : shape.type().getDeclaredConstructor(parameters);
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e);
            }
            constructor.setAccessible(true);
        }

        @Override
        public @Nullable Object read(JsonReader in) throws IOException {
            if (in.peek() == JsonToken.NULL) {
                in.nextNull();
                return null;
            }
            if (in.peek() != JsonToken.BEGIN_OBJECT) {
                throw new CodecException(in.getPath(), "must be an object, is a " + in.peek());
            }
            var values = new @Nullable Object[members.size()];
            var others = new @Nullable Object[places.size() > values.length ? values.length : 0];
            in.beginObject();
            while (in.hasNext()) {
                Integer place = places.get(in.nextName());
                if (place == null) {
                    in.skipValue();
                } else if (place < values.length) {
                    values[place] = members.get(place).read(in);
                } else {
                    others[place - values.length] =
                            members.get(place - values.length).read(in);
                }
            }
            in.endObject();
            for (int i = 0; i < others.length; i++) {
                Object value = values[i];
                Object other = others[i];
                if (other != null && (value == null || members.get(i).isDefault(value))) {
                    values[i] = other;
                }
            }
            for (int i = 0; i < values.length; i++) {
                if (values[i] == null) {
                    values[i] = members.get(i).absent(in);
                }
            }
            return construct(in, values);
        }

        private Object construct(JsonReader in, @Nullable Object[] values) {
            try {
                return constructor.newInstance(hasDefaults ? KotlinRecords.arguments(constructor, values) : values);
            } catch (InvocationTargetException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                throw new CodecException(in.getPreviousPath(), String.valueOf(cause.getMessage()), cause);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void write(JsonWriter out, @Nullable Object value) throws IOException {
            if (value == null) {
                out.nullValue();
                return;
            }
            out.beginObject();
            for (int i = 0; i < members.size(); i++) {
                Member member = members.get(i);
                Component form = written.get(i);
                out.name(form.name());
                Object inner = read(member, value);
                if (inner == null || !form.written() || (!forPatches && form.omits(inner))) {
                    out.nullValue();
                } else {
                    member.adapter().write(out, inner);
                }
            }
            out.endObject();
        }

        private static @Nullable Object read(Member member, Object value) {
            try {
                return member.component().accessor().invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
