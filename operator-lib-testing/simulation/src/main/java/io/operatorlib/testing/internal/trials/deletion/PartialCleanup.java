package io.operatorlib.testing.internal.trials.deletion;

import com.google.gson.JsonArray;
import io.operatorlib.testing.internal.ExternalValue;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.external.ExternalView;
import io.operatorlib.testing.internal.trials.external.SpecValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A cleanup that removes an external thing must also remove what the operator has made under the same name, such as the quota of a user.
 * A thing with another name may be shared, or kept on purpose.
 */
public final class PartialCleanup {
    private PartialCleanup() {}

    /** One run for the setup, and one for each edit. */
    public static List<Trial> trials(Survey survey) {
        return survey.phases().stream()
                .filter(_ -> survey.hasCleanup() && survey.dependencies().readsExternal())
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
        stage.awaitNoProblem(() -> findLeftover(SpecValues.of(declared), before, ExternalView.ofReads(stage)));
    }

    private static Optional<String> findLeftover(SpecValues declared, ExternalView before, ExternalView now) {
        for (ExternalValue removed : now.findRemovedSince(before).toList()) {
            Set<String> inRead = declared.findWordsIn(removed.source());
            Set<String> name = inRead.isEmpty() ? declared.findWordsIn(removed) : inRead;
            for (ExternalValue left : now.made()) {
                if (!name.isEmpty()
                        && before.has(left)
                        && declared.findWordsIn(left).containsAll(name)
                        && !isMarked(left, before, now)) {
                    return Optional.of("left behind in an external system: " + left + ", although the cleanup removed "
                            + removed + "\nadvice: if that value is meant to stay, declare " + left.formatExclusion());
                }
            }
        }
        return Optional.empty();
    }

    /** Some systems keep a deleted thing, with a new state such as {@code DELETED}. */
    private static boolean isMarked(ExternalValue left, ExternalView before, ExternalView now) {
        return now.made().stream()
                .anyMatch(value -> value.source().equals(left.source())
                        && !before.has(value)
                        && value.text().matches("\\D+"));
    }
}
