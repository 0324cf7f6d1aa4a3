package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * What has followed a user's step.
 *
 * @param scenario for further runs
 * @param changes by anybody, in order
 * @param acted whether the operator has run an action, or changed an external system
 * @param immutable the API server's reasons for the writes that it still refuses because of an immutable field
 */
public record Reaction(
        ScenarioSteps scenario,
        Phase before,
        Phase after,
        List<History.Change> changes,
        boolean acted,
        List<String> immutable) {
    /** Begins to record, and returns a function that gives the reaction so far. */
    public static Supplier<Reaction> record(Stage stage) {
        Phase before = Phase.of(stage);
        Journal journal = SimInternals.journal(stage.sim);
        int actions = journal.actions().size();
        List<String> refused = journal.errors().listImmutable();
        var changes = new ArrayList<History.Change>();
        stage.history.listen(changes::add);
        return () -> {
            Phase now = Phase.of(stage);
            boolean acted = journal.actions().size() > actions
                    || !now.work().calls().equals(before.work().calls());
            return new Reaction(
                    stage.scenario,
                    before,
                    now,
                    List.copyOf(changes),
                    acted,
                    journal.errors().listImmutable().stream()
                            .filter(reason -> !refused.contains(reason))
                            .toList());
        };
    }

    public Work work() {
        return after.work().since(before.work());
    }

    /** Whether a condition is new or has another status. */
    public boolean isReported() {
        return after.findNewReports(before).findAny().isPresent();
    }

    /** Whether the pods of a workload or a single pod start again: by another template, or because the operator deletes them. */
    public boolean restarts(ObjectKey child) {
        JsonObject old = Objects.requireNonNull(before.children().get(child));
        JsonObject now = after.children().getOrDefault(child, new JsonObject());
        if (!Json.uid(old).equals(Json.uid(now))) {
            return true;
        }
        JsonObject template = Json.object(old, "spec", "template");
        return !template.equals(Json.object(now, "spec", "template"))
                || changes.stream()
                        .anyMatch(change -> change.id().isPod()
                                && change.byOperator()
                                && change.verb().equals("deleted")
                                && PodTemplates.hasLabels(
                                        Objects.requireNonNull(change.before()),
                                        Json.object(template, "metadata", "labels")));
    }
}
