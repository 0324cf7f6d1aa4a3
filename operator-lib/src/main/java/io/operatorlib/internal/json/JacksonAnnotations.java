package io.operatorlib.internal.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Jackson's annotations on one element. They are found by their names, so the library does not depend on Jackson.
 *
 * @param all only Jackson's own
 */
public record JacksonAnnotations(List<Annotation> all) {

    /** Those of a class, a method or a field. */
    public static JacksonAnnotations on(AnnotatedElement element) {
        return among(Arrays.stream(element.getAnnotations()));
    }

    /** Those of a record's component. Java and Kotlin pass them on to its accessor, its field or its parameter. */
    static JacksonAnnotations on(RecordComponent component) {
        Class<?> record = component.getDeclaringRecord();
        List<RecordComponent> components = List.of(record.getRecordComponents());
        try {
            var parameters = record.getDeclaredConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .getParameters();
            int place =
                    components.stream().map(RecordComponent::getName).toList().indexOf(component.getName());
            return among(Stream.<AnnotatedElement>of(
                            component.getAccessor(), record.getDeclaredField(component.getName()), parameters[place])
                    .flatMap(element -> Arrays.stream(element.getAnnotations())));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JacksonAnnotations among(Stream<Annotation> annotations) {
        return new JacksonAnnotations(annotations
                .filter(annotation -> annotation.annotationType().getName().startsWith("com.fasterxml.jackson.")
                        || annotation.annotationType().getName().startsWith("tools.jackson."))
                .distinct()
                .toList());
    }

    /** An attribute of the annotation with this simple name. */
    public Optional<Object> value(String annotation, String attribute) {
        return all.stream()
                .filter(found -> found.annotationType().getSimpleName().equals(annotation))
                .findFirst()
                .flatMap(found -> value(found, attribute));
    }

    /** An attribute of any annotation; empty if it has none of that name. */
    public static Optional<Object> value(Annotation annotation, String attribute) {
        try {
            return Optional.of(annotation.annotationType().getMethod(attribute).invoke(annotation));
        } catch (ReflectiveOperationException _) {
            return Optional.empty(); // another version of its library
        }
    }

    /** The {@code value} of an annotation as a text, unless it is empty. */
    public Optional<String> text(String annotation) {
        return value(annotation, "value").map(String::valueOf).filter(text -> !text.isEmpty());
    }

    /** The {@code value} of an annotation that takes several texts. */
    List<String> texts(String annotation) {
        return value(annotation, "value")
                .map(texts -> List.of((String[]) texts))
                .orElse(List.of());
    }

    boolean flag(String annotation) {
        return value(annotation, "value").equals(Optional.of(true));
    }

    /** What the {@code @JsonValue} method or field of an enum gives for a constant. */
    static Optional<Object> jsonValue(Enum<?> constant) {
        try {
            for (Method method : constant.getDeclaringClass().getDeclaredMethods()) {
                if (on(method).flag("JsonValue") && method.trySetAccessible()) {
                    return Optional.ofNullable(method.invoke(constant));
                }
            }
            for (Field field : constant.getDeclaringClass().getDeclaredFields()) {
                if (on(field).flag("JsonValue") && field.trySetAccessible()) {
                    return Optional.ofNullable(field.get(constant));
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
