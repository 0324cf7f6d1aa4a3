package io.operatorlib.testing.apiserver.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code metadata}, and changes it in a copy of the object. */
public final class Meta {
    private Meta() {}

    public static JsonObject of(JsonObject object) {
        return Json.object(object, "metadata");
    }

    public static String name(JsonObject object) {
        return Json.text(of(object), "name");
    }

    public static String namespace(JsonObject object) {
        return Json.text(of(object), "namespace");
    }

    public static String uid(JsonObject object) {
        return Json.text(of(object), "uid");
    }

    public static String resourceVersion(JsonObject object) {
        return Json.text(of(object), "resourceVersion");
    }

    public static List<String> finalizers(JsonObject object) {
        return JsonValues.strings(of(object), "finalizers");
    }

    public static boolean terminating(JsonObject object) {
        return of(object).get("deletionTimestamp") instanceof JsonPrimitive;
    }

    public static long generation(JsonObject object) {
        Long generation = JsonValues.integer(of(object), "generation");
        return generation == null ? 0 : generation;
    }

    public static JsonObject with(JsonObject object, String name, @Nullable JsonElement value) {
        return JsonValues.with(object, "metadata", JsonValues.with(of(object), name, value));
    }

    public static JsonObject with(JsonObject object, String name, String value) {
        return with(object, name, new JsonPrimitive(value));
    }

    public static JsonObject with(JsonObject object, String name, long value) {
        return with(object, name, new JsonPrimitive(value));
    }

    /** Copies metadata that an update cannot change from the old object. */
    public static JsonObject kept(JsonObject wanted, JsonObject before) {
        JsonObject meta = JsonValues.shallow(Meta.of(wanted));
        JsonObject old = Meta.of(before);
        keep(meta, old, "uid", true);
        put(meta, "creationTimestamp", old.get("creationTimestamp"));
        keep(meta, old, "deletionTimestamp", false);
        keep(meta, old, "deletionGracePeriodSeconds", false);
        meta.remove("resourceVersion");
        meta.remove("selfLink");
        put(meta, "generation", old.get("generation"));
        if (!meta.has("name")) {
            put(meta, "name", old.get("name"));
        }
        if (!meta.has("namespace")) {
            put(meta, "namespace", old.get("namespace"));
        }
        return JsonValues.with(wanted, "metadata", meta);
    }

    private static void keep(JsonObject meta, JsonObject old, String name, boolean always) {
        boolean absent = meta.get(name) == null || meta.get(name).isJsonNull();
        if (absent && (always || old.has(name))) {
            put(meta, name, old.get(name));
        }
    }

    private static void put(JsonObject meta, String name, @Nullable JsonElement value) {
        if (value == null) {
            meta.remove(name);
        } else {
            meta.add(name, value);
        }
    }
}
