package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lists, sets and maps. They are written in a {@link StableOrder}. Empty ones are written, too: only the object that has
 * one as a member knows whether it may be left out.
 *
 * <p>Gson writes a value in a container by its own class. That would lose which variant of a sealed interface it is, so
 * such values are written here by their declared type. Gson writes the keys of a map by {@code toString}, and reads them
 * by their adapter. Here the adapter does both.
 */
final class ContainerAdapters implements TypeAdapterFactory {
    private final ExactWriting exact;

    ContainerAdapters(ExactWriting exact) {
        this.exact = exact;
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<?> raw = type.getRawType();
        boolean map = Map.class.isAssignableFrom(raw);
        if (!map && !Collection.class.isAssignableFrom(raw)) {
            return null;
        }
        if (map && type.getType() instanceof ParameterizedType generic && ofTwo(generic)) {
            return new InStableOrder<>(keyed(gson, type, generic));
        }
        TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
        if (map) {
            Type values = com.google.common.reflect.TypeToken.of(type.getType())
                    .resolveType(Map.class.getTypeParameters()[1])
                    .getRawType();
            return new InStableOrder<>(new UntypedMapAdapter<>(
                    delegate, exact.adapter(gson, Object.class), ExactWriting.isFreeForm(values)));
        }
        return new InStableOrder<>(
                type.getType() instanceof ParameterizedType generic && isWrittenAsDeclared(generic)
                        ? elementwise(gson, delegate, generic.getActualTypeArguments()[0])
                        : delegate);
    }

    // the maps of the JDK have their keys and values as arguments; another class may have anything
    private static boolean ofTwo(ParameterizedType map) {
        return map.getActualTypeArguments().length == 2
                && map.getRawType().getTypeName().startsWith("java.util.")
                && map.getActualTypeArguments()[0] != Object.class;
    }

    /** Tells whether the items need no adapter of their own class, which Gson would choose for a plain declared class. */
    private static boolean isWrittenAsDeclared(ParameterizedType collection) {
        Type[] arguments = collection.getActualTypeArguments();
        if (arguments.length != 1) {
            return false;
        }
        Class<?> item = TypeToken.get(arguments[0]).getRawType();
        return UnionShape.fits(item)
                || (collection.getRawType().getTypeName().startsWith("java.util.")
                        && (item == Object.class
                                || JsonElement.class.isAssignableFrom(item)
                                || !(arguments[0] instanceof Class)));
    }

    @SuppressWarnings("unchecked") // T is a map of these keys and values
    private <T> TypeAdapter<T> keyed(Gson gson, TypeToken<T> type, ParameterizedType map) {
        Type[] arguments = map.getActualTypeArguments();
        var keys = arguments[0] == String.class
                ? null
                : (TypeAdapter<Object>) gson.getAdapter(TypeToken.get(arguments[0]));
        var values = exact.adapter(gson, arguments[1]);
        var delegate = type.getRawType() == Map.class
                ? null
                : (TypeAdapter<Map<Object, Object>>) gson.getDelegateAdapter(this, type);
        return (TypeAdapter<T>) new MapAdapter(keys, values, delegate, ExactWriting.isFreeForm(arguments[1]));
    }

    @SuppressWarnings("unchecked") // T is a collection of these elements
    private <T> TypeAdapter<T> elementwise(Gson gson, TypeAdapter<T> delegate, Type element) {
        var elements = exact.adapter(gson, element);
        return (TypeAdapter<T>) new CollectionAdapter((TypeAdapter<Collection<Object>>) delegate, elements);
    }

    private static final class InStableOrder<T> extends TypeAdapter<T> {
        private final TypeAdapter<T> delegate;

        InStableOrder(TypeAdapter<T> delegate) {
            this.delegate = delegate;
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return delegate.read(in);
        }

        @Override
        public void write(JsonWriter out, T value) throws IOException {
            if (value == null) {
                out.nullValue();
            } else if (!StableOrder.lacking(value) || out instanceof PathWriter) {
                delegate.write(out, value);
            } else if (value instanceof Map) {
                ExactWriting.writeTree(out, StableOrder.sorted(ExactWriting.toTree(delegate, value)));
            } else {
                writeSet(out, value);
            }
        }

        /** The order is that of the items with their null fields. Another order would change the children of running operators. */
        private void writeSet(JsonWriter out, T set) throws IOException {
            JsonArray keys = delegate.toJsonTree(set).getAsJsonArray();
            JsonArray items =
                    Json.hasNull(keys) ? ExactWriting.toTree(delegate, set).getAsJsonArray() : keys;
            var sorted = new JsonArray();
            IntStream.range(0, keys.size())
                    .boxed()
                    .sorted(Comparator.comparing(index -> keys.get(index).toString()))
                    .forEach(index -> sorted.add(items.get(index)));
            ExactWriting.writeTree(out, sorted);
        }
    }

