package io.operatorlib.internal.engine.shard;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector and a field selector. The API server evaluates their text, and {@link #matches} gives the same answer. */
public record ResourceSelector(List<Requirement> labels, List<Requirement> fields) {
    public static final ResourceSelector ALL = new ResourceSelector(List.of(), List.of());

    private static final String KEY = "([^\\s=!(),]++)";
    private static final Pattern EXISTS = Pattern.compile("(!?)\\s*+" + KEY);
    private static final Pattern EQUALS = Pattern.compile(KEY + "\\s*+(==?|!=)\\s*+([^\\s=!(),\\\\]*+)");
    private static final Pattern IN = Pattern.compile(KEY + "\\s++(in|notin)\\s*+\\(([^()]++)\\)");
    private static final Pattern VALUE = Pattern.compile("([A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?)?");
    private static final Pattern PATH = Pattern.compile("[-\\w]++(\\.[-\\w]++)++");

    /**
     * One condition on a label or a field.
     *
     * @param values one of which it must have; none if a label only has to exist
     * @param negated whether the opposite is required
     */
    public record Requirement(String key, List<String> values, boolean negated) {
        private boolean isMetByLabels(JsonObject labels) {
            return negated != (labels.has(key) && (values.isEmpty() || values.contains(Json.text(labels, key))));
        }

        private boolean isMetByFields(JsonObject object) {
            String value = Json.at(object, key.split("\\.", -1)) instanceof JsonPrimitive it ? it.getAsString() : "";
            return negated != values.contains(value);
        }

        @Override
        public String toString() {
            return switch (values.size()) {
                case 0 -> (negated ? "!" : "") + key;
                case 1 -> key + (negated ? "!=" : "=") + values.get(0);
                default -> key + (negated ? " notin (" : " in (") + String.join(",", values) + ")";
            };
        }
    }

    /** @throws IllegalArgumentException if the text is no label selector */
    public ResourceSelector andLabels(String text) {
        var more = terms(text).map(term -> label(term, text));
        return new ResourceSelector(Stream.concat(labels.stream(), more).toList(), fields);
    }

    /** @throws IllegalArgumentException if the text is no field selector */
    public ResourceSelector andFields(String text) {
        var more = terms(text).map(term -> field(term, text));
        return new ResourceSelector(labels, Stream.concat(fields.stream(), more).toList());
    }

    /** Splits at the commas outside of parentheses. */
    private static Stream<String> terms(String text) {
        var terms = new ArrayList<String>();
        int from = 0;
        boolean inside = false;
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            inside = next == '(' || (inside && next != ')');
            if (next == ',' && !inside) {
                terms.add(text.substring(from, at));
                from = at + 1;
            }
        }
        terms.add(text.substring(from));
        return terms.stream().map(String::strip);
    }

    private static Requirement label(String term, String text) {
        Matcher exists = EXISTS.matcher(term);
        Matcher equals = EQUALS.matcher(term);
        Matcher in = IN.matcher(term);
        Requirement requirement;
        if (exists.matches()) {
            requirement =
                    new Requirement(exists.group(2), List.of(), !exists.group(1).isEmpty());
        } else if (equals.matches()) {
            requirement = equality(equals);
        } else if (in.matches()) {
            var values = Stream.of(in.group(3).split(",", -1))
                    .map(String::strip)
                    .distinct()
                    .toList();
            requirement = new Requirement(in.group(1), values, in.group(2).equals("notin"));
        } else {
            throw invalid("label", text, "\"" + term + "\" is none of a=b, a!=b, a in (b,c), a notin (b,c), a, !a");
        }
        Names.requireQualified("a label", requirement.key());
        for (String value : requirement.values()) {
            if (!VALUE.matcher(value).matches()) {
                throw invalid("label", text, "no label can have the value \"" + value + "\"");
            }
        }
        return requirement;
    }

    private static Requirement field(String term, String text) {
        Matcher equals = EQUALS.matcher(term);
        if (!equals.matches() || !PATH.matcher(equals.group(1)).matches()) {
            throw invalid("field", text, "\"" + term + "\" is neither like spec.a=b nor like spec.a!=b");
        }
        return equality(equals);
    }

    private static Requirement equality(Matcher equals) {
        return new Requirement(
                equals.group(1), List.of(equals.group(3)), equals.group(2).equals("!="));
    }

    private static IllegalArgumentException invalid(String what, String text, String why) {
        return new IllegalArgumentException("\"" + text + "\" is no " + what + " selector: " + why);
    }

    public boolean matches(JsonObject object) {
        JsonObject its = Json.object(object, "metadata", "labels");
        return labels.stream().allMatch(label -> label.isMetByLabels(its))
                && fields.stream().allMatch(field -> field.isMetByFields(object));
    }

    public String labelSelector() {
        return text(labels);
    }

    public String fieldSelector() {
        return text(fields);
    }

    private static String text(List<Requirement> requirements) {
        return requirements.stream().map(Requirement::toString).collect(Collectors.joining(","));
    }
}
