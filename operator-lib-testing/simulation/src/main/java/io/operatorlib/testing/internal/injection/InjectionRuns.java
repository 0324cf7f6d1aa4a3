package io.operatorlib.testing.internal.injection;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InjectionPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.CrashPair;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.MutedLogs;
import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.Stages;
import io.operatorlib.testing.internal.ThreadLines;
import io.operatorlib.testing.internal.UnreadReports;
import io.operatorlib.testing.internal.cores.ParallelRuns;
import io.operatorlib.testing.internal.cores.RunningCheck;
import io.operatorlib.testing.internal.kernel.SimThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario with one seed: first without faults, to find the points at which faults can be injected, and then once for
 * each of these points.
 *
 * <p>If the scenario marks {@link Stages}, points share runs, and the first failure ends the search. The points of a shared run that
 * fails then run alone, so the reported failure has one fault, and can be replayed. Those that it does not reach share further runs.
 */
public final class InjectionRuns {
    /** The system property that runs one injection point only and writes its event log to a file: {@code scenario/seed/number:WAY}. */
    public static final String REPLAY = "operatorlib.sim.replay";

    /** The system property that injects faults at every n-th point only, for a quick check. The report then says so. */
    public static final String EVERY = "operatorlib.sim.every";

    /** The system property that gives each point a run of its own, with the value {@code single}. */
    public static final String RUNS = "operatorlib.sim.runs";

    /** Failures that a report describes: more of them rarely have another cause. */
    public static final int DESCRIBED = 3;

    /** The whole message of a run whose fault was planned and not injected. */
    public static final String NOT_INJECTED =
            "the fault was not injected: the scenario is not deterministic, or keeps state between runs";

    /** The point in a replay option that stands for the run without faults. */
    private static final String NO_FAULT = "0";

    private final String name;
    private final long seed;
    private final int every;
    private final Scenario scenario;
    private final Start start;
    private final ToIntFunction<Sim> injected;
    private final AtomicInteger incomplete = new AtomicInteger();
    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong virtualNanos = new AtomicLong();
    private final Queue<SimThreads> spareThreads = new ConcurrentLinkedQueue<>();
    private final Set<InjectionPoint> tried = ConcurrentHashMap.newKeySet();

    /** By the numbers of their runs. */
    private final NavigableMap<Integer, FaultReport.Failure> failures = new ConcurrentSkipListMap<>();

    private Journal faultFreeJournal = new Journal();
    private Stages faultFreeStages = new Stages();

    /** Starts a simulated run. */
    @FunctionalInterface
    public interface Start {
        /**
         * Starts one.
         *
         * @param point where a fault is injected; empty for a run without faults
         * @param sink gets each line of the event log; null if nothing reads it
         */
        Sim run(SimThreads threads, long seed, Optional<InjectionPoint> point, @Nullable Consumer<String> sink);
    }

    /**
     * @param every inject a fault at every n-th point, unless {@link #EVERY} is set
     * @param injected how many faults a run has injected
     */
    public InjectionRuns(
            String name, long seed, int every, Scenario scenario, Start start, ToIntFunction<Sim> injected) {
        this.injected = injected;
        this.name = name;
        this.seed = seed;
        this.every = every;
        this.scenario = scenario;
        this.start = start;
    }

    /**
     * The points at which faults can be injected.
     *
     * @param all the writes or the watch events of the run without faults
     * @param before how many of them, from the first, are excluded
     */
    public record Moments(List<String> all, int before, List<InjectionPoint> points) {}

    /**
     * Runs all points, on as many threads as there are processors.
     *
     * @param what the name of the moments, in the plural
     * @param ways how many kinds of fault there are for each moment
     * @param of finds the points in the run without faults
     */
    public FaultReport enumerate(String what, int ways, Function<Sim, Moments> of) {
        return enumerate(what, ways, Integer.MAX_VALUE, of);
    }

