package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaChange.Category;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The changes from one structural schema to another. A change that allows more is safe. One that allows less is
 * breaking. One that changes the meaning is risky, and so is any change of a keyword that this class does not know.
 */
final class SchemaDiff {
    private static final List<String> DOCUMENTING = List.of("description", "title", "example", "externalDocs");
    private static final List<String> JUNCTORS = List.of("allOf", "anyOf", "oneOf", "not");

    /** The keywords that this class, {@link ValueDiff} or {@link RuleDiff} compares. */
    private static final Set<String> KNOWN = known();

    private final String version;
    private final List<SchemaChange> changes;

    SchemaDiff(String version, List<SchemaChange> changes) {
        this.version = version;
        this.changes = changes;
    }

    private static Set<String> known() {
        var known = new TreeSet<>(ValueDiff.KEYWORDS);
        known.addAll(DOCUMENTING);
        known.addAll(JUNCTORS);
        known.addAll(List.of("properties", "required", "items", "additionalProperties", "default", "type", "nullable"));
        known.addAll(List.of("x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"));
        known.addAll(List.of(
                TypeLimits.PRESERVING,
                QuantitySchemas.INT_OR_STRING,
                "x-kubernetes-embedded-resource",
                RuleDiff.KEYWORD));
        return known;
    }

    private void add(Impact impact, String path, String what) {
        add(Category.OTHER, impact, path, what);
    }

    private void add(Category category, Impact impact, String path, String what) {
        changes.add(new SchemaChange(category, impact, version, path, what));
    }

    /** Adds the changes between the two schemas at a path. */
    void compare(JsonObject old, JsonObject desired, String path) {
        if (Json.equal(old, desired)) {
            return;
        }
        JsonObject now = TypeLimits.withoutNew(old, desired);
        if (!now.equals(desired)) {
            add(Impact.RISKY, path, "values are refused that the operator cannot read");
        }
        String type = type(old);
        String next = type(now);
        if (!type.equals(next)) {
            boolean wider = wider(type, next);
            add(
                    Category.TYPE_CHANGED,
                    wider ? Impact.SAFE : Impact.BREAKING,
                    path,
                    "type changed from " + type + " to " + next);
            if (!wider || next.equals("anything")) {
                return;
            }
        }
        if (holdsNothing(old) && now.has("maxProperties")) {
            // earlier releases of this library gave a sealed interface no fields, so that nothing could be stored in it
            add(Impact.RISKY, path, "fields described, where none were kept");
            return;
        }
        JsonObject values = now;
        if (type.equals("integer") && next.equals("integer or string")) {
            values = now.deepCopy();
            values.remove("pattern"); // it holds for strings only, and there were none
        }
        new ValueDiff(old, values, (impact, what) -> add(Category.VALIDATION, impact, path, what)).compare();
        nullable(old, now, path);
        new RuleDiff(old, now, (impact, what) -> add(Category.VALIDATION, impact, path, what)).compare();
        byDefault(old, now, path);
        junctors(old, now, path);
        flags(old, now, path);
        lists(old, now, path);
        for (String keyword : DOCUMENTING) {
            if (!Json.equal(old.get(keyword), now.get(keyword))) {
                add(Impact.SAFE, path, keyword + " changed");
            }
        }
        var others = new TreeSet<>(old.keySet());
        others.addAll(now.keySet());
        others.removeAll(KNOWN);
        for (String keyword : others) {
            if (!Json.equal(old.get(keyword), now.get(keyword))) {
                add(Impact.RISKY, path, keyword + " " + ValueDiff.changed(old.get(keyword), now.get(keyword)));
            }
        }
        properties(old, now, path);
        additional(old, now, path);
        items(old, now, path);
    }

    private static boolean holdsNothing(JsonObject schema) {
        return schema.has("properties")
                && Json.object(schema, "properties").isEmpty()
                && !schema.has("additionalProperties")
                && !Json.flag(schema, TypeLimits.PRESERVING);
    }

