package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.cluster.StepPlayer;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.JavaCode;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.state.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Plays the scenario once. Used by one thread.
 *
 * <p><b>Flow.</b> For each step: act as the user, wait until the operator has settled, end the faults that last, wait
 * again, compare.
 *
 * <p><b>Guarantees.</b> However the run ends, its processes are killed and its files are deleted.
 */
public final class Run {

    private final Scenario scenario;
    private final RunPlan plan;
    private final Testbed testbed;
    private final StepPlayer player;
    private final StepProofs proofs;
    private final Traffic traffic;
    private final Injector injector;
    private final ClusterView view;
    private final Supervisor supervisor;

    private Duration recovery = Duration.ZERO;

    /** Whether the operator was down from the middle of one step until after the next. */
    private boolean cutShort;

    private boolean actionPlayed;

    private Run(
            Scenario scenario,
            RunPlan plan,
            Secrets secrets,
            BooleanSupplier cancelled,
            Testbed testbed,
            Traffic traffic) {
        ClusterClient cluster = testbed.cluster().client();
        this.scenario = scenario;
        this.plan = plan;
        this.testbed = testbed;
        this.traffic = traffic;
        this.player = new StepPlayer(testbed.cluster());
        this.proofs = new StepProofs(scenario, player, testbed);
        this.injector = new Injector(plan.faults(), testbed.proxy(), traffic, testbed.operator(), cluster);
        this.view = new ClusterView(cluster, scenario.ignored(), secrets);
        this.supervisor =
                new Supervisor(scenario.waits(), plan.isReference(), cancelled, testbed, traffic, injector, view);
        secrets.addVariables(testbed.variables());
        secrets.record(testbed.proxy());
        injector.install();
    }

    /**
     * @param secrets gets those of this run; the result shows them
     * @throws CancellationException soon after {@code cancelled} has become true
     */
    public static RunResult play(Scenario scenario, RunPlan plan, Secrets secrets, BooleanSupplier cancelled)
            throws IOException, InterruptedException {
        Supervisor.check(cancelled);
        Path folder = Files.createTempDirectory("crash-test");
        try (var testbed = new Testbed(scenario, folder)) {
            testbed.setUp();
            var traffic = new Traffic();
            traffic.record(testbed.proxy());
            return playOn(testbed, traffic, scenario, plan, secrets, cancelled);
        } finally {
            Folders.delete(folder);
        }
    }

    /** @param testbed is set up, and its traffic is being recorded */
    static RunResult playOn(
            Testbed testbed,
            Traffic traffic,
            Scenario scenario,
            RunPlan plan,
            Secrets secrets,
            BooleanSupplier cancelled)
            throws IOException, InterruptedException {
        return new Run(scenario, plan, secrets, cancelled, testbed, traffic).playSteps();
    }

    private RunResult playSteps() throws IOException, InterruptedException {
        var snapshots = new ArrayList<Snapshot>();
        var symptoms = new LinkedHashSet<Symptom>();
        String obstacle = "";
        for (int step = 0; step <= scenario.steps().size(); step++) {
            try {
                cutShort = injector.keepsDown();
                act(step);
                symptoms.addAll(plan.isReference() ? observe(step) : test(step));
                if (plan.isReference() && scenario.needsProofs() && step > 0 && !supervisor.crashLoop()) {
                    proofs.judge(step);
                }
                if (symptoms.isEmpty() && hasActionAfter(step)) {
                    symptoms.addAll(playAction(snapshots));
                }
            } catch (CannotTestException e) {
                obstacle = String.valueOf(e.getMessage());
                symptoms.addAll(unusual(misbehaviour()));
            }
            snapshots.add(view.snapshot(supervisor.changing()));
            if (!obstacle.isEmpty()
                    || supervisor.crashLoop()
                    || cutShort
                    || hasActionAfter(step)
                    || (!plan.isReference() && !symptoms.isEmpty())) {
                break;
            }
        }
        return new RunResult(
                snapshots,
                List.copyOf(symptoms),
                obstacle,
                injector.injectedAll() || actionPlayed,
                injector.mayBeAbsorbed(),
                injector.writesBeforeFault(),
                recovery,
                traffic.activity(testbed.operator().log()));
    }

    private boolean hasActionAfter(int step) {
        return plan.faults().stream().anyMatch(fault -> UserActions.follows(fault, step));
    }

    private List<Symptom> playAction(List<Snapshot> earlier) throws IOException, InterruptedException {
        var snapshots = new ArrayList<>(earlier);
        snapshots.add(view.snapshot(supervisor.changing()));
        supervisor.awaitNewTimestamps();
        actionPlayed = true;
        try {
            return new UserActions(this, scenario, testbed, traffic, plan.expected(), snapshots)
                    .play(plan.faults().get(0));
        } catch (UserActions.ImpossibleException e) {
            traffic.note(String.valueOf(e.getMessage()));
            actionPlayed = false;
            return List.of();
        }
    }

