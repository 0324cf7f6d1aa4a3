package io.operatorlib.testing.internal.trials.edits;

import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.ExternalValue;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.State;
import io.operatorlib.testing.internal.state.Value;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.SimilarValues;
import io.operatorlib.testing.internal.trials.SpecSwitch;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.external.ExternalView;
import io.operatorlib.testing.internal.trials.external.SpecValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The edits that the scenario's author has not written: each field is changed, each optional part removed, and each edit reverted.
 *
 * <p><b>Guarantees.</b> What an edit changes for a new resource also changes for a running one, in its children, its status and
 * external systems. No exception escapes the reconciler for a spec that the schema accepts.
 *
 * <p><b>Limits.</b> A made-up value can be nonsense, so an edit counts only if a new resource works with it. The API server may
 * refuse the edit, and the operator may decline it with a condition.
 */
public final class SpecEdits {
    private static final String ADVICE =
            "\nadvice: apply such an edit, make the field immutable, or decline the edit with a condition that is new"
                    + " or changes its status. If the result is intended, declare ";

    /** A run at rest. */
    private record Result(Phase phase, State objects, ExternalView external) {
        static Result of(Stage stage) {
            return new Result(Phase.of(stage), stage.scenario.state(), ExternalView.of(stage));
        }

        Optional<Value> find(Field field) {
            return Optional.ofNullable(objects.objects().get(field.object())).map(fields -> fields.get(field.path()));
        }
    }

    private final ObjectKey resource;
    private final Phase start;
    private final JsonObject spec;

    private SpecEdits(ObjectKey resource, Phase start, JsonObject spec) {
        this.resource = resource;
        this.start = start;
        this.spec = spec;
    }

