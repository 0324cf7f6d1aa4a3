package io.operatorlib.testing.chaos;

import io.operatorlib.testing.Program;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The earlier name of {@link ChaosScenario}.
 *
 * @deprecated use {@link ChaosScenario}
 */
@Deprecated(since = "0.1.0")
public final class Workload<W> {
    private final ChaosScenario<W> scenario;

    Workload(ChaosScenario<W> scenario) {
        this.scenario = scenario;
    }

    /** The same as a {@link ChaosScenario}, for a program that uses both names. */
    public ChaosScenario<W> scenario() {
        return scenario;
    }

    /** The same as {@link ChaosScenario#of}. */
    public static Workload<SimCluster> of(String name, Program operator) {
        return new Workload<>(ChaosScenario.of(name, operator));
    }

    /** The same as {@link ChaosScenario#replicated}. */
    public static Workload<SimCluster> elected(String name, String lease, Program operator) {
        return new Workload<>(ChaosScenario.replicated(name, lease, operator));
    }

    /** The same as {@link ChaosScenario#ofFixture}. */
    public static <W> Workload<W> in(String name, Function<Sim, W> world, Function<W, SimCluster> cluster) {
        return new Workload<>(ChaosScenario.ofFixture(name, world, cluster));
    }

    /** The same as {@link ChaosScenario#leaderElection}. */
    public Workload<W> elected(String lease) {
        return new Workload<>(scenario.leaderElection(lease));
    }

    /** The same as {@link ChaosScenario#given}. */
    public Workload<W> creates(String manifest) {
        return new Workload<>(scenario.given(manifest));
    }

    /** The same as {@link ChaosScenario#setup}. */
    public Workload<W> begins(Fault.Act<W> act) {
        return new Workload<>(scenario.setup(act));
    }

    /** The same as {@link ChaosScenario#edit}. */
    public Workload<W> edit(String what, Consumer<W> edit) {
        return new Workload<>(scenario.edit(what, edit));
    }

    /** The same as {@link ChaosScenario#patch}. */
    public Workload<W> patch(String what, String path, String mergePatch) {
        return new Workload<>(scenario.patch(what, path, mergePatch));
    }

    /** The same as {@link ChaosScenario#fault}. */
    public Workload<W> fault(Fault<W> fault) {
        return new Workload<>(scenario.fault(fault));
    }

    /** The same as {@link ChaosScenario#invariant}. */
    public Workload<W> always(String what, Predicate<W> rule) {
        return new Workload<>(scenario.invariant(what, rule));
    }

    /** The same as {@link ChaosScenario#eventually}. */
    public Workload<W> desired(String what, Predicate<W> holds) {
        return new Workload<>(scenario.eventually(what, holds));
    }
}