    private static String type(JsonObject schema) {
        if (Json.flag(schema, QuantitySchemas.INT_OR_STRING)) {
            return "integer or string";
        }
        String type = Json.text(schema, "type");
        return type.isEmpty() ? "anything" : type;
    }

    private static boolean wider(String type, String next) {
        return next.equals("anything")
                || (type.equals("integer") && next.equals("number"))
                || (next.equals("integer or string") && (type.equals("integer") || type.equals("string")));
    }

    /** More than validation: the API server removes a stored null, or replaces it by the default. */
    private void nullable(JsonObject old, JsonObject now, String path) {
        boolean allowed = Json.flag(now, "nullable");
        if (Json.flag(old, "nullable") != allowed) {
            add(
                    allowed ? Impact.SAFE : Impact.BREAKING,
                    path,
                    allowed ? "null is allowed" : "null is no longer allowed");
        }
    }

    private void byDefault(JsonObject old, JsonObject now, String path) {
        JsonElement before = old.get("default");
        JsonElement after = now.get("default");
        boolean ofLibrary = path.equals(".status")
                && (before == null || after == null)
                && (DefaultStatus.is(before) || DefaultStatus.is(after));
        if (!Json.equal(before, after) && !ofLibrary) {
            add(Impact.RISKY, path, "default " + ValueDiff.changed(before, after));
        }
    }

    private void junctors(JsonObject old, JsonObject now, String path) {
        for (String keyword : JUNCTORS) {
            JsonElement before = junctor(old, keyword);
            JsonElement after = junctor(now, keyword);
            if (!Json.equal(before, after)) {
                add(
                        Category.VALIDATION,
                        after == null ? Impact.SAFE : Impact.BREAKING,
                        path,
                        keyword + (before == null ? " added" : after == null ? " removed" : " changed"));
            }
        }
    }

    // ignores the anyOf that only repeats x-kubernetes-int-or-string
    private static @Nullable JsonElement junctor(JsonObject schema, String keyword) {
        return keyword.equals("anyOf") && Json.flag(schema, QuantitySchemas.INT_OR_STRING) ? null : schema.get(keyword);
    }

    /** A free-form object has two spellings: the flag on the object, and a map whose values have only that flag. */
    private static boolean keepsUnknown(JsonObject schema) {
        JsonObject values = Json.object(schema, "additionalProperties");
        return Json.flag(schema, TypeLimits.PRESERVING)
                || (Json.flag(values, TypeLimits.PRESERVING)
                        && Set.of(TypeLimits.PRESERVING, "description", "nullable")
                                .containsAll(values.keySet()));
    }

    private void flags(JsonObject old, JsonObject now, String path) {
        if (Json.flag(old, TypeLimits.PRESERVING) != Json.flag(now, TypeLimits.PRESERVING)) {
            boolean kept = keepsUnknown(now);
            add(
                    kept ? Impact.SAFE : Impact.BREAKING,
                    path,
                    kept ? "unknown fields are kept" : "unknown fields are pruned, and no longer kept");
        }
        String embedded = "x-kubernetes-embedded-resource";
        if (Json.flag(old, embedded) != Json.flag(now, embedded)) {
            add(
                    Impact.BREAKING,
                    path,
                    Json.flag(now, embedded) ? "an embedded resource now" : "no longer an embedded resource");
        }
    }

    private void lists(JsonObject old, JsonObject now, String path) {
        String was = listType(old);
        String is = listType(now);
        if (!was.equals(is)) {
            add(
                    Category.VALIDATION,
                    is.equals("atomic") ? Impact.RISKY : Impact.BREAKING,
                    path,
                    "list changed from " + was + " to " + is);
        } else if (!Json.equal(keys(old), keys(now))) {
            add(
                    Category.VALIDATION,
                    Impact.BREAKING,
                    path,
                    "keys of the list changed from " + keys(old) + " to " + keys(now));
        }
        String map = "x-kubernetes-map-type";
        if (!Json.equal(old.get(map), now.get(map))) {
            add(Impact.RISKY, path, "merge strategy changed: " + ValueDiff.changed(old.get(map), now.get(map)));
        }
    }

