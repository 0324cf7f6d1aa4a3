package io.operatorlib.internal.selector;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.selector.LabelSelector.Requirement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector and a field selector. The API server evaluates their text, and {@link #matches} gives the same answer. */
public record ResourceSelector(List<Requirement> labels, List<Requirement> fields) {
    public static final ResourceSelector ALL = new ResourceSelector(List.of(), List.of());

    private static final Pattern FIELD =
            Pattern.compile("([-\\w]++(?:\\.[-\\w]++)++)\\s*+(==?|!=)\\s*+([^\\s=!(),\\\\]*+)");
    private static final Pattern VALUE = Pattern.compile("([A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?)?");

    /** @throws IllegalArgumentException if the text is no label selector */
    public ResourceSelector andLabels(String text) {
        try {
            List<Requirement> more = LabelSelector.parse(text).requirements();
            checkArgument(
                    !text.contains("()") && more.stream().noneMatch(Requirement::isComparison),
                    "a shard takes no comparison and no empty set");
            for (Requirement each : more) {
                Names.requireQualified("a label", each.key());
                each.values()
                        .forEach(value -> checkArgument(
                                VALUE.matcher(value).matches(), "no label can have the value \"%s\"", value));
            }
            return new ResourceSelector(
                    Stream.concat(labels.stream(), more.stream()).toList(), fields);
        } catch (IllegalArgumentException e) {
            throw invalid("label", text, e.getMessage() + ". Write a=b, a!=b, a in (b,c), a notin (b,c), a or !a");
        }
    }

    /** @throws IllegalArgumentException if the text is no field selector */
    public ResourceSelector andFields(String text) {
        var more = Stream.of(text.split(",", -1)).map(term -> parseField(term.strip(), text));
        return new ResourceSelector(labels, Stream.concat(fields.stream(), more).toList());
    }

    private static Requirement parseField(String term, String text) {
        Matcher field = FIELD.matcher(term);
        if (!field.matches()) {
            throw invalid("field", text, "\"" + term + "\" is neither like spec.a=b nor like spec.a!=b");
        }
        return new Requirement(field.group(1), field.group(2).equals("!=") ? "NotIn" : "In", List.of(field.group(3)));
    }

    private static IllegalArgumentException invalid(String what, String text, String why) {
        return new IllegalArgumentException("\"" + text + "\" is no " + what + " selector: " + why);
    }

    public boolean matches(JsonObject object) {
        return new LabelSelector(labels).matches(object)
                && fields.stream()
                        .allMatch(field -> field.isMetBy(
                                Json.at(object, field.key().split("\\.", -1)) instanceof JsonPrimitive it
                                        ? it.getAsString()
                                        : ""));
    }

    public String labelSelector() {
        return text(labels);
    }

    public String fieldSelector() {
        return text(fields);
    }

    private static String text(List<Requirement> requirements) {
        return requirements.stream().map(ResourceSelector::format).collect(Collectors.joining(","));
    }

    private static String format(Requirement one) {
        boolean negated = one.isMetBy(null);
        return switch (one.values().size()) {
            case 0 -> (negated ? "!" : "") + one.key();
            case 1 -> one.key() + (negated ? "!=" : "=") + one.values().get(0);
            default -> one.key() + (negated ? " notin (" : " in (") + String.join(",", one.values()) + ")";
        };
    }
}
