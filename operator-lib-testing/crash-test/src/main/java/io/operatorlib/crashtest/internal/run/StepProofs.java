package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.cluster.StepPlayer;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Requires that a fault-free run proves each step. Used by one thread.
 *
 * <p><b>Guarantees.</b> A step is proven only if something that holds after it was false before it: a wait, a check, or the
 * absence of the objects that it deletes. A deletion that leaves one of its objects is never proven.
 */
final class StepProofs {
    private final Scenario scenario;
    private final StepPlayer player;
    private final Testbed testbed;
    private final List<Integer> unproven = new ArrayList<>();

    /** The objects of each wait before the present step. */
    private final Map<Wait, List<JsonObject>> before = new HashMap<>();

    private boolean hadObjectsToDelete;
    private boolean checkFailedBefore;

    /** The operator's output after the first unproven step. Later steps would push its exception out of the excerpt. */
    private String excerpt = "";

    StepProofs(Scenario scenario, StepPlayer player, Testbed testbed) {
        this.scenario = scenario;
        this.player = player;
        this.testbed = testbed;
    }

    /** Notes the state before a step is carried out. */
    void begin(Step step) throws InterruptedException {
        before.clear();
        step.waits().forEach(wait -> player.read(wait).ifPresent(objects -> before.put(wait, objects)));
        hadObjectsToDelete = !player.undeleted(step).isEmpty();
        checkFailedBefore = !testbed.code().failures(step.checks()).isEmpty();
    }

    /**
     * Judges a step whose waits and checks hold.
     *
     * @throws CannotTestException after the last step, if a step is unproven
     */
    void judge(int number) throws IOException {
        Step step = scenario.steps().get(number - 1);
        boolean proven =
                player.undeleted(step).isEmpty() && (hadObjectsToDelete || checkFailedBefore || anyWaitWasFalse());
        if (!proven) {
            if (unproven.isEmpty()) {
                excerpt = "The operator may have failed in step " + number + "."
                        + Logs.excerpt(testbed.operator().log());
            }
            unproven.add(number);
        }
        if (number == scenario.steps().size() && !unproven.isEmpty()) {
            throw new CannotTestException("nothing proves " + scenario.describe(unproven) + ".\n"
                    + unproven.stream().map(this::advise).collect(Collectors.joining()) + excerpt);
        }
    }

    private boolean anyWaitWasFalse() {
        return before.entrySet().stream()
                .anyMatch(wait -> player.read(wait.getKey())
                        .filter(after -> wait.getKey().wasFalse(wait.getValue(), after))
                        .isPresent());
    }

    private String advise(int number) {
        Step step = scenario.steps().get(number - 1);
        if (step.deletes()) {
            return "Step " + number + " removed no object. Delete what an earlier step has created.\n";
        }
        return step.waits().isEmpty() && step.checks().isEmpty()
                ? "Step " + number + " has no wait. State with --wait what the operator must achieve.\n"
                : "What step " + number
                        + " waits for held before the step. Wait for something that the operator changes.\n";
    }
}