    /** One run for each edit. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        List<Phase> phases = survey.phases();
        Phase first = phases.get(0);
        for (ObjectKey id : survey.resources()) {
            JsonObject schema = Objects.requireNonNull(first.schemas().get(id));
            var specs = new LinkedHashMap<JsonObject, String>();
            SpecSwitch.findAll(schema, first.spec(id))
                    .forEach(change -> specs.put(change.spec(), change.description()));
            if (!schema.isEmpty()) { // the spec of a built-in kind is not the operator's
                SimilarValues.changeEach("spec", schema, first.spec(id), /* flips= */ false)
                        .forEach((path, changed) -> specs.putIfAbsent(changed.getAsJsonObject(), path + " is changed"));
            }
            specs.remove(first.spec(id));
            specs.forEach((spec, description) -> trials.add(new SpecEdits(id, first, spec).toTrial(description)));
            for (int i = 1; i < phases.size(); i++) {
                Phase edited = phases.get(i);
                JsonObject former = phases.get(i - 1).spec(id);
                if (edited.resources().containsKey(id) && !edited.spec(id).equals(former)) {
                    trials.add(new SpecEdits(id, edited, former)
                            .toTrial("the edit \"" + edited.lastEdit() + "\" is reverted"));
                }
            }
        }
        return trials;
    }

    private Trial toTrial(String description) {
        return new Trial(
                "in " + resource + ", " + description + ": " + Json.diff(start.spec(resource), spec), this::play);
    }

    private void play(Stage stage) {
        Result fresh = startFresh(stage, spec, 1);
        stage.playUntil(start);
        stage.leaveScenario();
        Result before = Result.of(stage);
        if (!stage.setSpec(resource, spec, "the spec is edited")) {
            return;
        }
        stage.awaitRest(Stage.SETTLED);
        awaitUsualConditions(stage);
        if (findProblem(stage, before, before, List.of(fresh)).isPresent()) {
            // further runs tell what is random, and what a fresh start has differently with any spec
            Result unedited = startFresh(stage, start.spec(resource), 2);
            List<Result> edited = List.of(fresh, startFresh(stage, spec, 2));
            // a poll that is rarely needed can have an interval of a day, which takes minutes to simulate
            if (findProblem(stage, before, unedited, edited).isPresent()) {
                stage.sim.pass(stage.external().untilAllPolledAgain());
                stage.awaitNoProblem(() -> findProblem(stage, before, unedited, edited));
            }
        }
        Phase.of(stage)
                .findNewReports(before.phase)
                .findFirst()
                .ifPresent(report -> stage.passByReporting(report.summary()));
    }

    private Result startFresh(Stage stage, JsonObject wanted, long seed) {
        var escaped = new ArrayList<String>();
        Optional<Result> fresh = stage.scenario.inAnotherRun(seed, other -> {
            try {
                other.startFresh(start, resource, wanted);
                awaitUsualConditions(other);
                return Result.of(other);
            } finally {
                escaped.addAll(other.sim.escaped());
            }
        });
        JsonObject change = Json.diff(start.spec(resource), wanted);
        stage.require(
                escaped.isEmpty(),
                () -> escaped.get(0) + "\nthe schema accepts a new resource with " + change
                        + "\nadvice: handle that spec, decline it with a condition, or let the schema refuse it");
        return fresh.filter(result -> works(result.phase))
                .orElseThrow(() -> new Trial.Impossible("a new resource does not work with " + change));
    }

    /** An external system can be busy for minutes, in which the operator writes nothing. */
    private void awaitUsualConditions(Stage stage) {
        if (Phase.of(stage).findNewReports(start).findAny().isPresent()) {
            stage.sim.pass(stage.scenario.convergence());
        }
    }

    /** An operator that a field pauses does no work at all. */
    private boolean works(Phase fresh) {
        return fresh.findNewReports(start).findAny().isEmpty()
                && start.findNewReports(fresh).findAny().isEmpty()
                && (!fresh.work().isEmpty() || start.work().isEmpty());
    }

    private Optional<String> findProblem(Stage stage, Result before, Result unedited, List<Result> fresh) {
        Result now = Result.of(stage);
        if (now.phase.findNewReports(before.phase).findAny().isPresent()) {
            return Optional.empty();
        }
        Phase wanted = fresh.get(0).phase;
        return OffAndOn.findSurplus(now.phase, wanted)
                .filter(id -> unedited.phase.children().containsKey(id) && isNamedByFormerSpec(id))
                .map(id -> id + " is left behind; a new resource with that spec has none" + ADVICE
                        + "ChaosScenario.ignoreObjects")
                .or(() -> findOutdatedField(before, now, unedited, fresh)
                        .map(field -> field + " is as before the edit; a new resource with that spec has it differently"
                                + ADVICE + "ChaosScenario.ignoreField"))
                .or(() -> findOutdatedValue(stage, before, now, unedited, fresh));
    }

    /** Other children may stay, such as a ConfigMap with a hash in its name, which a rollback needs. */
    private boolean isNamedByFormerSpec(ObjectKey id) {
        return SpecValues.onlyIn(start.spec(resource), spec).texts().stream()
                .anyMatch(text -> ("-" + id.name() + "-").contains("-" + text + "-")
                        || id.namespace().equals(text));
    }

    private Optional<Field> findOutdatedField(Result before, Result now, Result unedited, List<Result> fresh) {
        // the status of work that is done once stays true if nothing else has changed
        boolean acted = !now.phase.children().equals(before.phase.children())
                || !now.phase.work().equals(before.phase.work());
        var wanted = fresh.get(0).objects.objects();
        return now.objects.objects().entrySet().stream()
                .filter(object -> wanted.containsKey(object.getKey()))
                .flatMap(object ->
                        Sets.union(
                                        object.getValue().keySet(),
                                        wanted.getOrDefault(object.getKey(), Map.of())
                                                .keySet())
                                .stream()
                                .map(path -> new Field(object.getKey(), path)))
                .filter(field -> OffAndOn.isCompared(before.phase, field) || (acted && isOwnStatus(field)))
                .filter(field -> now.find(field).equals(before.find(field))
                        && now.find(field).equals(unedited.find(field)))
                .filter(field -> !now.find(field).equals(fresh.get(0).find(field))
                        && fresh.stream().map(run -> run.find(field)).distinct().count() == 1)
                .min(Comparator.comparing(Field::toString));
    }

    private boolean isOwnStatus(Field field) {
        return ObjectKey.holding(field).equals(resource)
                && field.path().startsWith("status.")
                && !field.path().startsWith("status.conditions");
    }

    /** After an external write, IDs and counters can differ from a fresh start. Then only the edited values count. */
    private Optional<String> findOutdatedValue(
            Stage stage, Result before, Result now, Result unedited, List<Result> fresh) {
        boolean untouched = now.phase.work().calls().equals(before.phase.work().calls());
        SpecValues removed = SpecValues.onlyIn(start.spec(resource), spec);
        SpecValues added = SpecValues.onlyIn(spec, start.spec(resource));
        Stream<String> left = now.external.made().stream()
                .filter(value -> before.external.has(value) && unedited.external.has(value))
                .filter(value -> fresh.stream().noneMatch(run -> run.external.has(value)))
                .filter(value -> untouched || removed.occurIn(value))
                .filter(value -> fresh.get(0).external.lacks(value) || isRemovedByCleanup(stage, value))
                .map(value -> describe("still has", value));
        Stream<String> missing = fresh.get(0).external.made().stream()
                .filter(value -> now.external.lacks(value) && !unedited.external.has(value))
                .filter(value -> fresh.stream().allMatch(run -> run.external.has(value)))
                .filter(value -> untouched
                        || (added.occurIn(value) && now.external.made().stream().noneMatch(added::occurIn)))
                .map(value -> describe("lacks", value));
        return Stream.concat(left, missing).findFirst();
    }

    /** A thing that the spec no longer names may stay if it would also outlive the resource, as a shared parent does. */
    private boolean isRemovedByCleanup(Stage stage, ExternalValue value) {
        return stage.scenario
                .inAnotherRun(other -> {
                    other.playUntil(start);
                    other.leaveScenario();
                    other.delete(other.history.resources(), "Background");
                    return ExternalView.ofReads(other).lacks(value);
                })
                .orElse(false);
    }

    private static String describe(String verb, ExternalValue value) {
        return "an external system " + verb + " " + value + ", unlike for a new resource with that spec" + ADVICE
                + value.formatExclusion();
    }
}
