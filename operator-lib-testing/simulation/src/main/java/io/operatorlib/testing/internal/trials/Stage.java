package io.operatorlib.testing.internal.trials;

import com.google.common.collect.Comparators;
import com.google.gson.JsonObject;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.internal.ClusterDiagnosis;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.SlowObjects;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a scenario as its neighbours see it, with the checks that they share.
 *
 * <p><b>Guarantees.</b> The {@link WriteChecks} hold from the beginning. The scenario's own code reads the cluster without
 * the {@link Marks} of neighbours, so that its expectations and invariants keep their meaning.
 */
public final class Stage {
    /** Longer than the writes that follow the last change: a status, an Event. */
    public static final Duration SETTLED = Duration.ofMinutes(2);

    /** Longer than an operator needs to install itself, and to elect a leader. */
    public static final Duration STARTUP = Duration.ofSeconds(30);

    /** The namespace for the copies of resources. */
    public static final String OTHER_NAMESPACE = "other-team";

    /** A request that is refused so often is not refused by chance. */
    private static final int LASTING = 3;

    /** Bad request, forbidden, exists already, invalid. */
    private static final Set<Integer> REFUSED = Set.of(400, 403, 409, 422);

    /** The objects that a report names. */
    private static final int SHOWN = 4;

    private static final Map<String, String> METHODS =
            Map.of("create", "POST", "update", "PUT", "patch", "PATCH", "delete", "DELETE");

    public final Sim sim;
    public final SimCluster cluster;
    public final ScenarioSteps scenario;
    public final NeighbourApi api;
    public final History history;
    private final RetainedClaims retained;
    private final Deque<History.Change> lastChanges = new ArrayDeque<>();
    private final Map<ObjectKey, Integer> refusals = new TreeMap<>();
    private Duration lastChangeAt = Duration.ZERO;
    private Optional<String> violation = Optional.empty();
    private String remark = "";
    private boolean followsScenario = true;
    private int editsMade;
    private final List<String> notChecked = new ArrayList<>();
    private Optional<String> impossible = Optional.empty();

    /** Begins to watch a cluster in which no simulated time has passed yet. */
    public Stage(Sim sim, SimCluster cluster, ScenarioSteps scenario) {
        this.sim = sim;
        this.cluster = cluster;
        this.scenario = scenario;
        this.api = new NeighbourApi(sim, cluster);
        this.history = new History(cluster, api);
        this.retained = new RetainedClaims(sim, api, history);
        SimInternals.filterReads(cluster, Marks::removedFrom);
        history.listen(new WriteChecks(sim, history, this::violated)::check);
        history.listen(this::record);
        ApiServerInternals.observeWrites(cluster.server(), this::countRefusal);
        sim.always(
                Invariants.GOOD_NEIGHBOUR,
                () -> violation.ifPresent(text -> {
                    throw new AssertionError(text);
                }));
    }

    private void record(History.Change change) {
        if (change.byOperator() && !isPeriodic(change)) {
            lastChangeAt = sim.elapsed();
            lastChanges.addLast(change);
            if (lastChanges.size() > 2) {
                lastChanges.removeFirst();
            }
        }
    }

    public boolean isPeriodic(History.Change change) {
        var request = change.request();
        String method = METHODS.getOrDefault(request.verb(), "DELETE") + " ";
        return scenario.ignoresEffect(method
                        + api.path(change.id())
                        + (request.subresource().isEmpty() ? "" : "/" + request.subresource()))
                || (request.verb().equals("create") && scenario.ignoresEffect(method + api.collection(change.id())));
    }

    private void countRefusal(LoggedRequest request) {
        if (cluster.isByOperator(request) && History.isTracked(request.resource())) {
            if (REFUSED.contains(request.status())) {
                refusals.merge(ObjectKey.of(request), 1, Integer::sum);
            } else {
                refusals.remove(ObjectKey.of(request));
                if (request.made()) {
                    refusals.remove(ObjectKey.of(request).named("")); // a refused creation is logged without its name
                }
            }
        }
    }

    /** Fails the run at its next step. For any thread. */
    public void violated(String what) {
        violation = violation.or(() -> Optional.of(what));
        sim.changed();
    }

