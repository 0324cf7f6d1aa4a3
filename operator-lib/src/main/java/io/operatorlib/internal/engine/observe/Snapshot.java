package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;

/**
 * One observation of a resource.
 *
 * @param object the resource as the API server sent it
 * @param seen the observation that the reconciler receives
 */
public record Snapshot<S, T>(JsonObject object, Observed<S, T> seen) {
    public Meta meta() {
        return seen.meta();
    }

    public ResourceKey key() {
        return seen.meta().key();
    }
}
