package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Glob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a step expects of some objects.
 *
 * @param text as the user wrote it
 * @param subject the type of the condition, or the path of the field
 * @param value the status of the condition, or a pattern for the value of the field
 */
public record Wait(String text, Target target, Check check, String subject, String value) {
    /** Bounds the depth of a path, and so the recursion. */
    private static final int MAX_LENGTH = 1000;

    /** Keeps an error readable if a field holds a whole file. */
    private static final int MAX_SHOWN = 200;

    /** The values that Go programs leave out of their JSON. */
    private static final List<String> OMITTED = List.of("", "0", "false");

    private static final Pattern CONDITION_FORM =
            Pattern.compile("condition=([^=\\s]+)(?:=((?i:true|false|unknown)))?");
    private static final Pattern FIELD_FORM = Pattern.compile(
            "(?!condition=)\\.?([a-z]\\w*+(?:\\.[\\w/-]++|\\[[^\\[\\]]++])*+)=(?!=)(.*)", Pattern.DOTALL);

    /** The forms of a wait. */
    public enum Check {
        EXISTS,
        DELETED,
        CONDITION,
        FIELD
    }

    static Wait parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new CannotTestException("a wait may have " + MAX_LENGTH + " characters; shorten its value with *");
        }
        String[] words = text.strip().split("\\s+", 2);
        Target target = Target.parse(words[0], "");
        String rest = words.length == 1 ? "" : words[1];
        if (rest.equals("exists") || rest.equals("deleted")) {
            return new Wait(text, target, rest.equals("exists") ? Check.EXISTS : Check.DELETED, "", "");
        }
        Matcher condition = CONDITION_FORM.matcher(rest);
        if (condition.matches()) {
            String status = condition.group(2) == null ? "True" : condition.group(2);
            return new Wait(text, target, Check.CONDITION, condition.group(1), status);
        }
        Matcher field = FIELD_FORM.matcher(rest);
        if (field.matches()) {
            return new Wait(text, target, Check.FIELD, field.group(1), field.group(2));
        }
        throw new CannotTestException("cannot wait for '" + text + "'; after " + target
                + " write exists, deleted, condition=Ready, condition=Ready=False or status.phase=Ready");
    }

    /** @param objects all that match the target */
    public boolean holds(List<JsonObject> objects) {
        return objects.isEmpty()
                ? check == Check.DELETED
                : objects.stream().allMatch(object -> mismatch(object).isEmpty());
    }

    /**
     * Whether this wait, which holds after a step, was false before it. A wait is about the present objects at their present
     * generations. So an object that has been replaced did not meet it, and neither did a condition for an earlier spec.
     *
     * @param before all objects that matched the target before the step
     * @param after those that match it now
     */
    public boolean wasFalse(List<JsonObject> before, List<JsonObject> after) {
        var generations = new HashMap<String, Long>();
        after.forEach(object -> generations.put(Json.uid(object), Json.number(0, object, "metadata", "generation")));
        var lasting = new ArrayList<JsonObject>();
        for (JsonObject object : before) {
            Long generation = generations.get(Json.uid(object));
            if (generation != null) {
                JsonObject copy = object.deepCopy();
                Json.object(copy, "metadata").addProperty("generation", generation);
                lasting.add(copy);
            }
        }
        if (check == Check.FIELD
                && lasting.isEmpty()
                && after.stream()
                        .allMatch(object -> at(object, subject).findAny().isEmpty())) {
            return false; // a new object lacks the field without any work of the operator
        }
        return !holds(before) || !holds(lasting);
    }

    /** What an object has instead, for example {@code has status.phase=Failed}; empty if it is as expected. */
    public Optional<String> mismatch(JsonObject object) {
        return switch (check) {
            case EXISTS -> Optional.empty();
            case DELETED -> Optional.of(describePresence(object));
            case CONDITION -> conditionMismatch(object);
            case FIELD -> {
                String found = at(object, subject).findFirst().map(Wait::plain).orElse("");
                if (found.isEmpty()) {
                    yield OMITTED.contains(value) ? Optional.empty() : Optional.of("has no " + subject);
                }
                boolean secret = Json.text(object, "kind").equals("Secret");
                yield Glob.matches(value, found)
                        ? Optional.empty()
                        : Optional.of(secret ? "has another " + subject : "has " + subject + "=" + shortened(found));
            }
        };
    }

    /** The state of an object that should be gone. */
    public static String describePresence(JsonObject object) {
        return Json.text(object, "metadata", "deletionTimestamp").isEmpty()
                ? "exists"
                : "is being deleted, with the finalizers " + Json.list(object, "metadata", "finalizers");
    }

    private Optional<String> conditionMismatch(JsonObject object) {
        List<JsonObject> conditions = Json.objects(object, "status", "conditions");
        for (JsonObject condition : conditions) {
            if (!Json.text(condition, "type").equalsIgnoreCase(subject)) {
                continue;
            }
            String status = Json.text(condition, "status");
            String has = "has " + subject + "=" + status;
            if (!status.equalsIgnoreCase(value)) {
                String why = (Json.text(condition, "reason") + " " + Json.text(condition, "message")).strip();
                return Optional.of(why.isEmpty() ? has : has + " (" + shortened(why) + ")");
            }
            long generation = Json.number(0, object, "metadata", "generation");
            long observed = Json.number(
                    Json.number(generation, object, "status", "observedGeneration"), condition, "observedGeneration");
            return observed < generation
                    ? Optional.of(has + " for generation " + observed + ", but is at generation " + generation)
                    : Optional.empty();
        }
        List<String> types =
                conditions.stream().map(each -> Json.text(each, "type")).toList();
        return Optional.of(
                "has no condition " + subject + (types.isEmpty() ? "" : ", only " + String.join(", ", types)));
    }

    /** The values at a path. Keys such as those of labels contain dots, so the object decides where a key ends. */
    private static Stream<JsonElement> at(JsonElement here, String path) {
        if (path.isEmpty()) {
            return Stream.of(here);
        }
        int close = path.indexOf(']');
        if (path.startsWith("[") && close > 0) {
            return selected(here, path.substring(1, close)).flatMap(item -> at(item, path.substring(close + 1)));
        }
        String rest = path.startsWith(".") ? path.substring(1) : path;
        return Json.object(here).entrySet().stream()
                .filter(entry -> Stream.of(".", "[").anyMatch(end -> (rest + ".").startsWith(entry.getKey() + end)))
                .flatMap(entry ->
                        at(entry.getValue(), rest.substring(entry.getKey().length())));
    }

    /** @param selector an index or {@code field=value} for a list, a key for a map */
    private static Stream<JsonElement> selected(JsonElement here, String selector) {
        if (!(here instanceof JsonArray list)) {
            return Stream.ofNullable(Json.at(here, selector));
        }
        String[] sides = selector.split("=", 2);
        return IntStream.range(0, list.size())
                .filter(index -> sides.length == 1
                        ? selector.equals(String.valueOf(index))
                        : at(list.get(index), sides[0]).map(Wait::plain).anyMatch(sides[1]::equals))
                .mapToObj(list::get);
    }

    private static String plain(JsonElement element) {
        if (element.isJsonNull()) {
            return "";
        }
        return element.isJsonPrimitive() ? element.getAsString() : element.toString();
    }

    private static String shortened(String found) {
        return found.length() > MAX_SHOWN ? found.substring(0, MAX_SHOWN) + "..." : found;
    }

    @Override
    public String toString() {
        return text;
    }
}
