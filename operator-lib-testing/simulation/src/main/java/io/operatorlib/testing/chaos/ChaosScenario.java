package io.operatorlib.testing.chaos;

import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Program;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.Manifests;
import io.operatorlib.testing.internal.state.Glob;
import io.operatorlib.testing.internal.upgrade.UpgradeRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * A test scenario for {@link Chaos}: an operator, the objects that exist at first, the edits that users make, the faults
 * that can occur, and what must be true afterwards. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * var scenario = ChaosScenario.ofOperator("website", WebsiteOperator::operator)
 *         .given(WEBSITE, "hello", new WebsiteSpec("Hello", "It works."))
 *         .edit("another title", WEBSITE, "hello", spec -> new WebsiteSpec("Good morning", spec.page()))
 *         .eventually("the page exists", cluster -> cluster.get(V1ConfigMap.class, "hello-page").isPresent());
 * return Checks.tests(scenario);
 * }</pre>
 *
 * <p>Every scenario has common faults, such as a crash of the operator. Add your own with {@link #fault(Fault)}.
 * {@link Checks} shows a whole test.
 *
 * <p>Every run calls the functions of a scenario again, and several runs can be in progress at once: the functions must
 * not share mutable state.
 *
 * @param <W> the fixture that these functions get: a {@link SimCluster}, or a type of your own that has one
 */
public final class ChaosScenario<W> {

    /** Longer than the longest back-off, a deadline and the replacement of a pod together. */
    private static final Duration CONVERGED = Duration.ofMinutes(15);

    /** A condition with its name in reports. */
    record Named<T>(String name, T value) {}

    /** The arguments of {@link #exempt}. */
    record Exemption(CheckName rule, String subject, String reason) {}

    private final ImmutableParts<W> parts;

    /** What a scenario consists of. */
    @Value.Immutable(builder = false)
    @Value.Style(jdkOnly = true)
    abstract static class Parts<W> {
        @Value.Parameter
        abstract String name();

        @Value.Parameter
        abstract Function<Sim, W> fixture();

        @Value.Parameter
        abstract Function<W, SimCluster> cluster();

        abstract List<String> leases();

        abstract List<Fault.Act<W>> setup();

        abstract List<Fault<W>> edits();

        abstract List<Fault<W>> faults();

        abstract List<Named<Predicate<W>>> invariants();

        abstract List<Named<Predicate<W>>> expectations();

        abstract List<String> ignoredEffects();

        abstract List<Consumer<W>> cleanups();

        abstract Map<Enum<?>, String> switchedOff();

        abstract List<Exemption> exemptions();

        abstract Set<String> inexpressible();

        abstract Optional<WholeLife<W>> wholeLife();

        @Value.Default
        Exclusions exclusions() {
            return Exclusions.NONE;
        }

        @Value.Default
        Duration convergence() {
            return CONVERGED;
        }

        @Value.Default
        Duration quiet() {
            return Duration.ofMinutes(10);
        }
    }

    private ChaosScenario(ImmutableParts<W> parts) {
        this.parts = parts;
    }

    private static <E> List<E> plus(List<E> list, E more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    /**
     * A scenario with one replica of an operator as it is installed: with its generated roles, its conversions and its admission
     * webhooks. {@link SimCluster#running} does the same in a fixture.
     *
     * @param name for reports and replay commands
     * @param operator is called for each start, so that a crash loses what the operator keeps in memory
     */
    public static ChaosScenario<SimCluster> ofOperator(String name, Supplier<Operator> operator) {
        return ofFixture(name, sim -> SimCluster.running(sim, _ -> operator.get()), cluster -> cluster);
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
        return new ChaosScenario<>(
                ImmutableParts.of(name, fixture, cluster).withFaults(BuiltInFaults.ofAnyOperator(cluster)));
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
        var faults = new ArrayList<>(parts.faults());
        faults.addAll(BuiltInFaults.ofElected(parts.cluster(), lease));
        return new ChaosScenario<>(parts.withLeases(plus(parts.leases(), lease)).withFaults(faults));
    }

    /**
     * Creates objects at the beginning of each run, each as soon as the API server serves its kind. An unknown field
     * is refused, as by kubectl.
     *
     * @param manifest YAML documents or JSON, with {@code apiVersion} and {@code kind}; the default namespace is {@code default}
     */
    public ChaosScenario<W> given(String manifest) {
        return createAll(Manifests.parse(manifest), /* strict= */ true);
    }

    /** The same for the objects in a file, such as an example or another project's CRDs. */
    public ChaosScenario<W> given(Path file) {
        return createAll(Manifests.read(file), /* strict= */ true);
    }

    /**
     * The same for a resource with this spec.
     *
     * @param name {@code "name"} or {@code "namespace/name"}
     */
    public <S> ChaosScenario<W> given(Kind<S, ?> kind, String name, S spec) {
        return createAll(List.of(Manifests.of(kind, name, spec)), /* strict= */ false);
    }

    private ChaosScenario<W> createAll(List<JsonObject> objects, boolean strict) {
        return setup((_, world, _) -> objects.forEach(object -> create(cluster(world), object, strict)));
    }

    private static void create(SimCluster cluster, JsonObject object, boolean strict) {
        String kind = Json.text(object, "kind");
        SimInternals.awaitServed(cluster, Json.text(object, "apiVersion"), kind);
        String namespace = "/api/v1/namespaces/" + Json.text(object, "metadata", "name");
        if (kind.equals("Namespace")
                && !namespace.endsWith("/")
                && cluster.get(namespace).isPresent()) {
            cluster.patch(namespace, object.toString()); // it was created for the operator's roles
        } else if (strict) {
            SimInternals.createStrictly(cluster, object);
        } else {
            cluster.create(object);
        }
    }

    /** Does this at the beginning of each run, after what was declared before. */
    public ChaosScenario<W> setup(Fault.Act<W> action) {
        return new ChaosScenario<>(parts.withSetup(plus(parts.setup(), action)));
    }

    /**
     * An edit that a user makes now and then. It must be possible at any time, and more than once.
     *
     * @param what the edit's name in reports and schedules
     */
    public ChaosScenario<W> edit(String what, Consumer<W> edit) {
        return new ChaosScenario<>(parts.withEdits(plus(parts.edits(), asFault(what, edit))));
    }

    /**
     * An edit in which a user changes the spec of a resource.
     *
     * @param what the edit's name in reports and schedules
     * @param name {@code "name"} or {@code "namespace/name"}
     */
    public <S> ChaosScenario<W> edit(String what, Kind<S, ?> kind, String name, UnaryOperator<S> change) {
        return edit(what, world -> cluster(world).edit(kind, name, change));
    }

    /**
     * An edit that makes the operator replace objects, such as a change of all pods. How many depends on what happens
     * meanwhile, so runs with this edit are not compared with runs without faults.
     *
     * @param what the edit's name in reports and schedules
     */
    public ChaosScenario<W> destructiveEdit(String what, Consumer<W> edit) {
        return new ChaosScenario<>(parts.withEdits(
                plus(parts.edits(), ChaosScenario.<W>asFault(what, edit).destructive())));
    }

    private static <W> Fault<W> asFault(String what, Consumer<W> edit) {
        return Fault.once(what, Fault.Kind.CONFIGURATION, (_, world, _) -> edit.accept(world));
    }

    /**
     * An edit in which a user patches an object.
     *
     * @param what the edit's name in reports and schedules
     * @param path the object's API path
     * @param mergePatch a JSON merge patch
     */
    public ChaosScenario<W> patch(String what, String path, String mergePatch) {
        return edit(what, world -> cluster(world).patch(path, mergePatch));
    }

    /** A fault that can occur besides those that every scenario has. */
    public ChaosScenario<W> fault(Fault<W> fault) {
        return new ChaosScenario<>(parts.withFaults(plus(parts.faults(), fault)));
    }

    /**
     * Must hold at any time of every run, whatever faults occur.
     *
     * @param what the invariant's name in reports
     * @param holds reads the fixture; it must not send requests through the simulated network
     */
    public ChaosScenario<W> invariant(String what, Predicate<W> holds) {
        return new ChaosScenario<>(parts.withInvariants(plus(parts.invariants(), new Named<>(what, holds))));
    }

    /**
     * Must become true after the setup, and again after the last fault.
     *
     * @param what the expectation's name in reports
     * @param holds reads the fixture; it must not send requests through the simulated network
     */
    public ChaosScenario<W> eventually(String what, Predicate<W> holds) {
        return new ChaosScenario<>(parts.withExpectations(plus(parts.expectations(), new Named<>(what, holds))));
    }

    /** Sets the virtual time in which the expectations must become true, for slow changes. The default is 15 minutes. */
    public ChaosScenario<W> convergesWithin(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("convergesWithin needs a positive time, not " + time);
        }
        return new ChaosScenario<>(parts.withConvergence(time));
    }

    /**
     * Sets the virtual time for which the operator must not write at the end of a run. It should be longer than any interval at
     * which the operator reconciles without an event. The default is 10 minutes.
     */
    public ChaosScenario<W> quietFor(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("quietFor needs a positive time, not " + time);
        }
        return new ChaosScenario<>(parts.withQuiet(time));
    }

    /**
     * Declares periodic work: these effects may be repeated, also in a steady state. Faults are still injected at them.
     *
     * @param pattern an effect as reports name it, such as {@code "send heartbeat *"}; {@code *} is any text
     */
    public ChaosScenario<W> ignoreEffects(String pattern) {
        return new ChaosScenario<>(parts.withIgnoredEffects(plus(parts.ignoredEffects(), pattern)));
    }

    /**
     * Leaves a field, and everything in it, out of the comparison of final states. For values that depend on the past by
     * design, such as a history or an ID that an external service counts.
     *
     * @param resource the plural, with or without its group, such as {@code "configmaps"}; or {@code "polls"} for polled state
     * @param path the field as reports name it, such as {@code "status.history"}; {@code *} is any text
     */
    public ChaosScenario<W> ignoreField(String resource, String path) {
        return new ChaosScenario<>(parts.withExclusions(parts.exclusions().withField(resource, path)));
    }

    /**
     * Leaves objects out of the comparison of final states, such as periodic backups. The number of creations is then not
     * compared for their whole resource.
     *
     * @param resource the plural, with or without its group, such as {@code "jobs"}
     * @param name their name without the namespace; {@code *} is any text
     */
    public ChaosScenario<W> ignoreObjects(String resource, String name) {
        return new ChaosScenario<>(parts.withExclusions(parts.exclusions().withObjects(resource, name)));
    }

    /**
     * Leaves a neighbour out of {@link Chaos#neighbours}.
     *
     * @param reason why the operator cannot meet it, or need not get along with it; the report repeats it
     */
    public ChaosScenario<W> withoutNeighbour(Neighbour neighbour, String reason) {
        return switchOff(neighbour, "neighbour", reason);
    }

    /**
     * Leaves an action out of {@link Chaos#userActions}.
     *
     * @param reason why the operator need not cope with it; the report repeats it
     */
    public ChaosScenario<W> withoutUserAction(UserAction action, String reason) {
        return switchOff(action, "user action", reason);
    }

    /**
     * Leaves one of the {@link Checks} out.
     *
     * @param check the name of its test, such as {@code "renames"}
     * @param reason why the operator need not pass it; the log repeats it
     */
    public ChaosScenario<W> withoutCheck(String check, String reason) {
        return switchOff(CheckName.find(check, "check", List.of(CheckName.values())), "check", reason);
    }

    /**
     * Exempts one object, field or call from a rule of the {@link Checks}. The rule's failure prints the first two arguments.
     *
     * <pre>{@code
     * scenario.exempt("mountedFiles", "configmaps/hello-page", "the server reads the page for each request")
     * }</pre>
     *
     * @param rule the name of its test
     * @param subject as the failure names it; {@code *} is any text
     * @param reason why the operator is right; the log repeats it
     */
    public ChaosScenario<W> exempt(String rule, String subject, String reason) {
        if (reason.isBlank()) {
            throw new IllegalArgumentException("give the reason why " + subject + " is exempt from " + rule);
        }
        List<CheckName> rules =
                Stream.of(CheckName.values()).filter(CheckName::hasExemptions).toList();
        var exemption = new Exemption(CheckName.find(rule, "rule", rules), subject, reason);
        return new ChaosScenario<>(parts.withExemptions(plus(parts.exemptions(), exemption)));
    }

    /**
     * Declares a field that another version of the resource cannot express, for the check {@code conversions} of {@link Checks}.
     *
     * @param field as the failure names it, such as {@code "spec.ttl of v2 in v1"}
     */
    public ChaosScenario<W> inexpressible(String field) {
        return new ChaosScenario<>(parts.withInexpressible(Sets.union(parts.inexpressible(), Set.of(field))));
    }

    private ChaosScenario<W> switchOff(Enum<?> kind, String noun, String reason) {
        if (reason.isBlank()) {
            throw new IllegalArgumentException("give the reason why the scenario has no " + noun + " " + kind);
        }
        var reasons = new LinkedHashMap<>(parts.switchedOff());
        reasons.put(kind, reason);
        return new ChaosScenario<>(parts.withSwitchedOff(reasons));
    }

    /** Releases what the fixture holds outside the simulation, such as a server, after each run, even a failed one. */
    public ChaosScenario<W> cleanup(Consumer<W> action) {
        return new ChaosScenario<>(parts.withCleanups(plus(parts.cleanups(), action)));
    }

    /** The scenario's name. */
    @Override
    public String toString() {
        return parts.name();
    }

    String name() {
        return parts.name();
    }

    /** Builds the fixture of one run, and everything that watches it. */
    W begin(Sim sim) {
        parts.ignoredEffects().forEach(sim::ignoreEffects);
        W world = parts.fixture().apply(sim);
        parts.leases().forEach(lease -> FencingCheck.in(sim, parts.cluster().apply(world), lease));
        parts.invariants()
                .forEach(invariant -> sim.always(invariant.name(), () -> {
                    if (!invariant.value().test(world)) {
                        throw new AssertionError();
                    }
                }));
        return world;
    }

    /** This scenario with something to do before its fixture is built. */
    ChaosScenario<W> beforeFixture(Consumer<Sim> action) {
        return new ChaosScenario<>(parts.withFixture(sim -> {
            action.accept(sim);
            return parts.fixture().apply(sim);
        }));
    }

    /** This scenario with something more to do as soon as its fixture is built. */
    ChaosScenario<W> afterFixture(BiConsumer<Sim, SimCluster> action) {
        return new ChaosScenario<>(parts.withFixture(sim -> {
            W world = parts.fixture().apply(sim);
            action.accept(sim, cluster(world));
            return world;
        }));
    }

    /** Present if the scenario runs under {@link Checks}. */
    Optional<WholeLife<W>> wholeLife() {
        return parts.wholeLife();
    }

    ChaosScenario<W> withWholeLife(WholeLife<W> life) {
        return new ChaosScenario<>(parts.withWholeLife(life));
    }

    List<Exemption> exemptions(CheckName rule) {
        return parts.exemptions().stream().filter(one -> one.rule() == rule).toList();
    }

    Set<String> inexpressibleFields() {
        return parts.inexpressible();
    }

    Optional<String> whyWithout(Enum<?> kind) {
        return Optional.ofNullable(parts.switchedOff().get(kind));
    }

    boolean ignoresEffect(String effect) {
        return parts.ignoredEffects().stream().anyMatch(pattern -> Glob.matches(pattern, effect));
    }

    void end(W world) {
        parts.cleanups().forEach(action -> action.accept(world));
    }

    boolean hasPeriodicWork() {
        return !parts.ignoredEffects().isEmpty();
    }

    Exclusions exclusions() {
        return parts.exclusions();
    }

    Duration quiet() {
        return parts.quiet();
    }

    Duration convergence() {
        return parts.convergence();
    }

    SimCluster cluster(W world) {
        return parts.cluster().apply(world);
    }

    List<Fault.Act<W>> setup() {
        return parts.setup();
    }

    List<Fault<W>> faults() {
        return parts.faults();
    }

    List<String> editNames() {
        return parts.edits().stream().map(Fault::name).toList();
    }

    List<Named<Predicate<W>>> expectations() {
        return parts.expectations();
    }

    /** The names of all expectations. */
    String expected() {
        return parts.expectations().stream().map(Named::name).collect(Collectors.joining("; "));
    }

    /** The names of the expectations that are false now, or throw. */
    List<String> unmet(W world) {
        return parts.expectations().stream()
                .filter(expectation -> !holds(expectation.value(), world))
                .map(Named::name)
                .toList();
    }

    private boolean holds(Predicate<W> expectation, W world) {
        try {
            return expectation.test(world);
        } catch (RuntimeException | AssertionError _) {
            return false; // it reads a resource that is gone
        }
    }

    boolean isAsExpected(W world) {
        return parts.expectations().stream()
                .allMatch(expectation -> expectation.value().test(world));
    }

    /** Everything that a schedule can name: the faults, and the edits in the form of faults. */
    Map<String, Fault<W>> faultsAndEdits() {
        var all = new LinkedHashMap<String, Fault<W>>();
        Stream.concat(faults().stream(), parts.edits().stream()).forEach(fault -> {
            if (all.put(fault.name(), fault) != null) {
                throw new IllegalArgumentException("scenario " + parts.name() + " has two faults or edits named \""
                        + fault.name() + "\"; give each a name of its own");
            }
        });
        return all;
    }

    /**
     * What upgrade tests need of a scenario, and users do not.
     *
     * @hidden
     */
    @InternalApi
    public static final class Internals {
        private Internals() {}

        /** Builds the fixture in a new simulation, and ends both afterwards. */
        public static <W, R> R simulate(ChaosScenario<W> scenario, long seed, Function<UpgradeRun, R> body) {
            try (var run = new ScenarioRun<>(scenario);
                    var sim = Sim.seeded(seed)) {
                W world = run.build(sim);
                var fixture = new UpgradeRun.Fixture(
                        scenario.cluster(world),
                        () -> run.setUp(sim, world),
                        () -> run.converge(sim, world),
                        scenario.quiet());
                R result = body.apply(new UpgradeRun(sim, fixture));
                run.requireAPlan(sim);
                return result;
            }
        }
    }
}
