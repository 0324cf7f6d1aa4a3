package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The whole test: fault-free runs give the expected states and the writes, and then each fault gets a trial. */
public final class Search {

    /** Fixed, so that the same writes give the same pairs. */
    private static final long PAIR_SEED = 1;

    private final Scenario scenario;
    private final Runs runs;
    private final Consumer<String> progress;
    private final ExecutorService pool;
    private final Map<Integer, Future<RunResult>> controls = new ConcurrentHashMap<>();
    private final Set<List<Fault>> pairs = new ConcurrentSkipListSet<>(Comparator.comparing(Fault::format));

    private volatile boolean interrupted;

    public Search(Scenario scenario, Runner runner, Consumer<String> progress) {
        this.scenario = scenario;
        this.runs = new Runs(runner, scenario.parallel());
        this.progress = progress;
        this.pool = Executors.newFixedThreadPool(scenario.parallel());
    }

    /**
     * Runs the test. No run is under way when this returns.
     *
     * @param only the faults to replay; empty for all
     */
    public Results run(List<List<Fault>> only) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            Baseline baseline = Baseline.learn(scenario, runs, progress);
            var trials = new ArrayList<>(baseline.findings());
            String obstacle = baseline.obstacle();
            if (obstacle.isEmpty()) {
                trials.addAll(only.isEmpty() ? explore(baseline) : tryAll(baseline, only, scenario.attempts()));
                obstacle = interrupted ? "" : tooLittleTested(trials, !only.isEmpty());
            }
            return new Results(
                    baseline,
                    trials,
                    obstacle,
                    !only.isEmpty(),
                    interrupted,
                    Duration.ofNanos(System.nanoTime() - begun));
        } finally {
            pool.shutdownNow();
            if (!runs.end(scenario.waits().timeout())) {
                progress.accept("Some runs did not end in time");
            }
        }
    }

    private List<Trial> explore(Baseline baseline) throws InterruptedException {
        var planned = new ArrayList<List<Fault>>(Collections.nCopies(scenario.repeat(), List.of()));
        planned.addAll(new FaultPoints(scenario, baseline.runs()).singles());
        progress.accept(
                "Writes without faults: " + baseline.shown().writes().size() + ". Trials to run: " + planned.size());
        var trials = new ArrayList<>(tryAll(baseline, planned, 1));
        if (!interrupted && !pairs.isEmpty()) {
            var shuffled = new ArrayList<>(pairs);
            Collections.shuffle(shuffled, new Random(PAIR_SEED));
            int chosen = Math.min(scenario.pairs(), shuffled.size());
            progress.accept("Trying " + chosen + " of " + shuffled.size() + " pairs of faults");
            trials.addAll(tryAll(baseline, shuffled.subList(0, chosen), 1));
        }
        return trials;
    }

    private List<Trial> tryAll(Baseline baseline, List<List<Fault>> planned, int tries) throws InterruptedException {
        var points = new FaultPoints(scenario, baseline.runs());
        var done = new AtomicInteger();
        var pending = new ArrayList<Future<Optional<Trial>>>();
        for (List<Fault> faults : planned) {
            pending.add(pool.submit(() -> {
                Optional<Trial> result = attempt(baseline, points, faults, tries);
                result.ifPresent(trial -> progress.accept("[" + done.incrementAndGet() + "/" + planned.size() + "] "
                        + trial.verdict() + ": " + trial.name()));
                return result;
            }));
        }
        var trials = new ArrayList<Trial>();
        for (Future<Optional<Trial>> trial : pending) {
            Runs.await(trial).ifPresent(trials::add);
        }
        return trials;
    }

    private Optional<Trial> attempt(Baseline baseline, FaultPoints points, List<Fault> faults, int tries)
            throws InterruptedException {
        boolean atLast = faults.stream().anyMatch(fault -> fault.occurrence() == Fault.LAST);
        Consumer<RunResult> passed = run -> {
            if (faults.size() == 1 && !atLast && scenario.pairs() > 0) {
                pairs.addAll(points.pairs(faults.get(0), run));
            }
        };
        IntFunction<Future<RunResult>> control =
                step -> controls.computeIfAbsent(step, at -> runs.start(baseline.control(at)));
        return new Attempts(scenario, baseline, runs, control, faults)
                .judge(
                        atLast ? Math.max(tries, baseline.runs().size()) : tries,
                        passed,
                        progress,
                        () -> interrupted = true);
    }

    private String tooLittleTested(List<Trial> trials, boolean replay) {
        List<Trial> counted = trials.stream()
                .filter(trial -> replay || trial.faults().size() == 1)
                .filter(trial -> replay
                        || trial.verdict() != Trial.Verdict.NOT_REACHED
                        || !trial.faults().get(0).kind().isUserAction())
                .toList();
        long missed = counted.stream()
                .filter(trial -> trial.verdict() == Trial.Verdict.NOT_REACHED)
                .count();
        if (replay) {
            return missed > 0 ? "the operator did not make the write that --only names; run without --only" : "";
        }
        if (counted.isEmpty() && !scenario.faults().isEmpty()) {
            return "none of the faults fits a write that all fault-free runs made; choose others with --faults";
        }
        return 2 * missed > counted.size()
                ? "most faults missed their write, because the operator writes differently in each run; raise --quiet"
                : "";
    }
}
