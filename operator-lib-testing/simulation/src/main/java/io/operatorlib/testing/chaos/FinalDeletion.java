package io.operatorlib.testing.chaos;

import com.google.common.base.Suppliers;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.ClusterDiagnosis;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.SimulatedWork;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.trials.RetainedClaims;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.deletion.FullestDeletion;
import io.operatorlib.testing.internal.trials.external.ExternalView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The deletion of a scenario's resources at the end of a run with faults. Safe for use by several threads.
 *
 * <p><b>Guarantees.</b> The deletion achieves what it achieves after the same edits without faults: as few objects are left,
 * the same expectations hold, and the same reads of external systems give their first answer again.
 *
 * <p><b>Limits.</b> What is left without faults counts as intended here. {@link Neighbour#GARBAGE_COLLECTOR} judges that.
 */
final class FinalDeletion<W> {
    /** @param removed the reads that give their first answer again after the deletion, and the single values that it removes */
    private record Usual(
            List<ObjectId> objects,
            List<String> unmet,
            Set<String> removed,
            int externalWrites,
            SimulatedWork simulated,
            FullestDeletion cleanup) {}

    private final ChaosScenario<W> scenario;
    private final List<String> resources;
    private final Map<List<String>, Supplier<Usual>> usual = new ConcurrentHashMap<>();

    /** @param resources API paths */
    FinalDeletion(ChaosScenario<W> scenario, List<String> resources) {
        this.scenario = scenario;
        this.resources = resources;
    }

    /** The number of external writes from the setup to the end of the deletion. */
    int countExternalWrites() {
        return findUsual(scenario.editNames()).externalWrites();
    }

    /** Whether the deletion of the setup's resources changes an external system. */
    boolean writesAfterSetup() {
        return findUsual(List.of()).cleanup().externalWrites() > 0;
    }

    /** Whether the operator runs an external action at any time, also if only its cleanup does. One that only reads through {@code SimPorts} does not count. */
    boolean hasActions() {
        SimulatedWork simulated = readSimulatedWork();
        return countExternalWrites() > 0
                || !simulated.listActionsWithoutCall().isEmpty()
                || simulated.hasOtherActionWithoutCall();
    }

    /** What has reached an external system from the setup to the end of the deletion. */
    SimulatedWork readSimulatedWork() {
        return findUsual(scenario.editNames()).simulated();
    }

    /** The deletion that removes the most external things, or else makes the most external writes. Of equal ones, the latest. */
    FullestDeletion findFullest() {
        List<String> edits = scenario.editNames();
        return IntStream.rangeClosed(0, edits.size())
                .mapToObj(count -> findUsual(edits.subList(0, count)))
                .max(Comparator.comparingInt((Usual one) -> one.removed().size())
                        .thenComparingInt(one -> one.cleanup().externalWrites())
                        .thenComparingInt(one -> one.cleanup().edits()))
                .orElseThrow()
                .cleanup();
    }

    /** Sends the requests, and does not wait. */
    void begin(Sim sim, W world) {
        SimInternals.retainInvariants(sim, Invariants.GENERAL);
        SimInternals.stages(sim).advance();
        sim.note(Timeline.DOES + "the resources are deleted");
        for (String path : resources) {
            try {
                scenario.cluster(world).delete(path);
            } catch (IllegalStateException refused) {
                sim.note("a resource stays, because it is protected: " + refused.getMessage());
            }
        }
    }

    /** Waits for the end of the deletion, and fails the run if too much is left. */
    void await(ScenarioRun<W> run, Sim sim, W world, Predicate<String> excused) {
        List<String> edits = run.edits();
        // a random order of edits needs a run of its own only if something is suspicious
        List<String> known =
                Collections.indexOfSubList(scenario.editNames(), edits) == 0 ? edits : scenario.editNames();
        sim.pass(Stage.SETTLED);
        if (findProblems(run, sim, world, findUsual(known), excused).isEmpty()) {
            return;
        }
        ExternalSystems external = SimInternals.external(sim);
        sim.pass(external.untilAvailable());
        sim.pass(external.untilPolledAgain().plus(scenario.convergence()));
        List<String> problems = findProblems(run, sim, world, findUsual(edits), excused);
        if (!problems.isEmpty()) {
            throw new SimulationFailure(
                    Invariants.CLEAN_DELETION,
                    "after the deletion of the resources, " + String.join("\nalso: ", problems) + "\n"
                            + ClusterDiagnosis.of(scenario.cluster(world)),
                    null);
        }
    }

    private List<String> findProblems(ScenarioRun<W> run, Sim sim, W world, Usual expected, Predicate<String> excused) {
        var problems = new ArrayList<String>();
        List<ObjectId> objects = listObjects(run, world);
        // names can be random, so only a greater number counts
        objects.stream()
                .filter(id -> !expected.objects().contains(id)
                        && count(objects, id.kind()) > count(expected.objects(), id.kind()))
                .forEach(id -> problems.add(id + " still exists"));
        SimInternals.external(sim).readAgain().forEach((read, answers) -> {
            if (answers.differ() && expected.removed().contains(describe(read, answers))) {
                problems.add("something is left in an external system: \"" + read + "\" gives " + answers.now()
                        + " instead of " + answers.first());
            }
        });
        readExternal(sim).made().stream()
                .filter(value -> expected.removed().contains(ObjectId.namePattern(value.identify())))
                .findFirst()
                .ifPresent(value -> problems.add("an external system still has " + value));
        // such a deletion has not ended, so an expectation may see the resource without its objects
        boolean waitsForUser = resources.stream()
                .flatMap(path -> scenario.cluster(world).get(path).stream())
                .anyMatch(RetainedClaims::holdUp);
        scenario.unmet(world).stream()
                .filter(name -> !waitsForUser && !expected.unmet().contains(name) && !excused.test(name))
                .forEach(name -> problems.add("this is not true: " + name));
        return problems;
    }

    private ExternalView readExternal(Sim sim) {
        return ExternalView.ofReads(SimInternals.external(sim), scenario.exclusions()::hasField);
    }

    /** Claims may stay, and their number depends on the specs that the operator has seen. */
    private List<ObjectId> listObjects(ScenarioRun<W> run, W world) {
        return run.state(world).state().objects().keySet().stream()
                .filter(id -> !id.kind().startsWith("persistentvolume"))
                .sorted(Comparator.comparing(ObjectId::toString))
                .toList();
    }

    private static long count(List<ObjectId> objects, String resource) {
        return objects.stream().filter(id -> id.kind().equals(resource)).count();
    }

    /** A read with its first answer, without the UIDs that differ between runs. */
    private static String describe(String read, ExternalSystems.Answers answers) {
        return ObjectId.namePattern(read + ": " + answers.first());
    }

    private Usual findUsual(List<String> edits) {
        return usual.computeIfAbsent(edits, _ -> Suppliers.memoize(() -> playWithoutFaults(edits)))
                .get();
    }

    private Usual playWithoutFaults(List<String> edits) {
        var found = new ArrayList<Usual>(1);
        try (var run = new ScenarioRun<>(scenario)) {
            RunResult result =
                    RunResult.of(run, EditSchedules.SEED, null, () -> "", (sim, _) -> found.add(play(run, sim, edits)));
            if (result.failure().isPresent()) {
                throw new ChaosFailure("scenario \"" + scenario + "\" fails without any fault, with the edits " + edits
                        + " and the deletion of its resources: "
                        + String.join(
                                "\n",
                                result.journal()
                                        .errors()
                                        .addTo(result.failure().get().message())));
            }
        }
        return found.get(0);
    }

    private Usual play(ScenarioRun<W> run, Sim sim, List<String> edits) {
        W world = run.start(sim);
        sim.pass(Stage.SETTLED);
        for (String edit : edits) {
            run.edit(sim, world, edit);
            sim.pass(Stage.SETTLED);
        }
        ExternalSystems external = SimInternals.external(sim);
        Map<String, ExternalSystems.Answers> before = external.readAgain();
        ExternalView values = readExternal(sim);
        int writes = external.writes();
        int effects = sim.effects().size();
        begin(sim, world);
        sim.pass(scenario.convergence());
        var cleanup = new FullestDeletion(
                edits.size(), external.writes() - writes, sim.effects().size() - effects);
        var removed = new HashSet<String>();
        external.readAgain().forEach((read, answers) -> {
            if (!answers.differ() && before.getOrDefault(read, answers).differ()) {
                removed.add(describe(read, answers));
            }
        });
        ExternalView left = readExternal(sim);
        left.findRemovedSince(values).forEach(value -> removed.add(ObjectId.namePattern(value.identify())));
        left.made().forEach(value -> removed.remove(ObjectId.namePattern(value.identify())));
        return new Usual(
                listObjects(run, world),
                scenario.unmet(world),
                removed,
                external.writes(),
                SimInternals.journal(sim).simulated(),
                cleanup);
    }
}
