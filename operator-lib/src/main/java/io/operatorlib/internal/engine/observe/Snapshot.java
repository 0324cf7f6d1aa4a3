package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Children;
import java.util.List;
import java.util.Optional;

/**
 * One observation of a resource.
 *
 * @param object the resource as the API server sent it
 * @param seen the observation that the reconciler receives
 * @param children the whole owned objects in it
 */
public record Snapshot<S, T>(JsonObject object, Observed<S, T> seen, List<Children<?>> children, Gaps gaps) {

    /** Why a child that was read could not be decoded. */
    public Optional<RuntimeException> findFailedRead() {
        for (Children<?> kind : children) {
            Optional<RuntimeException> failure = kind.failure();
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    public Meta meta() {
        return seen.meta();
    }

    public ResourceKey key() {
        return seen.meta().key();
    }
}
