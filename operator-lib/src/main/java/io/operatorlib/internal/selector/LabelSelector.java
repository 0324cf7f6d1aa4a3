package io.operatorlib.internal.selector;

import com.google.common.primitives.Longs;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The requirements that the labels of an object must all meet. */
public record LabelSelector(List<Requirement> requirements) {
    private static final Pattern WORD = Pattern.compile("[^\\s=!,()<>]++");
    private static final Pattern TOKEN = Pattern.compile("==|!=|[=!,()<>]|" + WORD);

    /** @param operator as in {@code matchExpressions}; an unknown one is never met */
    public record Requirement(String key, String operator, List<String> values) {
        /** @param value null if the label is missing */
        boolean isMetBy(@Nullable String value) {
            if (value == null) {
                return operator.equals("NotIn") || operator.equals("DoesNotExist");
            }
            if (isComparison()) {
                Long number = Longs.tryParse(value);
                Long bound = Longs.tryParse(String.join(",", values));
                return number != null && bound != null && (operator.equals("Gt") ? number > bound : number < bound);
            }
            return operator.equals("Exists") || operator.equals(values.contains(value) ? "In" : "NotIn");
        }

        boolean isComparison() {
            return operator.equals("Gt") || operator.equals("Lt");
        }
    }

    /** Reads a {@code metav1.LabelSelector}. */
    public static LabelSelector of(JsonObject selector) {
        var all = new ArrayList<Requirement>();
        JsonObject labels = Json.object(selector, "matchLabels");
        labels.keySet().forEach(key -> all.add(new Requirement(key, "In", List.of(Json.text(labels, key)))));
        for (JsonObject expression : Json.objects(selector, "matchExpressions")) {
            var values = new ArrayList<String>();
            if (expression.get("values") instanceof JsonArray array) {
                array.forEach(value -> values.add(value.isJsonPrimitive() ? value.getAsString() : ""));
            }
            all.add(new Requirement(Json.text(expression, "key"), Json.text(expression, "operator"), values));
        }
        return new LabelSelector(all);
    }

    /**
     * Parses {@code a=b,c!=d,e in (f,g),h notin (i),j,!k,l>1}. The caller checks that labels can have these keys and values.
     *
     * @throws IllegalArgumentException in the words of an API server
     */
    public static LabelSelector parse(String text) {
        var tokens = new ArrayDeque<String>();
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
        tokens.add(""); // the end, which is never removed
        var all = new ArrayList<Requirement>();
        do {
            all.add(parseRequirement(tokens));
        } while (skip(tokens, ","));
        expect(tokens.size() == 1, tokens, "',' or 'end of string'");
        return new LabelSelector(all);
    }

    private static Requirement parseRequirement(Deque<String> tokens) {
        boolean absent = skip(tokens, "!");
        String key = takeWord(tokens);
        expect(!key.isEmpty(), tokens, "!, identifier, or 'end of string'");
        if (absent || endsRequirement(tokens)) {
            return new Requirement(key, absent ? "DoesNotExist" : "Exists", List.of());
        }
        String operator = switch (tokens.element()) {
            case "=", "==", "in" -> "In";
            case "!=", "notin" -> "NotIn";
            case ">" -> "Gt";
            case "<" -> "Lt";
            default -> "";
        };
        expect(!operator.isEmpty(), tokens, "in, notin, =, ==, !=, gt, lt");
        if (tokens.remove().endsWith("in")) {
            return new Requirement(key, operator, parseSet(tokens));
        }
        String value = takeWord(tokens);
        expect(!value.isEmpty() || endsRequirement(tokens), tokens, "identifier");
        var requirement = new Requirement(key, operator, List.of(value));
        if (requirement.isComparison() && Longs.tryParse(value) == null) {
            throw new IllegalArgumentException("for 'Gt', 'Lt' operators, the value must be an integer");
        }
        return requirement;
    }

    private static List<String> parseSet(Deque<String> tokens) {
        expect(skip(tokens, "("), tokens, "'('");
        var values = new LinkedHashSet<String>();
        do {
            values.add(takeWord(tokens));
        } while (skip(tokens, ","));
        expect(skip(tokens, ")"), tokens, "',' or ')'");
        return List.copyOf(values);
    }

    private static boolean endsRequirement(Deque<String> tokens) {
        return tokens.size() == 1 || tokens.element().equals(",");
    }

    private static String takeWord(Deque<String> tokens) {
        return WORD.matcher(tokens.element()).matches() ? tokens.remove() : "";
    }

    private static boolean skip(Deque<String> tokens, String symbol) {
        return tokens.element().equals(symbol) && tokens.remove(symbol);
    }

    private static void expect(boolean found, Deque<String> tokens, String expected) {
        if (!found) {
            throw new IllegalArgumentException("found '" + tokens.element() + "', expected: " + expected);
        }
    }

    /** Tells whether this selects an object or a template, by its {@code metadata.labels}. */
    public boolean matches(JsonObject object) {
        JsonObject labels = Json.object(object, "metadata", "labels");
        return matches(key -> labels.get(key) instanceof JsonPrimitive value ? value.getAsString() : null);
    }

    /** @param labels gives null for a label that is missing */
    public boolean matches(Function<String, @Nullable String> labels) {
        return requirements.stream().allMatch(each -> each.isMetBy(labels.apply(each.key())));
    }
}
