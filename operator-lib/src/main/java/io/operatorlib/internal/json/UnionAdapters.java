package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and writes sealed interfaces of records in the form of {@link UnionShape}. */
final class UnionAdapters implements TypeAdapterFactory {

    @Override
    @SuppressWarnings("unchecked") // the variants of a sealed interface are of its type
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        if (!UnionShape.fits(type.getRawType())) {
            return null;
        }
        UnionShape shape;
        try {
            shape = UnionShape.of(type.getType());
        } catch (IllegalArgumentException _) {
            return null; // the schema of the type is refused with this reason, unless the field is @PreserveUnknown
        }
        var variants = new LinkedHashMap<String, TypeAdapter<Object>>();
        shape.variants()
                .forEach((name, variant) ->
                        variants.put(name, (TypeAdapter<Object>) gson.getAdapter(TypeToken.get(variant))));
        return (TypeAdapter<T>) new UnionAdapter(shape, variants);
    }

    static final class UnionAdapter extends TypeAdapter<@Nullable Object> {
        private final UnionShape shape;
        private final Map<String, TypeAdapter<Object>> variants;

        UnionAdapter(UnionShape shape, Map<String, TypeAdapter<Object>> variants) {
            this.shape = shape;
            this.variants = variants;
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
            Object found = null;
            int number = 0;
            in.beginObject();
            while (in.hasNext()) {
                TypeAdapter<Object> variant = variants.get(in.nextName());
                if (variant == null || in.peek() == JsonToken.NULL) {
                    in.skipValue();
                } else {
                    found = variant.read(in);
                    number++;
                }
            }
            in.endObject();
            if (number != 1) {
                throw new CodecException(in.getPreviousPath(), "must have exactly one of " + variants.keySet());
            }
            return found;
        }

        @Override
        public void write(JsonWriter out, @Nullable Object value) throws IOException {
            if (value == null) {
                out.nullValue();
                return;
            }
            String name = shape.nameOf(value.getClass());
            out.beginObject().name(name);
            Objects.requireNonNull(variants.get(name)).write(out, value);
            out.endObject();
        }
    }
}
