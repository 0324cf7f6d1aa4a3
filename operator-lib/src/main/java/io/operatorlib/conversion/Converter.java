package io.operatorlib.conversion;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Converts objects of one kind between its versions.
 *
 * <p><b>Flow.</b> spoke → hub → spoke. Each step runs the user's function and checks whether the result converts back
 * to the original. If it does not, the original is preserved in an annotation, a large one as a {@link PartialBody}. If an
 * object has preserved data, {@link Merge} applies the later changes to that data.
 *
 * <p><b>Guarantees.</b> A round trip through another version without a change returns the original body. In the
 * metadata, only the annotation with the preserved data changes. The result depends only on the object.
 *
 * <p><b>Limits.</b> Preserved data survives only if clients keep the annotation, as patches and read-modify-write do. A
 * client that replaces an object by one without the annotation deletes the preserved data.
 */
final class Converter {
    private static final Set<String> NOT_BODY = Set.of("apiVersion", "kind", "metadata");

    private final Kind<?, ?> hub;
    private final SchemaNode hubSchema;
    private final List<Spoke> spokes;
    private final String annotation;

    Converter(Kind<?, ?> hub, SchemaNode hubSchema, List<Spoke> spokes, String annotation) {
        this.hub = hub;
        this.hubSchema = hubSchema;
        this.spokes = spokes;
        this.annotation = annotation;
    }

    /** An object without kind and metadata, and its preserved data. */
    private record State(JsonObject body, PreservedData preserved) {}

    /**
     * Converts an object to another version.
     *
     * @param apiVersion group and version
     */
    JsonObject convert(JsonObject object, String apiVersion) {
        String from = Json.text(object, "apiVersion");
        if (!Json.text(object, "kind").equals(hub.kind())) {
            throw new ConversionException(
                    "kind", "must be " + hub.kind() + ", is \"" + Json.text(object, "kind") + "\"");
        }
        Optional<Spoke> source = spoke(from, "apiVersion");
        Optional<Spoke> target = spoke(apiVersion, "desiredAPIVersion");
        if (from.equals(apiVersion)) {
            return object;
        }
        var state = new State(body(object), PreservedData.read(object, annotation));
        if (source.isPresent()) {
            state = toHub(source.get(), state);
        }
        if (target.isPresent()) {
            state = fromHub(target.get(), state, Json.object(object, "metadata"));
        }
        return object(object, apiVersion, state);
    }

    /** The spoke of that version; empty for the hub. */
    private Optional<Spoke> spoke(String apiVersion, String field) {
        if (apiVersion.equals(hub.apiVersion())) {
            return Optional.empty();
        }
        return Optional.of(spokes.stream()
                .filter(spoke -> spoke.kind().apiVersion().equals(apiVersion))
                .findFirst()
                .orElseThrow(() -> new ConversionException(
                        field, "there is no version \"" + apiVersion + "\" of " + hub.kind() + " here")));
    }

    private static JsonObject body(JsonObject object) {
        var body = new JsonObject();
        object.entrySet().stream()
                .filter(member -> !NOT_BODY.contains(member.getKey()))
                .forEach(member -> body.add(member.getKey(), member.getValue()));
        return body;
    }

    private JsonObject object(JsonObject original, String apiVersion, State state) {
        JsonObject metadata = Json.object(original, "metadata").deepCopy();
        state.preserved().write(metadata, annotation);
        var object = new JsonObject();
        object.addProperty("apiVersion", apiVersion);
        object.addProperty("kind", hub.kind());
        object.add("metadata", metadata);
        state.body().entrySet().forEach(member -> object.add(member.getKey(), member.getValue()));
        return object;
    }

    private State toHub(Spoke spoke, State written) {
        JsonObject plain = spoke.toHub().apply(written.body());
        PreservedData others = written.preserved().without(hub.version());
        JsonObject base = written.preserved().bodies().get(hub.version());
        ListPatches lists = written.preserved().lists(hub.version());
        JsonObject whole = plain;
        if (base != null) {
            try {
                JsonObject shown = shown(spoke, base, others);
                if (Json.equal(shown, written.body())) {
                    return new State(lists.restore(hubSchema, base), others);
                }
                whole = lists.restore(
                        hubSchema, Merge.objects(hubSchema, base, spoke.toHub().apply(shown), plain));
            } catch (ConversionException e) {
                whole = plain; // the preserved data does not convert: another client wrote the annotation
            }
        }
        return new State(whole, preserveIfLossy(spoke, whole, written.body(), others));
    }

    /** Preserves the written body, unless the hub's body converts back to it. */
    private static PreservedData preserveIfLossy(
            Spoke spoke, JsonObject whole, JsonObject written, PreservedData others) {
        return convertsBack(spoke, whole, written)
                ? others.without(spoke.version())
                : others.with(spoke.version(), PartialBody.reduce(spoke.schema(), written, spoke::roundTrip));
    }

    private static boolean convertsBack(Spoke spoke, JsonObject whole, JsonObject written) {
        try {
            return Json.equal(spoke.fromHub().apply(whole), written);
        } catch (ConversionException e) {
            return false;
        }
    }

    private State fromHub(Spoke spoke, State stored, JsonObject metadata) {
        // a hub object has a preserved body of the hub only from a copied annotation, and that body is outdated
        var whole = new State(stored.body(), stored.preserved().without(hub.version()));
        JsonObject shown = shown(spoke, whole.body(), whole.preserved());
        PreservedData others = whole.preserved().without(spoke.version());
        return new State(shown, roundTrips(spoke, whole, shown, others) ? others : preserveHub(spoke, whole, metadata));
    }

    /**
     * Release 0.2.0 cannot read {@link ListPatches}. So they are used only where it would refuse the object, and only for the
     * hub's body, which the API server sends to clients and does not store.
     */
    private PreservedData preserveHub(Spoke spoke, State whole, JsonObject metadata) {
        PreservedData others = whole.preserved();
        UnaryOperator<JsonObject> roundTrip = body -> spoke.toHub().apply(shown(spoke, body, others));
        PreservedData all = others.with(hub.version(), PartialBody.reduce(hubSchema, whole.body(), roundTrip));
        if (all.fits(metadata, annotation)) {
            return all;
        }
        JsonObject rest = whole.body().deepCopy();
        ListPatches lists = ListPatches.extract(hubSchema, rest, roundTrip.apply(whole.body()));
        return others.with(hub.version(), PartialBody.reduce(hubSchema, rest, roundTrip))
                .withLists(hub.version(), lists);
    }

    private static boolean roundTrips(Spoke spoke, State whole, JsonObject shown, PreservedData others) {
        try {
            JsonObject back = spoke.toHub().apply(shown);
            return Json.equal(back, whole.body())
                    && preserveIfLossy(spoke, back, shown, others).same(whole.preserved());
        } catch (ConversionException e) {
            return false;
        }
    }

    /** The body that a client of a spoke sees: the hub's content, merged into what was last written in that version. */
    private JsonObject shown(Spoke spoke, JsonObject whole, PreservedData preserved) {
        JsonObject plain = spoke.fromHub().apply(whole);
        JsonObject lastWritten = preserved.bodies().get(spoke.version());
        if (lastWritten == null) {
            return plain;
        }
        try {
            JsonObject merged = Merge.objects(spoke.schema(), lastWritten, spoke.roundTrip(lastWritten), plain);
            return preserved.lists(spoke.version()).restore(spoke.schema(), merged); // of a release with this hub
        } catch (ConversionException e) {
            return plain; // the preserved data does not convert: another client wrote the annotation
        }
    }
}
