package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.secrets.GuessableValues;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Builds the documents that create a generated Secret and keep it up to date, and reads what they record on it. */
final class SecretDocument {
    /** The keys of the random values. They stay protected when no plan generates them any more. */
    private static final String KEYS = FieldTakeover.GENERATED_KEYS;
    /** The entries that came from templates, such as {@code labels/app}. It tells which entries a later template has dropped. */
    private static final String TEMPLATE = "operatorlib.io/template-keys";

    private static final List<String> MAPS = List.of("labels", "annotations", "data");

    private SecretDocument() {}

    /** The keys that a Secret records as generated. The library never applies that record, so an applied one is a copy. */
    static Set<String> generatedKeys(JsonObject secret) {
        boolean copied = ManagedFields.entries(secret).stream()
                .anyMatch(entry -> Json.text(entry, "operation").equals("Apply")
                        && Json.at(ManagedFields.fields(entry), "f:metadata", "f:annotations", "f:" + KEYS) != null);
        return split(copied ? "" : Json.text(secret, "metadata", "annotations", KEYS));
    }

    /** Tells whether a Secret has generated values under these keys, and not a user's. */
    static boolean hasRandomValues(JsonObject secret, List<String> keys) {
        var annotations = Map.of(KEYS, Json.text(secret, "metadata", "annotations", KEYS));
        return keys.stream()
                .allMatch(key -> GuessableValues.isGenerated(
                        annotations, key, Base64.getDecoder().decode(Json.text(secret, "data", key))));
    }

    /** The words of a list with commas, in a set that the caller may change. */
    static Set<String> split(String words) {
        var all = new TreeSet<>(List.of(words.split(",", -1)));
        all.remove("");
        return all;
    }

    /** A copy of a Secret with the labels, annotations and fixed values that it is to get from its template. */
    static JsonObject update(JsonObject live, JsonObject template) {
        JsonObject goal = live.deepCopy();
        Set<String> before = recordedEntries(live);

        for (String map : MAPS) {
            JsonObject wanted = read(template, map);
            for (String key : wanted.keySet()) {
                put(goal, map, key, Json.text(wanted, key));
            }
            read(goal, map).keySet().removeIf(key -> before.contains(map + "/" + key) && !wanted.has(key));
        }
        return goal;
    }

    /** Tells whether a Secret has all labels, annotations and fixed values of its template. */
    static boolean matches(JsonObject secret, JsonObject template) {
        return MAPS.stream().allMatch(map -> matches(secret, template, map));
    }

    private static boolean matches(JsonObject secret, JsonObject template, String map) {
        return read(template, map).entrySet().stream()
                .allMatch(entry -> entry.getValue().equals(read(secret, map).get(entry.getKey())));
    }

    /** Records on a Secret which of its entries are generated, and which are the template's. */
    static void mark(JsonObject secret, JsonObject template, Set<String> generated) {
        Set<String> entries = new TreeSet<>();
        MAPS.forEach(map -> read(template, map).keySet().forEach(key -> entries.add(map + "/" + key)));
        put(secret, "annotations", KEYS, String.join(",", generated));
        if (entries.isEmpty()) {
            read(secret, "annotations").remove(TEMPLATE);
        } else {
            put(secret, "annotations", TEMPLATE, String.join(",", entries));
        }
    }

    private static Set<String> recordedEntries(JsonObject secret) {
        return split(Json.text(secret, "metadata", "annotations", TEMPLATE));
    }

    /** Adds the owner references of the template, and corrects the version of those that exist. */
    static void addOwners(JsonObject secret, JsonObject template) {
        var all = new JsonArray();
        Json.objects(secret, "metadata", "ownerReferences").forEach(all::add);
        for (JsonObject wanted : Owners.references(template)) {
            Owners.references(secret).stream()
                    .filter(present -> Json.text(present, "uid").equals(Json.text(wanted, "uid")))
                    .findFirst()
                    .ifPresentOrElse(
                            present -> present.addProperty("apiVersion", Json.text(wanted, "apiVersion")),
                            () -> all.add(wanted));
        }
        setOwners(secret, all);
    }

    static void removeOwner(JsonObject secret, String uid) {
        var others = new JsonArray();
        Json.objects(secret, "metadata", "ownerReferences").stream()
                .filter(owner -> !Json.text(owner, "uid").equals(uid))
                .forEach(others::add);
        setOwners(secret, others);
    }

    private static void setOwners(JsonObject secret, JsonArray owners) {
        if (owners.isEmpty()) {
            Json.object(secret, "metadata").remove("ownerReferences");
        } else {
            Json.object(secret, "metadata").add("ownerReferences", owners);
        }
    }

    /** Sets an entry of {@code labels}, {@code annotations} or {@code data}. */
    static void put(JsonObject secret, String map, String key, String value) {
        JsonObject entries = read(secret, map);
        entries.addProperty(key, value);
        parent(secret, map).add(map, entries);
    }

    private static JsonObject read(JsonObject secret, String map) {
        return Json.object(parent(secret, map), map);
    }

    private static JsonObject parent(JsonObject secret, String map) {
        return map.equals("data") ? secret : Json.object(secret, "metadata");
    }
}
