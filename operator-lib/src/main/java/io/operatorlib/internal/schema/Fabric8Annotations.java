package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.JacksonAnnotations;
import io.operatorlib.internal.json.Json;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The annotations of fabric8's CRD generator on a bean, whose schema would otherwise lose its validation and its defaults.
 * They are found by their names, so the library does not depend on fabric8.
 */
final class Fabric8Annotations {
    private Fabric8Annotations() {}

    /**
     * Adds the constraints of a class, a property or a type argument.
     *
     * @throws IllegalArgumentException if an annotation replaces a schema
     */
    static void add(JsonObject schema, AnnotatedElement element, String path) {
        on(element).forEach(annotation -> add(schema, annotation, path));
    }

    /** The text of a property's default. */
    static Optional<String> defaultOf(AnnotatedElement property) {
        return on(property)
                .filter(annotation -> name(annotation).equals("Default"))
                .map(annotation -> text(annotation, "value"))
                .findFirst()
                .or(() -> JacksonAnnotations.on(property)
                        .value("JsonProperty", "defaultValue")
                        .map(String::valueOf)
                        .filter(text -> !text.isEmpty()));
    }

    static boolean required(AnnotatedElement property) {
        return on(property).anyMatch(annotation -> name(annotation).equals("Required"));
    }

    private static Stream<Annotation> on(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .filter(annotation -> annotation.annotationType().getName().startsWith("io.fabric8."));
    }

    private static void add(JsonObject schema, Annotation annotation, String path) {
        switch (name(annotation)) {
            case "Min" -> bound(schema, "Minimum", annotation);
            case "Max" -> bound(schema, "Maximum", annotation);
            case "Size" -> size(schema, annotation);
            case "Pattern" -> schema.addProperty("pattern", text(annotation, "value"));
            case "Nullable" -> schema.addProperty("nullable", true);
            case "PreserveUnknownFields" -> schema.addProperty(TypeLimits.PRESERVING, true);
            case "ValidationRule" -> SchemaRule.add(schema, List.of(rule(annotation)));
            case "ValidationRules" ->
                JacksonAnnotations.value(annotation, "value").stream()
                        .flatMap(rules -> Arrays.stream((Annotation[]) rules))
                        .forEach(rule -> add(schema, rule, path));
            case "SchemaFrom", "SchemaSwap", "SchemaSwaps", "SchemaCustomizer" ->
                throw new IllegalArgumentException("fabric8's @" + name(annotation) + " on " + path
                        + " is not supported: remove it, and give the field a type with that schema or mark its"
                        + " getter @PreserveUnknown");
            default -> {} // columns, selectable fields and the scale subresource are declared with Crd
        }
    }

    private static void bound(JsonObject schema, String which, Annotation annotation) {
        if (Json.text(schema, "type").matches("integer|number")) {
            var value = new BigDecimal(text(annotation, "value")).stripTrailingZeros();
            schema.addProperty(which.toLowerCase(Locale.ROOT), new BigDecimal(value.toPlainString()));
            if (text(annotation, "inclusive").equals("false")) {
                schema.addProperty("exclusive" + which, true);
            }
        }
    }

    private static void size(JsonObject schema, Annotation annotation) {
        String unit = switch (Json.text(schema, "type")) {
            case "string" -> "Length";
            case "array" -> "Items";
            default -> "Properties";
        };
        long least = Long.parseLong(text(annotation, "min"));
        long most = Long.parseLong(text(annotation, "max"));
        if (least > 0) {
            schema.addProperty("min" + unit, least);
        }
        if (most < Long.MAX_VALUE) {
            schema.addProperty("max" + unit, most);
        }
    }

    private static SchemaRule rule(Annotation rule) {
        return new SchemaRule(
                text(rule, "value"),
                text(rule, "message"),
                text(rule, "messageExpression"),
                text(rule, "fieldPath"),
                text(rule, "reason"),
                text(rule, "optionalOldSelf").equals("true"));
    }

    private static String name(Annotation annotation) {
        return annotation.annotationType().getSimpleName();
    }

    private static String text(Annotation annotation, String attribute) {
        return JacksonAnnotations.value(annotation, attribute)
                .map(String::valueOf)
                .orElse("");
    }
}