    /** Waits until the checks of a user action find nothing, or the patience ends. */
    List<Symptom> await(String moment, UserActions.Check... checks) throws IOException, InterruptedException {
        Snapshot now = settle();
        long begun = System.nanoTime();
        for (Duration waited = Duration.ZERO; ; waited = Supervisor.since(begun)) {
            var symptoms = new ArrayList<>(unusual(misbehaviour()));
            for (UserActions.Check check : checks) {
                symptoms.addAll(check.find(now));
            }
            if (symptoms.isEmpty()) {
                recoveredAfter(waited.compareTo(plan.pause()) > 0 ? waited : Duration.ZERO);
            }
            if (symptoms.isEmpty()
                    || supervisor.crashLoop()
                    || waited.compareTo(patience(plan.faults().get(0).step())) > 0) {
                return symptoms.stream().map(symptom -> symptom.at(moment)).toList();
            }
            now = settle();
        }
    }

    Snapshot settle() throws IOException, InterruptedException {
        supervisor.settle(scenario.waits().quiet());
        return view.snapshot(supervisor.changing());
    }

    /** The checks and waits of a step that do not hold now. */
    List<Symptom> unachieved(int step) throws InterruptedException {
        return Stream.concat(failedChecks(step).stream(), unmet(step).stream().map(Symptom::unmetWait))
                .toList();
    }

    Injector injector() {
        return injector;
    }

    private void act(int number) throws IOException, InterruptedException {
        if (number > 0) {
            supervisor.awaitNewTimestamps();
        }
        view.beginStep();
        traffic.beginStep(number, scenario.describe(number));
        injector.beforeStep(number);
        boolean down = injector.keepsDown();
        if (number > 0) {
            Step step = scenario.steps().get(number - 1);
            if (plan.isReference()) {
                proofs.begin(step);
            }
            try {
                carryOut(step);
            } catch (CannotTestException refusal) {
                if (testbed.operator().started()) {
                    throw refusal;
                }
                // as a user would, try again when the operator's webhooks are back
                traffic.note("the step fails while the operator is down, and is repeated");
                injector.endDowntime();
                supervisor.settle(scenario.waits().quiet());
                carryOut(step);
                down = false;
            }
        }
        view.discover();
        if (down) {
            supervisor.settle(scenario.waits().quiet());
            injector.endDowntime();
        }
    }

    void carryOut(Step step) throws InterruptedException {
        JavaCode<?> code = step.code();
        if (code == null) {
            player.act(step);
        } else {
            testbed.code().require("the step \"" + step.describe() + "\"", code);
        }
    }

    /** Waits for the end of a step in a run against which others are measured. */
    private List<Symptom> observe(int step) throws IOException, InterruptedException {
        supervisor.settle(plan.pause());
        long begun = System.nanoTime();
        while (!unmet(step).isEmpty() && !supervisor.crashLoop()) {
            if (Supervisor.since(begun).compareTo(scenario.waits().timeout()) > 0) {
                throw new CannotTestException(
                        "without any fault, " + scenario.describe(step) + " did not reach what it waits for within "
                                + Durations.format(scenario.waits().timeout()) + ": "
                                + player.explain(scenario.steps().get(step - 1))
                                + ". Correct the wait, or raise --timeout."
                                + Logs.excerpt(testbed.operator().log()));
            }
            supervisor.settle(plan.pause());
            recoveredAfter(Supervisor.since(begun));
            if (unmet(step).isEmpty()) {
                supervisor.settle(plan.pause()); // the wait may be for an object whose changes are not watched
            }
        }
        if (scenario.needsProofs() && step > 0) {
            awaitDeletion(step, begun);
        }
        awaitChecks(step, begun);
        if (plan.patientAt().test(step)) {
            long settled = System.nanoTime();
            while (Supervisor.since(settled).compareTo(scenario.waits().patience()) < 0 && !supervisor.crashLoop()) {
                supervisor.tick();
            }
            supervisor.settle(plan.pause());
        }
        return misbehaviour();
    }

    private List<Symptom> test(int step) throws IOException, InterruptedException {
        List<Symptom> symptoms = verify(step);
        if (step == scenario.steps().size() && symptoms.isEmpty() && injector.beginStaleRestart()) {
            view.rememberIdentities();
            return verify(step);
        }
        return symptoms;
    }

    /** Compares, and gives the operator's timers their time while the state is wrong. */
    private List<Symptom> verify(int step) throws IOException, InterruptedException {
        settleAndEndFaults(step);
        if (plan.faults().stream()
                .anyMatch(fault -> fault.step() == step && !fault.kind().isUserAction())) {
            settleAndEndFaults(step); // a retry can also damage a state that is right
        }
        if (symptoms(step).isEmpty()) {
            return List.of();
        }
        traffic.note("waiting for retries");
        long begun = System.nanoTime();
        while (Supervisor.since(begun).compareTo(patience(step)) < 0 && !supervisor.crashLoop()) {
            // what a check looks at can change while the cluster does not
            if (!supervisor.tick().isEmpty()
                    || !supervisor.changing().isEmpty()
                    || injector.faultsLast()
                    || !checks(step).isEmpty()) {
                Duration waited = Supervisor.since(begun);
                settleAndEndFaults(step);
                if (symptoms(step).isEmpty()) {
                    recoveredAfter(waited.compareTo(plan.pause()) > 0 ? waited : Duration.ZERO);
                    return List.of();
                }
            }
        }
        settleAndEndFaults(step); // a starved operator may be in the middle of its retry
        return symptoms(step);
    }

