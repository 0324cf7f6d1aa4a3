package io.operatorlib.testing.internal.trials;

import com.google.common.collect.Maps;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields in the statuses of all resources at one moment, without times, messages and the library's own condition. */
public record Statuses(Map<Field, Value> fields) {
    public static Statuses of(Stage stage) {
        List<ObjectKey> resources = stage.history.resources();
        var fields = new HashMap<Field, Value>();
        stage.scenario
                .state()
                .objects()
                .forEach((object, values) -> values.forEach((path, value) -> {
                    var field = new Field(object, path);
                    if (field.inStatus()
                            && !field.isMessage()
                            && !path.startsWith("status.conditions[Reconciled]")
                            && resources.contains(ObjectKey.holding(field))) {
                        fields.put(field, value);
                    }
                }));
        return new Statuses(fields);
    }

    /** The fields that are new, or have another value. */
    public Statuses since(Statuses earlier) {
        return new Statuses(
                Maps.filterEntries(fields, field -> !earlier.fields.entrySet().contains(field)));
    }

    /** The fields that are no counters. */
    public Statuses withoutNumbers() {
        return new Statuses(Maps.filterValues(fields, value -> !value.original().matches("-?[0-9]+")));
    }

    /** The fields that have the same value at another moment. */
    public Statuses sharedWith(Statuses other) {
        return new Statuses(Maps.filterEntries(fields, other.fields.entrySet()::contains));
    }

    /** One of the fields with its value, for a report. */
    public Optional<String> describeFirst() {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + " is " + field.getValue())
                .min(Comparator.naturalOrder());
    }

    /**
     * Lets an operator at rest reconcile once more, by a restart, and describes a field that this has changed. The library starts no
     * reconcile for a write of the status, so a field that changes in each reconcile does not look like a loop.
     */
    public static Optional<String> findUnsteady(Stage stage) {
        Statuses before = of(stage);
        stage.sim.crash();
        stage.awaitRest(Stage.SETTLED);
        return of(stage).since(before).describeFirst();
    }
}
