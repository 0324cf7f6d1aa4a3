package io.operatorlib.testing;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.api.Effects;
import io.operatorlib.testing.internal.api.Network;
import io.operatorlib.testing.internal.api.RepeatedEffects;
import io.operatorlib.testing.internal.api.WatchEventLog;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.SimThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One simulated run of an operator and everything around it: a seed decides the order of all threads, and time is virtual.
 * The same seed gives the same run.
 *
 * <p>The simulated threads run only while the test's own thread waits: in {@link #eventually}, {@link #pass} and {@link
 * #quiet}, and in the requests that it sends through {@link #client}.
 *
 * <pre>{@code
 * try (var sim = Sim.seeded(1)) {
 *     var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
 *     cluster.operator(ports -> GreetingOperator.operator().start(...));
 *     sim.eventually(Duration.ofMinutes(5), "the page exists", () -> cluster.get(PAGE).isPresent());
 * }
 * }</pre>
 */
public final class Sim implements AutoCloseable {
    private final long seed;
    private final SimThreads threads;
    private final boolean ownThreads;
    final Kernel kernel;
    private final RepeatedEffects repeated;
    final Effects effects;
    final WatchEventLog watchEvents;
    private final Network operatorNetwork;
    private final SimProcesses processes;
    private Supplier<String> description = () -> "";

    /** The cluster whose pods {@link SimulatedMembers} follow. */
    Optional<SimCluster> firstCluster = Optional.empty();

    /** Lines about a mistake that the cluster has seen, which come first when an awaited condition stays false. */
    Supplier<String> knownCause = () -> "";

    private Sim(
            long seed, @Nullable SimThreads threads, Optional<InjectionPoint> point, @Nullable Consumer<String> sink) {
        this.seed = seed;
        this.ownThreads = threads == null;
        this.threads = threads == null ? new SimThreads() : threads;
        this.kernel = new Kernel(seed, this.threads, "test", sink);
        this.repeated = new RepeatedEffects(kernel);
        this.effects = new Effects(kernel, CrashPoint.in(point), repeated);
        this.operatorNetwork = new Network(kernel);
        this.watchEvents = new WatchEventLog(
                kernel,
                operatorNetwork,
                point.filter(BlindSpot.class::isInstance).map(BlindSpot.class::cast),
                repeated);
        this.processes = new SimProcesses(kernel, effects, watchEvents, operatorNetwork);
    }

    /** A run without injected faults. */
    public static Sim seeded(long seed) {
        return new Sim(seed, null, Optional.empty(), null);
    }

    /** A run without injected faults that gives the sink each line of its event log, with generated values concealed. */
    public static Sim logged(long seed, Consumer<String> sink) {
        return new Sim(seed, null, Optional.empty(), sink);
    }

    /** A run with a fault at one crash point. */
    public static Sim crashing(long seed, CrashPoint point) {
        return new Sim(seed, null, Optional.of(point), null);
    }

    /** A run with a fault at one crash point that gives the sink each line of its event log. */
    public static Sim crashing(long seed, CrashPoint point, Consumer<String> sink) {
        return new Sim(seed, null, Optional.of(point), sink);
    }

    static Sim sharing(SimThreads threads, long seed, Optional<InjectionPoint> point, @Nullable Consumer<String> sink) {
        return new Sim(seed, threads, point, sink);
    }

    /** How many of the faults of its injection point this run has injected so far. */
    int injected() {
        return effects.injected() + (watchEvents.injected() ? 1 : 0);
    }

    void retainInvariants(Set<String> names) {
        kernel.retainChecks(names);
    }

    /** The seed of this run. */
    public long seed() {
        return seed;
    }

    /** The clocks and threads for everything in the simulation that does not belong to the operator. */
    public Scheduler scheduler() {
        return kernel.driver().process.scheduler();
    }

    /**
     * A client of an API server, for users and for programs other than the operator. Each request lets the other threads
     * of the simulation run first.
     */
    public KubeApi client(KubeApi server) {
        return processes.ofTest(() -> server).kubeApi();
    }