    private Duration patience(int step) {
        // with exponential backoff, the next retry can be as far away as the outage was long
        boolean outage = plan.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.OUTAGE);
        return plan.pause()
                .plus(scenario.waits().quiet().multipliedBy(outage ? Supervisor.MAX_HOLD : 0))
                .plus(plan.patientAt().test(step) ? scenario.waits().patience() : Duration.ZERO);
    }

    private void recoveredAfter(Duration waited) {
        recovery = Collections.max(List.of(recovery, waited));
    }

    private void settleAndEndFaults(int step) throws IOException, InterruptedException {
        Duration quiet = scenario.waits().quiet();
        if (!plan.faults().isEmpty() && step < plan.faults().get(0).step()) {
            supervisor.settle(quiet.dividedBy(4)); // before the fault, the expected state shows that the step is done
            if (symptoms(step).isEmpty()) {
                return;
            }
        }
        supervisor.settle(quiet);
        while (injector.faultsLast()) {
            injector.endLastingFaults();
            supervisor.settle(quiet);
        }
    }

    /** After a step that was cut short, objects may rightly be missing, so only checks and leftovers count. */
    private List<Symptom> symptoms(int step) throws IOException, InterruptedException {
        if (injector.keepsDown()) {
            return List.of();
        }
        var symptoms = new ArrayList<>(misbehaviour());
        symptoms.addAll(failedChecks(step));
        plan.expected().get(step).differences(view.snapshot(supervisor.changing())).stream()
                .filter(difference -> !cutShort || difference.leftOver())
                .forEach(difference -> symptoms.add(Symptom.of(difference)));
        if (!cutShort) {
            unmet(step).forEach(condition -> symptoms.add(Symptom.unmetWait(condition)));
        }
        return unusual(symptoms);
    }

    /** What is wrong whatever the state is. */
    private List<Symptom> misbehaviour() throws IOException {
        var symptoms = new ArrayList<Symptom>();
        testbed.missingPermissions().stream()
                .sorted()
                .forEach(request -> symptoms.add(Symptom.missingPermission(request)));
        if (supervisor.crashLoop()) {
            symptoms.add(Symptom.crashLoop(testbed.operator().log()));
        }
        supervisor.hotLoops().forEach(write -> symptoms.add(Symptom.hotLoop(write)));
        return symptoms;
    }

    private List<Symptom> unusual(List<Symptom> symptoms) {
        return symptoms.stream()
                .filter(symptom -> !plan.usual().contains(symptom.key()))
                .toList();
    }

    /** @param settled when the operator first settled in this step of a reference run */
    private void awaitDeletion(int number, long settled) throws IOException, InterruptedException {
        Step step = scenario.steps().get(number - 1);
        for (List<String> left = player.undeleted(step);
                !left.isEmpty() && !supervisor.crashLoop();
                left = player.undeleted(step)) {
            if (Supervisor.since(settled).compareTo(scenario.waits().timeout()) > 0) {
                throw new CannotTestException("without any fault, " + scenario.describe(number) + " did not end within "
                        + Durations.format(scenario.waits().timeout()) + ": " + String.join("; ", left)
                        + ". If the operator needs more time, raise --timeout."
                        + Logs.excerpt(testbed.operator().log()));
            }
            supervisor.settle(plan.pause());
            recoveredAfter(Supervisor.since(settled));
            if (player.undeleted(step).isEmpty()) {
                supervisor.settle(plan.pause()); // the garbage collector may only have begun
            }
        }
    }

    /** @param settled when the operator first settled in this step of a reference run */
    private void awaitChecks(int step, long settled) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (List<Symptom> failed = failedChecks(step);
                !failed.isEmpty() && !supervisor.crashLoop();
                failed = failedChecks(step)) {
            if (Supervisor.since(begun).compareTo(scenario.waits().patience()) > 0) {
                throw new CannotTestException("without any fault, after " + scenario.describe(step) + " "
                        + failed.get(0).text() + ". If the operator needs more time, raise --patience.");
            }
            supervisor.settle(plan.pause());
            recoveredAfter(Supervisor.since(settled));
        }
    }

    private List<Step.Check> checks(int step) {
        return step == 0 ? List.of() : scenario.steps().get(step - 1).checks();
    }

    private List<Symptom> failedChecks(int step) throws InterruptedException {
        return testbed.code().failures(checks(step)).entrySet().stream()
                .map(failure -> Symptom.failedCheck(failure.getKey(), failure.getValue()))
                .toList();
    }

    private List<String> unmet(int step) {
        return step == 0 ? List.of() : player.unmet(scenario.steps().get(step - 1));
    }
}
