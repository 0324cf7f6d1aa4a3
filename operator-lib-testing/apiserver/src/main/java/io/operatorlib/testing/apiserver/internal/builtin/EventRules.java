package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.schema.Checks;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Validates Events. Those with an event time follow the rules of the newer API in both groups; {@code events.k8s.io} is
 * stricter still. Errors name the fields as the core group does.
 */
final class EventRules {
    /** Bytes. */
    private static final int LONGEST_WORD = 128;

    /** Bytes. */
    private static final int LONGEST_NOTE = 1024;

    private static final List<String> IMMUTABLE =
            List.of("regarding", "reason", "note", "type", "eventTime", "action", "related", "reportingInstance");

    private EventRules() {}

    static void create(Checks checks, JsonObject event) {
        both(checks, event);
        if (!strict(event)) {
            return;
        }
        series(checks, event);
        if (Json.text(event, "eventTime").isEmpty()) {
            checks.required(Path.of("eventTime"), "");
        }
        String type = Json.text(event, "type");
        if (!type.equals("Normal") && !type.equals("Warning")) {
            checks.invalid(Path.of("type"), "", "has invalid value: " + type);
        }
        for (String field : List.of("firstTimestamp", "lastTimestamp", "count", "source")) {
            String served = "deprecated" + Character.toUpperCase(field.charAt(0)) + field.substring(1);
            if (event.has(served) && !event.get(served).toString().matches("0|\\{\\}|null")) {
                checks.invalid(Path.of(field), "", "needs to be unset");
            }
        }
    }

    static void update(Checks checks, JsonObject event, JsonObject old) {
        both(checks, event);
        if (!strict(event)) {
            return;
        }
        if (!Json.object(event, "series").equals(Json.object(old, "series"))) {
            series(checks, event);
        }
        for (String field : IMMUTABLE) {
            if (event.has(field) ? !event.get(field).equals(old.get(field)) : old.has(field)) {
                checks.invalid(Path.of(stored(field)), event.get(field), "field is immutable");
            }
        }
    }

    private static boolean strict(JsonObject event) {
        return Json.text(event, "apiVersion").equals("events.k8s.io/v1");
    }

    private static String stored(String field) {
        return switch (field) {
            case "regarding" -> "involvedObject";
            case "note" -> "message";
            default -> field;
        };
    }

    private static void both(Checks checks, JsonObject event) {
        String about = Json.text(event, event.has("regarding") ? "regarding" : "involvedObject", "namespace");
        String own = Json.text(event, "metadata", "namespace");
        boolean timed = !Json.text(event, "eventTime").isEmpty();
        boolean elsewhere = about.isEmpty()
                ? !own.equals("default") && !(timed && own.equals("kube-system"))
                : !timed && !about.equals(own);
        if (elsewhere) {
            checks.invalid(Path.of("involvedObject").child("namespace"), about, "does not match event.namespace");
        }
        if (!timed) {
            return;
        }
        String reporter = strict(event) ? "reportingController" : "reportingComponent";
        checks.present(event, reporter, Path.ROOT);
        checks.invalid(Path.of(reporter), Json.text(event, reporter), Names.qualified(Json.text(event, reporter)));
        for (String field : List.of("reportingInstance", "action", "reason")) {
            checks.present(event, field, Path.ROOT);
            longest(checks, field, Json.text(event, field), LONGEST_WORD);
        }
        longest(checks, "message", Json.text(event, strict(event) ? "note" : "message"), LONGEST_NOTE);
    }

    private static void longest(Checks checks, String field, String text, int most) {
        if (text.getBytes(StandardCharsets.UTF_8).length > most) {
            checks.invalid(Path.of(field), "", "can have at most " + most + " characters");
        }
    }

    private static void series(Checks checks, JsonObject event) {
        if (!event.has("series")) {
            return;
        }
        JsonObject series = Json.object(event, "series");
        if (Json.number(0, series, "count") < 2) {
            checks.invalid(Path.of("series.count"), "", "should be at least 2");
        }
        if (Json.text(series, "lastObservedTime").isEmpty()) {
            checks.required(Path.of("series.lastObservedTime"), "");
        }
    }
}