    /** A map whose class does not have its keys and values as arguments, such as one inside {@code Object}. */
    private final class UntypedMapAdapter<T> extends TypeAdapter<T> {
        private final TypeAdapter<T> delegate;
        private final TypeAdapter<Object> values;
        private final boolean freeForm;

        UntypedMapAdapter(TypeAdapter<T> delegate, TypeAdapter<Object> values, boolean freeForm) {
            this.freeForm = freeForm;
            this.delegate = delegate;
            this.values = values;
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return delegate.read(in);
        }

        @Override
        public void write(JsonWriter out, T value) throws IOException {
            var map = (Map<?, ?>) value;
            if (!mayLoseNull(map)) {
                delegate.write(out, value);
                return;
            }
            out.beginObject();
            for (var entry : map.entrySet()) {
                exact.writeEntry(out.name(String.valueOf(entry.getKey())), values, entry.getValue(), freeForm);
            }
            out.endObject();
        }

        private static boolean mayLoseNull(Map<?, ?> map) {
            for (Object value : map.values()) {
                if (value == null || value instanceof JsonElement) {
                    return true;
                }
            }
            return false;
        }
    }

    private static final class CollectionAdapter extends TypeAdapter<Collection<Object>> {
        private final TypeAdapter<Collection<Object>> reading;
        private final TypeAdapter<Object> elements;

        CollectionAdapter(TypeAdapter<Collection<Object>> reading, TypeAdapter<Object> elements) {
            this.reading = reading;
            this.elements = elements;
        }

        @Override
        public Collection<Object> read(JsonReader in) throws IOException {
            return reading.read(in);
        }

        @Override
        public void write(JsonWriter out, Collection<Object> collection) throws IOException {
            out.beginArray();
            for (Object element : collection) {
                elements.write(out, element);
            }
            out.endArray();
        }
    }

    private final class MapAdapter extends TypeAdapter<Map<Object, Object>> {
        /** Null for strings, which are most keys and need no adapter. */
        private final @Nullable TypeAdapter<Object> keys;

        private final TypeAdapter<Object> values;
        /** Creates maps of a particular class; null for {@link Map} itself. */
        private final @Nullable TypeAdapter<Map<Object, Object>> reading;

        private final boolean freeForm;

        MapAdapter(
                @Nullable TypeAdapter<Object> keys,
                TypeAdapter<Object> values,
                @Nullable TypeAdapter<Map<Object, Object>> reading,
                boolean freeForm) {
            this.freeForm = freeForm;
            this.keys = keys;
            this.values = values;
            this.reading = reading;
        }

        /** Unlike Gson's adapter, this one leaves the key in the path of the reader, for error messages. */
        @Override
        public @Nullable Map<Object, Object> read(JsonReader in) throws IOException {
            if (reading != null) {
                return reading.read(in);
            }
            if (in.peek() == JsonToken.NULL) {
                in.nextNull();
                return null;
            }
            var map = new LinkedHashMap<>();
            in.beginObject();
            while (in.hasNext()) {
                String name = in.nextName();
                Object key = keys == null ? name : key(keys, name, in);
                Object value = values.read(in);
                Object earlier = map.put(key, value);
                // a constant can be stored under an earlier name, too
                if (keys != null && earlier != null && !(key instanceof Enum) && !earlier.equals(value)) {
                    throw new CodecException(
                            in.getPreviousPath(), "means the same as another key of this map: remove one of them");
                }
            }
            in.endObject();
            return map;
        }

        private static Object key(TypeAdapter<Object> keys, String name, JsonReader in) {
            try {
                return keys.fromJsonTree(new JsonPrimitive(name));
            } catch (CodecException e) {
                throw e.below(in.getPath());
            } catch (RuntimeException e) {
                throw new CodecException(in.getPath(), "has a key that does not fit: " + e.getMessage(), e);
            }
        }

        @Override
        public void write(JsonWriter out, Map<Object, Object> map) throws IOException {
            out.beginObject();
            for (var entry : map.entrySet()) {
                out.name(keys == null ? (String) entry.getKey() : name(keys, entry.getKey()));
                exact.writeEntry(out, values, entry.getValue(), freeForm);
            }
            out.endObject();
        }

        private static String name(TypeAdapter<Object> keys, Object key) {
            JsonElement name = keys.toJsonTree(key);
            return name.isJsonPrimitive() ? name.getAsString() : String.valueOf(key);
        }
    }
}
