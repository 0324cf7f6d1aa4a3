package io.operatorlib.conversion;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Converts objects of one kind between its versions.
 *
 * <p><b>Flow.</b> spoke → hub → spoke. Each step runs the user's function and checks whether the result converts back
 * to the original. If it does not, the original is preserved in an annotation, a large one as a {@link PartialBody}. If an
 * object has preserved data, {@link Merge} applies the later changes to that data. If an earlier release has preserved a value
 * that today's functions convert, the value moves to the hub.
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
        JsonObject metadata = Json.object(object, "metadata");
        JsonObject body = body(object);
        // a function would take the default status for a report of the operator
        boolean unreported = Codec.isDefaultStatus(body.get("status"));
        if (unreported) {
            body.remove("status");
        }
        var state = new State(body, PreservedData.read(object, annotation));
        if (source.isPresent()) {
            state = toHub(source.get(), state, metadata);
        }
        if (target.isPresent()) {
            state = fromHub(target.get(), state, metadata);
        }
        if (unreported) {
            SchemaNode schema = target.map(Spoke::schema).orElse(hubSchema);
            state = new State(StandardStatus.carryOver(object, state.body(), schema), state.preserved());
        }
        return object(object, apiVersion, state);
    }

    boolean isIncomplete(JsonObject object) {
        SchemaNode schema = spoke(Json.text(object, "apiVersion"), "apiVersion")
                .map(Spoke::schema)
                .orElse(hubSchema);
        return Placeholders.lacks(Json.object(object, "spec"), schema.member("spec"));
    }

    /** Brings the preserved data of an object in the hub's version up to date with today's functions. */
    JsonObject refresh(JsonObject object) {
        if (spoke(Json.text(object, "apiVersion"), "apiVersion").isPresent()) {
            throw new ConversionException("apiVersion", "must be " + hub.apiVersion());
        }
        JsonObject refreshed = refreshOnce(object);
        // with functions that are not pure, no result would ever be up to date
        return Json.equal(refreshed, object) || Json.equal(refreshOnce(refreshed), refreshed) ? refreshed : object;
    }

    private JsonObject refreshOnce(JsonObject object) {
        var stored = new State(body(object), PreservedData.read(object, annotation));
        State moved = moveToHub(spokes, stored, Json.object(object, "metadata"));
        PreservedData preserved = moved.preserved();
        for (Spoke spoke : spokes) {
            if (needsRecord(spoke, preserved)) {
                preserved = preserved.withRoundTrip(spoke.version(), hub.version(), throughHub(spoke));
            }
        }
        return preserved.same(stored.preserved())
                ? object
                : object(object, hub.apiVersion(), new State(moved.body(), preserved));
    }

    /** Release 0.2.0 recorded no round trips. One is worth a write only if the annotation has a part of the spec. */
    private boolean needsRecord(Spoke spoke, PreservedData preserved) {
        JsonObject body = preserved.bodies().get(spoke.version());
        return body != null
                && !preserved.via(spoke.version()).equals(hub.version())
                && throughHub(spoke)
                        .tryOn(body)
                        .filter(back -> !Json.equal(body.get("spec"), back.get("spec")))
                        .isPresent();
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

    private RoundTrip throughHub(Spoke spoke) {
        return new RoundTrip(spoke.schema(), hubSchema, spoke.toHub(), spoke.fromHub());
    }

    private RoundTrip throughSpoke(Spoke spoke, PreservedData others) {
        return new RoundTrip(hubSchema, spoke.schema(), body -> shown(spoke, body, others), spoke.toHub());
    }

    private State toHub(Spoke spoke, State written, JsonObject metadata) {
        JsonObject plain = spoke.toHub().apply(written.body());
        PreservedData preserved = written.preserved();
        PreservedData others = preserved.without(hub.version());
        JsonObject base = preserved.bodies().get(hub.version());
        ListPatches lists = preserved.lists(hub.version());
        JsonObject whole = plain;
        if (base != null) {
            // an annotation that was copied from another version does not tell what this client saw
            var recorded = preserved.via(hub.version()).equals(spoke.version()) ? preserved : others;
            if (Json.equal(plain, recorded.roundTrip(hub.version()).orElse(plain))
                    && isUnchanged(spoke, base, others, written.body())) {
                return new State(lists.restore(hubSchema, base), others);
            }
            whole = merge(throughSpoke(spoke, others), base, recorded, hub.version(), plain)
                    .map(merged -> lists.restore(hubSchema, merged))
                    .orElse(plain);
            // a client with types of its own drops the standard fields, which is no reason to preserve its body
            JsonObject completed =
                    StandardStatus.carryOver(StandardStatus.findHidden(whole, plain), written.body(), spoke.schema());
            if (!Json.equal(completed, written.body()) && convertsBack(spoke, whole, completed)) {
                return new State(whole, others.without(spoke.version()));
            }
        }
        return new State(whole, preserveIfLossy(spoke, whole, written.body(), others, metadata));
    }

    private boolean isUnchanged(Spoke spoke, JsonObject base, PreservedData others, JsonObject written) {
        try {
            return Json.equal(shown(spoke, base, others), written);
        } catch (ConversionException _) {
            return false;
        }
    }

    /** Empty if the preserved body has no recorded round trip and does not convert: another client wrote the annotation. */
    private static Optional<JsonObject> merge(
            RoundTrip trip, JsonObject base, PreservedData records, String version, JsonObject current) {
        return records.roundTrip(version)
                .map(recorded -> trip.merge(base, recorded, current))
                .or(() -> trip.tryOn(base).map(back -> Merge.objects(trip.schema(), base, back, current)));
    }

    /** Preserves the written body, unless the hub's body converts back to it. */
    private PreservedData preserveIfLossy(
            Spoke spoke, JsonObject whole, JsonObject written, PreservedData others, JsonObject metadata) {
        return convertsBack(spoke, whole, written)
                ? others.without(spoke.version())
                : preserve(spoke.version(), written, throughHub(spoke), others, metadata)
                        .withRoundTrip(spoke.version(), hub.version(), throughHub(spoke));
    }

    /** A body stays whole while there is ample room, because release 0.2.0 reads that correctly with any functions. */
    private PreservedData preserve(
            String version, JsonObject body, RoundTrip trip, PreservedData others, JsonObject metadata) {
        PreservedData all = others.with(version, body);
        return all.fitsTwice(metadata, annotation)
                ? all
                : others.with(version, PartialBody.reduce(trip.schema(), body, trip));
    }

    private static boolean convertsBack(Spoke spoke, JsonObject whole, JsonObject written) {
        try {
            return Json.equal(spoke.fromHub().apply(whole), written);
        } catch (ConversionException _) {
            return false;
        }
    }

    /** Adds the preserved values that other functions than today's could not convert to the hub's body. */
    private State moveToHub(List<Spoke> from, State stored, JsonObject metadata) {
        PreservedData preserved = stored.preserved();
        var views = new LinkedHashMap<Spoke, JsonObject>();
        for (Spoke spoke : from) {
            JsonObject body = preserved.bodies().get(spoke.version());
            Optional<JsonObject> recorded = preserved.roundTrip(spoke.version());
            if (body != null && recorded.isPresent() && !throughHub(spoke).reproduces(body, recorded.get())) {
                views.put(spoke, shown(spoke, stored.body(), preserved));
            }
        }
        JsonObject whole = stored.body();
        // the second pass lets a user's value in one spoke replace a default of another
        for (boolean skipsDefaults : views.size() > 1 ? List.of(false, true) : List.of(false)) {
            for (var view : views.entrySet()) {
                Spoke spoke = view.getKey();
                UnaryOperator<JsonObject> toHub = body ->
                        spoke.toHub().apply(skipsDefaults ? spoke.schema().addDefaults(body) : body);
                JsonObject plain = spoke.fromHub().apply(stored.body());
                whole = Merge.regained(hubSchema, whole, toHub.apply(plain), toHub.apply(view.getValue()));
            }
        }
        for (var view : views.entrySet()) {
            preserved = preserveIfLossy(view.getKey(), whole, view.getValue(), preserved, metadata);
        }
        return new State(whole, preserved);
    }

    private State fromHub(Spoke spoke, State stored, JsonObject metadata) {
        // a hub object has a preserved body of the hub only from a copied annotation, and that body is outdated
        var whole = new State(stored.body(), stored.preserved().without(hub.version()));
        try {
            whole = moveToHub(List.of(spoke), whole, metadata);
        } catch (ConversionException _) {
            // the values stay in the annotation, and the client still sees them
        }
        JsonObject shown = shown(spoke, whole.body(), whole.preserved());
        PreservedData others = whole.preserved().without(spoke.version());
        return new State(
                shown,
                roundTrips(spoke, whole, shown, others, metadata) ? others : preserveHub(spoke, whole, metadata));
    }

    /**
     * Release 0.2.0 cannot read {@link ListPatches}. So they are used only where it would refuse the object, and only for the
     * hub's body, which the API server sends to clients and does not store.
     */
    private PreservedData preserveHub(Spoke spoke, State whole, JsonObject metadata) {
        PreservedData others = whole.preserved();
        RoundTrip trip = throughSpoke(spoke, others);
        PreservedData all = preserve(hub.version(), whole.body(), trip, others, metadata);
        if (!all.withoutRoundTrips().fits(metadata, annotation)) {
            JsonObject rest = whole.body().deepCopy();
            ListPatches lists = ListPatches.extract(hubSchema, rest, trip.apply(whole.body()));
            all = others.with(hub.version(), PartialBody.reduce(hubSchema, rest, trip))
                    .withLists(hub.version(), lists);
        }
        return all.withRoundTrip(hub.version(), spoke.version(), trip);
    }

    private boolean roundTrips(Spoke spoke, State whole, JsonObject shown, PreservedData others, JsonObject metadata) {
        try {
            JsonObject back = spoke.toHub().apply(shown);
            return Json.equal(back, whole.body())
                    && preserveIfLossy(spoke, back, shown, others, metadata)
                            .withoutRoundTrips()
                            .same(whole.preserved().withoutRoundTrips());
        } catch (ConversionException _) {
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
        ListPatches lists = preserved.lists(spoke.version()); // of a release with this hub
        return merge(throughHub(spoke), lastWritten, preserved, spoke.version(), plain)
                .map(merged -> lists.restore(spoke.schema(), merged))
                .orElse(plain);
    }
}
