package io.operatorlib.testing.chaos;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.OperatorErrors;
import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.cores.ParallelRuns;
import io.operatorlib.testing.internal.cores.RunningCheck;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import io.operatorlib.testing.internal.state.State;
import io.operatorlib.testing.internal.trials.ScenarioSteps;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario beside its neighbours, or with the actions of users.
 *
 * <p><b>Flow.</b> An undisturbed run gives a {@link Survey} → each source of the {@link TrialSet} derives its trials from
 * that → each trial is one run with the same seed.
 *
 * <p><b>Guarantees.</b> A trial that did not take place fails, or is reported with the reason. It never counts as passed.
 */
final class TrialRuns<W> {
    private static final long SEED = 1;

    /** Lines before the replay command, so that it and the operator's errors are among the first ten. */
    private static final int DETAILS = 4;

    private final ChaosScenario<W> scenario;
    private final Check<W> reference;
    private final TrialSet set;
    private final int every;
    private final Path folder;

    private record Planned(Enum<?> kind, int number, Trial trial) {}

    /** @param impossible why the trial did not take place */
    private record Result(RunResult run, Optional<String> impossible, String remark, List<String> notChecked) {}

    TrialRuns(ChaosScenario<W> scenario, TrialSet set, int every, Path folder) {
        this.set = set;
        this.scenario = scenario.convergesWithin(scenario.convergence().plus(set.delay()))
                .afterFixture((_, cluster) -> cluster.collectGarbage());
        this.reference =
                scenario.wholeLife().map(WholeLife::referenceOfTrials).orElseGet(() -> createReference(this.scenario));
        this.every = Counts.read(InjectionRuns.EVERY).orElse(every);
        this.folder = folder;
    }

    /** The runs without faults for trials, which let the operator start before the setup. */
    static <W> Check<W> createReference(ChaosScenario<W> scenario) {
        return new Check<>(
                scenario.name(),
                scenario.afterFixture((sim, _) -> sim.pass(Stage.STARTUP)),
                List.of(FaultFreeRuns.Timing.SETTLED));
    }

    CheckResult play() {
        CheckResult sample = playSample(every);
        // a sample can have only trials that turn out to be impossible
        return sample.report().seeds() == 0
                        && every > 1
                        && scenario.wholeLife().isPresent()
                        && !RunningCheck.isCutShort()
                ? playSample(1)
                : sample;
    }

    private CheckResult playSample(int stride) {
        var clock = new RealScheduler();
        long began = clock.nanoTime();
        var missing = new ArrayList<String>();
        List<Planned> planned = plan(
                scenario.wholeLife()
                        .map(WholeLife::survey)
                        .filter(known -> set.whyUnfit().apply(known).isEmpty())
                        .orElseGet(this::survey),
                stride,
                missing);
        var results = new ConcurrentSkipListMap<Integer, Result>();
        ParallelRuns.play(planned.size(), i -> planned.get(i).kind(), i -> {
            Result result = play(planned.get(i).trial().play(), null);
            results.put(i, result);
            return result.run().failure().isEmpty();
        });
        var failed = new LinkedHashMap<Enum<?>, Planned>();
        var times = new TreeMap<String, Integer>();
        var rows = new ArrayList<String>();
        for (var played : results.entrySet()) {
            Planned one = planned.get(played.getKey());
            Result result = played.getValue();
            if (result.run().failure().isPresent()) {
                failed.putIfAbsent(one.kind(), one);
            } else if (result.impossible().isPresent()) {
                missing.add(one.kind() + ": " + result.impossible().get());
            } else {
                times.merge(one.kind().toString(), 1, Integer::sum);
                rows.add(one.kind() + ": " + one.trial().description() + result.remark());
            }
        }
        if (!failed.isEmpty()) {
            throw failure(List.copyOf(failed.values()));
        }
        int injected = rows.size();
        rows.add(0, planned.size() + " " + set.noun() + "s planned, " + injected + " injected");
        missing.forEach(why -> rows.add("not injected: " + why));
        var simulated = results.values().stream()
                .map(result -> result.run().simulated())
                .toList();
        List<String> limits = listLimits(results.values(), missing, times.keySet(), stride);
        var report = new ChaosReport(
                scenario.name(),
                injected,
                times,
                String.join("\n", rows) + ChaosReport.formatNotChecked(limits, scenario),
                missing,
                simulated.stream().min(Comparator.naturalOrder()).orElse(Duration.ZERO),
                simulated.stream().reduce(Duration.ZERO, Duration::plus),
                Duration.ofNanos(clock.nanoTime() - began));
        return new CheckResult(report, limits);
    }

