package io.operatorlib.testing.internal.neighbours;

import com.google.gson.JsonArray;
import io.operatorlib.testing.internal.ExternalValue;
import java.util.List;

/** A cleanup that removes one external thing of a resource must remove all of them. One that removes nothing may keep data on purpose. */
public final class PartialCleanup {
    private PartialCleanup() {}

    /** One run for the setup, and one for each edit. */
    public static List<Trial> trials(Survey survey) {
        return survey.phases().stream()
                .filter(phase -> survey.hasCleanup() && survey.dependencies().readsExternal())
                .map(phase -> new Trial(
                        "the resources are deleted " + phase.describe() + ", and the reads are repeated",
                        stage -> play(stage, phase)))
                .toList();
    }

    private static void play(Stage stage, Phase phase) {
        stage.playUntil(phase);
        stage.leaveScenario();
        var declared = new JsonArray();
        phase.resources().keySet().forEach(id -> {
            declared.add(id.name());
            declared.add(phase.spec(id));
        });
        ExternalView before = ExternalView.ofReads(stage);
        stage.delete(stage.history.resources(), "Background");
        stage.awaitNoProblem(() -> {
            ExternalView now = ExternalView.ofReads(stage);
            return now.findRemovedSince(before)
                    .findFirst()
                    .flatMap(removed -> now.made().stream()
                            .filter(value ->
                                    before.has(value) && SpecValues.of(declared).occurIn(value))
                            .findFirst()
                            .map(left -> "left behind in an external system: " + left
                                    + ", although the cleanup removed " + removed
                                    + "\nadvice: if that value is meant to stay, declare ChaosScenario.ignoreField(\""
                                    + ExternalValue.RESOURCE + "\", \"" + left.path() + "\")"));
        });
    }
}