    /** Fails the run unless something holds. For the test's thread. */
    public void require(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new SimulationFailure(Invariants.GOOD_NEIGHBOUR, violation.orElseGet(otherwise), null);
        }
    }

    /** Fails the run if a neighbour that the run without neighbours made necessary did not get its turn. */
    public void requireInjected(boolean injected) {
        require(injected, () -> "the neighbour was not injected: the scenario keeps state between runs");
    }

    /** Records that the neighbour cannot occur in this scenario. The run then does not count. */
    public void impossible(String why) {
        impossible = Optional.of(why);
    }

    /** Records something that this run could not check. */
    public void notChecked(String subject) {
        notChecked.add(subject);
    }

    /** What this run could not check. */
    public List<String> notChecked() {
        return List.copyOf(notChecked);
    }

    /** Why the neighbour did not occur; empty if it did. */
    public Optional<String> impossible() {
        return impossible;
    }

    /** Lets the operator start, runs the setup, and waits for its consequences. */
    public void setUp() {
        sim.pass(STARTUP);
        history.beginSetup();
        scenario.setUp();
        settle(sim, scenario.convergence());
    }

    /**
     * Lets the consequences of a change happen. An operator is silent while it waits for a busy external object, so the time counts from
     * the end of that work.
     *
     * @param limit ends the wait for objects that become busy again and again
     */
    public static void settle(Sim sim, Duration limit) {
        sim.pass(SETTLED);
        awaitSlowObjects(sim, sim.elapsed().plus(limit));
    }

    private static void awaitSlowObjects(Sim sim, Duration end) {
        SlowObjects objects = SimInternals.external(sim).slowObjects();
        while (!objects.untilIdleFor(SETTLED).isZero() && sim.elapsed().compareTo(end) < 0) {
            sim.pass(objects.untilIdleFor(SETTLED));
        }
    }

    /** Runs the setup and the first edits, as the {@link Survey} did. */
    public void playUntil(Phase phase) {
        setUp();
        phase.edits().forEach(edit -> edit(edit, () -> {}));
    }

    /** Lets the operator see a resource for the first time when the edits of a phase are made, and it has this spec. */
    public void startFresh(Phase phase, ObjectKey resource, JsonObject spec) {
        startFresh(phase, _ -> requireInjected(setSpec(resource, spec, "the spec is edited")));
    }

    /** The same with any further edit, which must not wait. */
    public void startFresh(Phase phase, Consumer<Stage> edit) {
        leaveScenario();
        sim.pass(STARTUP);
        var partition = new ApiFault.Partition();
        sim.begin(partition);
        history.beginSetup();
        scenario.beginSetup();
        phase.edits().forEach(scenario::edit);
        edit.accept(this);
        sim.crash();
        sim.end(partition);
        awaitRest(SETTLED);
    }

    /** Edits a resource, and does not wait. Returns false if the API server refuses that; the run then does not count. */
    public boolean setSpec(ObjectKey resource, JsonObject spec, String description) {
        sim.note("user: " + description);
        JsonObject patch = Json.diff(Json.object(history.get(resource).orElseThrow(), "spec"), spec);
        boolean accepted = api.patch(resource, "", Json.with(new JsonObject(), "spec", patch));
        if (!accepted) {
            impossible("the API server refuses the change " + patch + " of " + resource);
        }
        return accepted;
    }

    /** The edits that have been made and waited for. */
    List<String> editsMade() {
        return scenario.edits().subList(0, editsMade);
    }

    /** Whether the cluster should have the state that the scenario's edits lead to. */
    public boolean followsScenario() {
        return followsScenario;
    }

    /** Waits until the operator rests and a check finds no problem. Fails the run with the problem that stays. */
    public void awaitNoProblem(Supplier<Optional<String>> check) {
        Duration end = sim.elapsed().plus(scenario.convergence());
        Optional<String> problem;
        do {
            awaitRest(SETTLED);
            problem = check.get();
            if (problem.isPresent()) {
                retained.deleteAwaited();
            }
        } while (problem.isPresent() && sim.elapsed().compareTo(end) < 0);
        requireNo(problem);
    }

    /** Lets the run go on until a condition is true, and tells whether that happened within the scenario's time. */
    public boolean passUntil(BooleanSupplier condition) {
        return SimInternals.passUntil(sim, condition, scenario.convergence());
    }

    /** Fails the run with a problem, and with what the resources report. */
    public void requireNo(Optional<String> problem) {
        require(problem.isEmpty(), () -> problem.orElseThrow() + "\n" + ClusterDiagnosis.of(cluster));
    }

    /** The first expectation of the scenario that is not true, as a problem. */
    public Optional<String> findUnmet() {
        return scenario.unmet().stream().findFirst().map(name -> "not true: " + name);
    }

    /** Records that the run passes although the application does not work, because the operator says so. */
    public void passByReporting(String report) {
        remark = " (passed only by reporting " + report + ")";
    }

    /** Runs the setup and all edits, and runs something after each. */
    public void play(Runnable afterEach) {
        setUp();
        afterEach.run();
        scenario.edits().forEach(edit -> edit(edit, afterEach));
    }

    /**
     * Like {@link #play}, and requires a steady state at the end. The state must be that of a run without neighbours: at the
     * end, or before the first destructive edit.
     */
    public void playAndCompare(Runnable afterEach) {
        setUp();
        afterEach.run();
        boolean comparable = true;
        for (String edit : scenario.edits()) {
            if (comparable && scenario.isDestructive(edit)) {
                comparable = false;
                notChecked("the state after the destructive edit \"" + edit + "\"");
                awaitRest(STARTUP);
                scenario.compare();
            }
            edit(edit, afterEach);
        }
        scenario.finish();
        if (comparable) {
            scenario.compare();
        }
    }

    private void edit(String edit, Runnable after) {
        scenario.edit(edit);
        scenario.converge();
        settle(sim, scenario.convergence());
        editsMade++;
        after.run();
    }

    /** Ends the invariants of the scenario, before a neighbour adds or deletes resources that they do not know of. */
    public void leaveScenario() {
        followsScenario = false;
        SimInternals.retainInvariants(sim, Invariants.GENERAL);
    }

    /** Waits until the operator has changed nothing for some time. It may still send requests that are refused. */
    public void awaitRest(Duration time) {
        Journal journal = SimInternals.journal(sim);
        int effects = journal.size();
        Duration begin = sim.elapsed();
        Duration end = begin.plus(scenario.convergence());
        for (Duration last = begin; ; last = lastChangeAt) {
            require(
                    last.compareTo(end) <= 0,
                    () -> "the operator does not come to rest within "
                            + scenario.convergence().toMinutes() + " minutes\nrepeated: "
                            + journal.summarizeAfter(effects) + "\n"
                            + lastChanges.stream()
                                    .map(change -> "last: " + change)
                                    .collect(Collectors.joining("\n")));
            sim.pass(Comparators.max(last.plus(time).minus(sim.elapsed()), Duration.ZERO));
            awaitSlowObjects(sim, end);
            if (lastChangeAt.compareTo(last) <= 0) {
                return;
            }
        }
    }

    /** Waits for a rest, and requires that a resource reports it if the API server keeps refusing a write. */
    public void awaitReportedRest(ObjectKey resource, Map<String, String> usualConditions) {
        refusals.clear();
        awaitRest(scenario.quiet());
        refusals.forEach((id, count) -> require(
                count < LASTING || reportsProblem(resource, usualConditions),
                () -> "the API server refused " + count + " writes of " + id + ", and no condition of " + resource
                        + " says so"));
        if (reportsProblem(resource, usualConditions)) {
            var unusual = new TreeMap<>(history.conditions(resource));
            unusual.entrySet().removeAll(usualConditions.entrySet());
            passByReporting(unusual.isEmpty() ? "a Warning Event" : unusual.toString());
        }
    }

    /** What the report adds to a run whose resource did not work, but said so; otherwise empty. */
    public String remark() {
        return remark;
    }

    /** Whether a resource has a condition that differs from the usual ones, or a Warning Event if it has none at all. */
    public boolean reportsProblem(ObjectKey resource, Map<String, String> usualConditions) {
        var conditions = history.conditions(resource);
        return conditions.isEmpty()
                ? warnings().anyMatch(event -> event.contains("\"name\":\"" + resource.name() + "\""))
                : !usualConditions.entrySet().containsAll(conditions.entrySet());
    }

    /** Whether the operator has declared that the owner of a workload is ready without it. */
    public boolean isOptional(JsonObject workload, ObjectKey owner) {
        String kind = Json.text(history.get(owner).orElseThrow(), "kind");
        return SimInternals.journal(sim).errors().isReadyDespite(kind, workload);
    }

    /** The Warning Events, as JSON. */
    public Stream<String> warnings() {
        return events().filter(event -> Json.text(event, "type").equals("Warning"))
                .map(JsonObject::toString);
    }

    public Stream<JsonObject> events() {
        return Stream.of("events", "events.events.k8s.io").flatMap(resource -> api.list(resource).values().stream());
    }

    /** Creates the namespace for the copy of a resource, with copies of the referenced objects beside the original. */
    public void prepareNamespace(ObjectKey original, String namespace) {
        api.create(new ObjectKey("namespaces", "", namespace), new JsonObject());
        scenario.wholeLife().stream()
                .flatMap(survey -> survey.dependencies().references().stream())
                .filter(one -> one.id().namespace().equals(original.namespace()))
                .forEach(one -> api.create(
                        new ObjectKey(one.id().resource(), namespace, one.id().name()), one.object()));
    }

    /** Deletes objects, and does not wait. */
    public void beginDeletion(List<ObjectKey> objects, String propagation) {
        for (ObjectKey id : objects) {
            if (!api.delete(id, propagation)
                    && history.get(id).isPresent()
                    && scenario.wholeLife().isPresent()) {
                throw new Trial.Impossible("the API server refuses the deletion of " + id);
            }
        }
    }

    /** Runs the setup without waiting for the expectations. */
    public void beginSetup() {
        history.beginSetup();
        try {
            scenario.beginSetup();
        } catch (SimulationFailure e) {
            if (!e.invariant().equals(Invariants.CONVERGES)) {
                throw e;
            }
            throw new Trial.Impossible("the setup waits for the operator");
        }
    }

    public ExternalSystems external() {
        return SimInternals.external(sim);
    }

    /** Deletes resources, and waits until they are gone. */
    public void delete(List<ObjectKey> resources, String propagation) {
        beginDeletion(resources, propagation);
        do {
            sim.eventually(
                    scenario.convergence(),
                    "the deletion of " + resources + " ends",
                    () -> resources.stream().allMatch(id -> history.get(id).isEmpty())
                            || !retained.findAwaited().isEmpty());
        } while (retained.deleteAwaited());
    }

    /** Requires that objects are gone after a deletion. Claims may stay, because retaining data is a usual choice. */
    public void requireGone(List<String> uids, String deleted) {
        var left = new ArrayList<String>();
        for (String uid : uids) {
            history.find(uid)
                    .filter(id -> !id.resource().startsWith("persistentvolume") && !isRetainedPassword(id))
                    .filter(id -> !scenario.ignoresObject(id.resource(), id.name()))
                    .ifPresent(id -> left.add(id + whyLeft(uid, history.get(id).orElseThrow())));
        }
        require(
                left.isEmpty(),
                () -> "left behind after the deletion of " + deleted + ": "
                        + left.stream().limit(SHOWN).collect(Collectors.joining("\nalso: "))
                        + "\nadvice: if that is intended, declare it with ChaosScenario.ignoreObjects");
    }

    /** Whether a generated Secret is retained beside claims, as the library demands. */
    private boolean isRetainedPassword(ObjectKey id) {
        JsonObject first = history.firstVersion(id);
        return Json.at(first, "metadata", "annotations", FieldTakeover.GENERATED_KEYS) != null
                && History.owners(first).findAny().isEmpty()
                && history.created().stream()
                        .anyMatch(other ->
                                other.isClaim() && (history.get(other).isPresent() || retained.wasDeleted(other)));
    }

    private String whyLeft(String uid, JsonObject object) {
        if (!Json.text(object, "metadata", "deletionTimestamp").isEmpty()) {
            return ", which waits for the finalizers " + Json.list(object, "metadata", "finalizers");
        }
        return history.disowning(uid)
                .map(change -> Json.objects(Objects.requireNonNull(change.before()), "metadata", "ownerReferences")
                        .get(0))
                .map(owner -> ", which was orphaned by its owner " + Json.text(owner, "kind") + " "
                        + Json.text(owner, "name"))
                .orElse(History.owners(object).findAny().isEmpty() ? ", which has no owner" : "");
    }
}