    private List<String> listLimits(Collection<Result> results, List<String> missing, Set<String> played, int stride) {
        var subjects = new LinkedHashSet<String>();
        results.forEach(result -> subjects.addAll(result.notChecked()));
        long reported =
                results.stream().filter(result -> !result.remark().isEmpty()).count();
        if (reported > 0) {
            subjects.add(
                    "whether the resource works in " + reported + " of the runs, which passed only by a condition");
        }
        for (String why : missing) {
            String kind = why.substring(0, why.indexOf(':'));
            subjects.add(
                    (played.contains(kind) ? "a run of " : "") + kind + " (" + why.substring(kind.length() + 2) + ")");
        }
        if (stride > 1) {
            subjects.add("the runs outside the sample of 1 in " + stride);
        }
        return List.copyOf(subjects);
    }

    Survey survey() {
        var found = new ArrayList<Survey>(1);
        RunResult run = play(
                        stage -> {
                            found.add(Survey.of(stage));
                            set.whyUnfit().apply(found.get(0)).ifPresent(why -> {
                                throw new SimulationFailure(Invariants.PROGRESS, why, null);
                            });
                        },
                        null)
                .run();
        if (run.failure().isPresent()) {
            var lines = run.journal().errors().addTo(message(run.failure().get()));
            lines.add(1, "replay: " + ReplayCommand.with("").strip());
            throw new ChaosFailure("scenario \"" + scenario + "\" fails with no " + set.noun()
                    + ", beside the garbage collector: " + String.join("\n  ", lines) + events(run));
        }
        return found.get(0);
    }

    private List<Planned> plan(Survey survey, int stride, List<String> missing) {
        var all = new ArrayList<Planned>();
        for (TrialSet.Source source : set.sources()) {
            List<Trial> trials = source.trials().apply(survey);
            Optional<String> without = scenario.whyWithout(source.kind());
            if (without.isPresent() || trials.isEmpty()) {
                missing.add(source.kind() + ": "
                        + without.map(why -> "switched off: " + why).orElse(source.whyNone()));
            } else {
                IntStream.range(0, trials.size())
                        .forEach(i -> all.add(new Planned(source.kind(), i + 1, trials.get(i))));
            }
        }
        var replayed = all.stream()
                .filter(one -> Chaos.replayedSeed(name(one)).equals(Optional.of((long) one.number())))
                .toList();
        all.removeIf(one -> (one.number() - 1) % stride != 0);
        return replayed.isEmpty() ? all : replayed;
    }

    private String name(Planned planned) {
        return scenario + "/" + planned.kind();
    }

    private Result play(Consumer<Stage> trial, @Nullable Consumer<String> sink) {
        return play(SEED, trial, sink);
    }

    private Result play(long seed, Consumer<Stage> trial, @Nullable Consumer<String> sink) {
        try (var run = new ScenarioRun<>(scenario)) {
            var remark = new StringBuilder();
            var notChecked = new ArrayList<String>();
            var impossible = new ArrayList<String>(1);
            var stages = new ArrayList<Stage>(1);
            Supplier<String> difference =
                    () -> stages.stream().anyMatch(Stage::followsScenario) ? run.difference(reference) : "";
            RunResult result = RunResult.of(run, seed, sink, difference, (sim, _) -> {
                W world = run.build(sim);
                var stage = new Stage(sim, scenario.cluster(world), new Steps(run, sim, world));
                stages.add(stage);
                try {
                    trial.accept(stage);
                } catch (Trial.Impossible e) {
                    impossible.add(String.valueOf(e.getMessage()));
                }
                stage.impossible().ifPresent(impossible::add);
                remark.append(stage.remark());
                notChecked.addAll(stage.notChecked());
            });
            return new Result(result, impossible.stream().findFirst(), remark.toString(), notChecked);
        }
    }

