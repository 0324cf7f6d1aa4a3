package io.operatorlib.testing.internal.trials.external;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds mistakes in the names of external things. A deletion has <em>removed</em> a thing if the operator's read of it gives
 * its first answer again.
 */
public final class ExternalNames {
    private ExternalNames() {}

    /** A resource with the same name comes and goes in another namespace. Its cleanup must spare the things of the original. */
    public static List<Trial> namesakes(Survey survey) {
        return survey.resources().stream()
                .filter(id -> cleansUp(survey) && !id.namespace().isEmpty())
                .map(id -> new Trial(
                        id + " has a namesake in another namespace, which is deleted",
                        stage -> checkNamesake(stage, id)))
                .toList();
    }

    /** A resource is deleted beside one whose name begins with its own. Its cleanup must spare the things of that one. */
    public static List<Trial> prefixes(Survey survey) {
        return survey.resources().stream()
                .filter(_ -> cleansUp(survey))
                .map(id -> new Trial(id + " is deleted beside " + id.name() + "-2", stage -> checkPrefix(stage, id)))
                .toList();
    }

    private static void checkPrefix(Stage stage, ObjectKey original) {
        stage.setUp();
        stage.leaveScenario();
        ObjectKey copy = original.named(original.name() + "-2");
        Set<String> ofOriginal = findChanged(stage);
        if (!stage.api.create(copy, stage.history.get(original).orElseThrow())) {
            throw new Trial.Impossible("the API server refuses " + copy);
        }
        stage.awaitRest(Stage.SETTLED);
        Set<String> existing = findChanged(stage);
        existing.removeIf(read -> !read.contains(copy.name()) || ofOriginal.contains(read));
        var removed = new TreeSet<String>();
        stage.sim.observeActs(_ -> removed.addAll(findRestored(stage, existing)));
        stage.beginDeletion(List.of(original), "Background");
        stage.awaitRest(Stage.SETTLED);
        stage.require(
                removed.isEmpty(),
                () -> "the cleanup of " + original + " removed what " + copy + " reads with " + removed
                        + "\nadvice: remove only things with the resource's exact name, or check their owner");
    }

    private static boolean cleansUp(Survey survey) {
        return survey.hasCleanup() && survey.dependencies().readsExternal();
    }

    private static void checkNamesake(Stage stage, ObjectKey original) {
        Set<String> removed = findRemovedWithCopy(stage, original, original.name());
        // if the spec names the thing, any copy shares it, because the user has asked for that
        stage.require(
                removed.isEmpty()
                        || stage.scenario
                                .inAnotherRun(other -> findRemovedWithCopy(other, original, original.name() + "-2"))
                                .orElse(removed)
                                .containsAll(removed),
                () -> "the cleanup of a resource in another namespace removed what " + original + " reads with "
                        + removed
                        + "\nadvice: put the namespace into the external name, or check the owner before the removal");
    }

    private static Set<String> findRemovedWithCopy(Stage stage, ObjectKey original, String name) {
        stage.setUp();
        stage.leaveScenario();
        Set<String> existing = findChanged(stage);
        var copy = new ObjectKey(original.resource(), Stage.OTHER_NAMESPACE, name);
        stage.prepareNamespace(original, copy.namespace());
        if (!stage.api.create(copy, stage.history.get(original).orElseThrow())) {
            throw new Trial.Impossible("the API server refuses " + copy);
        }
        stage.awaitRest(Stage.SETTLED);
        var removed = new TreeSet<String>();
        stage.sim.observeActs(
                _ -> removed.addAll(findRestored(stage, existing))); // the original may create it again soon
        stage.delete(List.of(copy), "Background");
        return removed;
    }

    /** The resources are deleted after each edit. If the cleanup then removes another thing, the former one must be gone, too. */
    public static List<Trial> renames(Survey survey) {
        return IntStream.range(1, cleansUp(survey) ? survey.phases().size() : 0)
                .mapToObj(i -> new Trial(
                        "the resources are deleted " + survey.phases().get(i).describe(),
                        stage -> checkRename(
                                stage,
                                survey.phases().get(i - 1),
                                survey.phases().get(i))))
                .toList();
    }

    private static void checkRename(Stage stage, Phase before, Phase after) {
        Set<String> removed = findRemovedAfter(stage, after);
        Set<String> left = findChanged(stage);
        if (!left.isEmpty()) {
            Set<String> formerly = stage.scenario
                    .inAnotherRun(other -> findRemovedAfter(other, before))
                    .orElse(Set.of());
            left.retainAll(formerly);
            stage.require(
                    left.isEmpty() || formerly.containsAll(removed),
                    () -> "left behind in an external system: " + left + ". The cleanup removed only " + removed
                            + "\nadvice: remove the thing with the former name, or make the field immutable");
        }
    }

    private static Set<String> findRemovedAfter(Stage stage, Phase phase) {
        stage.playUntil(phase);
        stage.leaveScenario();
        Set<String> existing = findChanged(stage);
        stage.delete(stage.history.resources(), "Background");
        stage.awaitRest(Stage.SETTLED);
        return findRestored(stage, existing);
    }

    private static Set<String> findChanged(Stage stage) {
        return new TreeSet<>(Maps.filterValues(stage.external().readAgain(), ExternalSystems.Answers::differ)
                .keySet());
    }

    private static Set<String> findRestored(Stage stage, Set<String> reads) {
        return Sets.intersection(
                reads,
                Maps.filterValues(stage.external().readAgain(), answers -> !answers.differ())
                        .keySet());
    }
}
