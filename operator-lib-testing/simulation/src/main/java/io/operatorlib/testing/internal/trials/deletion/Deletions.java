package io.operatorlib.testing.internal.trials.deletion;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.SimCallers;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The deletion of the scenario's resources with each propagation policy, and their return with new UIDs. */
public final class Deletions {
    /** Resources whose content cannot be made again. */
    private static final Set<String> DATA = Set.of("secrets", "persistentvolumeclaims");

    private Deletions() {}

    /** A deletion in the background after all edits, and one in the foreground before them. Nothing may be left. */
    public static List<Trial> collected(Survey survey) {
        return survey.resources().isEmpty()
                ? List.of()
                : List.of(
                        new Trial("the resources are deleted after all edits", stage -> {
                            stage.play(() -> {});
                            collect(stage, "Background", stage.scenario.edits());
                        }),
                        new Trial("the resources are deleted in the foreground", stage -> {
                            stage.setUp();
                            collect(stage, "Foreground", List.of());
                        }));
    }

    private static void collect(Stage stage, String propagation, List<String> edits) {
        stage.leaveScenario();
        var external = new ExternalLeaks(stage, edits);
        stage.delete(stage.history.resources(), propagation);
        stage.awaitRest(Stage.SETTLED);
        stage.requireGone(stage.history.descendants(), "all resources");
        external.check();
    }

    /**
     * The resources are deleted right after each effect of their creation, so the cleanup finds half of the work. A plan that has begun runs on, so in one more
     * run the first external write fails, and the cleanup finds nothing.
     */
    public static List<Trial> early(Survey survey) {
        if (!survey.hasCleanup()) {
            return List.of();
        }
        var trials = new ArrayList<Trial>();
        IntStream.rangeClosed(1, survey.dependencies().effectsOfSetup())
                .forEach(effect -> trials.add(new Trial(
                        "the resources are deleted after effect " + effect + " of their creation",
                        stage -> deleteEarly(stage, effect, survey))));
        if (!survey.phases().get(0).work().calls().isEmpty()) {
            trials.add(new Trial(
                    "the resources are deleted before any external write has succeeded",
                    stage -> deleteUnregistered(stage, survey)));
        }
        return List.copyOf(trials);
    }

    private static void deleteUnregistered(Stage stage, Survey survey) {
        stage.leaveScenario();
        stage.sim.pass(Stage.STARTUP);
        stage.external().failAllAt(1);
        stage.beginSetup();
        if (stage.external().hasRefused()) {
            throw new Trial.Impossible("the setup waits for the operator");
        }
        stage.sim.pass(Stage.STARTUP);
        if (!stage.external().hasRefused()) {
            throw new Trial.Impossible("the setup leads to no early write through SimPorts");
        }
        deleteUnfinished(stage, survey);
    }

    private static void deleteEarly(Stage stage, int effect, Survey survey) {
        stage.leaveScenario();
        stage.sim.pass(Stage.STARTUP);
        Journal journal = SimInternals.journal(stage.sim);
        int awaited = journal.size() + effect;
        stage.beginSetup();
        if (journal.size() >= awaited) {
            throw new Trial.Impossible("the setup waits for the operator");
        }
        stage.sim.eventually(
                stage.scenario.convergence(), "the operator has effect " + effect, () -> journal.size() >= awaited);
        deleteUnfinished(stage, survey);
    }

    private static void deleteUnfinished(Stage stage, Survey survey) {
        List<ObjectKey> resources =
                List.copyOf(survey.phases().get(0).resources().keySet());
        stage.beginDeletion(resources, "Background");
        // an expectation such as "the last backup exists" need not hold for a resource that has never worked
        Supplier<Optional<List<String>>> needWork = Suppliers.memoize(() ->
                stage.scenario.inAnotherRun(other -> ExternalLeaks.playWithoutOperator(other, List.of(), resources)));
        stage.scenario.deleteResources(
                name -> needWork.get().map(names -> names.contains(name)).orElse(true));
    }

