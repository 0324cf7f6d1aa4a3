package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.operatorlib.internal.log.Loggers;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private final boolean forPatches;
    private final Set<Field> warned = ConcurrentHashMap.newKeySet();

    ModelAdapters(boolean forPatches) {
        this.forPatches = forPatches;
    }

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
        return ExactWriting.isAnonymousOrLocal(raw)
                ? ExactWriting.refuseClass(raw, delegate)
                : omitUnset(gson, raw, delegate);
    }

    /** Tells whether an adapter writes the fields of its own class, and so none that a subclass adds. */
    static boolean writesFields(TypeAdapter<?> adapter) {
        if (adapter instanceof TreeFields.Restoring<?> restoring) {
            return writesFields(restoring.delegate);
        }
        return adapter instanceof ModelAdapter || Adapters.reflective(adapter);
    }

    private <T> TypeAdapter<T> omitUnset(Gson gson, Class<? super T> raw, TypeAdapter<T> delegate) {
        Set<? extends Class<?>> types =
                com.google.common.reflect.TypeToken.of(raw).getTypes().rawTypes();
        List<Field> all = types.stream()
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .filter(Field::trySetAccessible)
                .toList();
        List<Field> fields = all.stream()
                .filter(field -> Collection.class.isAssignableFrom(field.getType())
                        || Map.class.isAssignableFrom(field.getType()))
                .toList();
        // Gson prefers the adapter of a declared supertype only to one of its own
        if (fields.isEmpty() || types.stream().anyMatch(other -> other != raw && hasOwnAdapter(gson, other))) {
            return delegate;
        }
        Object blank = blank(raw);
        return new ModelAdapter<>(
                gson,
                // a patch has to look at each empty list, in order to warn of it
                forPatches ? Optional.empty() : ModelFields.of(raw),
                delegate,
                all,
                fields.stream().map(field -> member(field, blank)).toList());
    }

    private static boolean hasOwnAdapter(Gson gson, Class<?> type) {
        return !type.getName().startsWith("java.") && !writesFields(gson.getAdapter(type));
    }

    private static @Nullable Object blank(Class<?> type) {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException _) {
            return null; // then Gson reads an absent field as null
        }
    }

    private record Member(Field field, Predicate<Object> unset) {}

    /** A new model has an {@link ArrayList}, so the program has set any other list. Sending it would change what programs do. */
    private void warnIfSet(Field field, Object empty) {
        if (forPatches && empty instanceof List && !(empty instanceof ArrayList) && warned.add(field)) {
            Loggers.get(ModelAdapters.class)
                    .warn(
                            "a patch does not clear a list that is empty in a model class field={}.{} use=Map.of(\"{}\", List.of())",
                            field.getDeclaringClass().getSimpleName(),
                            field.getName(),
                            new BeanProperty(field).name());
        }
    }

    private Member member(Field field, @Nullable Object blank) {
        if (field.getDeclaringClass().getName().startsWith("io.kubernetes.client.openapi.")) {
            return new Member(field, empty -> {
                warnIfSet(field, empty);
                return true;
            });
        }
        Object initial = blank == null ? null : valueOf(field, blank);
        return new Member(
                field,
                empty ->
                        initial != null && Adapters.emptyCollection(initial) && initial.getClass() == empty.getClass());
    }

    static @Nullable Object valueOf(Field field, Object model) {
        try {
            return field.get(model);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Writes a model by its table. For a class without one, Gson writes a shallow copy without the unset members: removing them from a
     * tree would copy each level once for each above it.
     */
    private static final class ModelAdapter<T> extends TypeAdapter<T> {
        private final Gson gson;
        private final Optional<ModelFields> table;
        private final TypeAdapter<T> delegate;
        private final List<Field> fields;
        private final List<Member> collections;

        ModelAdapter(
                Gson gson,
                Optional<ModelFields> table,
                TypeAdapter<T> delegate,
                List<Field> fields,
                List<Member> collections) {
            this.gson = gson;
            this.table = table;
            this.delegate = delegate;
            this.fields = fields;
            this.collections = collections;
        }

        @Override
        public T read(JsonReader in) throws IOException {
            return delegate.read(in);
        }

        @Override
        public void write(JsonWriter out, T model) throws IOException {
            boolean nulls = out.getSerializeNulls();
            out.setSerializeNulls(false);
            try {
                if (model != null && table.isPresent()) {
                    table.get().write(gson, out, model);
                } else {
                    delegate.write(out, model == null ? null : withoutUnset(model));
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            } finally {
                out.setSerializeNulls(nulls);
            }
        }

        private T withoutUnset(T model) throws IllegalAccessException {
            T copy = null;
            for (Member member : collections) {
                Object value = member.field().get(model);
                if (value != null
                        && Adapters.emptyCollection(value)
                        && member.unset().test(value)) {
                    copy = copy == null ? copyOf(model) : copy;
                    member.field().set(copy, null);
                }
            }
            return copy == null ? model : copy;
        }

        private T copyOf(T model) throws IllegalAccessException {
            T copy = delegate.fromJsonTree(new JsonObject());
            for (Field field : fields) {
                field.set(copy, field.get(model));
            }
            return copy;
        }
    }
}
