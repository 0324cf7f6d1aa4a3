package io.operatorlib.internal.schema;

import com.google.common.reflect.TypeToken;
import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.json.BeanProperty;
import io.operatorlib.internal.json.JacksonAnnotations;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.RecordShape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One property of an object's type.
 *
 * @param required whether the user must set it
 * @param computedDefault the value that the type itself gives it if the user does not; {@link Default} takes precedence
 * @param description that of Jackson's annotation, or empty
 * @param otherNames further names under which it is read
 * @param ignored whether Jackson's annotations exclude it
 */
record SchemaProperty(
        String name,
        Type type,
        AnnotatedElement annotations,
        boolean required,
        Optional<JsonElement> computedDefault,
        String description,
        List<String> otherNames,
        boolean ignored) {

    SchemaProperty(
            String name,
            Type type,
            AnnotatedElement annotations,
            boolean required,
            Optional<JsonElement> computedDefault) {
        this(
                name,
                type,
                annotations,
                required,
                computedDefault,
                JacksonAnnotations.on(annotations)
                        .text("JsonPropertyDescription")
                        .orElse(""),
                List.of(),
                false);
    }

    /** The type with the annotations of its type arguments. */
    AnnotatedType annotated() {
        if (annotations instanceof BeanProperty bean) {
            return bean.field().getAnnotatedType();
        }
        return annotations instanceof Method method
                ? method.getAnnotatedReturnType()
                : ((Field) annotations).getAnnotatedType();
    }

    static List<SchemaProperty> ofRecord(Type type, JavaNames names) {
        return RecordShape.of(type, names).components().stream()
                .map(component -> new SchemaProperty(
                        component.name(),
                        component.type(),
                        component.annotations(),
                        component.absence() == RecordShape.Absence.REFUSED
                                && !component.ignored()
                                && !component.annotations().isAnnotationPresent(Default.class),
                        Optional.empty(),
                        component.description(),
                        component.otherNames(),
                        component.ignored()))
                .toList();
    }

    /** The properties of a bean. As in fabric8's generator, they are optional unless they are marked. */
    static List<SchemaProperty> ofBean(Type type) {
        TypeToken<?> bean = TypeToken.of(type);
        return BeanProperty.of(bean.getRawType()).stream()
                .map(property -> new SchemaProperty(
                        property.name(),
                        bean.resolveType(property.field().getGenericType()).getType(),
                        property,
                        Fabric8Annotations.required(property),
                        Optional.empty()))
                .toList();
    }

    SchemaProperty withoutOtherNames() {
        return new SchemaProperty(name, type, annotations, required, computedDefault, description, List.of(), ignored);
    }

    boolean inBean() {
        return annotations instanceof BeanProperty;
    }

    /** The properties of a client-java class. */
    static List<SchemaProperty> ofModel(Type type) {
        Class<?> raw = TypeToken.of(type).getRawType();
        Set<String> required = requiredOf(raw);
        return Arrays.stream(raw.getDeclaredFields())
                .filter(field -> field.isAnnotationPresent(SerializedName.class))
                .map(field -> {
                    String name = field.getAnnotation(SerializedName.class).value();
                    return new SchemaProperty(
                            name, field.getGenericType(), field, required.contains(name), Optional.empty());
                })
                .toList();
    }

    // each model class has the names of its required fields in a public static set
    private static Set<String> requiredOf(Class<?> model) {
        try {
            Object names = model.getField("openapiRequiredFields").get(null);
            return names instanceof Set<?> set
                    ? set.stream().map(String::valueOf).collect(Collectors.toSet())
                    : Set.of();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(model + " is not a Kubernetes model class", e);
        }
    }
}
