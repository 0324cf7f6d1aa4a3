package io.operatorlib.crashtest.internal.search;

import com.google.common.base.Stopwatch;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.search.Trial.Verdict;
import io.operatorlib.internal.json.Durations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one trial. Used by one thread.
 *
 * <p><b>Flow.</b> The fault gets a first run, and more if it is a replay or misses its write. A run whose state is wrong waits
 * for the operator's retry timers. If it stays wrong, a confirming run follows. A fault-free control run waits equally long at the
 * same step, and shows what time alone changes.
 *
 * <p><b>Guarantees.</b> A trial with a run that went wrong never passes. A difference that is reported for two runs was in no
 * reference or control run.
 */
final class Attempts {

    /** So many runs are made before a write counts as not reached, or a wrong state as a race. */
    private static final int MIN_TRIES = 2;

    private final Scenario scenario;
    private final Baseline baseline;
    private final Runs runs;
    private final IntFunction<Future<RunResult>> controls;
    private final List<Fault> faults;

    /** The faults with a number in the place of {@link Fault#LAST}. */
    private List<Fault> numbered = List.of();

    private @Nullable RunResult suspect;
    private int played;

    /** @param controls gives the control run of a step, and starts it if necessary */
    Attempts(
            Scenario scenario,
            Baseline baseline,
            Runs runs,
            IntFunction<Future<RunResult>> controls,
            List<Fault> faults) {
        this.scenario = scenario;
        this.baseline = baseline;
        this.runs = runs;
        this.controls = controls;
        this.faults = faults;
    }

    /**
     * @param tries how many runs must pass
     * @param passed gets each of them
     * @param interrupted is called if the user ends the test; the result is then empty unless a run has gone wrong
     */
    Optional<Trial> judge(int tries, Consumer<RunResult> passed, Consumer<String> progress, Runnable interrupted)
            throws InterruptedException {
        var watch = Stopwatch.createStarted();
        try {
            return Optional.of(search(tries, passed, progress).withTime(watch.elapsed()));
        } catch (CancellationException _) {
            interrupted.run();
            return Optional.ofNullable(suspect)
                    .map(_ -> undecided(Verdict.UNCONFIRMED, "interrupted before it was confirmed")
                            .withTime(watch.elapsed()));
        } catch (CannotTestException e) {
            return Optional.of(
                    undecided(Verdict.ERROR, String.valueOf(e.getMessage())).withTime(watch.elapsed()));
        }
    }

    private Trial search(int tries, Consumer<RunResult> passed, Consumer<String> progress) throws InterruptedException {
        int passes = 0;
        boolean absorbed = true;
        RunResult late = null;
        countWritesIn(baseline.runs().get(0));
        while (passes < tries && played < Math.max(tries, MIN_TRIES)) {
            RunResult run = play();
            if (run.wrong()) {
                suspect = run;
                Trial once = Trial.failed(
                        faults, "in " + scenario.describe(run.lastStep()), run, run.symptoms(), scenario.known());
                if ((once.verdict() == Verdict.KNOWN && run.injected())
                        || once.symptoms().get(0).kind() == Symptom.Kind.MISSING_PERMISSION) {
                    return once; // a refusal by RBAC does not depend on timing
                }
                progress.accept("Confirming, for up to "
                        + Durations.format(scenario.waits().patience()) + ": " + once.name());
                return confirm(run, Math.max(tries, MIN_TRIES));
            }
            if (run.injected()) {
                late = run.recovery().isZero() ? late : run;
                absorbed &= run.absorbed();
                passed.accept(run);
                countWritesIn(baseline.runs().get(++passes % baseline.runs().size()));
            }
        }
        if (late != null) {
            return recoveredLate(late);
        }
        if (passes > 0 && absorbed) {
            return Trial.of(faults, Verdict.PASSED, Trial.ABSORBED);
        }
        return Trial.of(faults, passes > 0 ? Verdict.PASSED : Verdict.NOT_REACHED, passes > 1 ? passes + " runs" : "");
    }

    private Trial confirm(RunResult first, int tries) throws InterruptedException {
        RunResult earlier = first;
        int injected = 0;
        boolean passedOnce = false;
        for (int i = 0; injected < tries && i < tries + MIN_TRIES; i++) {
            Future<RunResult> control = controls.apply(earlier.lastStep());
            RunResult again = play();
            injected += again.injected() ? 1 : 0;
            passedOnce |= again.injected() && !again.wrong();
            if (again.wrong()) {
                suspect = again;
                List<Symptom> both = among(again.symptoms(), Symptom.keys(earlier.symptoms()));
                if (again.lastStep() == earlier.lastStep() && !both.isEmpty()) {
                    return againstControl(again, both, control);
                }
                earlier = again;
            }
        }
        return passedOnce
                ? Trial.failed(faults, "in one run only", earlier, earlier.symptoms(), scenario.known())
                : undecided(Verdict.ERROR, "no run with this fault ended right, but no two ended alike");
    }

    private Trial recoveredLate(RunResult run) {
        long seconds = run.recovery().plus(scenario.waits().quiet()).toSeconds();
        return Trial.of(faults, Verdict.RECOVERED_LATE, "after about " + seconds + " s");
    }

    private Trial againstControl(RunResult run, List<Symptom> symptoms, Future<RunResult> control)
            throws InterruptedException {
        if (!run.injected()) {
            return undecided(Verdict.ERROR, "the state differs before the fault; raise --quiet or use --ignore");
        }
        String seen = (played == MIN_TRIES ? "in two runs" : "in two of " + played + " runs") + " after "
                + scenario.describe(run.lastStep());
        if (run.crashLoop()) {
            return Trial.failed(faults, seen, run, symptoms, scenario.known());
        }
        List<Symptom> left = among(symptoms, baseline.unexplainedBy(Runs.await(control), run));
        return left.isEmpty()
                ? undecided(
                        Verdict.ERROR,
                        "the state also varies without faults; add a wait, raise --quiet or use --ignore")
                : Trial.failed(
                        faults,
                        seen + ", and still "
                                + Durations.format(scenario.waits().patience()) + " later",
                        run,
                        left,
                        scenario.known());
    }

    private RunResult play() throws InterruptedException {
        RunResult run = Runs.await(runs.start(baseline.trial(numbered)));
        played++;
        if (!run.obstacle().isEmpty() && !run.wrong()) {
            throw new CannotTestException(run.obstacle());
        }
        if (!run.injected()) {
            countWritesIn(run);
        }
        return run;
    }

    /** Which write is the last one shows only afterwards, so the next run takes the number from another. */
    private void countWritesIn(RunResult run) {
        numbered = faults.stream()
                .map(fault -> fault.occurrence() == Fault.LAST
                        ? new Fault(
                                fault.kind(),
                                fault.write(),
                                Math.max(1, run.activity().count(fault.write())))
                        : fault)
                .toList();
    }

    private Trial undecided(Verdict verdict, String why) {
        if (suspect == null) {
            return Trial.of(faults, verdict, why);
        }
        var evidence = new Trial.Evidence(suspect, suspect.symptoms());
        return new Trial(faults, verdict, why + ": " + evidence.headline(), evidence);
    }

    private static List<Symptom> among(List<Symptom> symptoms, Set<String> keys) {
        return symptoms.stream().filter(symptom -> keys.contains(symptom.key())).toList();
    }
}
