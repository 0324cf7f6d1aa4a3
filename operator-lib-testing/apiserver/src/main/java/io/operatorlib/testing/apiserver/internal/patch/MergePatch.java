package io.operatorlib.testing.apiserver.internal.patch;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import org.jspecify.annotations.Nullable;

/** Merge patches (RFC 7396). */
public final class MergePatch {
    private MergePatch() {}

    /** Merges the patch into a copy of the target. */
    public static JsonObject apply(JsonObject target, JsonObject patch) {
        JsonObject merged = JsonValues.shallow(target);
        patch.asMap().forEach((name, change) -> {
            if (change.isJsonNull()) {
                merged.remove(name);
            } else {
                merged.add(name, merged(merged.get(name), change));
            }
        });
        return merged;
    }

    private static JsonElement merged(@Nullable JsonElement target, JsonElement change) {
        if (!(change instanceof JsonObject patch)) {
            return change;
        }
        return apply(target instanceof JsonObject object ? object : new JsonObject(), patch);
    }
}
