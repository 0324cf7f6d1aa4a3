package io.operatorlib.internal.cache;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/** Selects the part of an object that is stored. Called once for each version of an object, when it arrives. */
@FunctionalInterface
public interface Projection {
    JsonElement of(JsonObject object);

    /** Keeps the whole object. */
    static Projection whole() {
        return object -> object;
    }

    /** Keeps the whole object, and also which field managers have written its status. */
    Projection WITH_STATUS_MANAGERS = object -> object;
}
