package io.operatorlib.internal.json;

import com.google.common.base.Defaults;
import io.operatorlib.internal.json.RecordShape.Absence;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kotlin.Metadata;
import kotlin.jvm.internal.DefaultConstructorMarker;
import kotlin.metadata.Attributes;
import kotlin.metadata.jvm.KotlinClassMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Nullable types and default values of Kotlin's {@code @JvmRecord} classes, which Java's reflection does not show.
 *
 * <p>Kotlin computes defaults in a synthetic constructor. It takes the components, then an {@code int} for every 32 of
 * them with a bit for each absent one, and then a marker that is always null.
 */
final class KotlinRecords {
    private KotlinRecords() {}

    /** The components that may be absent, by name. Empty for a record that is written in Java. */
    static Map<String, Absence> optional(Class<?> record) {
        Metadata metadata = record.getAnnotation(Metadata.class);
        var optional = new HashMap<String, Absence>();
        // the lenient reader accepts classes of newer compilers
        if (metadata != null && KotlinClassMetadata.readLenient(metadata) instanceof KotlinClassMetadata.Class type) {
            type.getKmClass().getConstructors().stream()
                    .filter(constructor -> !Attributes.isSecondary(constructor))
                    .flatMap(constructor -> constructor.getValueParameters().stream())
                    .forEach(parameter -> {
                        if (Attributes.getDeclaresDefaultValue(parameter)) {
                            optional.put(parameter.getName(), Absence.DEFAULT);
                        } else if (Attributes.isNullable(parameter.getType())) {
                            optional.put(parameter.getName(), Absence.NULL);
                        }
                    });
        }
        return optional;
    }

    /** The synthetic constructor of a record with these components. */
    static Constructor<?> constructor(Class<?> record, Class<?>[] components) throws NoSuchMethodException {
        var parameters = new ArrayList<>(List.of(components));
        parameters.addAll(Collections.nCopies(masks(components.length), int.class));
        parameters.add(DefaultConstructorMarker.class);
        return record.getDeclaredConstructor(parameters.toArray(Class<?>[]::new));
    }

    /** The arguments of the synthetic constructor, from values in which null stands for an absent one. */
    static @Nullable Object[] arguments(Constructor<?> constructor, @Nullable Object[] values) {
        Class<?>[] types = constructor.getParameterTypes();
        @Nullable Object[] arguments = Arrays.copyOf(values, types.length);
        int[] masks = new int[masks(values.length)];
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) {
                masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
                arguments[i] = Defaults.defaultValue(types[i]);
            }
        }
        for (int i = 0; i < masks.length; i++) {
            arguments[values.length + i] = masks[i];
        }
        return arguments;
    }

    private static int masks(int components) {
        return (components + Integer.SIZE - 1) / Integer.SIZE;
    }
}
