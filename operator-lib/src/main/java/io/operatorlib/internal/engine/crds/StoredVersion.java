package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A spec in a spoke that a later release may have made its hub. After a rollback, what the present hub cannot express is only
 * in the annotation of the conversion, where no reconciler sees it.
 *
 * @param declared the spec with the preserved fields
 * @param visible the spec without them
 */
record StoredVersion(Kind<?, ?> kind, JsonObject declared, JsonObject visible) {
    /** Empty if the resource has no form in that version, and so cannot be stored in it. */
    static Optional<StoredVersion> of(Conversion<?, ?> conversion, Kind<?, ?> spoke, JsonObject resource) {
        JsonObject plain = resource.deepCopy();
        Json.object(plain, "metadata").remove("annotations");
        try {
            return Optional.of(new StoredVersion(
                    spoke,
                    Json.object(Json.parse(conversion.convert(resource.toString(), spoke.version())), "spec"),
                    Json.object(Json.parse(conversion.convert(plain.toString(), spoke.version())), "spec")));
        } catch (ConversionException _) {
            return Optional.empty();
        }
    }

    /** The fields that the operator's type of this version lacks. */
    List<String> findUnknown(SpecSchema own, SpecSchema installed) {
        // the annotation may still have a field that the CRD has dropped, and that no user could remove
        List<String> dropped = installed.findUnknown("spec", declared, SpecSchema.NONE);
        return own.findUnknown("spec", declared, installed).stream()
                .filter(path -> !dropped.contains(path))
                .map(path -> path + " in " + kind.version())
                .toList();
    }

    /** The fields that the type has, but whose values do not reach the hub. Another notation, as 60s for 1m, does not count. */
    List<String> findUnconverted(SpecSchema installed) {
        return installed.findDifferent("spec", declared, visible).stream()
                .filter(installed.findDifferent("spec", normalize(), visible)::contains)
                .map(path -> path + " in " + kind.version())
                .toList();
    }

    private JsonElement normalize() {
        try {
            return Codec.SHARED.encodeWithNulls(Codec.SHARED.decode(kind.spec(), declared, "spec"), kind.spec());
        } catch (CodecException _) {
            return declared;
        }
    }
}
