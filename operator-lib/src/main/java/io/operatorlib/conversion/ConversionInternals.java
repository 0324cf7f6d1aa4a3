package io.operatorlib.conversion;

import com.google.gson.JsonObject;
import io.operatorlib.internal.InternalApi;

/**
 * What the webhook server needs of a {@link Conversion}. It is not meant for users.
 *
 * @hidden
 */
@InternalApi
public final class ConversionInternals {
    private ConversionInternals() {}

    /** Converts an object that is parsed already, to a version with its group. */
    public static JsonObject convert(Conversion<?, ?> conversion, JsonObject object, String apiVersion) {
        return conversion.convert(object, apiVersion);
    }

    /** The failure of a whole object. */
    public static ConversionException fail(String message, Throwable cause) {
        return new ConversionException("", message, cause);
    }
}
