package io.operatorlib.internal.engine.events;

import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Texts;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** An Event as JSON, for either of the two APIs that serve Events. Pure functions. */
final class EventDocument {
    /** Only this API accepts {@code lastTimestamp}, by which kubectl sorts Events. */
    static final KindRef CORE = new KindRef("", "v1", "Event", "events", true);

    /** The API that every installed role allows. */
    static final KindRef NEWER = new KindRef("events.k8s.io", "v1", "Event", "events", true);

    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT);

    /** The API's limit for an Event's note, in bytes. */
    private static final int LONGEST_NOTE = 1024;

    /** The API's limit for a reason, in bytes. */
    private static final int LONGEST_REASON = 128;

    /** The API's limit for the name of a controller that reports an Event: a qualified name, as for a label. */
    private static final int LONGEST_REPORTER = 63;

    /** Leaves room for the digest: a name may have 253 characters. */
    private static final int LONGEST_PREFIX = 200;

    private EventDocument() {}

    private static String time(Instant instant) {
        return MICRO_TIME.format(instant.atOffset(ZoneOffset.UTC));
    }

    /**
     * A name derived from the resource and the content of the Event, so that the same Event always has the same name.
     */
    static String name(Meta about, Plan.Note note) {
        String content = about.uid() + "\n" + note.warning() + "\n" + note.reason() + "\n" + note.message();
        String digest = Hashing.sha256()
                .hashString(content, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 16);
        // names of some kinds have characters that the name of an Event cannot have, such as system:node
        String name = about.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.-]", "-");
        return trimName(name, LONGEST_PREFIX) + "." + digest;
    }

    static JsonObject of(
            KindRef api, ResourceKey name, Kind<?, ?> kind, Meta about, Plan.Note note, String reporter, Instant now) {
        var meta = new JsonObject();
        meta.addProperty("name", name.name());
        meta.addProperty("namespace", name.namespace());
        var regarding = new JsonObject();
        regarding.addProperty("apiVersion", kind.apiVersion());
        regarding.addProperty("kind", kind.kind());
        if (!about.namespace().isEmpty()) {
            regarding.addProperty("namespace", about.namespace());
        }
        regarding.addProperty("name", about.name());
        regarding.addProperty("uid", about.uid());
        boolean core = api.equals(CORE);
        var event = new JsonObject();
        event.add("metadata", meta);
        event.addProperty("eventTime", time(now));
        event.addProperty(core ? "reportingComponent" : "reportingController", reporter);
        event.addProperty("reportingInstance", reporter);
        event.addProperty("action", "Reconcile");
        event.addProperty("type", note.warning() ? "Warning" : "Normal");
        event.addProperty("reason", reason(note.reason()));
        event.addProperty(core ? "message" : "note", Texts.shortened(note.message(), LONGEST_NOTE));
        event.add(core ? "involvedObject" : "regarding", regarding);
        if (core) {
            addLastOccurrence(event, 1, now);
            event.add("firstTimestamp", event.get("lastTimestamp"));
        }
        return event;
    }

    /** The merge patch for an Event that has occurred again. */
    static JsonObject repetition(KindRef api, int count, Instant now) {
        var series = new JsonObject();
        series.addProperty("count", count);
        series.addProperty("lastObservedTime", time(now));
        var patch = new JsonObject();
        patch.add("series", series);
        if (api.equals(CORE)) {
            addLastOccurrence(patch, count, now);
        }
        return patch;
    }

    private static void addLastOccurrence(JsonObject event, int count, Instant now) {
        event.addProperty("count", count);
        event.addProperty("lastTimestamp", now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private static String reason(String text) {
        return text.isBlank() ? "Reconciled" : Texts.shortened(text, LONGEST_REASON);
    }

    /** The name of an operator in the form that the API demands for the reporter of an Event. */
    static String reporter(String operator) {
        String name = trimName(operator.replaceAll("[^A-Za-z0-9_.-]", "-"), LONGEST_REPORTER);
        return name.isEmpty() ? "operator" : name;
    }

    /** The beginning of a name, without dots and dashes at its ends. */
    private static String trimName(String name, int longest) {
        String beginning = name.replaceAll("^[_.-]+", "");
        return beginning.substring(0, Math.min(beginning.length(), longest)).replaceAll("[_.-]+$", "");
    }
}
