package io.operatorlib.testing.internal.trials.deletion;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The deletion of the resources when the cleanup has the most to do. Other faults hit only the deletion after the last edit, which
 * may have turned a part off.
 *
 * @param edits the number of edits before the deletion
 * @param externalWrites those of the deletion without faults
 * @param effects the same, with its writes to the API server
 */
public record FullestDeletion(int edits, int externalWrites, int effects) {
    /** An outage from the beginning and from each external write on, and each crash point. None if no edit is left out. */
    public List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        if (edits == survey.phases().size() - 1) {
            return trials;
        }
        Phase phase = survey.phases().get(edits);
        if (survey.dependencies().asksExternal()) {
            trials.add(duringOutage(phase, "external calls fail", ExternalSystems::failAll));
            trials.add(duringOutage(phase, "external reads fail", ExternalSystems::failReads));
        }
        IntStream.rangeClosed(1, externalWrites)
                .forEach(write -> trials.add(duringOutage(
                        phase,
                        "external calls fail from write " + write + " on",
                        external -> external.failAllAt(external.writes() + write))));
        for (int effect = 1; effect <= effects; effect++) {
            for (CrashPoint.Moment moment : CrashPoint.Moment.values()) {
                trials.add(withCrash(phase, effect, moment));
            }
        }
        return trials;
    }

    private static Trial duringOutage(Phase phase, String fault, Consumer<ExternalSystems> outage) {
        return delete(phase, fault, stage -> {
            outage.accept(stage.external());
            return stage.external()::hasRefused;
        });
    }

    private static Trial withCrash(Phase phase, int effect, CrashPoint.Moment moment) {
        return delete(phase, "effect " + effect + " of the cleanup has the fault " + moment, stage -> {
            var injected = new AtomicBoolean();
            var end = new ArrayList<Runnable>(1);
            end.add(stage.sim.injectAtWrites(() -> effect - 1, () -> {
                injected.set(true);
                end.get(0).run();
                return moment;
            }));
            return injected::get;
        });
    }

    /** @param inject prepares the fault, and returns a test of whether it has occurred */
    private static Trial delete(Phase phase, String fault, Function<Stage, BooleanSupplier> inject) {
        return new Trial("the resources are deleted " + phase.describe() + ", and " + fault, stage -> {
            stage.playUntil(phase);
            stage.leaveScenario();
            BooleanSupplier occurred = inject.apply(stage);
            stage.scenario.deleteResources(_ -> false);
            if (!occurred.getAsBoolean()) {
                stage.impossible("the cleanup makes no such call");
            }
        });
    }
}
