package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DroppedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * The schema of a spec, or of a part of it.
 *
 * @param json empty for a field that the CRD does not have
 */
record SpecSchema(JsonObject json) {
    /** A schema that lacks every field. */
    static final SpecSchema NONE = new SpecSchema(new JsonObject());

    static SpecSchema of(JsonObject crd, String version) {
        return new SpecSchema(new CrdManifest(crd).schema(version)).field("spec");
    }

    /** The paths of the fields that this schema lacks, except those that declare nothing under the installed schema. */
    List<String> findUnknown(String path, JsonElement value, SpecSchema installed) {
        var found = new ArrayList<String>();
        if (json.isEmpty()) {
            return installed.declaresNothing(value) ? List.of() : List.of(path);
        }
        if (value instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, part) ->
                            found.addAll(field(name).findUnknown(path + "." + name, part, installed.field(name))));
        } else if (value instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                found.addAll(items().findUnknown(path + "[" + i + "]", list.get(i), installed.items()));
            }
        }
        return found;
    }

    /**
     * The paths of the fields of this schema that had a declared value, and are now absent or have their default.
     *
     * @param older only fields that this schema lacks count
     */
    List<String> findLost(String path, JsonElement before, JsonElement now, SpecSchema older) {
        var found = new ArrayList<String>();
        if (before instanceof JsonObject former && now instanceof JsonObject object) {
            former.asMap().forEach((name, part) -> {
                SpecSchema field = field(name);
                JsonElement left = object.get(name);
                if (field.json.isEmpty() || Json.equal(part, left) || field.declaresNothing(part)) {
                    return;
                }
                if (older.field(name).json.isEmpty() && (left == null || field.declaresNothing(left))) {
                    found.add(path + "." + name);
                } else if (left != null) {
                    found.addAll(field.findLost(path + "." + name, part, left, older.field(name)));
                }
            });
        } else if (before instanceof JsonArray former && now instanceof JsonArray list) {
            pairItems(former, list)
                    .forEach((i, j) -> found.addAll(
                            items().findLost(path + "[" + j + "]", former.get(i), list.get(j), older.items())));
        }
        return found;
    }

    /** The paths of the declared values that another spec lacks. A required field cannot be removed, so its other value is named. */
    List<String> findDifferent(String path, JsonElement value, JsonElement other) {
        var found = new ArrayList<String>();
        if (value instanceof JsonObject object && other instanceof JsonObject members) {
            object.asMap().forEach((name, part) -> {
                SpecSchema field = field(name);
                JsonElement left = members.get(name);
                if (field.json.isEmpty() || Json.equal(part, left) || field.declaresNothing(part)) {
                    return;
                }
                if (left == null) {
                    found.add(path + "." + name);
                } else if (left.isJsonPrimitive() && listTexts("required").contains(name)) {
                    found.add(path + "." + name + " (unless it is " + left + ")");
                } else {
                    found.addAll(field.findDifferent(path + "." + name, part, left));
                }
            });
        } else if (value instanceof JsonArray list && other instanceof JsonArray others) {
            Map<Integer, Integer> pairs = pairItems(list, others);
            for (int i = 0; i < list.size(); i++) {
                String at = path + "[" + i + "]";
                Integer j = pairs.get(i);
                found.addAll(j == null ? List.of(at) : items().findDifferent(at, list.get(i), others.get(j)));
            }
        } else if (!Json.equal(value, other)) {
            found.add(path);
        }
        return found;
    }

    /**
     * The later index of each item that is still in an edited list. Without keys, an item is recognized by what is left of it.
     * The remaining items are paired in their order, because any of them may have been edited.
     */
    private Map<Integer, Integer> pairItems(JsonArray before, JsonArray now) {
        List<String> keys = listTexts("x-kubernetes-list-map-keys");
        List<BiPredicate<JsonElement, JsonElement>> tests = keys.isEmpty()
                ? List.of(Json::equal, items()::contains)
                : List.of((a, b) -> keys.stream().allMatch(key -> Json.equal(Json.at(a, key), Json.at(b, key))));
        var pairs = new TreeMap<Integer, Integer>();
        var free = new ArrayList<>(IntStream.range(0, now.size()).boxed().toList());
        for (var test : tests) {
            for (int i = 0; i < before.size(); i++) {
                for (int k = 0; k < free.size() && !pairs.containsKey(i); k++) {
                    if (test.test(before.get(i), now.get(free.get(k)))) {
                        pairs.put(i, free.remove(/* index */ k));
                    }
                }
            }
        }
        for (int i = 0; i < before.size() && keys.isEmpty() && !free.isEmpty(); i++) {
            pairs.computeIfAbsent(i, _ -> free.size() > 1 ? free.removeFirst() : free.getFirst());
        }
        return pairs;
    }

    private boolean contains(JsonElement whole, JsonElement part) {
        if (whole instanceof JsonObject all && part instanceof JsonObject some) {
            return some.keySet().stream()
                    .allMatch(name -> field(name).declaresNothing(some.get(name))
                            || (all.has(name) && field(name).contains(all.get(name), some.get(name))));
        }
        return Json.equal(whole, part);
    }

    /**
     * Tells whether a value is the default or, without one, an empty list or map. An empty object with fields in its schema is a
     * declaration, as {@code emptyDir: {}} is.
     */
    private boolean declaresNothing(JsonElement value) {
        JsonElement preset = json.get("default");
        if (preset != null) {
            return Json.equal(removeUndeclared(preset), removeUndeclared(value));
        }
        return (json.has("items") && value.equals(new JsonArray()))
                || (json.has("additionalProperties") && value.equals(new JsonObject()));
    }

    /** A copy without the fields that declare nothing. The API server also fills in the defaults within a default. */
    JsonElement removeUndeclared(JsonElement value) {
        if (value instanceof JsonObject object) {
            var rest = new JsonObject();
            object.asMap().forEach((name, part) -> {
                if (!json.has("properties") || !field(name).declaresNothing(part)) {
                    rest.add(name, field(name).removeUndeclared(part));
                }
            });
            return rest;
        }
        if (value instanceof JsonArray list) {
            var rest = new JsonArray();
            list.forEach(item -> rest.add(items().removeUndeclared(item)));
            return rest;
        }
        return value;
    }

    /** Removes the dropped fields from a value that the caller owns. */
    void removeDropped(String path, JsonElement value, DroppedFields dropped) {
        if (value instanceof JsonObject object) {
            object.keySet().removeIf(name -> dropped.covers(path + "." + name));
            object.asMap()
                    .forEach((name, part) -> field(name)
                            .removeDropped(path + (json.has("properties") ? "." + name : "{}"), part, dropped));
        } else if (value instanceof JsonArray list) {
            list.forEach(item -> items().removeDropped(path + "[]", item, dropped));
        }
    }

    private List<String> listTexts(String keyword) {
        return Json.list(json, keyword).stream().map(JsonElement::getAsString).toList();
    }

    private SpecSchema field(String name) {
        return Json.at(json, "properties", name) instanceof JsonObject named
                ? new SpecSchema(named)
                : part("additionalProperties");
    }

    private SpecSchema items() {
        return part("items");
    }

    private SpecSchema part(String keyword) {
        if (json.get(keyword) instanceof JsonObject described) {
            return new SpecSchema(described);
        }
        var undescribed = new JsonObject();
        if (Json.flag(json, keyword)
                || Json.flag(json, "x-kubernetes-preserve-unknown-fields")
                || Json.flag(json, "x-kubernetes-embedded-resource")) {
            undescribed.addProperty("x-kubernetes-preserve-unknown-fields", true);
        }
        return new SpecSchema(undescribed);
    }
}