    /** The ports for simulated external systems that the test itself calls. They have no Kubernetes API. */
    public SimPorts ports() {
        return processes.ofTest(() -> {
            throw new IllegalStateException("these ports have no Kubernetes API: use Sim.client(server)");
        });
    }

    /**
     * Starts a program that never crashes, for example a controller, a kubelet or a user who makes edits.
     *
     * @param server makes a connection to the API server
     */
    public void program(String name, Supplier<KubeApi> server, Program program) {
        var _ = processes.start(name, server, program);
    }

    /**
     * Starts a program that can have faults of its own, for example one of several members of a database.
     *
     * @param server makes a connection to the API server
     */
    public SimProcess process(String name, Supplier<KubeApi> server, Program program) {
        return processes.start(name, server, program);
    }

    /**
     * Starts a program that belongs to the operator, for example an agent in one of its pods. Its effects are counted with
     * the operator's, and faults are injected at each of them. It is not restarted after a crash.
     *
     * @param server makes a connection to the API server
     * @param counts which of its writes count as effects; not one that is repeated in a steady state, such as the renewal of
     *     a Lease
     * @param crashed runs after a crash, and can restart the program
     */
    public SimProcess part(
            String name, Supplier<KubeApi> server, Program program, Predicate<ApiRequest> counts, Runnable crashed) {
        return processes.part(name, server, program, counts, crashed);
    }

    /**
     * Starts the operator, and restarts it after each crash.
     *
     * @param server makes a connection to the API server
     */
    public void operator(Supplier<KubeApi> server, Program program) {
        operator(server, program, _ -> true);
    }

    /**
     * Starts the operator, or one more replica of it, and restarts it after each crash.
     *
     * @param server makes a connection to the API server
     * @param counts which of its writes count as effects, as for {@link #part}
     */
    public void operator(Supplier<KubeApi> server, Program program, Predicate<ApiRequest> counts) {
        processes.operator(server, program, counts);
    }

    /** The processes of the operator that run now: one for each replica, or none after a crash. */
    public List<SimProcess> operators() {
        return processes.operators();
    }

    /** Whether a process of the operator runs now. */
    public boolean operatorRuns() {
        return !operators().isEmpty();
    }

    /** Crashes all replicas of the operator now. They restart immediately, or after the delay of the last crash point. */
    public void crash() {
        processes.crash(null);
    }

    /** Crashes the operator now, and restarts it after that time. */
    public void crash(Duration away) {
        processes.crash(away);
    }

    /**
     * Injects faults at some of the operator's next writes: a crash before the write, a crash after it, or a lost reply.
     *
     * @param skipped is asked before each fault how many writes to skip
     * @param moment is asked for each fault which one to inject
     * @return ends the injection
     */
    public Runnable injectAtWrites(IntSupplier skipped, Supplier<CrashPoint.Moment> moment) {
        return effects.inject(skipped, moment);
    }

    /** Starts a fault between the operator and the API server. */
    public void begin(ApiFault fault) {
        operatorNetwork.add(fault);
    }

    /** Ends a fault. */
    public void end(ApiFault fault) {
        operatorNetwork.remove(fault);
    }

    /** How often a fault has affected a request or a watch of the operator so far. Equal faults are counted together. */
    public int hits(ApiFault fault) {
        return operatorNetwork.hits(fault);
    }

    /**
     * The effects of the operator so far, in order: its writes that reached the API server, and its calls that changed
     * external systems. Restarts do not reset the list.
     */
    public List<String> effects() {
        return effects.done();
    }

    /**
     * Calls an observer after each change that the operator made in an external system, in the thread that made it.
     *
     * @hidden
     */
    public void observeActs(Consumer<String> observer) {
        effects.observeExternal(observer);
    }

    /**
     * The effects that the operator has attempted so far, in order: those of {@link #effects()}, and those that a fault
     * rejected or lost on their way. The list grows during the run.
     */
    public List<String> tried() {
        return effects.tried();
    }

    /** The watch events that the operator has received so far, in order. Restarts do not reset the list. */
    public List<String> events() {
        return watchEvents.seen();
    }

