package io.operatorlib.conversion;

import com.google.gson.JsonObject;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.json.DeepValues;

/**
 * What the webhook server needs of a {@link Conversion}. It is not meant for users.
 *
 * @hidden
 */
@InternalApi
public final class ConversionInternals {
    private ConversionInternals() {}

    /** Converts an object that is parsed already, to a version with its group. The result has its placeholders. */
    public static JsonObject convert(Conversion<?, ?> conversion, DeepValues object, String apiVersion) {
        return conversion.convert(object, apiVersion);
    }

    /** Tells whether the spec of an object lacks a field that its version requires. */
    public static boolean isIncomplete(Conversion<?, ?> conversion, JsonObject object) {
        return conversion.isIncomplete(object);
    }

    /** The failure of a whole object. */
    public static ConversionException fail(String message, Throwable cause) {
        return new ConversionException("", message, cause);
    }
}