    private ChaosFailure failure(List<Planned> failed) {
        var text = new ArrayList<String>();
        String events = "";
        for (Planned one : failed) {
            var log = new ArrayList<String>();
            RunResult run = play(one.trial().play(), log::add).run();
            String message = run.failure()
                    .map(TrialRuns::message)
                    .orElse("the run passed when it was repeated: runs must not share a server or other state");
            // the threads of a run that does not converge are in the timeline
            var lines = message.lines()
                    .filter(line -> !line.startsWith("  ") && !line.startsWith(OperatorErrors.EXCEPTION))
                    .toList();
            text.add("scenario \"" + scenario + "\" failed " + set.preposition() + " " + one.kind() + ": "
                    + lines.get(0));
            text.add("  " + set.noun() + ": " + one.trial().description());
            lines.stream().skip(1).limit(DETAILS).forEach(line -> text.add("  " + line));
            run.failure()
                    .filter(failure -> failure.invariant().equals(Invariants.CONVERGES)
                            && !failure.difference().isEmpty())
                    .ifPresent(failure -> text.add("  difference from runs without faults: " + failure.difference()));
            text.add("  replay: "
                    + ReplayCommand.with(
                            "-D" + Chaos.REPLAY + "=" + ReplayCommand.quoted(name(one) + "/" + one.number())));
            run.journal().errors().describe(lines.get(0)).forEach(line -> text.add("  " + line));
            lines.stream().skip(1 + DETAILS).forEach(line -> text.add("  " + line));
            text.add("  timeline, for a browser: " + timeline(one, message, log));
            events = events.isEmpty() ? events(run) : events;
        }
        text.add(set.wayOut());
        return new ChaosFailure(String.join("\n", text) + events);
    }

    private static String message(RunResult.Failure failure) {
        return failure.message().replace("invariant violated: " + Invariants.GOOD_NEIGHBOUR + ": ", "");
    }

    private static String events(RunResult run) {
        return "\nthe first failure's " + String.join("\n", run.journal().excerpt());
    }

    private Path timeline(Planned one, String message, List<String> log) {
        Path file = folder.resolve(name(one).replaceAll("\\W+", "-") + "-" + one.number() + ".html");
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    file, Timeline.of(scenario + ": " + one.trial().description(), Schedule.empty(), message, log));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the timeline of a failure", e);
        }
        return file.toAbsolutePath();
    }

    private final class Steps implements ScenarioSteps {
        private final ScenarioRun<W> run;
        private final Sim sim;
        private final W world;

        Steps(ScenarioRun<W> run, Sim sim, W world) {
            this.run = run;
            this.sim = sim;
            this.world = world;
        }

        @Override
        public void setUp() {
            beginSetup();
            converge();
        }

        @Override
        public void beginSetup() {
            run.setUp(sim, world);
        }

        @Override
        public List<String> unmet() {
            return scenario.unmet(world);
        }

        @Override
        public Optional<Survey> wholeLife() {
            return scenario.wholeLife().map(WholeLife::survey);
        }

        @Override
        public void deleteResources(Predicate<String> excused) {
            run.deleteResources(sim, () -> {}, excused);
        }

        @Override
        public <R> Optional<R> inAnotherRun(Function<Stage, R> otherRun) {
            return inAnotherRun(SEED, otherRun);
        }

        @Override
        public <R> Optional<R> inAnotherRun(long seed, Function<Stage, R> otherRun) {
            var result = new ArrayList<R>(1);
            var _ = play(seed, stage -> result.add(otherRun.apply(stage)), null);
            return result.stream().findFirst();
        }

        @Override
        public State state() {
            return run.state(world).withoutHistory().state();
        }

        @Override
        public Baseline recordBaseline() {
            return run.recordBaseline(reference, world);
        }

        @Override
        public boolean ignoresField(String resource, String path) {
            return scenario.exclusions().hasField(resource, path);
        }

        @Override
        public List<String> edits() {
            return scenario.editNames();
        }

        @Override
        public void edit(String name) {
            run.beginEdit(sim, world, name);
        }

        @Override
        public void converge() {
            run.converge(sim, world);
        }

        @Override
        public void finish() {
            var _ = run.finish(sim, world);
        }

        @Override
        public boolean isDestructive(String edit) {
            return Objects.requireNonNull(scenario.faultsAndEdits().get(edit)).destroys();
        }

        @Override
        public void compare() {
            run.compare(reference, world);
        }

        @Override
        public Duration convergence() {
            return scenario.convergence();
        }

        @Override
        public Duration quiet() {
            return scenario.quiet();
        }

        @Override
        public boolean ignoresEffect(String effect) {
            return scenario.ignoresEffect(effect);
        }

        @Override
        public boolean ignoresObject(String resource, String name) {
            return scenario.exclusions().hasObject(resource, name);
        }
    }
}
