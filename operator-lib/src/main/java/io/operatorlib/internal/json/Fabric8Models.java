package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * fabric8's model classes as parts of a spec or a status. They are beans, except for those with serializers of their own.
 * They are found by their names, so the library does not depend on fabric8.
 */
public final class Fabric8Models implements TypeAdapterFactory {
    private static final String QUANTITY = "io.fabric8.kubernetes.api.model.Quantity";
    private static final String INT_OR_STRING = "io.fabric8.kubernetes.api.model.IntOrString";
    private static final String DURATION = "io.fabric8.kubernetes.api.model.Duration";
    private static final String MICRO_TIME = "io.fabric8.kubernetes.api.model.MicroTime";
    private static final String ANY_TYPE = "io.fabric8.kubernetes.api.model.AnyType";

    Fabric8Models() {}

    /** Tells whether a class is fabric8's {@code Quantity} or {@code IntOrString}. */
    public static boolean isScalar(Class<?> type) {
        return type.getName().equals(QUANTITY) || type.getName().equals(INT_OR_STRING);
    }

    /** Tells whether a class is fabric8's {@code Duration} or {@code MicroTime}. */
    public static boolean isText(Class<?> type) {
        return type.getName().equals(DURATION) || type.getName().equals(MICRO_TIME);
    }

    /** Tells whether a class holds any JSON value, as {@code RawExtension} does. */
    public static boolean isAny(Class<?> type) {
        return BeanProperty.isFabric8Model(type)
                && BeanProperty.hierarchy(type).stream()
                        .anyMatch(each -> each.getName().equals(ANY_TYPE));
    }

    /** Tells whether this factory replaces the serializer of a class. */
    static boolean hasAdapter(Class<?> type) {
        return isScalar(type)
                || isText(type)
                || isAny(type)
                || (BeanProperty.isFabric8Model(type) && type.getSimpleName().startsWith("JSONSchemaPropsOr"));
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<? super T> raw = type.getRawType();
        if (isScalar(raw)) {
            return new Scalar<T>(raw).nullSafe();
        }
        return hasAdapter(raw) ? new Wrapper<T>(gson, raw, gson.getDelegateAdapter(this, type)).nullSafe() : null;
    }

    /** A bean whose JSON form is the value of its one field that is set. Of two fields, one is for a schema. */
    private static final class Wrapper<T> extends TypeAdapter<T> {
        private final Gson gson;
        private final Class<?> type;
        private final TypeAdapter<T> bean;
        private final List<BeanProperty> properties;

        Wrapper(Gson gson, Class<?> type, TypeAdapter<T> bean) {
            this.gson = gson;
            this.type = type;
            this.bean = bean;
            this.properties = BeanProperty.of(type);
            properties.forEach(property -> property.field().setAccessible(true));
        }

        @Override
        public T read(JsonReader in) throws IOException {
            String path = in.getPath();
            JsonElement json = gson.getAdapter(JsonElement.class).read(in);
            try {
                if (isStoredAsBean(json)) {
                    return bean.fromJsonTree(json);
                }
                Field field = properties.stream()
                        .map(BeanProperty::field)
                        .filter(each ->
                                properties.size() == 1 || each.getName().equals("schema") == json.isJsonObject())
                        .findFirst()
                        .orElseThrow();
                Object value = field.getType() == Duration.class
                        ? parseDuration(json.getAsString())
                        : gson.fromJson(json, TypeToken.get(field.getGenericType()));
                T wrapper = bean.fromJsonTree(new JsonObject());
                field.set(wrapper, value);
                return wrapper;
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw new CodecException(path, "is no " + type.getSimpleName() + ": " + json, e);
            }
        }

        /** Earlier releases wrote the fields, for example {@code {"javaDuration": "24h"}}. */
        private boolean isStoredAsBean(JsonElement json) {
            return json instanceof JsonObject object
                    && !isAny(type)
                    && (isText(type)
                            || properties.stream()
                                    .anyMatch(each -> object.has(each.name())
                                            || object.has(each.field().getName())));
        }

        /** fabric8's parser knows more units than Go, such as days, but neither fractions nor a sign. */
        private Duration parseDuration(String text) throws ReflectiveOperationException {
            try {
                return Durations.parse(text);
            } catch (IllegalArgumentException _) {
                Object parsed = type.getMethod("parse", String.class).invoke(null, text);
                return (Duration) type.getMethod("getDuration").invoke(parsed);
            }
        }

        @Override
        public void write(JsonWriter out, T wrapper) throws IOException {
            Object value = unwrap(wrapper);
            if (value == null) {
                out.nullValue();
            } else if (value instanceof Duration time) {
                out.value(Durations.format(time));
            } else {
                gson.toJson(value, value.getClass(), out);
            }
        }

        /** A schema wins over the other field, which has an initial value. */
        private @Nullable Object unwrap(T wrapper) {
            Object found = null;
            for (BeanProperty property : properties) {
                Object value = ModelAdapters.valueOf(property.field(), wrapper);
                if (value != null
                        && (found == null || property.field().getName().equals("schema"))) {
                    found = value;
                }
            }
            return found;
        }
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
            Object value =
                    !quantity && in.peek() == JsonToken.NUMBER ? (Object) ExactScalars.readInt(in) : in.nextString();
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
