package io.operatorlib.testing.internal.trials.edits;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.ScenarioSteps;
import io.operatorlib.testing.internal.trials.SpecSwitch;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A user turns a part of an application off and on again.
 *
 * <p><b>Flow.</b> The spec is changed → changed back → changed again. So a part goes and returns, whether it was on or off at first.
 *
 * <p><b>Guarantees.</b> A part that is off leaves only data behind. Each spec gives the same children and conditions both
 * times. A part that returns empty gets its Jobs and external calls again.
 */
public final class OffAndOn {
    private final Stage stage;
    private final ObjectKey resource;

    private OffAndOn(Stage stage, ObjectKey resource) {
        this.stage = stage;
        this.resource = resource;
    }

    /** One run for each {@link SpecSwitch} after the setup, and one for each edit that adds or removes children. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        Phase start = survey.phases().get(0);
        for (ObjectKey id : survey.resources()) {
            for (SpecSwitch change :
                    SpecSwitch.findAll(Objects.requireNonNull(start.schemas().get(id)), start.spec(id))) {
                trials.add(new Trial(
                        "in " + id + ", " + change.description() + ", and that is reverted and repeated",
                        stage -> new OffAndOn(stage, id).play(start, change)));
            }
            for (int i = 1; i < survey.phases().size(); i++) {
                Phase before = survey.phases().get(i - 1);
                Phase after = survey.phases().get(i);
                boolean removes = before.findMissingIn(after).findAny().isPresent();
                if ((removes || after.findMissingIn(before).findAny().isPresent())
                        && before.resources().keySet().equals(after.resources().keySet())
                        && !before.spec(id).equals(after.spec(id))) {
                    var change = new SpecSwitch(
                            "the edit \"" + after.lastEdit() + "\" is made", after.spec(id), removes, false);
                    trials.add(new Trial(
                            "in " + id + ", " + change.description() + ", reverted and repeated",
                            stage -> new OffAndOn(stage, id).play(before, change)));
                }
            }
        }
        return trials;
    }

    private void play(Phase start, SpecSwitch change) {
        stage.playUntil(start);
        stage.leaveScenario();
        Phase first = Phase.of(stage);
        ScenarioSteps.Baseline baseline = stage.scenario.recordBaseline();
        if (!stage.setSpec(resource, change.spec(), change.description())) {
            return;
        }
        stage.awaitRest(Stage.SETTLED);
        if (stage.scenario.wholeLife().isPresent()) {
            stage.requireNo(Phase.of(stage)
                    .findNewReports(first)
                    .filter(report -> report.reason().equals("WatchFailed"))
                    .findFirst()
                    .map(report -> "a function of the controller throws when " + change.description() + ": " + report));
        }
        Optional<Phase> fresh = stage.scenario.inAnotherRun(other -> {
            other.startFresh(start, resource, change.spec());
            return Phase.of(other);
        });
        if (fresh.isEmpty()) {
            stage.notChecked("what a part leaves behind, because the scenario has no fresh start");
        } else if (change.flips() && fresh.get().children().isEmpty()) {
            stage.notChecked("what stays when " + change.description() + ", because that may pause the operator");
        } else if (change.turnsOff() || change.flips()) {
            stage.awaitNoProblem(() -> findLeftover(first, fresh.get())
                    .map(id -> id + " is left behind after " + change.description()
                            + "; a new resource with that spec has none"));
        }
        Phase changed = Phase.of(stage);
        if (!returnTo(
                first,
                "when the spec is as before",
                () -> baseline.findChanges(field -> isCompared(first, field)).stream()
                        .findFirst()
                        .or(stage::findUnmet))) {
            return;
        }
        Phase reverted = Phase.of(stage);
        Work ofChange = changed.work().since(first.work());
        Work ofRevert = reverted.work().since(changed.work());
        fresh.ifPresent(other -> requireRepeated(first.work().beyond(other.work()), ofChange, ofRevert));
        if (changed.findChangedCondition(first, stage.scenario).isPresent()) {
            // a spec that did not work has no state to return to
            changed.findNewReports(first).findFirst().ifPresent(report -> stage.passByReporting(report.summary()));
        } else if (returnTo(changed, "when " + change.description() + " for the second time", Optional::empty)) {
            if (!change.turnsOff()) {
                requireRepeated(ofChange, ofRevert, Work.of(stage).since(reverted.work()));
            }
            requireOwnObjectsSpared(first, changed);
        }
    }

    /** Users turn a part off in order to bring their own, such as an Ingress, and give it the same name. */
    private void requireOwnObjectsSpared(Phase on, Phase off) {
        var own = new TreeMap<String, ObjectKey>();
        for (ObjectKey id :
                on.findMissingIn(off).filter(child -> !child.isStorage()).toList()) {
            JsonObject content = Objects.requireNonNull(on.children().get(id)).deepCopy();
            content.add("metadata", new JsonObject());
            if (stage.api.create(id, content)) {
                own.put(Json.uid(stage.history.get(id).orElseThrow()), id);
            }
        }
        if (!own.isEmpty()) {
            stage.sim.crash(); // so that the operator reconciles
            stage.awaitRest(Stage.SETTLED);
            own.forEach((uid, id) -> stage.require(
                    stage.history.find(uid).isPresent(),
                    () -> "the operator deleted " + id + ", which the user created in the place of a part that is off"
                            + "\nadvice: delete only what the resource owns, as Plan.prune does"));
        }
    }

