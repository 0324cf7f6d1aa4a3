package io.operatorlib.testing.chaos;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.testing.Program;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test scenario for {@link Chaos}: an operator, the objects that exist at first, the edits that users make, the faults
 * that can occur, and what must be true afterwards. An immutable value: each method returns a new one.
 *
 * <p>{@link ChaosTest} has an example.
 *
 * <p>Every run calls the functions of a scenario again, and several runs can be in progress at once: the functions must
 * not share mutable state.
 *
 * @param <W> the fixture that these functions get: a {@link SimCluster}, or a type of your own that has one
 */
public final class ChaosScenario<W> {
    /** How long the setup waits until the API server serves the kind of a given object. */
    private static final Duration SERVED = Duration.ofMinutes(5);

    /** Longer than the longest back-off, a deadline and the replacement of a pod together. */
    private static final Duration CONVERGED = Duration.ofMinutes(15);

    /** A condition with its name in reports. */
    private record Named<T>(String name, T value) {}

    private final String name;
    private final Function<Sim, W> fixture;
    private final Function<W, SimCluster> cluster;
    private final List<String> leases = new ArrayList<>();
    private final List<Fault.Act<W>> setup = new ArrayList<>();
    private final List<Fault<W>> edits = new ArrayList<>();
    private final List<Fault<W>> faults = new ArrayList<>();
    private final List<Named<Predicate<W>>> invariants = new ArrayList<>();
    private final List<Named<Predicate<W>>> expectations = new ArrayList<>();
    private final List<String> ignoredEffects = new ArrayList<>();
    private final List<Consumer<W>> cleanups = new ArrayList<>();
    private Exclusions exclusions = Exclusions.NONE;
    private Duration convergence = CONVERGED;
    private Duration quiet = Duration.ofMinutes(10);

    private ChaosScenario(String name, Function<Sim, W> fixture, Function<W, SimCluster> cluster) {
        this.name = name;
        this.fixture = fixture;
        this.cluster = cluster;
    }

    /** A copy to which something was added. */
    private ChaosScenario<W> with(Consumer<ChaosScenario<W>> addition) {
        var copy = new ChaosScenario<>(name, fixture, cluster);
        copy.leases.addAll(leases);
        copy.setup.addAll(setup);
        copy.edits.addAll(edits);
        copy.faults.addAll(faults);
        copy.invariants.addAll(invariants);
        copy.expectations.addAll(expectations);
        copy.ignoredEffects.addAll(ignoredEffects);
        copy.cleanups.addAll(cleanups);
        copy.exclusions = exclusions;
        copy.convergence = convergence;
        copy.quiet = quiet;
        addition.accept(copy);
        return copy;
    }

    /**
     * A scenario with one replica of an operator, which may do everything in the cluster.
     *
     * @param name for reports and replay commands
     * @param operator starts the operator
     */
    public static ChaosScenario<SimCluster> of(String name, Program operator) {
        return ofFixture(
                name,
                sim -> {
                    var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
                    cluster.operator(operator);
                    return cluster;
                },
                cluster -> cluster);
    }

    /**
     * A scenario with two replicas of an operator, of which the one that holds a Lease leads; see {@link
     * #leaderElection(String)}. Each must use the name of its process as its identity in the Lease: {@code
     * LeaderElection.lease(...).identity(ports.incarnation())}.
     *
     * @param name for reports and replay commands
     * @param lease the API path of the Lease
     * @param operator starts one replica
     */
    public static ChaosScenario<SimCluster> replicated(String name, String lease, Program operator) {
        return ofFixture(
                        name,
                        sim -> {
                            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
                            cluster.replicas(operator);
                            return cluster;
                        },
                        cluster -> cluster)
                .leaderElection(lease);
    }

    /**
     * A scenario with a fixture of your own, for example with a simulated external system.
     *
     * @param name for reports and replay commands
     * @param fixture builds the fixture, and starts the operator in it
     * @param cluster gets the fixture's cluster
     */
    public static <W> ChaosScenario<W> ofFixture(
            String name, Function<Sim, W> fixture, Function<W, SimCluster> cluster) {
        return new ChaosScenario<>(name, fixture, cluster)
                .with(copy -> copy.faults.addAll(BuiltInFaults.ofAnyOperator(cluster)));
    }

