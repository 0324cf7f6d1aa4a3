package io.operatorlib.testing.chaos;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.chaos.FaultFreeRuns.Timing;
import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.cores.ParallelRuns;
import io.operatorlib.testing.internal.injection.CrashPoints;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import io.operatorlib.testing.internal.injection.MissedEvents;
import io.operatorlib.testing.internal.injection.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.immutables.value.Value;

/**
 * The test runner that injects faults into a {@link ChaosScenario}, in a simulated cluster and in virtual time. A
 * {@link ChaosTest} gets the runner as its parameter. An immutable value: each setting returns a new runner. {@link Checks} runs
 * all of its checks, and more, with one call.
 *
 * <pre>{@code
 * chaos.crashPoints(scenario).orThrow();  // crashes the operator before and after each write
 * chaos.missedEvents(scenario).orThrow(); // lets the operator miss each watch event
 * chaos.play(scenario);                   // mixes faults and edits at random
 * }</pre>
 *
 * <p>The first two checks inject one fault in each run, and return a report whose {@code orThrow()} fails the test if a
 * run has failed. {@link #play(ChaosScenario)} injects several faults in each run, and throws by itself.
 *
 * <p>Every random run has a seed, which decides its faults, its edits and the order of all threads. The same seed gives the
 * same run on every machine. A failure names the fewest steps that reproduce it, with the command to replay them.
 */
public final class Chaos {
    /** The system property with the number of seeds. With a dot and a scenario's name after it, it is for that scenario only. */
    public static final String SEEDS = "operatorlib.chaos.seeds";

    /** The system property with the first seed. The default is 1. */
    public static final String FIRST = "operatorlib.chaos.first";

    /** The system property that replays one seed of one scenario, {@code name/seed}. */
    public static final String REPLAY = "operatorlib.chaos.replay";

    /** The system property with the file of a schedule, for the scenario in {@link #REPLAY}, or without that for all. */
    public static final String SCHEDULE = "operatorlib.chaos.schedule";

    // what follows a scenario's name in the replay option of these checks
    static final String FRESH_STARTS = "/fresh-starts";
    static final String OVERTAKING_EDITS = "/overtaking-edits";

    /** How often faults of the operator are drawn, relative to others: they can hit many more moments. */
    private static final int OPERATOR_WEIGHT = 3;

    private final ImmutableSettings settings;

    /** The configured values. */
    @Value.Immutable(builder = false)
    @Value.Style(jdkOnly = true)
    abstract static class Settings {
        @Value.Parameter
        abstract int seeds();

        @Value.Default
        int faults() {
            return 8;
        }

        @Value.Default
        int edits() {
            return 3;
        }

        @Value.Default
        Duration over() {
            return Duration.ofMinutes(30);
        }

        abstract OptionalInt chosenEvery();

        int every() {
            return chosenEvery().orElse(1);
        }

        @Value.Default
        boolean freshStarts() {
            return false;
        }

        @Value.Default
        boolean overtakingEdits() {
            return false;
        }

        @Value.Default
        Path folder() {
            return Path.of("target", "chaos");
        }
    }

    private Chaos(ImmutableSettings settings) {
        this.settings = settings;
    }

    /**
     * Settings for this number of seeds, each with eight faults and three edits in half an hour of virtual time.
     *
     * @param seeds the number of random runs of {@link #play(ChaosScenario)}
     */
    public static Chaos of(int seeds) {
        return new Chaos(ImmutableSettings.of(seeds));
    }

    /** Sets the number of faults in each random run. */
    public Chaos faults(int count) {
        return new Chaos(settings.withFaults(count));
    }

    /** Sets the number of user edits in each random run. */
    public Chaos edits(int count) {
        return new Chaos(settings.withEdits(count));
    }

    /** Sets the virtual time over which the faults and edits of a random run are spread. */
    public Chaos over(Duration time) {
        return new Chaos(settings.withOver(time));
    }

    /** Makes the systematic checks use every n-th write, event or combination of edits only, for runs that take long. */
    public Chaos every(int moments) {
        return new Chaos(settings.withChosenEvery(moments));
    }

