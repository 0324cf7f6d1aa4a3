package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the validation errors for which {@link Cause} has no factory, in the words of a real server. */
public final class Causes {
    private Causes() {}

    static Cause typeInvalid(String field, @Nullable JsonElement value, String detail) {
        return of("FieldValueTypeInvalid", "Invalid value: " + Go.value(value), field, detail);
    }

    /** Like {@link Cause#invalid}, but with a given representation of the value. */
    public static Cause invalidAs(String field, String shown, String detail) {
        return of("FieldValueInvalid", "Invalid value: " + shown, field, detail);
    }

    public static Cause duplicateAs(String field, String shown) {
        return of("FieldValueDuplicate", "Duplicate value: " + shown, field, "");
    }

    public static Cause unsupportedAs(String field, String shown, String detail) {
        return of("FieldValueNotSupported", "Unsupported value: " + shown, field, detail);
    }

    public static Cause unsupported(String field, @Nullable JsonElement value, Collection<String> supported) {
        String list = supported.stream().map(Go::quote).collect(Collectors.joining(", "));
        String detail = list.isEmpty() ? "" : "supported values: " + list;
        return of("FieldValueNotSupported", "Unsupported value: " + Go.value(value), field, detail);
    }

    public static Cause tooLong(String field, long most) {
        return of(
                "FieldValueTooLong",
                "Too long",
                field,
                "may not be more than " + most + (most == 1 ? " byte" : " bytes"));
    }

    static Cause tooMany(String field, long actual, long most) {
        String detail = "must have at most " + most + (most == 1 ? " item" : " items");
        return of("FieldValueTooMany", "Too many: " + actual, field, detail);
    }

    public static Cause of(String reason, String word, String field, String detail) {
        return new Cause(reason, detail.isEmpty() ? word : word + ": " + detail, field);
    }
}
