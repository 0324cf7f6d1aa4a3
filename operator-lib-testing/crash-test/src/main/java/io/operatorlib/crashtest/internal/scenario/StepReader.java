package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.Step.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the steps of a scenario. */
final class StepReader {
    private static final String WAIT = "wait";

    private StepReader() {}

    static List<Step> read(Settings settings) {
        var steps = new ArrayList<Step>();
        for (JsonElement item : settings.list("steps")) {
            if (!(item instanceof JsonObject step) || step.size() != 1) {
                throw unknown(item);
            }
            if (!step.has(WAIT)) {
                steps.add(step(settings, step));
            } else if (steps.isEmpty()) {
                throw new CannotTestException("a wait states what the step before it expects; put it after a step");
            } else {
                Step last = steps.removeLast();
                var waits = new ArrayList<>(last.waits());
                waits.add(Wait.parse(Settings.text(WAIT, step.get(WAIT))));
                steps.add(new Step(last.action(), last.source(), last.manifests(), List.copyOf(waits)));
            }
        }
        if (steps.isEmpty()) {
            throw new CannotTestException("there is no step; add --apply FILE, or 'steps' in the scenario file");
        }
        return List.copyOf(steps);
    }

    private static Step step(Settings settings, JsonObject item) {
        Action action = Stream.of(Action.values())
                .filter(each -> item.has(each.key))
                .findFirst()
                .orElseThrow(() -> unknown(item));
        String source = Settings.text(action.key, item.get(action.key));
        if (action == Action.APPLY || action == Action.DELETE) {
            return new Step(action, source, Manifest.read(settings.directory().resolve(source)), List.of());
        }
        Target.parse(source, action.kind); // refuses a wrong target before the first run
        return new Step(action, source, List.of(), List.of());
    }

    private static CannotTestException unknown(JsonElement item) {
        String keys = Stream.of(Action.values()).map(action -> action.key).collect(Collectors.joining(", "));
        return Settings.wrong("each step", "one of " + keys + " or " + WAIT + ", as in 'apply: PATH'", item);
    }
}