    /** Whether {@link #every} or a system property selects the systematic runs. */
    boolean hasChosenRuns() {
        return settings.chosenEvery().isPresent() || InjectionRuns.isSelectedByProperty();
    }

    /** Makes {@link #play(ChaosScenario)} compare each final state with a {@linkplain #freshStarts fresh start}, too. */
    public Chaos withFreshStarts() {
        return new Chaos(settings.withFreshStarts(true));
    }

    /** Makes half of the edits in {@link #play(ChaosScenario)} follow within milliseconds, some with late watch events. */
    public Chaos withOvertakingEdits() {
        return new Chaos(settings.withOvertakingEdits(true));
    }

    /** Sets the folder for the schedules and timelines of failures. The default is {@code target/chaos}. */
    public Chaos into(Path place) {
        return new Chaos(settings.withFolder(place));
    }

    /**
     * Crashes the operator before and after each of its writes, and loses the reply to each: one fault in each run. In every
     * run a user makes each edit once. The operator must reach the same state as without faults, and create as many objects.
     *
     * <p>The operator comes to rest before each edit, and the state is compared then too, because the edit could repair what the
     * fault has broken.
     */
    public FaultReport crashPoints(ChaosScenario<?> scenario) {
        return addLimits(scenario, CrashPoints.of(scenario.name(), 1, settings.every(), edits(scenario)));
    }

    /**
     * Makes the operator miss each watch event, one in each run: the event is delayed, it is dropped until its object changes
     * again, or the operator restarts at a stale API server. In every run a user makes each edit once. The operator must
     * reach the same state as without faults, both before each edit and in the end, and create as many objects.
     */
    public FaultReport missedEvents(ChaosScenario<?> scenario) {
        return addLimits(scenario, MissedEvents.of(scenario.name(), 1, settings.every(), edits(scenario)));
    }

    FaultReport sampleMissedEvents(ChaosScenario<?> scenario, int most) {
        return addLimits(scenario, MissedEvents.spread(scenario.name(), most, edits(scenario)));
    }

    private static FaultReport addLimits(ChaosScenario<?> scenario, FaultReport report) {
        SimInternals.setNotChecked(report, Check.notChecked(scenario));
        return report;
    }

    private <W> Scenario edits(ChaosScenario<W> scenario) {
        var check = new Check<>(scenario.name(), scenario, List.of(Timing.SETTLED));
        return sim -> {
            try (var run = new ScenarioRun<>(scenario)) {
                run.playEdits(sim, check);
            }
        };
    }

    /**
     * Checks that the result depends on the final spec only, not on the edits that led to it. Runs each edit, each ordered
     * pair of edits, and all in their order, without faults. The final state must be that of a <em>fresh start</em>, in
     * which the operator sees the resources for the first time after the last edit. Finds objects and fields that an edit
     * leaves behind or does not reach.
     *
     * @throws ChaosFailure if a run failed
     */
    public ChaosReport freshStarts(ChaosScenario<?> scenario) {
        return playFreshStarts(scenario).report();
    }

    CheckResult playFreshStarts(ChaosScenario<?> scenario) {
        var check = new Check<>(scenario + FRESH_STARTS, scenario, List.of(Timing.BEFORE_START));
        return playEach(check, () -> EditSchedules.sequences(scenario));
    }

    /**
     * Lets each edit overtake each other one: it comes at once, or right after one of the writes that the first one causes,
     * with and without late watch events. The final state must be the same as if the user had waited.
     *
     * @throws ChaosFailure if a run failed
     */
    public ChaosReport overtakingEdits(ChaosScenario<?> scenario) {
        return playOvertakingEdits(scenario, all -> all).report();
    }

    CheckResult playOvertakingEdits(ChaosScenario<?> scenario, UnaryOperator<List<Schedule>> select) {
        var check = new Check<>(scenario + OVERTAKING_EDITS, scenario, List.of(Timing.SETTLED));
        return playEach(check, () -> select.apply(EditSchedules.overtaking(scenario)));
    }

