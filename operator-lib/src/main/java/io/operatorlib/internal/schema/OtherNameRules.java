package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a transition rule in force when an edit moves its field to {@linkplain OtherNames another name}. The API server checks
 * {@code self == oldSelf} only if both objects have the property, so {@code db_name: a} could become {@code dbName: b}.
 *
 * <p><b>Guarantees.</b> The enclosing object gets the author's rule again, between the old and the new name, and so refuses only what
 * that rule would refuse under one name.
 * Each name stays usable. A schema without a transition rule on a field with several names stays as it is.
 *
 * <p><b>Limits.</b> Where the API server might refuse the CRD for such a rule, there is a warning instead. So there is for an
 * author's rule that reads only a deprecated name: another expression would be a breaking change of the CRD.
 */
public final class OtherNameRules {
    /** The API server allows an estimated cost of 10 million for a rule, and 100 million for all, including the author's. */
    private static final double MAX_COST = 8e6;

    /** Pairs of items that a rule compares. One costs about ten units, and the API server ends a rule after a million. */
    private static final long MAX_PAIRS = 40_000;

    private static final Pattern ACCESSIBLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");
    private static final Set<String> RESERVED =
            Set.of(("true false null in as break const continue else for function if"
                            + " import let loop package namespace return var void while")
                    .split(" "));
    private static final String REFUSAL = " breaks its rule in an edit that replaces ";
    private static final String LOWER_BOUNDS = "set a lower @MaxItems and @MaxLength, or ";
    private static final String ONE_NAME = "give the component one name with Gson's @SerializedName";

