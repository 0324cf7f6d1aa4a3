package io.operatorlib.testing.chaos;

import com.google.common.collect.Sets;
import io.operatorlib.testing.internal.ExternalSystems;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The last results of an operator's polls, as the values of each field. The order of a list does not count.
 *
 * <p>External systems have counters, IDs and times that depend on the past. So a field is compared only if the spec decides
 * it: fresh starts with one spec agree on it, and those with another spec have another value.
 */
record PolledState(Map<String, Map<String, Set<String>>> byPoll) {
    static final PolledState NONE = new PolledState(Map.of());

    /** What {@link ChaosScenario#ignoreField} calls polled state. */
    private static final String RESOURCE = "polls";

    /** No answer is nested more deeply, unless it contains itself. */
    private static final int DEEPEST = 16;

    static PolledState of(ExternalSystems external, Exclusions excluded) {
        var byPoll = new TreeMap<String, Map<String, Set<String>>>();
        external.polled().forEach((poll, value) -> {
            var fields = new TreeMap<String, Set<String>>();
            flatten(poll.type().getSimpleName(), value, fields, DEEPEST);
            fields.keySet().removeIf(path -> excluded.hasField(RESOURCE, path));
            byPoll.put(poll.type().getSimpleName() + " for " + poll.resource(), fields);
        });
        return new PolledState(byPoll);
    }

    private static void flatten(String path, @Nullable Object value, Map<String, Set<String>> fields, int depth) {
        if (value == null || depth == 0) {
            return;
        }
        if (value instanceof Optional<?> optional) {
            flatten(path, optional.orElse(null), fields, depth - 1);
        } else if (value instanceof Collection<?> items) {
            items.forEach(item -> flatten(path + "[]", item, fields, depth - 1));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> flatten(path + "." + key, item, fields, depth - 1));
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                flatten(path + "." + component.getName(), read(component, value), fields, depth - 1);
            }
        } else {
            fields.computeIfAbsent(path, any -> new TreeSet<>()).add(value.toString());
        }
    }

    private static @Nullable Object read(RecordComponent component, Object value) {
        var accessor = component.getAccessor();
        try {
            return accessor.trySetAccessible() ? accessor.invoke(value) : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component + " of polled state", e);
        }
    }

    /**
     * Describes the fields that differ from a fresh start, and have only values of this spec and of earlier ones.
     *
     * @param fresh the results of fresh starts with the final spec
     * @param earlier the same for each earlier spec
     */
    List<String> findOutdated(List<PolledState> fresh, List<List<PolledState>> earlier) {
        var outdated = new ArrayList<String>();
        byPoll.forEach((poll, fields) -> {
            for (String path : Sets.union(
                    fields.keySet(),
                    fresh.get(0).byPoll.getOrDefault(poll, Map.of()).keySet())) {
                Set<String> actual = fields.getOrDefault(path, Set.of());
                List<Set<String>> former = earlier.stream()
                        .flatMap(runs -> findAgreed(runs, poll, path).stream())
                        .toList();
                findAgreed(fresh, poll, path)
                        .filter(expected -> isOutdated(actual, expected, former))
                        .ifPresent(expected -> outdated.add(
                                RESOURCE + " of " + poll + ": " + path + " is " + actual + " instead of " + expected));
            }
        });
        return outdated;
    }

    private static boolean isOutdated(Set<String> actual, Set<String> expected, List<Set<String>> former) {
        return !actual.equals(expected)
                && former.stream().anyMatch(values -> !values.equals(expected))
                && Sets.difference(actual, expected).stream()
                        .allMatch(value -> former.stream().anyMatch(values -> values.contains(value)));
    }

    private static Optional<Set<String>> findAgreed(List<PolledState> runs, String poll, String path) {
        List<Optional<Set<String>>> values = runs.stream()
                .map(run ->
                        Optional.ofNullable(run.byPoll.get(poll)).map(fields -> fields.getOrDefault(path, Set.of())))
                .distinct()
                .toList();
        return values.size() == 1 ? values.get(0) : Optional.empty();
    }
}