    /**
     * Declares that the operator elects a leader. The Lease can then be stolen, expire or be deleted, and a replica can
     * lose its connection. A run fails when a replica writes although another one holds the Lease.
     *
     * <p>The fixture starts the replicas by {@link SimCluster#replicas}.
     *
     * @param lease the API path of the Lease
     */
    public ChaosScenario<W> leaderElection(String lease) {
        return with(copy -> {
            copy.leases.add(lease);
            copy.faults.addAll(BuiltInFaults.ofElected(cluster, lease));
        });
    }

    /**
     * Creates an object at the beginning of each run, as soon as the API server serves its kind.
     *
     * @param manifest JSON with {@code apiVersion} and {@code kind}
     */
    public ChaosScenario<W> given(String manifest) {
        JsonObject object = JsonParser.parseString(manifest).getAsJsonObject();
        return setup((sim, world, choice) -> {
            var place = cluster.apply(world);
            sim.eventually(SERVED, "served: " + object.get("kind"), () -> serves(place, object));
            place.create(object);
        });
    }

    private static boolean serves(SimCluster cluster, JsonObject object) {
        return cluster.server().served().stream()
                .anyMatch(kind ->
                        kind.apiVersion().equals(object.get("apiVersion").getAsString())
                                && kind.kind().equals(object.get("kind").getAsString()));
    }

    /** Does this at the beginning of each run, after what was declared before. */
    public ChaosScenario<W> setup(Fault.Act<W> action) {
        return with(copy -> copy.setup.add(action));
    }

    /**
     * An edit that a user makes now and then. It must be possible at any time, and more than once.
     *
     * @param what the edit's name in reports and schedules
     */
    public ChaosScenario<W> edit(String what, Consumer<W> edit) {
        return with(copy -> copy.edits.add(asFault(what, edit)));
    }

    /**
     * An edit that makes the operator replace objects, such as a change of all pods. How many depends on what happens
     * meanwhile, so runs with this edit are not compared with runs without faults.
     *
     * @param what the edit's name in reports and schedules
     */
    public ChaosScenario<W> destructiveEdit(String what, Consumer<W> edit) {
        return with(copy -> copy.edits.add(ChaosScenario.<W>asFault(what, edit).destructive()));
    }

    private static <W> Fault<W> asFault(String what, Consumer<W> edit) {
        return Fault.once(what, Fault.Kind.CONFIGURATION, (sim, world, choice) -> edit.accept(world));
    }

    /**
     * An edit in which a user patches an object.
     *
     * @param what the edit's name in reports and schedules
     * @param path the object's API path
     * @param mergePatch a JSON merge patch
     */
    public ChaosScenario<W> patch(String what, String path, String mergePatch) {
        return edit(what, world -> cluster.apply(world).patch(path, mergePatch));
    }

    /** A fault that can occur besides those that every scenario has. */
    public ChaosScenario<W> fault(Fault<W> fault) {
        return with(copy -> copy.faults.add(fault));
    }

    /**
     * Must hold at any time of every run, whatever faults occur.
     *
     * @param what the invariant's name in reports
     * @param holds reads the fixture; it must not send requests through the simulated network
     */
    public ChaosScenario<W> invariant(String what, Predicate<W> holds) {
        return with(copy -> copy.invariants.add(new Named<>(what, holds)));
    }

    /**
     * Must become true after the setup, and again after the last fault.
     *
     * @param what the expectation's name in reports
     * @param holds reads the fixture; it must not send requests through the simulated network
     */
    public ChaosScenario<W> eventually(String what, Predicate<W> holds) {
        return with(copy -> copy.expectations.add(new Named<>(what, holds)));
    }

