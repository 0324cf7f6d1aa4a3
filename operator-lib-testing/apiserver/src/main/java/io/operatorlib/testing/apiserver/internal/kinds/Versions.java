package io.operatorlib.testing.apiserver.internal.kinds;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.Meta;
import java.util.List;

/** Converts objects between their served and their stored form. */
public final class Versions {
    private static final String EVENTS_GROUP = "events.k8s.io";

    private Versions() {}

    /** The resource under which objects are stored. Both kinds of Event share one. */
    public static String stored(ServedKind kind) {
        return kind.group().equals(EVENTS_GROUP) ? kind.plural() : kind.resource();
    }

    /** The key of an object within its resource. */
    public static String key(ServedKind kind, String namespace, String name) {
        return kind.namespaced() ? namespace + "/" + name : name;
    }

    /** Converts a stored object to its served form, by the current schema. */
    public static JsonObject served(ServedKind kind, JsonObject stored) {
        if (kind.group().equals(EVENTS_GROUP)) {
            return newEvent(stored);
        }
        if (Autoscalers.older(kind)) {
            return ordered(kind.apiVersion(), kind.kind(), Autoscalers.served(stored));
        }
        if (!kind.custom()) {
            return stored;
        }
        return served(kind, List.of(stored)).get(0);
    }

    /** Converts objects of a custom kind in one call. */
    public static List<JsonObject> served(ServedKind kind, List<JsonObject> stored) {
        return kind.versions().convert(kind.apiVersion(), kind.kind(), stored).stream()
                .map(kind.rules()::read)
                .toList();
    }

    /** Converts an object to its stored form, with {@code apiVersion}, {@code kind} and {@code metadata} first. */
    public static JsonObject toStore(ServedKind kind, JsonObject served) {
        if (kind.group().equals(EVENTS_GROUP)) {
            return oldEvent(served);
        }
        if (Autoscalers.older(kind)) {
            return ordered(Autoscalers.STORED, kind.kind(), Autoscalers.stored(served));
        }
        if (!kind.custom()) {
            return ordered(kind.apiVersion(), kind.kind(), served);
        }
        String version = kind.group() + "/" + kind.storageVersion();
        return ordered(version, kind.kind(), kind.versions().convertForStorage(version, kind.kind(), served));
    }

    private static JsonObject ordered(String apiVersion, String kind, JsonObject object) {
        var ordered = new JsonObject();
        ordered.addProperty("apiVersion", apiVersion);
        ordered.addProperty("kind", kind);
        ordered.add("metadata", Meta.of(object));
        object.asMap().forEach((name, value) -> {
            if (!ordered.has(name)) {
                ordered.add(name, value);
            }
        });
        return ordered;
    }

    private static final String[][] EVENT_FIELDS = {
        {"involvedObject", "regarding"},
        {"message", "note"},
        {"reportingComponent", "reportingController"},
        {"count", "deprecatedCount"},
        {"firstTimestamp", "deprecatedFirstTimestamp"},
        {"lastTimestamp", "deprecatedLastTimestamp"},
        {"source", "deprecatedSource"},
    };

    private static JsonObject newEvent(JsonObject stored) {
        return ordered(EVENTS_GROUP + "/v1", "Event", renamed(stored, 0, 1));
    }

    private static JsonObject oldEvent(JsonObject served) {
        return ordered("v1", "Event", renamed(served, 1, 0));
    }

    private static JsonObject renamed(JsonObject event, int from, int to) {
        var renamed = new JsonObject();
        event.asMap().forEach((name, value) -> {
            if (!name.equals("apiVersion")) {
                renamed.add(rename(name, from, to), value);
            }
        });
        return renamed;
    }

    private static String rename(String name, int from, int to) {
        for (String[] pair : EVENT_FIELDS) {
            if (pair[from].equals(name)) {
                return pair[to];
            }
        }
        return name;
    }

    /** The text of a list item; items of built-in kinds do not repeat kind and version. */
    public static String item(ServedKind kind, String text) {
        if (kind.custom()) {
            return text;
        }
        int prefix = "{\"apiVersion\":\"\",\"kind\":\"\",".length()
                + kind.apiVersion().length()
                + kind.kind().length();
        return "{" + text.substring(prefix);
    }
}
