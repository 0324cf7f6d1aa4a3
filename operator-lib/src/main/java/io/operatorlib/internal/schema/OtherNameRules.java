package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a transition rule in force when an edit moves its field to {@linkplain OtherNames another name}. The API server checks
 * {@code self == oldSelf} only if both objects have the property, so {@code db_name: a} could become {@code dbName: b}.
 *
 * <p><b>Guarantees.</b> The enclosing object gets rules by which such a value stays the same in an edit that changes its name.
 * Each name stays usable. A schema without a transition rule on a field with several names stays as it is.
 *
 * <p><b>Limits.</b> Where the API server might refuse the CRD for such a rule, there is a warning instead. So there is for an
 * author's rule that reads only a deprecated name: another expression would be a breaking change of the CRD.
 */
public final class OtherNameRules {
    /** The API server allows an estimated cost of 10 million for a rule, and 100 million for all, including the author's. */
    private static final double MAX_COST = 8e6;

    /** The size of a request, which the API server's estimate assumes for a value without a bound. */
    private static final long UNBOUNDED = 3 << 20;

    private static final Pattern ACCESSIBLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");
    private static final Set<String> RESERVED =
            Set.of(("true false null in as break const continue else for function if"
                            + " import let loop package namespace return var void while")
                    .split(" "));
    private static final String REFUSAL = " cannot change in an edit that replaces ";
    private static final String ONE_NAME = "give the component one name with Gson's @SerializedName";

    private double spent;

    /** A value with a transition rule, and the names that lead to it from the field that has several names. */
    private record Guarded(List<String> path, JsonObject schema) {}

    private OtherNameRules() {}

    /** Adds the rules to the finished schema of a spec. */
    static void add(JsonObject spec) {
        new OtherNameRules().visit(spec, "spec", 1);
    }

    /** Removes these rules from one level of a schema that the caller owns. They follow from the rest of the schema. */
    public static void remove(JsonObject schema) {
        if (schema.get(RuleDiff.KEYWORD) instanceof JsonArray rules
                && rules.asList().removeIf(rule -> Json.text(rule, "message").contains(REFUSAL))
                && rules.isEmpty()) {
            schema.remove(RuleDiff.KEYWORD);
        }
    }