    private Optional<ObjectKey> findLeftover(Phase first, Phase fresh) {
        Phase now = Phase.of(stage);
        // an operator that does not accept the spec rightly keeps what it has
        boolean declined = now.findNewReports(first).findAny().isPresent()
                || fresh.findNewReports(first).findAny().isPresent();
        return declined ? Optional.empty() : findSurplus(now, fresh);
    }

    /** Data may stay, and so may the passwords for it. */
    public static Optional<ObjectKey> findSurplus(Phase now, Phase expected) {
        boolean keepsData =
                now.work().beyond(expected.work()).find(ObjectKey::isClaim).isPresent();
        return now.findMissingIn(expected)
                .filter(id -> !id.isStorage() && !now.isGenerated(id) && !(id.isSecret() && keepsData))
                .findFirst();
    }

    /** The roles of pods and the sizes of volumes depend on the past. */
    public static boolean isCompared(Phase first, Field field) {
        ObjectKey id = ObjectKey.holding(field);
        return first.children().containsKey(id)
                && !id.isPod()
                && !id.isJob()
                && !id.isStorage()
                && !field.path().startsWith("status.")
                && !field.path().startsWith("spec.volumeClaimTemplates");
    }

    /** Sets an earlier spec, and requires the earlier state. Returns false if the API server or the operator declines. */
    private boolean returnTo(Phase earlier, String when, Supplier<Optional<String>> furtherCheck) {
        Phase from = Phase.of(stage);
        if (!stage.setSpec(resource, earlier.spec(resource), "the spec is changed back")) {
            return false;
        }
        stage.awaitNoProblem(() -> {
            Phase now = Phase.of(stage);
            return findHold(earlier, from, now).isPresent()
                    ? Optional.empty()
                    : earlier.findMissingIn(now)
                            .findFirst()
                            .map(id -> id + " does not return")
                            .or(() -> findSurplus(now, earlier).map(id -> id + " is left behind"))
                            .or(furtherCheck)
                            .or(() -> now.findChangedCondition(earlier, stage.scenario))
                            .map(problem -> when + ": " + problem);
        });
        Optional<Phase.Report> hold = findHold(earlier, from, Phase.of(stage));
        hold.ifPresent(report -> stage.passByReporting(report.summary()));
        return hold.isEmpty();
    }

    /** An operator may protect data, or decline a change if it says so and no child is missing. */
    private static Optional<Phase.Report> findHold(Phase earlier, Phase from, Phase now) {
        boolean untouched = now.children().equals(from.children())
                && earlier.findMissingIn(now).findAny().isEmpty();
        return now.findNewReports(earlier)
                .filter(report -> report.protectsData()
                        || (untouched && now.findNewReports(from).anyMatch(report::equals)))
                .findFirst();
    }

    private void requireRepeated(Work firstOn, Work off, Work secondOn) {
        // a server without a claim has its data in its pods
        boolean hasClaim = firstOn.find(ObjectKey::isClaim).isPresent();
        Optional<ObjectKey> empty = secondOn.find(id -> hasClaim ? id.isClaim() : id.isWorkload());
        String advice = "\nadvice: forget that this work is done when the part is turned off";
        if (empty.isPresent() && secondOn.find(ObjectKey::isJob).isEmpty()) {
            stage.requireNo(firstOn.find(ObjectKey::isJob)
                    .map(job -> job + " does not run again when its part returns, although " + empty.get()
                            + " is new and empty" + advice));
        }
        if ((!off.calls().isEmpty() || (hasClaim && empty.isPresent()))
                && secondOn.calls().isEmpty()) {
            stage.requireNo(firstOn.calls().stream()
                    .findFirst()
                    .map(call ->
                            "the external call \"" + call + "\" is not made again when its part returns" + advice));
        }
    }
}
