package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.SerializedName;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.openapi.models.V1ManagedFieldsEntry;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes and copies one of client-java's own model classes by a table of its fields. Most fields of a pod template are null or empty,
 * and this skips them at the cost of one read each.
 */
final class ModelFields {
    private static final String MODELS = V1ObjectMeta.class.getPackageName();

    private static final ClassValue<Optional<ModelFields>> TABLES = new ClassValue<>() {
        @Override
        protected Optional<ModelFields> computeValue(Class<?> type) {
            return inspect(type);
        }
    };

    private final Constructor<?> constructor;
    private final List<Member> members;

    /** @param model the class of the value or of its items, if that is in the package of the models */
    private record Member(
            String name,
            Field field,
            TypeToken<?> type,
            @Nullable Class<?> model) {
        static Member of(Field field) {
            field.setAccessible(true);
            Type type = field.getGenericType();
            Type item = type instanceof ParameterizedType list && list.getRawType() == List.class
                    ? list.getActualTypeArguments()[0]
                    : type;
            // the codec drops managed fields, so a copy must not take them
            Class<?> model = item instanceof Class<?> plain
                            && plain.getPackageName().equals(MODELS)
                            && plain != V1ManagedFieldsEntry.class
                    ? plain
                    : null;
            return new Member(field.getAnnotation(SerializedName.class).value(), field, TypeToken.get(type), model);
        }

        /** The value in a model; null also for an empty list or map. */
        @Nullable
        Object findValue(Object model) {
            Object value = ModelAdapters.valueOf(field, model);
            return value != null && field.getType().isInterface() && Adapters.emptyCollection(value) ? null : value;
        }

        /** Chooses as Gson does: the adapter of the value's own class, unless only the declared class has a special one. */
        @SuppressWarnings("unchecked") // the value is of both types
        TypeAdapter<Object> chooseAdapter(Gson gson, Object value) {
            var declared = (TypeAdapter<Object>) gson.getAdapter(type);
            if (value.getClass() == field.getType() || !(type.getType() instanceof Class)) {
                return declared;
            }
            var own = (TypeAdapter<Object>) gson.getAdapter(value.getClass());
            return Adapters.reflective(own) && !Adapters.reflective(declared) ? declared : own;
        }
    }

    private ModelFields(Constructor<?> constructor, List<Member> members) {
        this.constructor = constructor;
        this.members = members;
    }

    /** The table of a class; empty for any other class than client-java's models, also for their subclasses. */
    static Optional<ModelFields> of(Class<?> type) {
        return type.getPackageName().equals(MODELS) ? TABLES.get(type) : Optional.empty();
    }

    private static Optional<ModelFields> inspect(Class<?> type) {
        List<Field> fields = Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
        if (type.getSuperclass() != Object.class
                || !fields.stream().allMatch(field -> field.isAnnotationPresent(SerializedName.class))) {
            return Optional.empty();
        }
        return Arrays.stream(type.getConstructors())
                .filter(constructor -> constructor.getParameterCount() == 0)
                .findFirst()
                .map(constructor -> new ModelFields(
                        constructor, fields.stream().map(Member::of).toList()));
    }

    /** Writes the fields that are neither null nor an empty list or map. */
    void write(Gson gson, JsonWriter out, Object model) throws IOException {
        out.beginObject();
        for (Member member : members) {
            Object value = member.findValue(model);
            if (value != null) {
                member.chooseAdapter(gson, value).write(out.name(member.name()), value);
            }
        }
        out.endObject();
    }

    /** A deep copy, which equals the result of writing the value and reading it again. */
    static @Nullable Object copy(Gson gson, Class<?> type, @Nullable Object value) {
        Optional<ModelFields> table = value != null && value.getClass() == type ? of(type) : Optional.empty();
        if (value == null || table.isEmpty()) {
            JsonElement json = PathWriter.toTree(gson, value, value == null ? type : value.getClass());
            if (value != null) {
                ExactWriting.checkFields(type, value);
            }
            return gson.fromJson(json, type);
        }
        try {
            Object copy = table.get().constructor.newInstance();
            for (Member member : table.get().members) {
                Object inner = member.findValue(value);
                Object copied = inner == null ? null : copyMember(gson, member, inner);
                if (copied != null) {
                    member.field().set(copy, copied);
                }
            }
            return copy;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object copyMember(Gson gson, Member member, Object value) {
        try {
            return copyValue(gson, member, value);
        } catch (CodecException e) {
            throw e.below("$." + member.name());
        }
    }

    private static @Nullable Object copyValue(Gson gson, Member member, Object value) {
        Class<?> model = member.model();
        if (model == null) {
            boolean immutable = value instanceof String
                    || value instanceof Boolean
                    || member.field().getType() == Integer.class;
            Type type = member.type().getType();
            return immutable ? value : gson.fromJson(PathWriter.toTree(gson, value, type), type);
        }
        if (!(value instanceof List<?> items)) {
            return copy(gson, model, value);
        }
        var copies = new ArrayList<@Nullable Object>(items.size());
        try {
            items.forEach(item -> copies.add(copy(gson, model, item)));
        } catch (CodecException e) {
            throw e.below("$[" + copies.size() + "]");
        }
        return copies;
    }
}
