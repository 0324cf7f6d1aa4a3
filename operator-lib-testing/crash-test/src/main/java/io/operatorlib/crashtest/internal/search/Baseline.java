package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.Logs;
import io.operatorlib.crashtest.internal.run.ResourceStatus;
import io.operatorlib.crashtest.internal.run.RunPlan;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.testing.internal.state.Expectation;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.ObjectId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the operator does without faults, and whether that is a basis for a test. */
public final class Baseline {

    /**
     * The pauses of the reference runs in quiet times, for each round. A round follows if the runs of the one before
     * disagree. With two runs, a field with few possible values too often looks constant. One run of the first round waits
     * longer, to reveal work that the others would both miss.
     */
    private static final List<List<Integer>> ROUNDS = List.of(List.of(2, 2, 6), List.of(8, 8, 8), List.of(20, 20, 20));

    /** An error message lists so many disagreements. */
    private static final int LISTED = 5;

    private final Scenario scenario;
    private final List<RunResult> runs = new ArrayList<>();
    private final Duration pause;
    private final List<Expectation> expected;

    private Baseline(Scenario scenario, Runs player, List<Integer> pauses) throws InterruptedException {
        Duration quiet = scenario.waits().quiet();
        this.scenario = scenario;
        this.pause = quiet.multipliedBy(pauses.get(0));
        for (Future<RunResult> run : pauses.stream()
                .map(times -> player.start(RunPlan.reference(quiet.multipliedBy(times), _ -> false)))
                .toList()) {
            runs.add(Runs.await(run));
        }
        this.expected = runs.stream().allMatch(Baseline::complete)
                ? IntStream.rangeClosed(0, scenario.steps().size())
                        .mapToObj(step -> expectation(runs, step))
                        .toList()
                : List.of();
    }

    /** Judges one run, with which nothing is compared. */
    public Baseline(Scenario scenario, RunResult run) {
        this.scenario = scenario;
        this.pause = scenario.waits().quiet();
        this.expected = List.of();
        runs.add(run);
    }

    static Baseline learn(Scenario scenario, Runs player, Consumer<String> progress) throws InterruptedException {
        progress.accept("Running the scenario " + ROUNDS.get(0).size() + " times without faults");
        var baseline = new Baseline(scenario, player, ROUNDS.get(0));
        if (baseline.runs.stream().anyMatch(RunResult::crashLoop)
                && !baseline.runs.stream().allMatch(RunResult::crashLoop)
                && player.limitToOne()) {
            progress.accept(
                    "Copies of the operator cannot run side by side, so runs go one at a time, which is slow."
                            + " If it listens on a fixed port, pass {port} instead: --health-probe-bind-address=127.0.0.1:{port}");
            baseline = new Baseline(scenario, player, ROUNDS.get(0));
        }
        for (List<Integer> pauses : ROUNDS.subList(1, ROUNDS.size())) {
            if (baseline.disagreements().isEmpty() || baseline.hasNewHotLoop()) {
                break;
            }
            progress.accept("The runs disagree, and are repeated with a longer wait. "
                    + baseline.disagreements().get(0));
            baseline = new Baseline(scenario, player, pauses);
        }
        return baseline;
    }

    private static boolean complete(RunResult run) {
        return run.obstacle().isEmpty() && !run.crashLoop();
    }

    private Expectation expectation(List<RunResult> faultFree, int step) {
        return new Expectation(
                faultFree.stream().map(run -> run.snapshots().get(step)).toList(), scenario.ignored());
    }

    private List<String> disagreements() {
        return IntStream.range(0, expected.size())
                .boxed()
                .flatMap(step -> expected.get(step).disagreements().stream()
                        .map(difference -> "After step " + step + ", " + difference))
                .limit(LISTED)
                .toList();
    }

    private boolean hasNewHotLoop() {
        return findings().stream()
                .anyMatch(trial -> trial.verdict() == Trial.Verdict.FAILED
                        && trial.symptoms().get(0).kind() == Symptom.Kind.HOT_LOOP);
    }

    /** Why faults cannot be tried, or empty. */
    public String obstacle() {
        RunResult shown = shown();
        if (!complete(shown)) {
            return whyIncomplete(shown);
        }
        if (hasNewHotLoop()) {
            return "no fault was tried, because the operator is never idle. Fix the hot loop, or accept it with --known.";
        }
        int firstStep = scenario.steps().stream().noneMatch(Step::applies) ? 0 : 1;
        if (runs.stream().flatMap(run -> run.writes().stream()).noneMatch(write -> write.step() >= firstStep)) {
            return "the operator wrote nothing in any step, so there is nothing to test. "
                    + (findings().isEmpty()
                            ? "Check that it watches the namespace of the manifests, or raise --quiet."
                            : "Fix the findings first.")
                    + Logs.excerpt(shown.activity().log());
        }
        if (!disagreements().isEmpty()) {
            return "runs without faults disagree, even after " + Durations.format(pause)
                    + " without a change. If the operator is"
                    + " not done by then, add a wait to the step. If the result may vary, use --ignore.\n  "
                    + String.join("\n  ", disagreements());
        }
        return finalFailure()
                .map(failure -> failure + Logs.excerpt(shown.activity().log()))
                .orElseGet(this::unexplainedRefusal);
    }

