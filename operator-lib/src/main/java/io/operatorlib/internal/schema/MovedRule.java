package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A transition rule that compares the values of two different properties.
 *
 * @param cost at least what the API server estimates for it. The API server refuses a CRD whose rules cost too much.
 */
record MovedRule(String expression, double cost) {
    /** The size of a request, which the API server's estimate assumes for a value without a bound. */
    static final long UNBOUNDED = 3 << 20;

    /** A string, a call, a name or number, or any other character but a bracket. None costs more than one unit by itself. */
    private static final Pattern TOKEN =
            Pattern.compile("'[^']*'|\"[^\"]*\"|\\w+\\s*\\(|\\.\\w++(?!\\s*\\()|\\w+|[=!<>]=|[^\\s().&|]");

    /** The functions that read their arguments at most once. */
    private static final Set<String> CHEAP = Set.of(
            "has size int double string type duration timestamp startsWith endsWith quantity isQuantity compareTo isGreaterThan isLessThan"
                    .split(" "));

    /** The expression of a rule, for an edit in which the old value exists. */
    static String expressionOf(JsonObject rule) {
        String expression = Json.text(rule, "rule");
        return Json.flag(rule, "optionalOldSelf")
                ? expression
                        .replaceFirst("^!oldSelf\\.hasValue\\(\\)\\s*\\|\\|\\s*", "")
                        .replace("oldSelf.hasValue()", "true")
                        .replace("oldSelf.value()", "oldSelf")
                : expression;
    }

    static boolean isEquality(String expression) {
        return expression.replaceAll("\\s", "").matches("self==oldSelf|oldSelf==self");
    }

    static MovedRule ofEquality(JsonObject schema, String before, String after) {
        // the objects under two properties have different types in CEL, even with the same schema
        String expression = (isComposite(schema) ? "dyn(" + after + ")" : after) + " == " + before;
        return new MovedRule(expression, countTokens(expression) + estimateComparison(schema));
    }

    /** An author's rule with other values for {@code oldSelf} and {@code self}; empty if its cost or its types are in doubt. */
    static Optional<MovedRule> of(String rule, JsonObject schema, String before, String after) {
        List<String> tokens =
                TOKEN.matcher(rule).results().map(MatchResult::group).toList();
        if (Pattern.compile("//|\\\\|\\.\\?|'{3}|\"{3}").matcher(rule).find()
                || !tokens.stream().allMatch(MovedRule::isCheap)) {
            return Optional.empty();
        }
        double cost = rule.length();
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.get(i).matches("self|oldSelf")) {
                JsonObject value = schema;
                int next = i + 1;
                while (next < tokens.size() && tokens.get(next).startsWith(".")) {
                    value = Json.object(value, "properties", tokens.get(next++).substring(1));
                }
                boolean measured = (i > 0 && tokens.get(i - 1).matches("(size|has)\\("))
                        || (next < tokens.size() && tokens.get(next).equals("size("));
                if (!measured && (value.isEmpty() || isComposite(value))) {
                    return Optional.empty();
                }
                cost += countTokens(before) + 2 * estimateComparison(value);
            }
        }
        String expression = TOKEN.matcher(rule)
                .replaceAll(token -> Matcher.quoteReplacement(
                        switch (token.group()) {
                            case "self" -> after;
                            case "oldSelf" -> before;
                            default -> token.group();
                        }));
        return Optional.of(new MovedRule("(" + expression + ")", cost));
    }

    private static boolean isCheap(String token) {
        return token.endsWith("(") ? CHEAP.contains(token.replace("(", "").strip()) : !token.matches("in|\\[|\\{");
    }

    static MovedRule allOf(List<MovedRule> rules) {
        return new MovedRule(
                rules.stream().map(rule -> "(" + rule.expression + ")").collect(Collectors.joining(" && ")),
                rules.stream().mapToDouble(MovedRule::cost).sum());
    }

    /** A condition that only tests for fields, or compares them with literals. */
    static MovedRule ofCondition(String expression) {
        return new MovedRule(expression, countTokens(expression) + expression.length() / 10.0);
    }

    MovedRule onlyIf(MovedRule condition) {
        return new MovedRule("!(" + condition.expression + ") || " + expression, 1 + condition.cost + cost);
    }

    /** This rule for each item of a list. A turn of the loop costs three units. */
    MovedRule forAll(String list, String item, long most) {
        return new MovedRule(
                list + ".all(" + item + ", " + expression + ")", countTokens(list) + 1 + most * (cost + 3));
    }

    private static long countTokens(String expression) {
        return TOKEN.matcher(expression).results().count();
    }

    private static boolean isComposite(JsonObject schema) {
        return Json.text(schema, "type").matches("object|array");
    }

    /** A comparison costs a tenth of the size, and a character may have four bytes. */
    private static double estimateComparison(JsonObject schema) {
        return switch (Json.text(schema, "type")) {
            case "integer", "number", "boolean" -> 1;
            case "array" -> Json.number(UNBOUNDED, schema, "maxItems") / 10.0;
            case "object" -> schema.has("properties") ? 1 : Json.number(UNBOUNDED, schema, "maxProperties") / 10.0;
            case "string" -> Json.number(UNBOUNDED / 4, schema, "maxLength") * 0.4;
            default -> UNBOUNDED / 10.0;
        };
    }
}
