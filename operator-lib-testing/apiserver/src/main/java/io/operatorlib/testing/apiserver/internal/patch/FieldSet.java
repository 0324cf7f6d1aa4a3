package io.operatorlib.testing.apiserver.internal.patch;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A set of field paths, as server-side apply stores it in {@code fieldsV1}: a tree whose edges are {@code f:name},
 * {@code k:{keys}} or {@code v:value}. Immutable.
 *
 * @param member whether the path itself is in the set
 * @param children the non-empty sets below the path
 */
public record FieldSet(boolean member, Map<String, FieldSet> children) {
    public static final FieldSet EMPTY = new FieldSet(false, Map.of());
    static final FieldSet LEAF = new FieldSet(true, Map.of());

    private static final String SELF = ".";

    public FieldSet {
        children = Collections.unmodifiableMap(children);
    }

    public static FieldSet parse(JsonObject fieldsV1) {
        var children = new TreeMap<String, FieldSet>();
        boolean self = false;
        for (Map.Entry<String, JsonElement> entry : fieldsV1.entrySet()) {
            if (entry.getKey().equals(SELF)) {
                self = true;
            } else if (entry.getValue() instanceof JsonObject below) {
                children.put(entry.getKey(), below.isEmpty() ? LEAF : parse(below));
            }
        }
        return new FieldSet(self, children);
    }

    public JsonObject json() {
        var json = new JsonObject();
        if (children.isEmpty()) {
            return json;
        }
        if (member) {
            json.add(SELF, new JsonObject());
        }
        children.forEach((edge, below) -> json.add(edge, below.json()));
        return json;
    }

    public boolean empty() {
        return !member && children.isEmpty();
    }

    @Nullable
    FieldSet child(String edge) {
        return children.get(edge);
    }

    public FieldSet union(FieldSet other) {
        if (other.empty()) {
            return this;
        }
        var all = new TreeMap<>(children);
        other.children.forEach((edge, below) -> all.merge(edge, below, FieldSet::union));
        return new FieldSet(member || other.member, all);
    }

    public FieldSet intersection(FieldSet other) {
        var both = new TreeMap<String, FieldSet>();
        children.forEach((edge, below) -> {
            FieldSet theirs = other.children.get(edge);
            FieldSet common = theirs == null ? EMPTY : below.intersection(theirs);
            if (!common.empty()) {
                both.put(edge, common);
            }
        });
        return new FieldSet(member && other.member, both);
    }

    public FieldSet difference(FieldSet other) {
        if (other.empty()) {
            return this;
        }
        var rest = new TreeMap<String, FieldSet>();
        children.forEach((edge, below) -> {
            FieldSet theirs = other.children.get(edge);
            FieldSet left = theirs == null ? below : below.difference(theirs);
            if (!left.empty()) {
                rest.put(edge, left);
            }
        });
        return new FieldSet(member && !other.member, rest);
    }

    /** Removes a path and everything below it. */
    public FieldSet without(String... path) {
        FieldSet below = children.get(path[0]);
        if (below == null) {
            return this;
        }
        var rest = new TreeMap<>(children);
        FieldSet left = path.length == 1 ? EMPTY : below.without(tail(path));
        if (left.empty()) {
            rest.remove(path[0]);
        } else {
            rest.put(path[0], left);
        }
        return new FieldSet(member, rest);
    }

    private static String[] tail(String[] path) {
        return java.util.Arrays.copyOfRange(path, 1, path.length);
    }

    /** The paths in the notation of error messages: {@code .spec.containers[name="web"].image}. */
    public List<String> paths() {
        var paths = new ArrayList<String>();
        collect("", paths);
        return paths;
    }

    private void collect(String path, List<String> paths) {
        if (member) {
            paths.add(path);
        }
        children.forEach((edge, below) -> below.collect(path + shown(edge), paths));
    }

    private static String shown(String edge) {
        String rest = edge.substring(2);
        if (edge.startsWith("f:")) {
            return "." + rest;
        }
        if (edge.startsWith("v:")) {
            return "[=" + rest + "]";
        }
        var keys = new ArrayList<String>();
        JsonParser.parseString(rest).getAsJsonObject().asMap().forEach((name, value) -> keys.add(name + "=" + value));
        return "[" + String.join(",", keys) + "]";
    }
}
