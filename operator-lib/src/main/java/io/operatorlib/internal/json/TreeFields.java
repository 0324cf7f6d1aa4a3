package io.operatorlib.internal.json;

import com.google.common.base.CaseFormat;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.annotations.SerializedName;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nulls of a JSON tree that is a field of a bean or of an Immutables value. Their adapters hand the tree to Gson's own adapter, which
 * leaves nulls out, and which no factory can replace. So the written member is replaced by the tree afterwards.
 */
final class TreeFields implements TypeAdapterFactory {
    @FunctionalInterface
    private interface Getter {
        @Nullable
        Object read(Object owner) throws ReflectiveOperationException;
    }

    /** @param names the names that the member may have in JSON */
    private record Accessor(List<String> names, Getter getter) {}

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<? super T> raw = type.getRawType();
        if (raw.getName().startsWith("java.") || raw.isRecord() || raw.isSealed() || raw.isEnum()) {
            return null;
        }
        TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
        List<Accessor> accessors = List.of();
        if (ModelAdapters.writesFields(delegate)) {
            accessors = Modifier.isAbstract(raw.getModifiers()) ? accessors : findFields(raw);
        } else if (delegate.getClass().getName().contains("GsonAdapters")) { // the name that Immutables generates
            accessors = findAttributes(raw);
        }
        return accessors.isEmpty() ? delegate : new Restoring<>(delegate, accessors);
    }

    private static List<Accessor> findFields(Class<?> bean) {
        return BeanProperty.fields(bean)
                .filter(field -> mayHoldTree(field.getType()))
                .filter(Field::trySetAccessible)
                .map(field -> new Accessor(List.of(new BeanProperty(field).name()), field::get))
                .toList();
    }

    private static List<Accessor> findAttributes(Class<?> value) {
        // the generated class does not repeat the annotations of its abstract type
        return com.google.common.reflect.TypeToken.of(value).getTypes().rawTypes().stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> Modifier.isAbstract(method.getModifiers()) || method.isDefault())
                .filter(method -> method.getParameterCount() == 0 && mayHoldTree(method.getReturnType()))
                .filter(Method::trySetAccessible)
                .map(method -> new Accessor(listNames(method), method::invoke))
                .toList();
    }

    private static List<String> listNames(Method attribute) {
        SerializedName named = attribute.getAnnotation(SerializedName.class);
        String name = attribute.getName();
        return named != null
                ? List.of(named.value())
                : List.of(name, CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_CAMEL, name.replaceFirst("^get", "")));
    }

    private static boolean mayHoldTree(Class<?> type) {
        return type == Object.class || JsonElement.class.isAssignableFrom(type);
    }

    static final class Restoring<T> extends TypeAdapter<T> {
        final TypeAdapter<T> delegate;
        private final List<Accessor> accessors;

        private Restoring(TypeAdapter<T> delegate, List<Accessor> accessors) {
            this.delegate = delegate;
            this.accessors = accessors;
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return delegate.read(in);
        }

        @Override
        public void write(JsonWriter out, T value) throws IOException {
            Map<String, JsonElement> trees = value == null || out instanceof PathWriter ? Map.of() : findTrees(value);
            if (trees.isEmpty()) {
                delegate.write(out, value);
                return;
            }
            JsonObject written = ExactWriting.toTree(delegate, value).getAsJsonObject();
            written.asMap().replaceAll(trees::getOrDefault);
            ExactWriting.writeTree(out, written);
        }

        /** The trees with a null, by the names of their members. */
        private Map<String, JsonElement> findTrees(Object owner) {
            var trees = new HashMap<String, JsonElement>();
            for (Accessor accessor : accessors) {
                try {
                    if (accessor.getter().read(owner) instanceof JsonElement tree && Json.hasNull(tree)) {
                        accessor.names().forEach(name -> trees.put(name, tree));
                    }
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            }
            return trees;
        }
    }
}
