package io.operatorlib.testing.chaos;

import io.operatorlib.ResourceKey;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.internal.ClusterDiagnosis;
import io.operatorlib.testing.internal.EscalationCheck;
import io.operatorlib.testing.internal.ExposureCheck;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.state.SettingsHistory;
import io.operatorlib.testing.internal.trials.ScenarioSteps;
import io.operatorlib.testing.internal.trials.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scenario with a schedule of faults and edits.
 *
 * <p><b>Flow.</b> The run builds the fixture and waits until the scenario's expectations are true. Then the steps of the
 * schedule begin and end. After the last one the expectations must become true again, and then the operator must not write
 * any more.
 *
 * <p><b>Guarantees.</b> The run fails if an invariant is violated at any time, an exception escapes a program or a
 * reconciler, an expectation does not become true in time, the operator writes in a steady state, its roles do not allow
 * one of its requests, it writes a generated value outside a Secret,
 * or it creates an object for an owner that was deleted long ago.
 *
 * <p><b>Limits.</b> <em>Eventually</em> means {@link ChaosScenario#convergesWithin}, and <em>never</em> means not within {@link ChaosScenario#quietFor}. A
 * successful run is not a proof.
 */
final class ScenarioRun<W> implements AutoCloseable {
    private final ChaosScenario<W> scenario;
    private final Map<String, Fault<W>> faultsAndEdits;
    private final List<String> edited = new ArrayList<>();
    private @Nullable W present;
    private Optional<SettingsHistory> history = Optional.empty();
    private Optional<LoggedRequest> lastChange = Optional.empty();
    private Duration lastChangeAt = Duration.ZERO;
    private Duration begin = Duration.ZERO;
    private Supplier<PolledState> polled = () -> PolledState.NONE;
    private boolean deleted;
    private boolean converged;

    /** Whether an expectation was false at some time, so that its truth says something about the operator. */
    private boolean awaited;

    ScenarioRun(ChaosScenario<W> scenario) {
        this.scenario = scenario;
        this.faultsAndEdits = scenario.faultsAndEdits();
    }

    /** Thrown if the setup or an edit cannot be made without the operator. */
    static final class NoFreshStart extends AssertionError {
        private static final long serialVersionUID = 1;

        NoFreshStart(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The beginning or the end of a step. */
    private record Turn(Duration at, int step, boolean begins) {}

    /**
     * Runs a schedule.
     *
     * @param coverage counts the writes that are attempted during each fault
     * @return the final state
     */
    EndState play(Sim sim, Schedule schedule, FaultCoverage coverage) {
        W world = start(sim);
        begin = sim.elapsed();
        var active = new ArrayList<String>();
        var ends = new HashMap<Integer, Runnable>();
        var before = new HashMap<Integer, Integer>();
        for (Turn turn : turns(schedule)) {
            Duration wait = begin.plus(turn.at()).minus(sim.elapsed());
            if (wait.isPositive()) {
                sim.pass(wait);
            }
            var step = schedule.steps().get(turn.step());
            int tried = sim.tried().size();
            if (turn.begins()) {
                before.put(turn.step(), tried);
                if (before.size() == 1) {
                    rememberPasswords();
                }
                SimInternals.noteFault(sim, (fault(step).lasting() ? Timeline.BEGINS : Timeline.DOES) + step.name());
                ends.put(turn.step(), begin(sim, world, step, active));
                if (fault(step).lasting()) {
                    active.add(step.name());
                }
            } else {
                int first = Objects.requireNonNull(before.get(turn.step()));
                coverage.count(step.name(), sim.tried().subList(first, tried));
                Runnable end = Objects.requireNonNull(ends.get(turn.step()));
                if (fault(step).lasting()) {
                    active.remove(step.name());
                    sim.note(Timeline.ENDS + step.name());
                    end.run();
                }
                if (!scenario.editNames().contains(step.name())) {
                    coverage.planned(
                            step.name(),
                            !(end instanceof Fault.Ending known)
                                    || known.injected().getAsBoolean());
                }
            }
        }
        var end = finish(sim, world);
        coverage.countAll(sim.tried());
        return end;
    }

    /**
     * Runs without faults, and makes edits one after the other.
     *
     * @return the final state
     */
    EndState playEdits(Sim sim, List<String> edits) {
        W world = start(sim);
        edits.forEach(edit -> edit(sim, world, edit));
        return finish(sim, world);
    }

    /** Makes each of the scenario's edits once, in a simulation that injects one fault, and compares the result. */
    void playEdits(Sim sim, Check<W> check) {
        EndState end;
        try {
            end = playComparedEdits(sim, check);
        } catch (SimulationFailure e) {
            String difference = e.invariant().equals(Invariants.CONVERGES) ? difference(check) : "";
            if (difference.isEmpty()) {
                throw e;
            }
            var lines = new ArrayList<>(String.valueOf(e.getMessage()).lines().toList());
            lines.add(1, "  difference from runs without faults: " + difference);
            throw new SimulationFailure(e.invariant(), String.join("\n", lines), e.getCause());
        }
        check.requireAsWithoutFaults(end, edited, true);
        deleteResources(sim, () -> {}, _ -> false);
    }

    /** Ends a run of {@link Checks} with the {@link FinalDeletion}. */
    void deleteResources(Sim sim, Runnable meanwhile, Predicate<String> excused) {
        W world = Objects.requireNonNull(present);
        scenario.wholeLife().map(WholeLife::deletion).ifPresent(deletion -> {
            deleted = true;
            deletion.begin(sim, world);
            meanwhile.run();
            deletion.await(this, sim, world, excused);
        });
    }

    /** The same while the last lasting fault of a schedule occurs again. Without a cleanup, the fault would have nothing to hit. */
    void deleteDuringFault(Sim sim, Schedule schedule) {
        if (scenario.wholeLife().filter(life -> life.survey().hasCleanup()).isEmpty()
                || schedule.steps().stream().anyMatch(step -> fault(step).destroys())) {
            return;
        }
        schedule.steps().stream()
                .filter(step -> fault(step).lasting())
                .reduce((_, later) -> later)
                .ifPresent(step -> {
                    SimInternals.noteFault(sim, Timeline.BEGINS + step.name());
                    Runnable end = begin(sim, Objects.requireNonNull(present), step, List.of());
                    deleteResources(
                            sim,
                            () -> {
                                sim.pass(step.lasts());
                                sim.note(Timeline.ENDS + step.name());
                                end.run();
                            },
                            _ -> false);
                });
    }

    /** The edits so far. */
    List<String> edits() {
        return List.copyOf(edited);
    }

    /** Requires the state of runs without faults before each edit. An operator that is late gets as much time as at the end. */
    private EndState playComparedEdits(Sim sim, Check<W> check) {
        W world = start(sim);
        for (String edit : scenario.editNames()) {
            Stage.settle(sim, scenario.convergence());
            if (!check.isAsWithoutFaults(state(world), edited)) {
                sim.pass(Stage.SETTLED.plus(scenario.quiet()));
                compare(check, world);
            }
            if (scenario.wholeLife().isPresent()) {
                SimInternals.stages(sim).advance();
            }
            edit(sim, world, edit);
        }
        return finish(sim, world);
    }

    /** Like {@link #playEdits(Sim, List)}, but lets the operator come to rest before each edit. */
    EndState playSettledEdits(Sim sim, List<String> edits) {
        W world = start(sim);
        for (String edit : edits) {
            Stage.settle(sim, scenario.convergence());
            edit(sim, world, edit);
        }
        return finish(sim, world);
    }

    /**
     * Runs without faults, and lets the operator see only the result of the setup and all edits. It runs meanwhile, because
     * it installs its CRDs and serves its webhooks, but it is cut off from the API server and then restarted.
     */
    EndState playFresh(Sim sim, List<String> edits) {
        W world = build(sim);
        Stage.settle(sim, scenario.convergence());
        var partition = new ApiFault.Partition();
        sim.begin(partition);
        try {
            setUp(sim, world);
            edits.forEach(edit -> begin(sim, world, step(edit), List.of()));
        } catch (RuntimeException | AssertionError e) {
            throw new NoFreshStart(
                    "a fresh start needs a setup and edits that neither wait for the operator nor change its objects."
                            + " Use a scenario without such steps for this check.\n" + e.getMessage(),
                    e);
        }
        sim.crash();
        sim.end(partition);
        return finish(sim, world);
    }

    /** Runs a schedule, and returns the times in it at which the operator had effects. */
    List<Duration> effectTimes(Sim sim, Schedule schedule) {
        var times = new HashMap<Integer, Duration>();
        sim.always(
                "the times of effects are recorded",
                () -> times.putIfAbsent(sim.tried().size(), sim.elapsed()));
        var _ = play(sim, schedule, new FaultCoverage());
        return times.values().stream().map(time -> time.minus(begin)).toList();
    }

    /** The first difference between the current state and runs with the edits so far; empty if it is not known. */
    String difference(Check<W> check) {
        var world = present;
        return world == null || deleted ? "" : check.firstDifference(state(world), edited);
    }

    /** The last request that changed an object; empty if there was none. */
    String lastChange() {
        return lastChange
                .map(request -> request.verb() + " " + request.resource() + " "
                        + new ResourceKey(request.namespace(), request.name()) + " by " + request.caller())
                .orElse("");
    }

    /** Compares the final state of a schedule with runs without faults, as far as its destructive steps allow. */
    void compare(Check<W> check, Schedule schedule, EndState end) {
        var destructive = check.destructiveSteps(schedule);
        if (destructive.isEmpty()) {
            check.requireAsWithoutFaults(end, edited, false);
        }
        if (edited.containsAll(destructive)) {
            check.requireAsFresh(end, edited);
        }
    }

    /** Compares the current state with runs that have the edits so far. */
    void compare(Check<W> check, W world) {
        check.requireAsWithoutFaults(state(world), edited, false);
    }

    /** Records the current state. Runs without faults tell which of its values are random. */
    ScenarioSteps.Baseline recordBaseline(Check<W> check, W world) {
        EndState then = state(world);
        List<String> edits = List.copyOf(edited);
        return selected -> check.findChanges(then, state(world), edits, selected);
    }

    /**
     * Begins a step, and returns what ends it.
     *
     * @param active the lasting faults that have begun and not ended
     */
    private Runnable begin(Sim sim, W world, Schedule.Step step, List<String> active) {
        if (scenario.editNames().contains(step.name())) {
            edited.add(step.name());
            history.ifPresent(SettingsHistory::beginEdit);
        }
        try {
            return fault(step).inject(sim, world, step.choices());
        } catch (SimulationFailure e) {
            if (active.isEmpty() || !e.invariant().equals(Invariants.CONVERGES)) {
                throw e;
            }
            throw new SimulationFailure(
                    "a step does not wait for the operator",
                    "the step \"" + step.name() + "\" waits for the operator, but " + active + " cannot end before the"
                            + " step returns. Split it into edits that return at once, and wait with"
                            + " ChaosScenario.eventually\n" + e.getMessage(),
                    null);
        }
    }

    private static Schedule.Step step(String name) {
        return new Schedule.Step(Duration.ZERO, Duration.ZERO, 0, name);
    }

    /** Makes one edit, and waits until the expectations are true. */
    void edit(Sim sim, W world, String name) {
        beginEdit(sim, world, name);
        converge(sim, world);
    }

    /** Makes one edit, and does not wait. */
    void beginEdit(Sim sim, W world, String name) {
        rememberPasswords();
        sim.note(Timeline.DOES + name);
        var _ = begin(sim, world, step(name), List.of());
    }

    /** Builds the fixture, and waits until the expectations are true. */
    W start(Sim sim) {
        W world = build(sim);
        setUp(sim, world);
        converge(sim, world);
        return world;
    }

    W build(Sim sim) {
        W world = scenario.begin(sim);
        present = world;
        if (scenario.wholeLife().isPresent()) {
            polled = () -> PolledState.of(SimInternals.external(sim), scenario.exclusions());
        }
        history = Optional.of(new SettingsHistory(scenario.cluster(world), scenario.exclusions()::has));
        OrphanCheck.in(sim, scenario.cluster(world));
        EscalationCheck.in(sim, scenario.cluster(world));
        ExposureCheck.in(sim, scenario.cluster(world), scenario.exclusions()::has);
        sim.always(Invariants.NO_ESCAPED_EXCEPTION, () -> {
            if (!sim.escaped().isEmpty()) {
                throw new AssertionError(sim.escaped().get(0));
            }
        });
        scenario.cluster(world).server().observe(request -> {
            if (request.changed() && !EndState.IGNORED.contains(request.resource())) {
                lastChange = Optional.of(request);
                lastChangeAt = sim.elapsed();
            }
        });
        sim.describing(() -> describe(sim, world));
        return world;
    }

    private String describe(Sim sim, W world) {
        boolean busy = sim.elapsed().minus(lastChangeAt).compareTo(Stage.SETTLED) < 0;
        var unmet = scenario.unmet(world);
        List<String> forbidden = scenario.cluster(world).roleUse().forbidden().stream()
                .map(request -> request.verb() + " " + request.qualifiedResource())
                .distinct()
                .toList();
        boolean hasErrors = !SimInternals.journal(sim).errors().describe("").isEmpty();
        boolean neverWorked = !converged && !hasErrors && scenario.wholeLife().isEmpty();
        return (unmet.isEmpty() ? "" : "not true: " + String.join("; ", unmet) + "\n")
                + ClusterDiagnosis.of(scenario.cluster(world), neverWorked)
                + (forbidden.isEmpty()
                        ? ""
                        : "advice: the operator's roles do not allow " + forbidden
                                + ". For generated roles, declare the kind with Controller.owns, or the verb with ControllerOptions.plansMay\n")
                + (busy && !hasErrors
                        ? "advice: objects still change. If that needs more time, call ChaosScenario.convergesWithin\n"
                        : "");
    }

    void setUp(Sim sim, W world) {
        var choices = step("begin").choices();
        scenario.setup().forEach(action -> action.on(sim, world, choices));
    }

    /** Waits until the expectations are true. */
    void converge(Sim sim, W world) {
        Duration began = sim.elapsed();
        sim.eventually(scenario.convergence(), scenario.expected(), () -> {
            boolean met = scenario.isAsExpected(world);
            awaited |= !met;
            return met;
        });
        if (sim.elapsed().compareTo(began) > 0) {
            SimInternals.journal(sim).errors().markOvercome(); // expectations that were true at once prove nothing
        }
        converged = true;
        rememberPasswords();
    }

    private void rememberPasswords() {
        history.ifPresent(SettingsHistory::rememberPasswords);
    }

    EndState finish(Sim sim, W world) {
        converge(sim, world);
        Stage.settle(sim, scenario.convergence());
        if (scenario.hasPeriodicWork() && scenario.wholeLife().isPresent()) {
            SimInternals.stages(sim).beginIdleTime();
        } else if (scenario.hasPeriodicWork()) {
            sim.endInjectionHere(); // else faults would go on during the steady state
        }
        sim.eventually(scenario.convergence(), "the operator runs again", sim::operatorRuns);
        Stage.settle(sim, scenario.convergence());
        requireAPlan(sim);
        sim.quiet(scenario.quiet());
        converge(sim, world);
        var forbidden = scenario.cluster(world).roleUse().forbidden();
        if (!forbidden.isEmpty()) {
            throw new SimulationFailure(
                    Invariants.PERMISSIONS, "the operator's roles do not allow: " + forbidden, null);
        }
        return state(world);
    }

    /** Fails if every reconcile has thrown, unless the scenario has waited for what the operator made of that. */
    void requireAPlan(Sim sim) {
        if (!awaited && SimInternals.journal(sim).errors().hasEveryReconcileThrown()) {
            String message = "the operator achieved nothing: every reconcile threw an exception\n"
                    + "advice: if that is intended, expect the condition that reports it with ChaosScenario.eventually";
            throw new SimulationFailure(
                    Invariants.PROGRESS,
                    String.join("\n", SimInternals.journal(sim).errors().addTo(message)),
                    null);
        }
    }

    EndState state(W world) {
        return EndState.of(scenario.cluster(world), scenario.exclusions(), history.orElseThrow(), polled.get());
    }

    private List<Turn> turns(Schedule schedule) {
        var turns = new ArrayList<Turn>();
        for (int i = 0; i < schedule.steps().size(); i++) {
            var step = schedule.steps().get(i);
            turns.add(new Turn(step.at(), i, true));
            turns.add(new Turn(step.at().plus(step.lasts()), i, false));
        }
        turns.sort(Comparator.comparing(Turn::at));
        return turns;
    }

    /** The fault of a step, or its edit in the form of a fault. */
    Fault<W> fault(Schedule.Step step) {
        var fault = faultsAndEdits.get(step.name());
        if (fault == null) {
            throw new IllegalArgumentException("scenario \"" + scenario.name() + "\" has no fault or edit named \""
                    + step.name() + "\", only " + faultsAndEdits.keySet());
        }
        return fault;
    }

    /** Runs the scenario's cleanup. */
    @Override
    public void close() {
        if (present != null) {
            scenario.end(present);
        }
    }
}
