package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Quantities;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;

/** The admission plugin {@code PersistentVolumeClaimResize}: a claim may grow only if its StorageClass allows that. */
public final class ClaimResize {
    private ClaimResize() {}

    /** Checks a valid update of a claim. */
    public static void check(JsonObject claim, JsonObject old, Function<String, Optional<JsonObject>> storageClasses) {
        if (size(claim).compareTo(size(old)) > 0
                && storageClasses
                        .apply(Json.text(old, "spec", "storageClassName"))
                        .filter(found -> new JsonPrimitive(true).equals(found.get("allowVolumeExpansion")))
                        .isEmpty()) {
            throw ApiError.forbidden(
                    "",
                    "persistentvolumeclaims",
                    Meta.name(old),
                    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must"
                            + " support resize");
        }
    }

    private static BigDecimal size(JsonObject claim) {
        return Quantities.parse(Json.text(claim, "spec", "resources", "requests", "storage"))
                .map(quantity -> quantity.value())
                .orElse(BigDecimal.ZERO);
    }
}