    /**
     * Excludes everything so far from the crash points and the missed events. For a scenario whose beginning is
     * tested by another scenario already.
     */
    public void startInjectionHere() {
        effects.beginHere();
        watchEvents.beginHere();
    }

    /** Excludes everything from now on from the crash points and the missed events, such as periodic work. */
    public void endInjectionHere() {
        effects.endHere();
        watchEvents.endHere();
    }

    /** The number of starts of the operator so far, over all replicas. */
    public int incarnations() {
        return processes.starts();
    }

    /**
     * Adds an invariant, which is checked after each step that changed something.
     *
     * @param name its name in reports
     * @param check throws if the invariant is violated; it must not send requests through {@link #client}
     */
    public void always(String name, Runnable check) {
        kernel.check(name, check);
    }

    /**
     * Adds a description of the current state to the report of {@link #eventually}.
     *
     * @param text lines, each with a line break; it must not send requests through {@link #client}
     */
    public void describing(Supplier<String> text) {
        description = text;
    }

    /**
     * Accepts an operator that changes an object or an external system again and again while nothing else changes, for
     * example because a status shows the time on purpose. Without this call such a run fails.
     */
    public void allowRepeatedEffects() {
        repeated.allow();
    }

    /** Makes the simulation evaluate invariants and awaited conditions after a change that it cannot see. */
    public void changed() {
        kernel.changed();
    }

    /**
     * Lets the simulation run until a condition is true.
     *
     * @param atMost virtual time
     * @param name the condition's name in reports
     * @param condition must not send requests through {@link #client}
     * @throws SimulationFailure if it is not true in time
     */
    public void eventually(Duration atMost, String name, BooleanSupplier condition) {
        if (!kernel.runUntil(name, condition, atMost)) {
            String problem = "not true within " + atMost.toSeconds() + " s of simulated time: " + name;
            throw new SimulationFailure(
                    Invariants.CONVERGES,
                    problem + "\n" + knownCause.get() + description.get() + processes.describe(),
                    null);
        }
    }

    /** Lets the simulation run for that much virtual time. */
    public void pass(Duration time) {
        var _ = kernel.runUntil("time to pass", () -> false, time);
    }

    /**
     * Lets the simulation run for that much virtual time, in which the operator must not have any effect. If a missed
     * event restarts the operator meanwhile, it may report its state anew, and then the time begins again.
     *
     * @throws SimulationFailure if it has one
     */
    public void quiet(Duration time) {
        boolean injected = watchEvents.injected();
        effects.requireNoneDuring(() -> {
            var _ = kernel.runUntil("time to pass", () -> !injected && watchEvents.injected(), time);
        });
        if (!injected && watchEvents.injected()) {
            effects.requireOnlyReportsDuring(() -> pass(WatchEventLog.RECOVERY));
            effects.requireNoneDuring(() -> pass(time));
        }
    }

    /** Accepts matching {@link #effects()} during {@link #quiet}, and any number of them. {@code *} is any text. */
    public void ignoreEffects(String pattern) {
        repeated.allow(pattern);
    }

    /** The name of the process whose thread runs now, for example {@code operator-2}. */
    public String acting() {
        return kernel.current().process.name();
    }

    /**
     * The exceptions so far that a program threw because of a bug and that the library caught, in order. Exceptions that
     * report the answer of another system are not among them.
     */
    public List<String> escaped() {
        return kernel.escaped();
    }

    /** The virtual time since the beginning of the run. */
    public Duration elapsed() {
        return Duration.ofNanos(kernel.nanos());
    }

    /** The number of steps so far: how often a simulated thread ran. */
    public long steps() {
        return kernel.steps();
    }

    /** A digest of all events of the run: two runs with the same digest were identical. */
    public long hash() {
        return kernel.hash();
    }

    /** Adds a line to the event log. */
    public void note(String what) {
        kernel.note(what);
    }

    /** The last lines of the event log, for the report of a failure. */
    public List<String> lastEvents() {
        return kernel.lastEvents();
    }

    @Override
    public void close() {
        kernel.close();
        if (ownThreads) {
            threads.close();
        }
    }
}
