package io.operatorlib.testing.internal.trials.external;

import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.ExternalValue;
import io.operatorlib.testing.internal.trials.Stage;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * What the operator can see of external systems at one moment, without the fields that the scenario ignores.
 *
 * @param sources the reads and polls that have answered
 * @param made the values that the first answers lacked
 */
public record ExternalView(Set<String> sources, Set<ExternalValue> values, Set<ExternalValue> made) {
    /** Repeats the operator's reads. */
    public static ExternalView ofReads(Stage stage) {
        return ofReads(stage.external(), stage.scenario::ignoresField);
    }

    /** @param ignored tests a resource and the path of a field */
    public static ExternalView ofReads(ExternalSystems external, BiPredicate<String, String> ignored) {
        return of(external, ignored, external.readValuesAgain());
    }

    /** The same, with the last result of each poll. */
    public static ExternalView of(Stage stage) {
        var answers = new TreeMap<>(stage.external().readValuesAgain());
        stage.external().polled().forEach((poll, answer) -> answers.put(poll.toString(), poll.listValues(answer)));
        return of(stage.external(), stage.scenario::ignoresField, answers);
    }

    private static ExternalView of(
            ExternalSystems external, BiPredicate<String, String> ignored, Map<String, Set<ExternalValue>> answers) {
        var values = new LinkedHashSet<ExternalValue>();
        answers.values().forEach(values::addAll);
        values.removeIf(value -> ignored.test(ExternalValue.RESOURCE, value.path()));
        var made = new LinkedHashSet<>(values);
        made.removeIf(external::hadAtFirst);
        return new ExternalView(answers.keySet(), values, made);
    }

    public boolean has(ExternalValue value) {
        return values.contains(value);
    }

    /** Whether a value is known to be absent. */
    public boolean lacks(ExternalValue value) {
        return sources.contains(value.source()) && !has(value);
    }

    /** The values of an earlier view that are gone, without a new value in their place. So a counter is not among them. */
    public Stream<ExternalValue> findRemovedSince(ExternalView earlier) {
        return earlier.made.stream()
                .filter(value ->
                        lacks(value) && made.stream().noneMatch(now -> now.hasPlaceOf(value) && !earlier.has(now)));
    }
}
