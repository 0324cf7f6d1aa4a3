package io.operatorlib.internal.cache;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Set;

/** Selects the part of an object that is stored. Called once for each version of an object, when it arrives. */
@FunctionalInterface
public interface Projection {
    JsonElement of(JsonObject object);

    /** The confidential texts of an object that are also in what {@link #of} has kept of it. */
    default Set<String> findConfidential(JsonObject object, String kept) {
        return Set.of();
    }

    /** Keeps the whole object. */
    static Projection whole() {
        return object -> object;
    }

    /** Keeps the whole object, and also which field managers have written its status. */
    Projection WITH_STATUS_MANAGERS = object -> object;
}
