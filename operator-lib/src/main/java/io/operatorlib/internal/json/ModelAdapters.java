package io.operatorlib.internal.json;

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
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out the empty lists and maps of a model class that nobody has set. An apply would own them, and a patch would
 * clear them.
 *
 * <p>In client-java's own models, that is every empty one: Kubernetes' Go types make no difference between empty and
 * absent. The schema of a CRD can. So in any other class a field is left out only while it looks as in a new instance:
 * an empty collection of the same class.
 */
final class ModelAdapters implements TypeAdapterFactory {

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<? super T> raw = type.getRawType();
        if (raw.getName().startsWith("java.") || Modifier.isAbstract(raw.getModifiers())) {
            return null;
        }
        TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
        if (!Adapters.reflective(delegate)) {
            return delegate;
        }
        Set<? extends Class<?>> types =
                com.google.common.reflect.TypeToken.of(raw).getTypes().rawTypes();
        List<Field> fields = types.stream()
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .filter(field -> Collection.class.isAssignableFrom(field.getType())
                        || Map.class.isAssignableFrom(field.getType()))
                .filter(Field::trySetAccessible)
                .toList();
        // Gson prefers the adapter of a declared supertype only to one of its own
        if (fields.isEmpty() || types.stream().anyMatch(other -> other != raw && hasOwnAdapter(gson, other))) {
            return delegate;
        }
        Object blank = blank(raw);
        return new ModelAdapter<>(
                gson,
                delegate,
                fields.stream().map(field -> member(field, blank)).toList());
    }

    private static boolean hasOwnAdapter(Gson gson, Class<?> type) {
        return !type.getName().startsWith("java.")
                && !(gson.getAdapter(type) instanceof ModelAdapter)
                && !Adapters.reflective(gson.getAdapter(type));
    }

    private static @Nullable Object blank(Class<?> type) {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            return null; // then Gson reads an absent field as null
        }
    }

    private record Member(String name, Field field, Predicate<Object> unset) {}

    private static Member member(Field field, @Nullable Object blank) {
        var named = field.getAnnotation(SerializedName.class);
        String name = named == null ? field.getName() : named.value();
        if (field.getDeclaringClass().getName().startsWith("io.kubernetes.client.openapi.")) {
            return new Member(name, field, empty -> true);
        }
        Object initial = blank == null ? null : valueOf(field, blank);
        return new Member(
                name,
                field,
                empty ->
                        initial != null && Adapters.emptyCollection(initial) && initial.getClass() == empty.getClass());
    }

    private static @Nullable Object valueOf(Field field, Object model) {
        try {
            return field.get(model);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class ModelAdapter<T> extends TypeAdapter<T> {
        private final Gson gson;
        private final TypeAdapter<T> delegate;
        private final List<Member> collections;

        ModelAdapter(Gson gson, TypeAdapter<T> delegate, List<Member> collections) {
            this.gson = gson;
            this.delegate = delegate;
            this.collections = collections;
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return delegate.read(in);
        }

        @Override
        public void write(JsonWriter out, T model) {
            JsonElement json = delegate.toJsonTree(model);
            if (json instanceof JsonObject object) {
                for (Member member : collections) {
                    Object value = valueOf(member.field(), model);
                    if (value != null
                            && Adapters.emptyCollection(value)
                            && member.unset().test(value)) {
                        object.remove(member.name());
                    }
                }
            }
            gson.toJson(json, out);
        }
    }
}
