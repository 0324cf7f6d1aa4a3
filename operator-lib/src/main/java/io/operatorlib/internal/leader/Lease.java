package io.operatorlib.internal.leader;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.cache.ResourceVersions;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;

/**
 * A Lease as it was read, or as it will be written. Fields that are not named here are preserved.
 *
 * @param object the whole object as JSON; without a resource version if the Lease has to be created
 */
public record Lease(JsonObject object) {
    // the API's MicroTime
    private static final DateTimeFormatter MICRO =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** The lease duration of a released Lease, by convention, for clients that do not treat an empty holder as none. */
    private static final Duration RELEASED = Duration.ofSeconds(1);

    /** The identity of the holder; empty if there is none. */
    public String holder() {
        return Json.text(object, "spec", "holderIdentity");
    }

    /** How long the Lease is valid after its last change; zero if it has no duration. */
    public Duration duration() {
        return Duration.ofSeconds(Math.max(0, Json.number(0, object, "spec", "leaseDurationSeconds")));
    }

    /** How often the Lease has been acquired. */
    public long term() {
        return Math.max(0, Json.number(0, object, "spec", "leaseTransitions"));
    }

    /** Tells whether the Lease is held. A Lease without a holder or without a duration is not. */
    public boolean held() {
        return !holder().isEmpty() && !duration().isZero();
    }

    /** The time of the last renewal by the holder's clock, on which no decision depends. */
    Instant renewed() {
        try {
            return OffsetDateTime.parse(Json.text(object, "spec", "renewTime")).toInstant();
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    /** Tells whether the spec of the other Lease is the same. */
    boolean sameSpec(Lease other) {
        return Json.equal(Json.object(object, "spec"), Json.object(other.object, "spec"));
    }

    /** This Lease, acquired by a new holder. */
    Lease acquired(String holder, Duration duration, long term, Instant now) {
        JsonObject spec = spec(holder, duration, now);
        spec.addProperty("leaseTransitions", term);
        spec.add("acquireTime", spec.get("renewTime"));
        return with(spec);
    }

    /** This Lease, renewed by its holder. It always differs from the last version, even if the clock has gone back. */
    Lease renewed(String holder, Duration duration, Instant now) {
        Instant next = renewed().plus(1, ChronoUnit.MICROS);
        return with(spec(holder, duration, now.isAfter(next) ? now : next));
    }

    /** This Lease without a holder. */
    Lease released(Instant now) {
        return with(spec("", RELEASED, now));
    }

    /** This Lease, to be created again. */
    Lease fresh() {
        JsonObject meta = new JsonObject();
        meta.add("name", new JsonPrimitive(Json.text(object, "metadata", "name")));
        meta.add("namespace", new JsonPrimitive(Json.text(object, "metadata", "namespace")));
        return new Lease(Json.with(object, "metadata", meta));
    }

    private JsonObject spec(String holder, Duration duration, Instant now) {
        JsonObject spec = Json.object(object, "spec").deepCopy();
        spec.addProperty("holderIdentity", holder);
        spec.addProperty("leaseDurationSeconds", duration.toSeconds());
        spec.addProperty("renewTime", MICRO.format(now));
        return spec;
    }

    private Lease with(JsonObject spec) {
        return new Lease(Json.with(object, "spec", spec));
    }

    /** Tells whether the Lease exists in the API server, so that it is replaced and not created. */
    boolean stored() {
        return !Json.resourceVersion(object).isEmpty();
    }

    /** Tells whether this version is known to be older than the other one. */
    boolean olderThan(Lease other) {
        return ResourceVersions.older(Json.resourceVersion(object), Json.resourceVersion(other.object));
    }

    @Override
    public String toString() {
        return holder() + " term=" + term() + " duration=" + duration() + " version=" + Json.resourceVersion(object);
    }

    /** A Lease that does not exist yet. */
    static Lease none(String namespace, String name) {
        var meta = new JsonObject();
        meta.addProperty("name", name);
        meta.addProperty("namespace", namespace);
        var object = new JsonObject();
        object.add("metadata", meta);
        object.add("spec", new JsonObject());
        return new Lease(object);
    }
}