    private Optional<String> finalFailure() {
        return ResourceStatus.unintendedFailure(scenario, shown())
                .map(status ->
                        "without any fault, a resource ends in a failure, so the operator has not done its work. "
                                + status
                                + ". If that is intended, add after the step --wait \"%1$s\", or in a scenario file \"- wait: %1$s\"."
                                        .formatted(status.asWait()));
    }

    /** Without a wait, nothing shows that the operator can do its work without the refused request. */
    private String unexplainedRefusal() {
        if (!findings().isEmpty()
                || scenario.steps().stream()
                        .anyMatch(step ->
                                !step.waits().isEmpty() || !step.checks().isEmpty())) {
            return "";
        }
        return shown().activity().refused().stream()
                .filter(request -> !request.concernsEvents())
                .filter(request ->
                        runs.stream().allMatch(run -> run.activity().refused().contains(request)))
                .findFirst()
                .map(request -> "without any fault, a request of the operator never succeeds: " + request
                        + ". If it does its work all the same, show that with a wait."
                        + Logs.excerpt(shown().activity().log()))
                .orElse("");
    }

    private String whyIncomplete(RunResult run) {
        return run.crashLoop()
                ? "without any fault, the operator exited in " + scenario.describe(run.lastStep()) + "."
                        + Logs.excerpt(run.activity().log())
                : run.obstacle();
    }

    /** Missing permissions and hot loops. They are wrong without a comparison. */
    List<Trial> findings() {
        var findings = new ArrayList<Trial>();
        for (Symptom.Kind kind : List.of(Symptom.Kind.MISSING_PERMISSION, Symptom.Kind.HOT_LOOP)) {
            List<Symptom> symptoms = symptoms().stream()
                    .filter(symptom -> symptom.kind() == kind)
                    .toList();
            runs.stream()
                    .filter(run -> !Collections.disjoint(run.symptoms(), symptoms))
                    .findFirst()
                    .ifPresent(run -> findings.add(
                            Trial.failed(List.of(), "in the runs without faults", run, symptoms, scenario.known())));
        }
        return findings;
    }

    private List<Symptom> symptoms() {
        return runs.stream().flatMap(run -> run.symptoms().stream()).distinct().toList();
    }

    RunPlan trial(List<Fault> faults) {
        Duration longestWait =
                Collections.max(runs.stream().map(RunResult::recovery).toList());
        return new RunPlan(
                faults, expected, Symptom.keys(symptoms()), pause.plus(longestWait.multipliedBy(2)), _ -> true);
    }

    /** A fault-free run that waits at a step as long as a confirming run does. */
    RunPlan control(int step) {
        return RunPlan.reference(pause, at -> at == step);
    }

    /** The keys of a run's symptoms that time alone does not explain. */
    Set<String> unexplainedBy(RunResult control, RunResult run) {
        if (!complete(control)) {
            throw new CannotTestException(whyIncomplete(control));
        }
        int step = run.lastStep();
        Expectation wider =
                expectation(Stream.concat(runs.stream(), Stream.of(control)).toList(), step);
        return Symptom.keys(Stream.concat(
                        run.symptoms().stream().filter(symptom -> symptom.kind() != Symptom.Kind.WRONG_STATE),
                        wider.differences(run.snapshots().get(step)).stream().map(Symptom::of))
                .toList());
    }

    /** The writes that all fault-free runs made in the last step of a run, and that run did not. */
    public List<String> omittedIn(RunResult run) {
        return shown().writes().stream()
                .filter(write -> write.step() == run.lastStep())
                .map(write -> write.named(ObjectId.namePattern(write.name())))
                .distinct()
                .filter(write -> run.activity().count(write) == 0
                        && runs.stream().allMatch(usual -> usual.activity().count(write) > 0))
                .map(Write::toString)
                .toList();
    }

    public List<RunResult> runs() {
        return List.copyOf(runs);
    }

    /** The run that reports show: one that could not go on, if there is any. */
    public RunResult shown() {
        return runs.stream().filter(run -> !complete(run)).findFirst().orElse(runs.get(0));
    }

    /** The fields that differ between the runs. */
    public List<String> notCompared() {
        return expected.stream()
                .flatMap(each -> each.varying().stream())
                .map(Field::toString)
                .distinct()
                .sorted()
                .toList();
    }
}
