package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonObject;
import java.util.List;

/**
 * Defaults and validation for the objects of one kind at one version. No method changes its arguments. The server calls
 * {@link #decode}, then {@link #defaulted}, sets metadata and status, and then calls {@link #create}, {@link #update}
 * or {@link #updateStatus}.
 */
public interface KindRules {
    /** Decodes an object that a client sent or a patch produced. Unknown fields are removed and reported. */
    Decoded decode(JsonObject sent);

    /** Sets the defaults. */
    JsonObject defaulted(JsonObject object);

    /** Converts a stored object to the current schema, which may have lost fields or gained defaults since. */
    default JsonObject read(JsonObject stored) {
        return defaulted(stored);
    }

    /**
     * Sets the initial state of a new object, for example a pod's phase. If the kind has a status subresource, the
     * client's status is removed.
     */
    JsonObject begun(JsonObject object);

    /** Validates a new object. Returns the errors. */
    List<Cause> create(JsonObject object);

    /** Validates an update. Returns the errors. */
    List<Cause> update(JsonObject object, JsonObject old);

    /** Validates an update of the status. Returns the errors. */
    List<Cause> updateStatus(JsonObject object, JsonObject old);

    /** Returns warnings about a valid object. The old object may be empty. */
    default List<String> warnings(JsonObject object, JsonObject old) {
        return List.of();
    }

    /** The merge behaviour of the whole object. */
    FieldSchema fields();
}
