package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The changes of the constraints on a single value: enum, format, bounds, pattern. */
record ValueDiff(JsonObject old, JsonObject now, BiConsumer<Impact, String> add) {
    private static final List<String> LOWER = List.of("minimum", "minLength", "minItems", "minProperties");
    private static final List<String> UPPER = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    static final Set<String> KEYWORDS = keywords();

    private static Set<String> keywords() {
        var keywords = new TreeSet<>(LOWER);
        keywords.addAll(UPPER);
        keywords.addAll(List.of("exclusiveMinimum", "exclusiveMaximum", "multipleOf", "uniqueItems"));
        keywords.addAll(List.of("enum", "format", "pattern"));
        return keywords;
    }

    void compare() {
        enumeration();
        format();
        LOWER.forEach(keyword -> bound(keyword, "exclusiveMinimum", 1));
        UPPER.forEach(keyword -> bound(keyword, "exclusiveMaximum", -1));
        multiple();
        constraint("pattern", "pattern");
        if (Json.flag(old, "uniqueItems") != Json.flag(now, "uniqueItems")) {
            boolean narrower = Json.flag(now, "uniqueItems");
            report(narrower, narrower ? "no two entries may be the same" : "entries may be the same");
        }
    }

    private void report(boolean narrower, String what) {
        add.accept(narrower ? Impact.BREAKING : Impact.SAFE, what);
    }

    private void enumeration() {
        List<JsonElement> had = Json.list(old, "enum");
        List<JsonElement> has = Json.list(now, "enum");
        if (had.isEmpty() && !has.isEmpty()) {
            report(true, "only " + has + " is allowed");
        } else if (has.isEmpty() && !had.isEmpty()) {
            report(false, "any value is allowed");
        } else {
            Set<String> before = texts(had);
            Set<String> after = texts(has);
            minus(before, after).forEach(gone -> report(true, "value " + gone + " removed"));
            minus(after, before).forEach(more -> report(false, "value " + more + " added"));
        }
    }

    private void format() {
        String had = Json.text(old, "format");
        String has = Json.text(now, "format");
        if (had.equals(has)) {
            return;
        }
        boolean wider = has.isEmpty()
                || (had.equals("int32") && has.equals("int64"))
                || (had.equals("float") && has.equals("double"))
                // these formats allow every integer and every number
                || (had.isEmpty() && (has.equals("int64") || has.equals("double")))
                || (had.startsWith("int") && has.equals("double"));
        report(
                !wider,
                had.isEmpty()
                        ? "format " + has + " added"
                        : "format " + had + (has.isEmpty() ? " removed" : " changed to " + has));
    }

    /**
     * Compares one bound.
     *
     * @param towards the sign of a difference that narrows the bound
     */
    private void bound(String keyword, String exclusive, int towards) {
        BigDecimal had = number(old, keyword);
        BigDecimal has = number(now, keyword);
        boolean value = keyword.equals("minimum") || keyword.equals("maximum");
        if (!value && towards > 0) {
            had = had == null ? BigDecimal.ZERO : had;
            has = has == null ? BigDecimal.ZERO : has;
        }
        int difference = had == null || has == null ? 0 : Integer.signum(has.compareTo(had)) * towards;
        if (had == null && has != null) {
            report(true, keyword + " " + has + " added");
        } else if (has == null && had != null) {
            report(false, keyword + " " + had + " removed");
        } else if (difference != 0) {
            report(difference > 0, keyword + " changed from " + had + " to " + has);
        } else if (value && has != null && Json.flag(old, exclusive) != Json.flag(now, exclusive)) {
            boolean narrower = Json.flag(now, exclusive);
            report(narrower, keyword + " " + has + (narrower ? " itself is no longer allowed" : " itself is allowed"));
        }
    }

    private void multiple() {
        BigDecimal had = number(old, "multipleOf");
        BigDecimal has = number(now, "multipleOf");
        if (had != null && has != null && had.compareTo(has) != 0) {
            report(had.remainder(has).signum() != 0, "multipleOf changed from " + had + " to " + has);
        } else if (had == null || has == null) {
            constraint("multipleOf", "multipleOf");
        }
    }

    private void constraint(String keyword, String name) {
        JsonElement had = old.get(keyword);
        JsonElement has = now.get(keyword);
        if (!Json.equal(had, has)) {
            // the former pattern, or the empty text
            boolean widened = had != null && has != null && has.getAsString().equals("^$|" + had.getAsString());
            report(has != null && !widened, name + " " + changed(had, has));
        }
    }

    private static @Nullable BigDecimal number(JsonObject schema, String keyword) {
        return schema.get(keyword) instanceof JsonPrimitive primitive && primitive.isNumber()
                ? primitive.getAsBigDecimal()
                : null;
    }

    static String changed(@Nullable JsonElement old, @Nullable JsonElement now) {
        return old == null ? "added as " + now : now == null ? old + " removed" : "changed from " + old + " to " + now;
    }

    static Set<String> minus(Set<String> all, Set<String> without) {
        var rest = new TreeSet<>(all);
        rest.removeAll(without);
        return rest;
    }

    static Set<String> texts(List<JsonElement> elements) {
        var texts = new TreeSet<String>();
        elements.forEach(element -> texts.add(element.isJsonPrimitive() ? element.getAsString() : element.toString()));
        return texts;
    }
}
