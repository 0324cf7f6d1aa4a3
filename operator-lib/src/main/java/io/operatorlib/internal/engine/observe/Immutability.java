package io.operatorlib.internal.engine.observe;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which decoded values several readers can share. It looks at the value and not at its type: a record's constructor
 * may make a mutable copy of a list, and a component of a mutable type may be null.
 */
final class Immutability {
    private static final Set<Class<?>> SCALARS = Set.of(
            String.class,
            Boolean.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            Instant.class,
            OffsetDateTime.class,
            LocalDate.class,
            Duration.class,
            Quantity.class,
            IntOrString.class);

    /** The JDK does not name these classes. A view counts, because after decoding nothing else refers to its content. */
    private static final Set<Class<?>> UNMODIFIABLE = Stream.of(
                    List.of(),
                    List.of(1),
                    Set.of(),
                    Set.of(1),
                    Map.of(),
                    Map.of(1, 1),
                    Collections.unmodifiableList(new ArrayList<>()),
                    Collections.unmodifiableSet(new HashSet<>()),
                    Collections.unmodifiableMap(new HashMap<>()))
            .map(Object::getClass)
            .collect(Collectors.toUnmodifiableSet());

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive())
                    .toList();
            fields.forEach(Field::trySetAccessible);
            return fields;
        }
    };

    private Immutability() {}

    /** Tells whether a value consists only of records, enums, scalars and unmodifiable collections. */
    static boolean isImmutable(@Nullable Object value) {
        if (value == null || SCALARS.contains(value.getClass()) || value instanceof Enum<?>) {
            return true;
        }
        if (value instanceof Record record) {
            return hasImmutableComponents(record);
        }
        if (!UNMODIFIABLE.contains(value.getClass())) {
            return false;
        }
        return value instanceof Map<?, ?> map
                ? areImmutable(map.keySet()) && areImmutable(map.values())
                : areImmutable((Collection<?>) value);
    }

    private static boolean areImmutable(Collection<?> values) {
        for (Object value : values) {
            if (!isImmutable(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasImmutableComponents(Record record) {
        try {
            for (Field field : FIELDS.get(record.getClass())) {
                if (!isImmutable(field.get(record))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalAccessException _) {
            return false;
        }
    }
}