    /**
     * Runs the scenario beside each {@link Neighbour}, without faults and with a garbage collector. The neighbours are
     * derived from what the operator does in a run without them. The operator must change nothing of others, come to rest,
     * report a lasting refusal in a condition, leave nothing behind, and make nothing twice.
     *
     * <pre>{@code
     * ChaosReport report = chaos.neighbours(scenario);
     * System.out.println(report.table());
     * }</pre>
     *
     * <p>{@link #every} takes a sample of each neighbour's runs. {@link ChaosReport#missing} names the neighbours that did
     * not occur, with the reason.
     *
     * @throws ChaosFailure if a run failed; it describes the first failure beside each neighbour
     */
    public ChaosReport neighbours(ChaosScenario<?> scenario) {
        return trials(scenario, TrialSet.ofNeighbours()).play().report();
    }

    /**
     * Runs the scenario with each {@link UserAction}, without faults and with a garbage collector. The actions are derived
     * from the resources' schemas, the scenario's edits and the operator's children, and need no further assertion. The
     * application must work again afterwards. Where data is at stake, the operator may stop and say so in a condition.
     *
     * <pre>{@code
     * System.out.println(chaos.userActions(scenario).table());
     * }</pre>
     *
     * <p>{@link #every} takes a sample of each action's runs. {@link ChaosReport#missing} names the actions that did not occur.
     *
     * @throws ChaosFailure if a run failed; it describes the first failure of each action
     */
    public ChaosReport userActions(ChaosScenario<?> scenario) {
        return trials(scenario, TrialSet.ofUserActions()).play().report();
    }

    <W> TrialRuns<W> trials(ChaosScenario<W> scenario, TrialSet set) {
        return new TrialRuns<>(scenario, set, settings.every(), settings.folder());
    }

    CheckResult playEach(Check<?> check, Supplier<List<Schedule>> schedules) {
        var all = replayedSeed(check.name())
                .flatMap(_ -> storedSchedule(check.scenario()))
                .map(List::of)
                .orElseGet(schedules);
        int every = check.scenario().wholeLife().isPresent()
                ? Counts.read(InjectionRuns.EVERY).orElse(settings.every())
                : settings.every();
        var runs = IntStream.range(0, all.size())
                .filter(i -> i % every == 0)
                .mapToObj(i -> new Run(EditSchedules.SEED, all.get(i)));
        return playAll(check, runs.toList());
    }

    /**
     * Runs the scenario once for each seed, with random faults and edits. Uses as many threads as there are processors.
     *
     * @throws ChaosFailure if a run failed; for the lowest failed seed
     */
    public ChaosReport play(ChaosScenario<?> scenario) {
        return playRandomFaults(scenario).report();
    }

    CheckResult playRandomFaults(ChaosScenario<?> scenario) {
        // edits can overtake each other in CONVERGED runs, too, so these are no reference for overtaking edits
        var timings = new ArrayList<>(
                settings.overtakingEdits() ? List.of(Timing.SETTLED) : List.of(Timing.CONVERGED, Timing.SETTLED));
        if (settings.freshStarts()) {
            timings.add(Timing.BEFORE_START);
        }
        var replayed = replayedSeed(scenario.name());
        boolean otherIsReplayed =
                replayed.isEmpty() && !System.getProperty(REPLAY, "").isEmpty();
        Optional<Schedule> stored = otherIsReplayed ? Optional.empty() : storedSchedule(scenario);
        var runs = replayed.map(List::of).orElseGet(() -> seedsOf(scenario.name())).stream()
                .map(seed -> new Run(seed, stored.orElseGet(() -> draw(scenario, seed))));
        return playAll(new Check<>(scenario.name(), scenario, timings), runs.toList());
    }

    private record Run(long seed, Schedule schedule) {}

    private CheckResult playAll(Check<?> check, List<Run> runs) {
        var scheduler = new RealScheduler();
        long began = scheduler.nanoTime();
        var played = new ConcurrentSkipListMap<Integer, Played>();
        ParallelRuns.play(runs.size(), run -> {
            var one = play(check, runs.get(run).seed(), runs.get(run).schedule());
            played.put(run, one);
            return one.result().failure().isEmpty();
        });
        for (var one : played.values()) {
            if (one.result().failure().isPresent()) {
                throw ChaosFailure.of(check, one, settings.folder());
            }
        }
        return report(check, List.copyOf(played.values()), Duration.ofNanos(scheduler.nanoTime() - began));
    }

