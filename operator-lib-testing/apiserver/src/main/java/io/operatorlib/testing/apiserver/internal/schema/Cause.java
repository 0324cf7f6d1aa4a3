package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A validation error: a cause in the details of a Kubernetes {@code Status} with reason {@code Invalid}.
 *
 * @param reason the machine-readable reason, for example {@code FieldValueInvalid}
 * @param message the readable message, for example {@code Invalid value: 8: must be less than or equal to 7}
 * @param field the field, for example {@code spec.size}; {@code <nil>} for the whole object
 */
public record Cause(String reason, String message, String field) {

    public static Cause required(String field, String detail) {
        return Causes.of("FieldValueRequired", "Required value", field, detail);
    }

    public static Cause forbidden(String field, String detail) {
        return Causes.of("FieldValueForbidden", "Forbidden", field, detail);
    }

    public static Cause invalid(String field, @Nullable JsonElement value, String detail) {
        return Causes.of("FieldValueInvalid", "Invalid value: " + Go.value(value), field, detail);
    }

    public static Cause invalid(String field, String value, String detail) {
        return invalid(field, new JsonPrimitive(value), detail);
    }

    public static Cause notFound(String field, @Nullable JsonElement value) {
        return Causes.of("FieldValueNotFound", "Not found: " + Go.value(value), field, "");
    }

    public static Cause duplicate(String field, @Nullable JsonElement value) {
        return Causes.of("FieldValueDuplicate", "Duplicate value: " + Go.value(value), field, "");
    }

    /** Field and message, as they appear in the message of the {@code Status}. */
    public String text() {
        return field + ": " + message;
    }

    /** All distinct causes in one line, as they appear in the message of the {@code Status}. */
    public static String text(List<Cause> causes) {
        List<String> texts = causes.stream().map(Cause::text).distinct().toList();
        return texts.size() == 1 ? texts.get(0) : texts.stream().collect(Collectors.joining(", ", "[", "]"));
    }
}