    private double spent;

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
            visit(items, path + "[]", count * Json.number(MovedRule.UNBOUNDED, schema, "maxItems"));
        }
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            visit(values, path + "{}", count * Json.number(MovedRule.UNBOUNDED, schema, "maxProperties"));
        }
        JsonObject properties = Json.object(schema, "properties");
        properties.asMap().forEach((name, inner) -> visit(inner.getAsJsonObject(), path + "." + name, count));
        adviseOnDeprecatedNames(schema).forEach(advice -> JacksonCheck.warnOnce("in " + path + ", " + advice));
        for (String name : properties.keySet()) {
            List<String> names = listNames(properties, name);
            if (names.size() > 1) {
                addRules(schema, path + "." + name, names, count);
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

    private void addRules(JsonObject object, String path, List<String> names, double count) {
        JsonObject field = Json.object(object, "properties", names.get(0));
        for (String from : names) {
            for (String to : names) {
                if (from.equals(to)) {
                    continue;
                }
                for (MovedRule rule : moveField(field, names, from, to, new Values(path, "oldSelf", "self", false))) {
                    if (spent + count * rule.cost() <= MAX_COST) {
                        spent += count * rule.cost();
                        SchemaRule.add(
                                object,
                                List.of(SchemaRule.of(rule.expression(), names.get(0) + REFUSAL + from + " by " + to)));
                    } else {
                        warnOfGap(path, LOWER_BOUNDS);
                    }
                }
            }
        }
    }

    /**
     * The expressions for a value before and after an edit.
     *
     * @param path the field with several names in which the value is
     * @param fixed whether an enclosing value must stay the same
     */
    private record Values(String path, String before, String after, boolean fixed) {}

    /** The rules for an edit in which a field of these objects has first one name and then another, or the same. */
    private static List<MovedRule> moveField(
            JsonObject field, List<String> names, String from, String to, Values objects) {
        List<MovedRule> rules = move(
                field,
                new Values(
                        objects.path(), select(objects.before(), from), select(objects.after(), to), objects.fixed()));
        if (rules.isEmpty()) {
            return rules;
        }
        if (!names.stream().allMatch(ACCESSIBLE.asMatchPredicate())
                || (names.size() > 1 && field.has("default") && !hasLiteralDefault(field))) {
            warnOfGap(objects.path(), "");
            return List.of();
        }
        var conditions = new ArrayList<>(testName(objects.before(), field, names, from));
        conditions.addAll(testName(objects.after(), field, names, to));
        MovedRule condition = MovedRule.ofCondition(String.join(" && ", conditions));
        return rules.stream().map(rule -> rule.onlyIf(condition)).toList();
    }

    /** The transition rules of a schema and of its parts, between two values. */
    private static List<MovedRule> move(JsonObject schema, Values values) {
        if (!isVisible(schema) || !(values.fixed() || schema.toString().contains("oldSelf"))) {
            return List.of();
        }
        List<String> own = listAuthorsRules(schema)
                .map(MovedRule::expressionOf)
                .filter(rule -> rule.contains("oldSelf"))
                .toList();
        boolean fixed = values.fixed() || own.stream().anyMatch(MovedRule::isEquality);
        // the same edit may change inner names too, so such a value is compared field by field
        if (fixed && !hasOtherNames(schema)) {
            return List.of(MovedRule.ofEquality(schema, values.before(), values.after()));
        }
        var rules = new ArrayList<MovedRule>();
        own.stream()
                .filter(rule -> !MovedRule.isEquality(rule))
                .forEach(rule -> MovedRule.of(rule, schema, values.before(), values.after())
                        .filter(_ -> !hasOtherNames(schema))
                        .ifPresentOrElse(rules::add, () -> warnOfGap(values.path(), "")));
        var parts = new Values(values.path(), values.before(), values.after(), fixed);
        JsonObject properties = Json.object(schema, "properties");
        properties.asMap().forEach((name, field) -> {
            if (!OtherNames.isOtherName(field.getAsJsonObject(), properties.keySet())) {
                List<String> names = listNames(properties, name);
                names.forEach(from ->
                        names.forEach(to -> rules.addAll(moveField(field.getAsJsonObject(), names, from, to, parts))));
            }
        });
        moveItems(schema, parts).ifPresent(rules::add);
        if (!move(Json.object(schema, "additionalProperties"), parts).isEmpty()) {
            warnOfGap(values.path(), "");
        }
        return List.copyOf(rules);
    }

    /** The API server compares the items that have the same keys. Others may come and go. */
    private static Optional<MovedRule> moveItems(JsonObject list, Values lists) {
        JsonObject item = Json.object(list, "items");
        List<MovedRule> rules = move(item, new Values(lists.path(), "was", "now", lists.fixed()));
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        Set<String> keys = ValueDiff.texts(Json.list(list, "x-kubernetes-list-map-keys"));
        boolean keyed = !keys.isEmpty() && keys.stream().allMatch(ACCESSIBLE.asMatchPredicate());
        long most = Json.number(MovedRule.UNBOUNDED, list, "maxItems");
        if (!keyed || most * most > MAX_PAIRS) {
            warnOfGap(lists.path(), keyed ? LOWER_BOUNDS : "");
            return Optional.empty();
        }
        MovedRule same = MovedRule.allOf(keys.stream()
                .map(key -> MovedRule.ofEquality(
                        Json.object(item, "properties", key), select("was", key), select("now", key)))
                .toList());
        return Optional.of(MovedRule.allOf(rules)
                .onlyIf(same)
                .forAll(lists.before(), "was", most)
                .forAll(lists.after(), "now", most));
    }

    /** CEL sees no value without a type, and no list or map of such values. */
    private static boolean isVisible(JsonObject schema) {
        return (schema.has("type") || Json.flag(schema, QuantitySchemas.INT_OR_STRING))
                && listElements(schema).allMatch(OtherNameRules::isVisible);
    }

    private static Stream<JsonObject> listElements(JsonObject schema) {
        return Stream.of("items", "additionalProperties").filter(schema::has).map(part -> Json.object(schema, part));
    }

    private static boolean hasOtherNames(JsonObject schema) {
        JsonObject properties = Json.object(schema, "properties");
        return Stream.concat(
                        listElements(schema), properties.keySet().stream().map(name -> Json.object(properties, name)))
                .anyMatch(part -> OtherNames.isOtherName(part, properties.keySet()) || hasOtherNames(part));
    }

    private static Stream<JsonObject> listAuthorsRules(JsonObject schema) {
        return Json.objects(schema, RuleDiff.KEYWORD).stream()
                .filter(rule -> !Json.text(rule, "message").contains(REFUSAL));
    }

    private static void warnOfGap(String path, String advice) {
        JacksonCheck.warnOnce("a @Rule within " + path
                + " is not checked in an edit that switches between the names of that field: " + advice + ONE_NAME);
    }

    /** The conditions under which the codec reads a field from this one of its names. A default yields to any other name. */
    private static List<String> testName(String object, JsonObject field, List<String> names, String name) {
        List<String> present =
                names.stream().map(each -> "has(" + select(object, each) + ")").toList();
        int index = names.indexOf(name);
        var conditions = new ArrayList<String>();
        present.subList(0, index).forEach(earlier -> conditions.add("!" + earlier));
        conditions.add(present.get(index));
        if (field.has("default") && names.size() > 1) {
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

    private static String select(String object, String name) {
        String escaped = name.replace("__", "__underscores__")
                .replace(".", "__dot__")
                .replace("-", "__dash__")
                .replace("/", "__slash__");
        return object + "." + (RESERVED.contains(name) ? "__" + name + "__" : escaped);
    }

    /** Names each rule of an object that reads a field only by a deprecated name, and a replacement that is no breaking change. */
    public static List<String> adviseOnDeprecatedNames(JsonObject object) {
        JsonObject properties = Json.object(object, "properties");
        var advice = new ArrayList<String>();
        for (String rule :
                listAuthorsRules(object).map(each -> Json.text(each, "rule")).toList()) {
            String renamed = rule;
            var present = new ArrayList<String>();
            for (String name : properties.keySet()) {
                for (String other : listNames(properties, name)) {
                    if (findReads(other, rule).find() && !findReads(name, rule).find()) {
                        renamed =
                                findReads(other, renamed).replaceAll("$1" + Matcher.quoteReplacement(select("", name)));
                        present.add("has(" + select("self", name) + ")");
                    }
                }
            }
            if (!present.isEmpty()) {
                advice.add("the @Rule " + rule + " reads a deprecated name. Write: " + renamed
                        + ". If the CRD is released already, write: (" + String.join(" || ", present) + ") && ("
                        + renamed + ") || (" + rule + ")");
            }
        }
        return advice;
    }

    private static Matcher findReads(String name, String rule) {
        return Pattern.compile("\\b(self|oldSelf)" + Pattern.quote(select("", name)) + "\\b")
                .matcher(rule);
    }
}