    /** The result of a seed. */
    record Played(long seed, Schedule schedule, RunResult result) {}

    private static Played play(Check<?> check, long seed, Schedule schedule) {
        try {
            return new Played(seed, schedule, RunResult.of(check, seed, schedule, null));
        } catch (RuntimeException | AssertionError | LinkageError e) {
            var failure = new RunResult.Failure(Invariants.PROGRESS, "", "the scenario could not be run: " + e);
            return new Played(
                    seed,
                    schedule,
                    new RunResult(Optional.of(failure), new Journal(), Duration.ZERO, new FaultCoverage()));
        }
    }

    private List<Long> seedsOf(String name) {
        long first = Long.getLong(FIRST, 1);
        long count = Long.getLong(SEEDS + "." + name, settings.seeds());
        return LongStream.range(first, first + count).boxed().toList();
    }

    /** The seed in {@link #REPLAY}, if the option names this check. */
    static Optional<Long> replayedSeed(String name) {
        var replay = System.getProperty(REPLAY, "");
        int slash = replay.lastIndexOf('/');
        if (!replay.isEmpty() && (slash < 0 || !replay.substring(slash + 1).matches("-?\\d+"))) {
            throw new IllegalArgumentException("-D" + REPLAY + "=" + replay + ": write it as scenario/seed");
        }
        return (slash == name.length() && replay.startsWith(name))
                ? Optional.of(Long.parseLong(replay.substring(slash + 1)))
                : Optional.empty();
    }

    private static Optional<Schedule> storedSchedule(ChaosScenario<?> scenario) {
        var file = System.getProperty(SCHEDULE, "");
        if (file.isEmpty()) {
            return Optional.empty();
        }
        // the scenario may give a former name to a fault or an edit of its own
        var renamed = new HashMap<>(BuiltInFaults.RENAMED);
        renamed.keySet().removeAll(scenario.faultsAndEdits().keySet());
        try {
            return Optional.of(Schedule.parse(Files.readString(Path.of(file))).rename(renamed));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the schedule of -D" + SCHEDULE + "=" + file, e);
        }
    }

    Schedule draw(ChaosScenario<?> scenario, long seed) {
        var names = new ArrayList<String>();
        for (var fault : scenario.faults()) {
            names.addAll(Collections.nCopies(fault.kind() == Fault.Kind.OPERATOR ? OPERATOR_WEIGHT : 1, fault.name()));
        }
        var drawn =
                Schedule.draw(seed, names, settings.faults(), scenario.editNames(), settings.edits(), settings.over());
        return settings.overtakingEdits() ? drawn.overtaking(scenario.editNames()) : drawn;
    }

    private static CheckResult report(Check<?> check, List<Played> all, Duration realTime) {
        var scenario = check.scenario();
        var limits = new ArrayList<String>();
        long uncompared =
                all.stream().filter(one -> !check.compares(one.schedule())).count();
        if (uncompared > 0) {
            limits.add(
                    "the final state of " + uncompared + " of " + all.size() + " runs, which have destructive steps");
        }
        Map<String, Integer> times = new TreeMap<>();
        var simulated = new ArrayList<Duration>();
        var coverage = new FaultCoverage();
        for (var one : all) {
            coverage.add(one.result().coverage());
            simulated.add(one.result().simulated());
            one.schedule().steps().forEach(step -> times.merge(step.name(), 1, Integer::sum));
        }
        var report = new ChaosReport(
                scenario.name(),
                all.size(),
                times,
                coverage.table(scenario.faults()) + ChaosReport.formatNotChecked(limits, scenario),
                coverage.missing(scenario.faults()),
                simulated.stream().min(Comparator.naturalOrder()).orElse(Duration.ZERO),
                simulated.stream().reduce(Duration.ZERO, Duration::plus),
                realTime);
        return new CheckResult(report, limits);
    }
}
