package io.operatorlib.testing.chaos;

import com.google.common.collect.Sets;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.ExternalValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The last results of an operator's polls, as the values of each field. The order of a list does not count.
 *
 * <p>External systems have counters, IDs and times that depend on the past. So a field is compared only if the spec decides
 * it: fresh starts with one spec agree on it, and those with another spec have another value.
 */
record PolledState(Map<String, Map<String, Set<String>>> byPoll) {
    static final PolledState NONE = new PolledState(Map.of());

    static PolledState of(ExternalSystems external, Exclusions excluded) {
        var byPoll = new TreeMap<String, Map<String, Set<String>>>();
        external.polled().forEach((poll, answer) -> {
            var fields = new TreeMap<String, Set<String>>();
            for (ExternalValue value : poll.listValues(answer)) {
                fields.computeIfAbsent(value.path(), _ -> new TreeSet<>()).add(value.text());
            }
            fields.keySet().removeIf(path -> excluded.hasField(ExternalValue.RESOURCE, path));
            byPoll.put(poll.toString(), fields);
        });
        return new PolledState(byPoll);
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
                        .ifPresent(expected ->
                                outdated.add(poll + ": " + path + " is " + actual + " instead of " + expected));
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