    /** @param count how many values of this schema an object can have */
    private void visit(JsonObject schema, String path, double count) {
        if (schema.get("items") instanceof JsonObject items) {
            visit(items, path + "[]", count * Json.number(UNBOUNDED, schema, "maxItems"));
        }
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            visit(values, path + "{}", count * Json.number(UNBOUNDED, schema, "maxProperties"));
        }
        JsonObject properties = Json.object(schema, "properties");
        properties.asMap().forEach((name, inner) -> visit(inner.getAsJsonObject(), path + "." + name, count));
        for (String name : properties.keySet()) {
            List<String> names = listNames(properties, name);
            if (names.size() > 1) {
                warnOfDeprecatedNames(schema, path, names);
                findGuarded(List.of(), Json.object(properties, name))
                        .forEach(value -> addRules(schema, path, names, value, count));
            }
        }
    }

    /** The names of a field. The codec takes the first that is set: the API server sorts members, and the last one read wins. */
    private static List<String> listNames(JsonObject properties, String name) {
        String description = OtherNames.describe(name);
        Stream<String> others = properties.keySet().stream()
                .filter(other -> Json.text(properties, other, "description").equals(description))
                .sorted(Comparator.reverseOrder());
        return Stream.concat(Stream.of(name), others).toList();
    }

    private static Stream<Guarded> findGuarded(List<String> path, JsonObject schema) {
        if (hasTransitionRule(schema)
                || Stream.of("items", "additionalProperties")
                        .filter(schema::has)
                        .anyMatch(part -> findGuarded(path, Json.object(schema, part))
                                .findAny()
                                .isPresent())) {
            return Stream.of(new Guarded(path, schema));
        }
        return Json.object(schema, "properties").entrySet().stream()
                .flatMap(inner -> findGuarded(
                        Stream.concat(path.stream(), Stream.of(inner.getKey())).toList(),
                        inner.getValue().getAsJsonObject()));
    }

    private static boolean hasTransitionRule(JsonObject schema) {
        return Json.objects(schema, RuleDiff.KEYWORD).stream()
                .anyMatch(rule -> Json.text(rule, "rule").contains("oldSelf"));
    }

    private void addRules(JsonObject object, String path, List<String> names, Guarded value, double count) {
        JsonObject field = Json.object(object, "properties", names.get(0));
        String title =
                Stream.concat(Stream.of(names.get(0)), value.path().stream()).collect(Collectors.joining("."));
        var rules = new ArrayList<SchemaRule>();
        double cost = 0;
        for (String from : names) {
            for (String to : names) {
                if (!from.equals(to)) {
                    String rule = writeRule(field, names, from, to, value);
                    rules.add(SchemaRule.of(rule, title + REFUSAL + from + " by " + to));
                    // no operation but the comparison costs more than one unit for three characters
                    cost += count * (rule.length() / 3.0 + estimateComparison(value.schema()));
                }
            }
        }
        boolean expressible =
                Stream.concat(names.stream(), value.path().stream()).allMatch(ACCESSIBLE.asMatchPredicate())
                        && (!field.has("default") || hasLiteralDefault(field));
        if (expressible && spent + cost <= MAX_COST) {
            spent += cost;
            SchemaRule.add(object, rules);
        } else {
            JacksonCheck.warnOnce(
                    "the @Rule of " + path + "." + title + " is not checked in an edit that switches between " + names
                            + ": " + (expressible ? "set a lower @MaxItems and @MaxLength, or " : "") + ONE_NAME);
        }
    }

    private static String writeRule(JsonObject field, List<String> names, String from, String to, Guarded value) {
        var conditions = new ArrayList<>(testName("oldSelf", field, names, from));
        conditions.addAll(testName("self", field, names, to));
        String before = select("oldSelf", from);
        String after = select("self", to);
        for (String name : value.path()) {
            before = select(before, name);
            after = select(after, name);
            conditions.add("has(" + before + ") && has(" + after + ")");
        }
        // the objects under two properties have different types in CEL, even with the same schema
        boolean composite = Json.text(value.schema(), "type").matches("object|array");
        return "!(" + String.join(" && ", conditions) + ") || " + (composite ? "dyn(" + after + ")" : after) + " == "
                + before;
    }

    /** The conditions under which the codec reads a field from this one of its names. A default yields to any other name. */
    private static List<String> testName(String object, JsonObject field, List<String> names, String name) {
        List<String> present =
                names.stream().map(each -> "has(" + select(object, each) + ")").toList();
        int index = names.indexOf(name);
        var conditions = new ArrayList<String>();
        present.subList(0, index).forEach(earlier -> conditions.add("!" + earlier));
        conditions.add(present.get(index));
        if (field.has("default")) {
            String first = select(object, names.get(0));
            String isDefault = Json.text(field, "type").matches("object|array")
                    ? "size(" + first + ") == 0"
                    : first + " == " + field.get("default");
            String hasOther = String.join(" || ", present.subList(1, present.size()));
            conditions.set(0, index > 0 ? isDefault : "!(" + isDefault + " && (" + hasOther + "))");
        }
        return conditions;
    }

    /** A string with a format may be a time or bytes in CEL. */
    private static boolean hasLiteralDefault(JsonObject field) {
        return switch (Json.text(field, "type")) {
            case "string" -> !field.has("format");
            case "number" -> false;
            case "array", "object" -> field.get("default").toString().matches("\\[]|\\{}");
            default -> field.get("default") instanceof JsonPrimitive;
        };
    }

    /** A comparison costs a tenth of the size, and a character may have four bytes. */
    private static double estimateComparison(JsonObject schema) {
        return switch (Json.text(schema, "type")) {
            case "integer", "number", "boolean" -> 1;
            case "array" -> Json.number(UNBOUNDED, schema, "maxItems") / 10.0;
            case "object" -> schema.has("properties") ? 1 : Json.number(UNBOUNDED, schema, "maxProperties") / 10.0;
            default -> Json.number(UNBOUNDED / 4, schema, "maxLength") * 0.4;
        };
    }

    private static String select(String object, String name) {
        String escaped = name.replace("__", "__underscores__")
                .replace(".", "__dot__")
                .replace("-", "__dash__")
                .replace("/", "__slash__");
        return object + "." + (RESERVED.contains(name) ? "__" + name + "__" : escaped);
    }

    private static void warnOfDeprecatedNames(JsonObject object, String path, List<String> names) {
        for (JsonObject rule : Json.objects(object, RuleDiff.KEYWORD)) {
            String expression = Json.text(rule, "rule");
            List<String> read = names.stream()
                    .filter(name -> Pattern.compile("(self|oldSelf)" + Pattern.quote(select("", name)) + "\\b")
                            .matcher(expression)
                            .find())
                    .toList();
            if (!read.isEmpty() && !read.contains(names.get(0))) {
                JacksonCheck.warnOnce("the @Rule " + expression + " of " + path + " reads " + read.get(0)
                        + ", but the field's name is " + names.get(0) + ": read that name, or " + ONE_NAME);
            }
        }
    }
}