    /** The same for at most that many points, which are spread over the run and take the ways in turn. */
    public FaultReport enumerate(String what, int ways, int most, Function<Sim, Moments> of) {
        var clock = new RealScheduler();
        long begin = clock.nanoTime();
        var moments = faultFree(of);
        var points = new ArrayList<>(moments.points());
        points.removeIf(faultFreeStages::isIdleAt);
        int stride = Counts.read(EVERY).orElse(every);
        replayed()
                .ifPresentOrElse(
                        wanted -> points.removeIf(point -> !selects(wanted, point)),
                        () -> points.removeIf(point -> (point.number() - moments.before() - 1) % stride != 0));
        if (points.size() > most) {
            int count = points.size() / ways;
            points.retainAll(IntStream.range(0, most)
                    .mapToObj(i -> points.get(i * count / most * ways + i % ways))
                    .toList());
        }
        boolean endsEarly = faultFreeStages.areMarked() && points.size() > 1;
        if (sharesRuns() && endsEarly) {
            playShared(points, moments.all());
        } else {
            ParallelRuns.play(points.size(), run -> playAlone(run, points.get(run), moments.all()) || !endsEarly);
        }
        spareThreads.forEach(SimThreads::close);
        var results = new InjectionResults(
                name,
                seed,
                what,
                moments.all().subList(moments.before(), moments.all().size()),
                ways,
                tried.size() - incomplete.get(),
                endsEarly ? failures.values().stream().limit(1).toList() : listFailuresByPoint(),
                endsEarly,
                steps.get(),
                Duration.ofNanos(virtualNanos.get()),
                Duration.ofNanos(clock.nanoTime() - begin));
        FaultReport report = SimInternals.createReport(results);
        UnreadReports.add(report);
        return report;
    }

    /** Whether a system property selects the injection points, in place of the test's own sample. */
    public static boolean isSelectedByProperty() {
        return System.getProperty(EVERY) != null || System.getProperty(REPLAY) != null;
    }

    /** Whether a replay option means this point. A number alone means all ways of that number, so 1 is not 12. */
    private static boolean selects(String wanted, InjectionPoint point) {
        return point.toString().startsWith(wanted.matches("\\d+") ? wanted + ":" : wanted);
    }

    /** The command that replays one run, {@code scenario/seed/point}. */
    public static String replayCommand(String run) {
        return ReplayCommand.with("-D" + REPLAY + "=" + ReplayCommand.quoted(run));
    }

    private Moments faultFree(Function<Sim, Moments> of) {
        var moments = new ArrayList<Moments>(1);
        var failure = play(Optional.empty(), List.of(), sim -> {
            moments.add(of.apply(sim));
            faultFreeJournal = SimInternals.journal(sim);
            faultFreeStages = SimInternals.stages(sim);
        });
        if (failure.isPresent()) {
            var lines = new ArrayList<>(failure.get().lines().toList());
            lines.add(1, "  replay: " + replayCommand(name + "/" + seed + "/" + NO_FAULT));
            throw new SimulationFailure(
                    Invariants.CONVERGES,
                    "scenario \"" + name + "\" fails without any fault, seed " + seed + ": " + String.join("\n", lines),
                    null);
        }
        return moments.get(0);
    }

    private static boolean sharesRuns() {
        String runs = System.getProperty(RUNS, "shared");
        if (!runs.equals("shared") && !runs.equals("single")) {
            throw new IllegalArgumentException("-D" + RUNS + "=" + runs + ": write shared or single");
        }
        return runs.equals("shared");
    }

    /** Ends, because a shared run is the run without faults until its first point, and so reaches at least that. */
    private void playShared(List<InjectionPoint> points, List<String> moments) {
        List<InjectionPoint> left = points;
        while (!left.isEmpty() && failures.isEmpty() && !RunningCheck.isCutShort()) {
            List<List<InjectionPoint>> runs = new Pools(faultFreeStages).distribute(left);
            ParallelRuns.play(runs.size(), run -> playTogether(run, runs.get(run), moments));
            int planned = left.size();
            left = left.stream().filter(point -> !tried.contains(point)).toList();
            RunningCheck.logShared(runs.size(), planned, planned - left.size());
        }
    }

    private boolean playTogether(int run, List<InjectionPoint> points, List<String> moments) {
        var reached = new ArrayList<InjectionPoint>();
        if (points.size() > 1
                && play(
                                Optional.empty(),
                                points,
                                sim -> reached.addAll(SimInternals.stages(sim).reached()))
                        .isEmpty()
                && !reached.isEmpty()) {
            tried.addAll(reached);
            return true;
        }
        return points.stream().allMatch(point -> playAlone(run, point, moments));
    }

