package io.operatorlib.conversion;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The content of an object in other versions, as far as it cannot be derived from the object itself. It is stored in an
 * annotation, because a conversion may not change other metadata for this purpose.
 *
 * <p><b>Format.</b> {@code {"v1": {"spec": {"size": 2, "motto": "m"}}, "v1/roundTrip": {"of": "<checksum>", "via": "v2", "patch":
 * {"spec": {"motto": []}}}}} says that the motto did not come back from v2; see {@link RoundTrip}. The patch has the format of
 * {@link ListPatches}. Release 0.2.0 replaces a body and leaves that record, so a record counts only with the checksum of its body.
 *
 * @param bodies objects without kind and metadata, by version; each may be a {@link PartialBody}. Under {@code <version>/lists}
 *     are the {@link ListPatches} of a body, which release 0.2.0 passes on without reading them
 */
record PreservedData(TreeMap<String, JsonObject> bodies) {
    /** The limit of Kubernetes for the total size of an object's annotations. */
    private static final int MAX_BYTES = 256 * 1024;

    private static final String LISTS = "/lists";
    private static final String ROUND_TRIP = "/roundTrip";

    /** 64 bits, which tell two bodies of one object apart. */
    private static final int CHECKSUM_DIGITS = 16;

    static PreservedData none() {
        return new PreservedData(new TreeMap<>());
    }

    /** Reads the annotation. Content in another format, which another client wrote, is ignored. */
    static PreservedData read(JsonObject object, String annotation) {
        var bodies = new TreeMap<String, JsonObject>();
        String text = Json.text(object, "metadata", "annotations", annotation);
        if (!text.isEmpty()) {
            try {
                for (var version : Json.parse(text).entrySet()) {
                    if (version.getValue() instanceof JsonObject body) {
                        bodies.put(version.getKey(), body);
                    }
                }
            } catch (CodecException _) {
                return none();
            }
        }
        bodies.entrySet().removeIf(entry -> {
            String name = entry.getKey();
            if (!name.endsWith(ROUND_TRIP)) {
                return false;
            }
            JsonObject body = bodies.get(name.substring(0, name.length() - ROUND_TRIP.length()));
            return body == null || !checksum(body).equals(Json.text(entry.getValue(), "of"));
        });
        return new PreservedData(bodies);
    }

    private static String checksum(JsonObject body) {
        return ListPatches.checksum("", body).substring(0, CHECKSUM_DIGITS);
    }

    PreservedData with(String version, JsonObject body) {
        var all = new TreeMap<>(without(version).bodies);
        all.put(version, body);
        return new PreservedData(all);
    }

    /** Records what today's functions make of a version's body. */
    PreservedData withRoundTrip(String version, String via, RoundTrip trip) {
        JsonObject body = bodies.getOrDefault(version, new JsonObject());
        return trip.tryOn(body)
                .map(back -> {
                    var record = new JsonObject();
                    record.addProperty("of", checksum(body));
                    record.addProperty("via", via);
                    record.add("patch", ListPatches.diff(body, back));
                    return with(version + ROUND_TRIP, record);
                })
                .orElse(this);
    }

    /** What the release that preserved a version's body got back from the other version; empty if that is not recorded. */
    Optional<JsonObject> roundTrip(String version) {
        JsonObject body = bodies.get(version);
        JsonObject record = bodies.get(version + ROUND_TRIP);
        return body != null
                        && record != null
                        && ListPatches.apply(record.get("patch"), body.deepCopy()) instanceof JsonObject back
                ? Optional.of(back)
                : Optional.empty();
    }

    /** The other version of the recorded round trip; empty if there is none. */
    String via(String version) {
        return Json.text(bodies.getOrDefault(version + ROUND_TRIP, new JsonObject()), "via");
    }

    PreservedData withoutRoundTrips() {
        var all = new TreeMap<>(bodies);
        all.keySet().removeIf(name -> name.endsWith(ROUND_TRIP));
        return new PreservedData(all);
    }

    PreservedData withLists(String version, ListPatches lists) {
        return with(version + LISTS, lists.json());
    }

    ListPatches lists(String version) {
        return new ListPatches(bodies.getOrDefault(version + LISTS, new JsonObject()));
    }

    PreservedData without(String version) {
        var all = new TreeMap<>(bodies);
        all.remove(version);
        all.remove(version + LISTS);
        all.remove(version + ROUND_TRIP);
        return new PreservedData(all);
    }

    boolean same(PreservedData other) {
        return bodies.keySet().equals(other.bodies.keySet())
                && bodies.entrySet().stream()
                        .allMatch(entry -> Json.equal(entry.getValue(), other.bodies.get(entry.getKey())));
    }

    /** Writes the annotation into metadata that the caller owns. Removes it if there is nothing to preserve. */
    void write(JsonObject metadata, String annotation) {
        JsonObject annotations = Json.object(metadata, "annotations");
        if (bodies.isEmpty()) {
            if (annotations.remove(annotation) != null && annotations.isEmpty()) {
                metadata.remove("annotations");
            }
            return;
        }
        boolean fits = fits(metadata, annotation);
        if (!fits && !withoutRoundTrips().fits(metadata, annotation)) {
            throw new ConversionException(
                    "metadata.annotations",
                    "with the preserved fields of other versions they exceed the " + MAX_BYTES
                            + " bytes that Kubernetes allows");
        }
        annotations.add(
                annotation,
                new JsonPrimitive(fits ? encode() : withoutRoundTrips().encode()));
        metadata.add("annotations", annotations);
    }

    /** Tells whether there is room for the annotation beside the others. */
    boolean fits(JsonObject metadata, String annotation) {
        return measure(metadata, annotation) <= MAX_BYTES;
    }

    /** Tells whether there would still be room for the copy of the object that {@code kubectl apply} adds. */
    boolean fitsTwice(JsonObject metadata, String annotation) {
        return 2 * measure(metadata, annotation) <= MAX_BYTES;
    }

    private long measure(JsonObject metadata, String annotation) {
        long size = (long) bytes(annotation) + bytes(encode());
        for (var entry : Json.object(metadata, "annotations").entrySet()) {
            if (!entry.getKey().equals(annotation)) {
                size += bytes(entry.getKey()) + bytes(text(entry.getValue()));
            }
        }
        return size;
    }

    private String encode() {
        var all = new JsonObject();
        bodies.forEach(all::add);
        return all.toString();
    }

    private static String text(JsonElement value) {
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
