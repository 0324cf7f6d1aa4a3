package io.operatorlib.testing.internal.trials;

import io.operatorlib.testing.SimInternals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What was done in a part of a run, even if no object shows it any more.
 *
 * @param created the children, their descendants, and claims
 * @param calls the changes of external systems
 */
public record Work(List<ObjectKey> created, List<String> calls) {
    /** The work since the beginning of a run. */
    public static Work of(Stage stage) {
        List<String> calls = SimInternals.journal(stage.sim).listCalls();
        return new Work(
                stage.history.created().stream()
                        .filter(id -> !stage.scenario.ignoresObject(id.resource(), id.name()))
                        .toList(),
                calls.stream()
                        .filter(call -> !stage.scenario.ignoresEffect(call))
                        .toList());
    }

    /** The work after an earlier moment of the same run. */
    public Work since(Work earlier) {
        return new Work(
                created.stream().skip(earlier.created.size()).toList(),
                calls.stream().skip(earlier.calls.size()).toList());
    }

    /** The work that another run has not done. Names can be random, so only a greater number counts. */
    public Work beyond(Work other) {
        return new Work(
                created.stream()
                        .filter(id -> !other.created.contains(id) && count(id.resource()) > other.count(id.resource()))
                        .toList(),
                calls.stream()
                        .filter(call -> !other.calls.contains(call)
                                && Set.copyOf(calls).size()
                                        > Set.copyOf(other.calls).size())
                        .toList());
    }

    public boolean isEmpty() {
        return created.isEmpty() && calls.isEmpty();
    }

    private long count(String resource) {
        return created.stream()
                .filter(id -> id.resource().equals(resource))
                .distinct()
                .count();
    }

    public Optional<ObjectKey> find(Predicate<ObjectKey> wanted) {
        return created.stream().filter(wanted).findFirst();
    }
}