    /** Each resource is deleted and created again: once with its children orphaned, and once with them collected. */
    public static List<Trial> recreated(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (ObjectKey id : survey.resources()) {
            trials.add(new Trial(
                    id + " is deleted with the policy Orphan, and created again", stage -> orphan(stage, id)));
            trials.add(new Trial(id + " is deleted, and created again at once", stage -> replace(stage, id)));
        }
        return trials;
    }

    private static JsonObject setUp(Stage stage, ObjectKey id) {
        stage.setUp();
        stage.requireInjected(stage.history.get(id).isPresent());
        stage.leaveScenario();
        return stage.history.get(id).orElseThrow();
    }

    private static void replace(Stage stage, ObjectKey id) {
        JsonObject manifest = setUp(stage, id);
        var usual = stage.history.conditions(id);
        Phase before = Phase.of(stage);
        stage.delete(List.of(id), "Background");
        recreate(stage, id, manifest, usual);
        if (stage.scenario.wholeLife().isPresent()
                && Phase.of(stage).findNewReports(before).noneMatch(Phase.Report::protectsData)) {
            stage.awaitNoProblem(() -> stage.findUnmet()
                    .or(() -> Phase.of(stage).findChangedCondition(before, stage.scenario))
                    .map(problem -> id + " does not work after it was deleted and created again: " + problem));
        }
    }

    private static void orphan(Stage stage, ObjectKey id) {
        JsonObject manifest = setUp(stage, id);
        var usual = stage.history.conditions(id);
        List<ObjectKey> before = stage.history.children();
        var orphans = before.stream()
                .map(child -> stage.history.get(child).orElseThrow())
                .filter(child -> History.owners(child).anyMatch(Json.uid(manifest)::equals))
                .map(Json::uid)
                .collect(Collectors.toSet());
        stage.history.listen(change -> {
            JsonObject old = change.before();
            if (old != null && orphans.contains(Json.uid(old)) && !stage.isPeriodic(change)) {
                checkOrphan(stage, change, old);
            }
        });
        stage.delete(List.of(id), "Orphan");
        stage.sim.pass(Stage.STARTUP);
        recreate(stage, id, manifest, usual);
        for (String resource :
                before.stream().map(ObjectKey::resource).distinct().toList()) {
            var then = listComparedNames(stage, before, resource);
            var now = listComparedNames(stage, stage.history.children(), resource);
            stage.require(
                    now.size() <= then.size(),
                    () -> "the operator made " + resource + " a second time, beside the orphans: there are " + now
                            + " instead of " + then);
        }
    }

    private static List<String> listComparedNames(Stage stage, List<ObjectKey> children, String resource) {
        return children.stream()
                .filter(id -> id.resource().equals(resource) && !stage.scenario.ignoresObject(resource, id.name()))
                .map(ObjectKey::name)
                .toList();
    }

    private static void checkOrphan(Stage stage, History.Change change, JsonObject old) {
        boolean deleted = change.verb().equals("deleted");
        if (deleted && change.request().caller().equals(SimCallers.GARBAGE_COLLECTOR.name())) {
            stage.violated("the orphan " + change.id()
                    + " was garbage-collected: it still had its deleted owner, or had got it back");
        }
        if (change.byOperator() && DATA.contains(change.id().resource())) {
            if (deleted) {
                stage.violated("the operator deleted the orphan " + change.id() + ", which the user wanted to keep");
            } else if (!Json.object(old, "data").equals(Json.object(Objects.requireNonNull(change.after()), "data"))) {
                stage.violated("the operator overwrote the data of the orphan " + change.id()
                        + ", which the user wanted to keep");
            }
        }
    }

    /** The new resource must work, or say that it does not. */
    private static void recreate(Stage stage, ObjectKey id, JsonObject manifest, Map<String, String> usual) {
        stage.requireInjected(stage.api.create(id, manifest));
        stage.awaitReportedRest(id, usual);
        if (!stage.reportsProblem(id, usual)) {
            stage.scenario.converge();
        }
    }
}
