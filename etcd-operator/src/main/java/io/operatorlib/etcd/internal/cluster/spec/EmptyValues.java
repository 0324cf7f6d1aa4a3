package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Affinity;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads empty values as not set. Templates of Helm charts write {@code ""} or <code>{}</code> where a user has set nothing. */
public final class EmptyValues {
    /** Begins the pattern of a text that may be empty. */
    public static final String OR_PATTERN = "^$|";

    private static final Gson GSON = new Gson();

    /** The JVM creates them anew for each call, which takes longer than decoding the spec. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private EmptyValues() {}

    public static @Nullable String text(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }

    /** The object; null if all its fields are empty, at any depth. */
    public static <T> @Nullable T object(@Nullable T object) {
        return object == null || isEmpty(GSON.toJsonTree(object)) ? null : object;
    }

    /**
     * The same record without empty texts and affinities in its optional fields, and in those of the records in it. Lists and
     * maps stay as they are: a label may be empty.
     */
    @SuppressWarnings({
        "unchecked", // the constructor is that of the given record
        "ReferenceEquality" // without returns its argument if it removes nothing
    })
    public static <R extends Record> @Nullable R removed(@Nullable R given) {
        if (given == null) {
            return null;
        }
        var components = COMPONENTS.get(given.getClass());
        var values = new Object[components.length];
        boolean changed = false;
        try {
            for (int i = 0; i < values.length; i++) {
                Object value = components[i].getAccessor().invoke(given);
                values[i] = without(components[i], value);
                changed |= values[i] != value;
            }
            var types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return changed ? (R) given.getClass().getConstructor(types).newInstance(values) : given;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the records of a spec must be public: " + given.getClass(), e);
        }
    }

    private static @Nullable Object without(RecordComponent component, @Nullable Object value) {
        if (value instanceof Record inner) {
            return removed(inner);
        }
        if (component.getName().equals("storageClassName")) {
            // as in a claim, an empty name selects volumes without a class, and clusters run on such volumes
            return value;
        }
        boolean empty = "".equals(value) || (value instanceof V1Affinity && isEmpty(GSON.toJsonTree(value)));
        return empty && component.getAnnotatedType().isAnnotationPresent(Nullable.class) ? null : value;
    }

    private static boolean isEmpty(JsonElement json) {
        return json.isJsonObject()
                ? json.getAsJsonObject().asMap().values().stream().allMatch(EmptyValues::isEmpty)
                : json.equals(new JsonArray()) || json.equals(new JsonPrimitive(""));
    }
}
