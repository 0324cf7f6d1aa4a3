package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The edits whose reactions rules judge: those of the scenario, and a small change of each field as soon as a spec has it.
 * An edit runs once for all rules, and again only for a rule that has found something. Safe for use by several threads.
 */
public final class Edits {
    /**
     * @param subject the path of the changed field, or the name of the scenario's edit
     * @param make does not wait
     */
    public record Edit(String subject, boolean ofField, Phase start, Consumer<Stage> make) {
        @Override
        public String toString() {
            return ofField ? "an edit of " + subject : "the edit \"" + subject + "\"";
        }
    }

    private record Planned(Edit edit, String description) {}

    private final List<Planned> planned = new ArrayList<>();
    private final Map<String, Reaction> known = new ConcurrentHashMap<>();

    public Edits(Survey survey) {
        List<Phase> phases = survey.phases();
        // the survey has one resource of each kind, but another one may have more fields
        var resources = new LinkedHashSet<>(survey.resources());
        resources.addAll(phases.get(0).resources().keySet());
        var fields = new HashSet<String>();
        for (ObjectKey id : resources) {
            for (Phase phase : phases) {
                changeFields(phase, id).forEach((field, spec) -> {
                    if (fields.add(id.resource() + " " + field)) {
                        planField(phase, id, field, spec.getAsJsonObject());
                    }
                });
            }
        }
        for (int i = 1; i < phases.size(); i++) {
            String name = phases.get(i).lastEdit();
            var edit = new Edit(name, /* ofField= */ false, phases.get(i - 1), stage -> stage.scenario.edit(name));
            planned.add(new Planned(edit, edit.toString()));
        }
    }

    private void planField(Phase phase, ObjectKey id, String field, JsonObject spec) {
        String description = "in " + id + ", " + field + " is changed: " + Json.diff(phase.spec(id), spec);
        var edit = new Edit(
                field,
                /* ofField= */ true,
                phase,
                stage -> {
                    stage.leaveScenario();
                    if (!stage.setSpec(id, spec, field + " is changed")) {
                        throw new Trial.Impossible("the API server refuses the edit of " + field);
                    }
                });
        planned.add(new Planned(edit, description));
    }

    private static Map<String, JsonElement> changeFields(Phase phase, ObjectKey id) {
        JsonObject schema = phase.schemas().getOrDefault(id, new JsonObject());
        if (schema.isEmpty()) {
            return Map.of(); // the resource is gone, or the spec of its built-in kind is not the operator's
        }
        Map<String, JsonElement> specs = SimilarValues.changeEach("spec", schema, phase.spec(id), /* flips= */ true);
        specs.values().removeIf(phase.spec(id)::equals);
        return specs;
    }

    /** A trial for each selected edit. The selection also gets the state before the edit. */
    public List<Trial> trials(
            Judge judge, BiPredicate<Edit, Phase> selected, BiFunction<Edit, Reaction, Stream<Violation>> rule) {
        return planned.stream()
                .filter(one -> selected.test(one.edit(), one.edit().start()))
                .map(one -> new Trial(one.description(), stage -> {
                    // another rule may be playing this edit now
                    synchronized (one) {
                        play(stage, one, judge, reaction -> rule.apply(one.edit(), reaction));
                    }
                }))
                .toList();
    }

    private void play(Stage stage, Planned one, Judge judge, Function<Reaction, Stream<Violation>> rule) {
        Reaction earlier = known.get(one.description());
        if (earlier != null && judge.describeFirst(rule.apply(earlier)).isEmpty()) {
            return;
        }
        Supplier<Reaction> reaction = makeEdit(stage, one);
        judge.awaitNone(stage, () -> rule.apply(reaction.get()));
    }

    /** The first edit of a phase to which the operator reacts in a certain way. An edit that no rule has made yet gets a run of its own. */
    public Optional<Edit> findFirst(Stage stage, Phase start, Predicate<Reaction> wanted) {
        return planned.stream()
                .filter(one -> one.edit().start().equals(start))
                .filter(one -> Optional.ofNullable(known.get(one.description()))
                        .or(() -> stage.scenario.inAnotherRun(
                                other -> makeEdit(other, one).get()))
                        .filter(wanted)
                        .isPresent())
                .map(Planned::edit)
                .findFirst();
    }

    private Supplier<Reaction> makeEdit(Stage stage, Planned one) {
        stage.playUntil(one.edit().start());
        Supplier<Reaction> reaction = Reaction.record(stage);
        one.edit().make().accept(stage);
        if (!one.edit().ofField()) {
            stage.scenario.converge();
        }
        stage.awaitRest(Stage.SETTLED);
        known.put(one.description(), reaction.get());
        return reaction;
    }
}
