package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonObject;
import java.util.List;

/** The result of decoding an object that a client sent. */
public sealed interface Decoded {
    /**
     * The object was decoded.
     *
     * @param object the object without unknown fields
     * @param complaints a message for each unknown field, for example {@code unknown field "spec.foo"}; depending on
     *     {@code fieldValidation} they are warnings or errors
     */
    record Read(JsonObject object, List<String> complaints) implements Decoded {}

    /**
     * A value has the wrong type. The request is bad (400).
     *
     * @param message the error message
     */
    record Refused(String message) implements Decoded {}
}