    /** Sets the virtual time in which the expectations must become true, for slow changes. The default is 15 minutes. */
    public ChaosScenario<W> convergesWithin(Duration time) {
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("convergesWithin needs a positive time, not " + time);
        }
        return with(copy -> copy.convergence = time);
    }

    /**
     * Sets the virtual time for which the operator must not write at the end of a run. It should be longer than any interval at
     * which the operator reconciles without an event. The default is 10 minutes.
     */
    public ChaosScenario<W> quietFor(Duration time) {
        if (time.isNegative() || time.isZero()) {
            throw new IllegalArgumentException("quietFor needs a positive time, not " + time);
        }
        return with(copy -> copy.quiet = time);
    }

    /**
     * Declares periodic work: these effects may be repeated, also in a steady state. Faults are still injected at them.
     *
     * @param pattern an effect as reports name it, such as {@code "send heartbeat *"}; {@code *} is any text
     */
    public ChaosScenario<W> ignoreEffects(String pattern) {
        return with(copy -> copy.ignoredEffects.add(pattern));
    }

    /**
     * Leaves a field, and everything in it, out of the comparison of final states. For values that depend on the past by
     * design, such as a history or an ID that an external service counts.
     *
     * @param resource the plural, with or without its group, such as {@code "configmaps"}
     * @param path the field as reports name it, such as {@code "status.history"}; {@code *} is any text
     */
    public ChaosScenario<W> ignoreField(String resource, String path) {
        return with(copy -> copy.exclusions = exclusions.withField(resource, path));
    }

    /**
     * Leaves objects out of the comparison of final states, such as periodic backups. The number of creations is then not
     * compared for their whole resource.
     *
     * @param resource the plural, with or without its group, such as {@code "jobs"}
     * @param name their name without the namespace; {@code *} is any text
     */
    public ChaosScenario<W> ignoreObjects(String resource, String name) {
        return with(copy -> copy.exclusions = exclusions.withObjects(resource, name));
    }

    /** Releases what the fixture holds outside the simulation, such as a server, after each run, even a failed one. */
    public ChaosScenario<W> cleanup(Consumer<W> action) {
        return with(copy -> copy.cleanups.add(action));
    }

    /** The scenario's name. */
    @Override
    public String toString() {
        return name;
    }

    String name() {
        return name;
    }

    /** Builds the fixture of one run, and everything that watches it. */
    W begin(Sim sim) {
        ignoredEffects.forEach(sim::ignoreEffects);
        W world = fixture.apply(sim);
        leases.forEach(lease -> FencingCheck.in(sim, cluster.apply(world), lease));
        invariants.forEach(invariant -> sim.always(invariant.name(), () -> {
            if (!invariant.value().test(world)) {
                throw new AssertionError();
            }
        }));
        return world;
    }

    void end(W world) {
        cleanups.forEach(action -> action.accept(world));
    }

    boolean hasPeriodicWork() {
        return !ignoredEffects.isEmpty();
    }

    Exclusions exclusions() {
        return exclusions;
    }

    Duration quiet() {
        return quiet;
    }

    Duration convergence() {
        return convergence;
    }

    SimCluster cluster(W world) {
        return cluster.apply(world);
    }

    List<Fault.Act<W>> setup() {
        return List.copyOf(setup);
    }

    List<Fault<W>> faults() {
        return List.copyOf(faults);
    }

    List<String> editNames() {
        return edits.stream().map(Fault::name).toList();
    }

    /** The names of all expectations. */
    String expected() {
        return expectations.stream().map(Named::name).collect(Collectors.joining("; "));
    }

    /** The names of the expectations that are not true now. */
    List<String> unmet(W world) {
        return expectations.stream()
                .filter(expectation -> !expectation.value().test(world))
                .map(Named::name)
                .toList();
    }

    boolean isAsExpected(W world) {
        return expectations.stream().allMatch(expectation -> expectation.value().test(world));
    }

    /** Everything that a schedule can name: the faults, and the edits in the form of faults. */
    Map<String, Fault<W>> faultsAndEdits() {
        var all = new LinkedHashMap<String, Fault<W>>();
        Stream.concat(faults.stream(), edits.stream()).forEach(fault -> {
            if (all.put(fault.name(), fault) != null) {
                throw new IllegalArgumentException("scenario " + name + " has two faults or edits named \""
                        + fault.name() + "\"; give each a name of its own");
            }
        });
        return all;
    }
}
