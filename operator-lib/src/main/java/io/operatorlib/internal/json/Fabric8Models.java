package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * fabric8's model classes as parts of a spec or a status. They are beans, except for two that are scalars in JSON. They are
 * found by their names, so the library does not depend on fabric8.
 */
public final class Fabric8Models implements TypeAdapterFactory {
    private static final String QUANTITY = "io.fabric8.kubernetes.api.model.Quantity";
    private static final String INT_OR_STRING = "io.fabric8.kubernetes.api.model.IntOrString";

    Fabric8Models() {}

    public static boolean includes(Class<?> type) {
        return type.getName().startsWith("io.fabric8.");
    }

    /** Tells whether a class is fabric8's {@code Quantity} or {@code IntOrString}. */
    public static boolean isScalar(Class<?> type) {
        return type.getName().equals(QUANTITY) || type.getName().equals(INT_OR_STRING);
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        return isScalar(type.getRawType()) ? new Scalar<T>(type.getRawType()).nullSafe() : null;
    }

    private static final class Scalar<T> extends TypeAdapter<T> {
        private final Class<? super T> type;
        private final boolean quantity;

        Scalar(Class<? super T> type) {
            this.type = type;
            this.quantity = type.getName().equals(QUANTITY);
        }

        @Override
        @SuppressWarnings("unchecked") // neither class is generic
        public T read(JsonReader in) throws IOException {
            String path = in.getPath();
            Object value = !quantity && in.peek() == JsonToken.NUMBER ? (Object) in.nextInt() : in.nextString();
            try {
                return (T) type.getConstructor(quantity ? String.class : Object.class)
                        .newInstance(value);
            } catch (ReflectiveOperationException e) {
                throw new CodecException(path, "is no " + type.getSimpleName() + ": \"" + value + "\"", e);
            }
        }

        @Override
        public void write(JsonWriter out, T scalar) throws IOException {
            try {
                Object value = quantity ? scalar : type.getMethod("getValue").invoke(scalar);
                if (value instanceof Number number) {
                    out.value(number);
                } else {
                    out.value(value == null ? null : value.toString());
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