    private static String listType(JsonObject schema) {
        String type = Json.text(schema, "x-kubernetes-list-type");
        return type.isEmpty() ? "atomic" : type;
    }

    private static JsonArray keys(JsonObject schema) {
        return Json.array(ValueDiff.texts(Json.list(schema, "x-kubernetes-list-map-keys")));
    }

    private void properties(JsonObject old, JsonObject now, String path) {
        JsonObject before = Json.object(old, "properties");
        JsonObject after = Json.object(now, "properties");
        Set<String> required = ValueDiff.texts(Json.list(old, "required"));
        Set<String> demanded = ValueDiff.texts(Json.list(now, "required"));
        for (String name : before.keySet()) {
            if (after.has(name)) {
                compare(Json.object(before, name), Json.object(after, name), path + "." + name);
            } else if (keepsUnknown(now)) {
                add(Impact.SAFE, path + "." + name, "no longer described, but kept");
            } else {
                add(Category.FIELD_REMOVED, Impact.BREAKING, path + "." + name, "field removed");
            }
        }
        for (String name : after.keySet()) {
            if (!before.has(name)) {
                added(Json.flag(old, TypeLimits.PRESERVING), Json.object(after, name), path + "." + name);
            }
        }
        for (String name : demanded) {
            boolean defaulted = Json.object(after, name).has("default");
            if (!required.contains(name)) {
                add(
                        Category.REQUIRED,
                        defaulted ? Impact.SAFE : Impact.BREAKING,
                        path + "." + name,
                        defaulted ? "required, with a default" : "required now");
            } else if (!defaulted && Json.object(before, name).has("default")) {
                add(Category.VALIDATION, Impact.BREAKING, path + "." + name, "required, and no longer defaulted");
            }
        }
        ValueDiff.minus(required, demanded).stream()
                .filter(after::has)
                .forEach(name -> add(Impact.SAFE, path + "." + name, "no longer required"));
    }

    private void added(boolean wasFree, JsonObject schema, String path) {
        boolean narrower = wasFree && !type(schema).equals("anything");
        add(
                narrower ? Impact.BREAKING : Impact.SAFE,
                path,
                narrower ? "field described, where anything was kept" : "field added");
    }

    private void additional(JsonObject old, JsonObject now, String path) {
        JsonObject before = values(old);
        JsonObject after = values(now);
        if (before != null && after != null) {
            compare(before, after, path + "{}");
        } else if (before != null) {
            boolean kept = Json.flag(now, TypeLimits.PRESERVING);
            add(
                    kept ? Impact.SAFE : Impact.BREAKING,
                    path,
                    kept ? "values no longer described, but kept" : "additional properties are pruned");
        } else if (after != null) {
            boolean narrower =
                    Json.flag(old, TypeLimits.PRESERVING) && !type(after).equals("anything");
            add(
                    narrower ? Impact.BREAKING : Impact.SAFE,
                    path,
                    narrower ? "values described, where anything was kept" : "additional properties are kept");
        }
    }

    private static @Nullable JsonObject values(JsonObject schema) {
        JsonElement additional = Json.at(schema, "additionalProperties");
        if (additional instanceof JsonObject values) {
            return values;
        }
        return Json.flag(schema, "additionalProperties") ? new JsonObject() : null;
    }

    private void items(JsonObject old, JsonObject now, String path) {
        if (Json.at(old, "items") instanceof JsonObject before && Json.at(now, "items") instanceof JsonObject after) {
            compare(before, after, path + "[]");
        } else if (Json.at(now, "items") instanceof JsonObject) {
            add(Impact.BREAKING, path, "entries described, where anything was kept");
        } else if (Json.at(old, "items") instanceof JsonObject) {
            add(Impact.SAFE, path, "entries no longer described");
        }
    }
}