    private boolean playAlone(int run, InjectionPoint point, List<String> moments) {
        Optional<String> failure = play(Optional.of(point), List.of(), _ -> {});
        tried.add(point);
        if (failure.isPresent()) {
            String moment = faultFreeJournal.generated().conceal(moments.get(point.number() - 1));
            failures.put(run, new FaultReport.Failure(point, moment, failure.get()));
        }
        return failure.isEmpty();
    }

    private List<FaultReport.Failure> listFailuresByPoint() {
        return failures.values().stream()
                .sorted(Comparator.comparing(
                                (FaultReport.Failure failure) -> failure.point().number())
                        .thenComparing(failure -> failure.point().toString()))
                .toList();
    }

    /**
     * Runs the scenario once.
     *
     * @param read reads the simulation after a successful run
     * @return why the run failed; empty if it succeeded
     */
    private Optional<String> play(Optional<InjectionPoint> point, List<InjectionPoint> shared, Consumer<Sim> read) {
        SimThreads threads = Objects.requireNonNullElseGet(spareThreads.poll(), SimThreads::new);
        Optional<String> failure = MutedLogs.during(() -> playOnce(threads, point, shared, read));
        if (failure.isEmpty()) {
            spareThreads.add(threads); // a thread of a failed run may be blocked
        }
        return failure;
    }

    private Optional<String> playOnce(
            SimThreads threads, Optional<InjectionPoint> point, List<InjectionPoint> shared, Consumer<Sim> read) {
        boolean logged = replayed()
                .filter(wanted -> point.isPresent() || wanted.equals(NO_FAULT))
                .isPresent();
        var events = new ArrayList<String>();
        var sim = start.run(threads, seed, point, logged ? events::add : null);
        SimInternals.stages(sim).plan(shared, faultFreeStages);
        @Nullable String failure = null;
        try {
            scenario.play(sim);
            if (point.isPresent() && injected.applyAsInt(sim) == 0) {
                failure = NOT_INJECTED;
            } else if (point.orElse(null) instanceof CrashPair && injected.applyAsInt(sim) < 2) {
                incomplete.incrementAndGet(); // the run ended before its second point, and is not counted
            }
            read.accept(sim);
        } catch (Exception | Error e) {
            failure = report(sim, point, e);
        }
        steps.addAndGet(sim.steps());
        virtualNanos.addAndGet(sim.elapsed().toNanos());
        try {
            sim.close();
        } catch (SimulationFailure e) {
            failure = failure == null ? e.getMessage() : failure;
        }
        if (logged) {
            Path file = writeEvents(
                    name + "/" + seed + "/" + point.map(Object::toString).orElse(NO_FAULT), events);
            failure = failure == null ? null : failure + "\n  all events: " + file;
        }
        return Optional.ofNullable(failure);
    }

    private static Path writeEvents(String run, List<String> events) {
        Path folder = Path.of("target", "chaos").toAbsolutePath();
        Path file = folder.resolve(run.replaceAll("\\W+", "-") + ".log");
        try {
            Files.createDirectories(folder);
            Files.write(file, events);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the events of the replay", e);
        }
        return file;
    }

    private String report(Sim sim, Optional<InjectionPoint> point, Throwable e) {
        Journal journal = SimInternals.journal(sim);
        var lines = new ArrayList<String>();
        point.filter(one -> !(one instanceof BlindSpot))
                .map(one -> journal.stepOf(one.number()))
                .filter(step -> !step.isEmpty())
                .ifPresent(step -> lines.add("plan step: " + step));
        journal.errors().addTo(describe(e)).forEach(line -> lines.add(line.replaceFirst("^ {2}", "")));
        lines.addAll(journal.describeOmitted(faultFreeJournal));
        lines.addAll(journal.excerpt());
        return journal.generated().conceal(ThreadLines.moveToEnd(String.join("\n  ", lines)));
    }

    private static String describe(Throwable e) {
        String place = e.getStackTrace().length == 0 ? "" : "\n  at " + e.getStackTrace()[0];
        return (e instanceof SimulationFailure ? e.getMessage() : e + place)
                + (e.getCause() == null ? "" : "\n  cause: " + e.getCause());
    }

    private Optional<String> replayed() {
        var wanted = System.getProperty(REPLAY, "");
        var prefix = name + "/" + seed + "/";
        return wanted.startsWith(prefix) ? Optional.of(wanted.substring(prefix.length())) : Optional.empty();
    }
}
