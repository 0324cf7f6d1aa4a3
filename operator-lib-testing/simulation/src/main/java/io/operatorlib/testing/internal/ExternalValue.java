package io.operatorlib.testing.internal;

import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One value in an answer of an external system.
 *
 * @param source the name of the read, or the poll
 * @param path such as {@code Account.roles[]}; the order of a list does not count
 * @param entry its key, if the answer is a map; otherwise empty
 */
public record ExternalValue(String source, String path, String text, String entry) {
    /** The name that {@code SimulatedKind} gives a listing. */
    private static final Pattern LISTING = Pattern.compile("list (.+) of \\S+");

    /** What {@code ChaosScenario.ignoreField} calls external state. */
    public static final String RESOURCE = "polls";

    /** No answer is nested more deeply, unless it contains itself. */
    private static final int DEEPEST = 16;

    /** Takes records, maps and collections apart. Any other object is one value. */
    public static Set<ExternalValue> listAll(String source, String root, @Nullable Object answer) {
        var values = new LinkedHashSet<ExternalValue>();
        if (answer instanceof Map<?, ?> map) {
            map.forEach((key, item) ->
                    listEntry(source, root, String.valueOf(key), item).forEach(values::add));
        } else {
            flatten(source, root, answer, values, DEEPEST);
        }
        return values;
    }

    private static Stream<ExternalValue> listEntry(String source, String root, String key, @Nullable Object item) {
        var values = new LinkedHashSet<ExternalValue>();
        flatten(source, root + "." + key, item, values, DEEPEST - 1);
        return values.stream().map(value -> new ExternalValue(source, value.path, value.text, key));
    }

    private static void flatten(
            String source, String path, @Nullable Object value, Set<ExternalValue> values, int depth) {
        if (value == null || depth == 0) {
            return;
        }
        switch (value) {
            case Optional<?> optional -> flatten(source, path, optional.orElse(null), values, depth - 1);
            case Collection<?> items -> items.forEach(item -> flatten(source, path + "[]", item, values, depth - 1));
            case Map<?, ?> map ->
                map.forEach((key, item) -> flatten(source, path + "." + key, item, values, depth - 1));
            case Record _ -> {
                for (RecordComponent component : value.getClass().getRecordComponents()) {
                    flatten(source, path + "." + component.getName(), read(component, value), values, depth - 1);
                }
            }
            default -> values.add(new ExternalValue(source, path, toText(value), ""));
        }
    }

    private static String toText(Object value) {
        if (value instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        return value instanceof char[] characters ? new String(characters) : value.toString();
    }

    private static @Nullable Object read(RecordComponent component, Object value) {
        var accessor = component.getAccessor();
        try {
            return accessor.trySetAccessible() ? accessor.invoke(value) : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component + " of external state", e);
        }
    }

    /** Whether another value is in the same field of the same answer. */
    public boolean hasPlaceOf(ExternalValue other) {
        return source.equals(other.source) && path.equals(other.path);
    }

    /** The call that leaves this field out of comparisons, in the answer of a read and in that of a poll. */
    public String formatExclusion() {
        String field = path.equals(source) ? path : path.replaceFirst("^.*(?=[.])", "*");
        return "ChaosScenario.ignoreField(\"" + RESOURCE + "\", \"" + field + "\")";
    }

    /** A text that differs for different values. */
    public String identify() {
        return path + " = " + text + " in \"" + source + "\"";
    }

    /** For example {@code the bucket photos (quota = 5)}. */
    @Override
    public String toString() {
        String prefix = source + "." + entry;
        if (entry.isEmpty() || !path.startsWith(prefix)) {
            return identify();
        }
        String field = path.substring(prefix.length()).replaceFirst("^[.]", "");
        String value = entry + " (" + (field.isEmpty() ? "" : field + " = ") + text + ")";
        Matcher listing = LISTING.matcher(source);
        return listing.matches() ? "the " + listing.group(1) + " " + value : value + " in \"" + source + "\"";
    }
}
