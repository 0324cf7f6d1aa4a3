package io.operatorlib.testing.internal.upgrade;

import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.kind;
import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.title;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.internal.EscalationCheck;
import io.operatorlib.testing.internal.state.Glob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One simulation that records a release, or that upgrades from a record.
 *
 * <p><b>Flow.</b> Both run the scenario's setup with {@link StandIns}, and with UIDs that follow from names. So the fixture's
 * external systems and containers fit the recorded objects. An upgrade goes on: stop the operator → replace all objects by the
 * recorded ones → start the operator → compare.
 *
 * <p><b>Guarantees.</b> An upgrade passes only if the operator has reconciled each recorded resource after the replacement.
 */
public final class UpgradeRun {
    /** Longer than the simulated controllers need to watch again. */
    private static final Duration NOTICED = Duration.ofSeconds(10);

    /** Longer than a start with a leader election. */
    private static final Duration STARTED = Duration.ofSeconds(30);

    private static final String DONE = "done";

    /**
     * A scenario whose fixture is built.
     *
     * @param converge waits for the scenario's expectations
     * @param quiet longer than any interval at which the operator reconciles without an event
     */
    public record Fixture(SimCluster cluster, Runnable setUp, Runnable converge, Duration quiet) {}

    private final Sim sim;
    private final Fixture fixture;
    private final SimCluster cluster;
    private final StoredState state;

    /** The end of each resource's last reconcile: {@link #DONE}, or its problem. */
    private final Map<String, String> outcomes = new TreeMap<>();

    public UpgradeRun(Sim sim, Fixture fixture) {
        this.sim = sim;
        this.fixture = fixture;
        this.cluster = fixture.cluster();
        this.state = new StoredState(cluster);
    }

    private Tracing.Trace trace(String controller, String namespace, String name) {
        String resource = controller + " " + new ResourceKey(namespace, name);
        return new Tracing.Trace() {
            @Override
            public void part(String what) {}

            @Override
            public void end(String outcome, String problem) {
                if (outcome.equals("gone")) {
                    outcomes.remove(resource);
                } else if (outcome.equals(DONE) || !problem.isEmpty()) {
                    outcomes.put(resource, problem.isEmpty() ? DONE : problem);
                }
            }
        };
    }

    private void setUp(StandIns standIns) {
        SimInternals.trace(cluster, this::trace);
        ApiServerInternals.deriveUids(cluster.server(), true);
        standIns.install();
        try {
            fixture.setUp().run();
            settle();
        } catch (SimulationFailure e) {
            throw new AssertionError("the scenario fails without an upgrade: " + e.getMessage() + standIns.advice(), e);
        }
    }

    private void settle() {
        sim.pass(STARTED);
        fixture.converge().run();
        sim.pass(fixture.quiet());
        fixture.converge().run();
    }

    /** Runs the scenario, and returns what it leaves. */
    public ReleaseRecord record(List<String> notSecret) {
        var standIns =
                new StandIns(cluster, place -> notSecret.stream().noneMatch(pattern -> Glob.matches(pattern, place)));
        setUp(standIns);
        List<JsonObject> objects = state.objects();
        var problems = new ArrayList<>(standIns.findLeaks(objects));
        if (!problems.isEmpty()) {
            problems.add(
                    "advice: if such a value may be in Git, pass its name to Upgrades.record. Passwords that it was made from are stand-ins");
        }
        Set<String> places = StandIns.values(objects).keySet();
        notSecret.stream()
                .filter(pattern -> places.stream().noneMatch(place -> Glob.matches(pattern, place)))
                .forEach(pattern -> problems.add("\"" + pattern + "\" names none of the values " + places));
        if (outcomes.isEmpty()) {
            problems.add(
                    "the operator has reconciled nothing: create a resource with given, and start the operator with an unchanged SimPorts.environment()");
        }
        problems.addAll(findFailures(outcomes.keySet()));
        if (!problems.isEmpty()) {
            throw new AssertionError("the release was not recorded:\n  " + String.join("\n  ", problems));
        }
        return new ReleaseRecord(sim.elapsed(), List.copyOf(outcomes.keySet()), objects);
    }

    /** Starts the operator on the objects of a record, and returns the lines of the failure; none if the upgrade passes. */
    public List<String> upgrade(ReleaseRecord record, ExpectedDisruptions expected) {
        Map<String, String> values = StandIns.values(record.objects());
        var standIns = new StandIns(cluster, place -> StandIns.isStandIn(values.getOrDefault(place, "")));
        // the given objects are replaced, and a field that today's CRD has lost is reported as a refusal
        SimInternals.dropUnknownFields(cluster);
        setUp(standIns);
        standIns.stop();
        List<JsonObject> fresh = state.objects();
        var crds = new CrdUpgrades(cluster, state);
        load(record);
        var changes = new ArrayList<JsonObject>();
        ApiServerInternals.observeWrites(cluster.server(), request -> {
            if (request.changed()) {
                state.changedBy(request).forEach(changes::add);
            }
        });
        crds.applyGiven();
        sim.pass(NOTICED.plus(STARTED));
        List<Disruption> found = new ArrayList<>(crds.findRefused());
        var problems = new ArrayList<String>();
        if (expected.unexpected(found).isEmpty()) {
            problems.addAll(crds.applyRefused());
            problems.addAll(finish(record));
            problems.addAll(FailedOutcomes.findFailedPods(record.objects(), state.objects()));
            if (problems.isEmpty()) {
                FailedOutcomes.findIdleRelease(record, fresh, state.objects(), state::isMadeByOperator)
                        .ifPresent(problems::add);
            }
            found.addAll(UpgradeComparison.compare(record.objects(), changes, state.objects()));
            found.addAll(new RenamedSecrets(record.objects(), state.objects(), StandIns::generatedKeys).find(fresh));
            expected.unmet(found).forEach(pattern -> problems.add("expected, but did not occur: " + pattern));
        }
        List<Disruption> unexpected = expected.unexpected(found);
        problems.addAll(0, unexpected.stream().map(Disruption::toString).toList());
        if (!unexpected.isEmpty()) {
            problems.add(
                    "advice: if that is intended, pass \"" + unexpected.get(0).key() + "\" to Upgrades.verify");
        }
        return problems;
    }

    private void load(ReleaseRecord record) {
        if (sim.elapsed().compareTo(record.elapsed()) < 0) {
            sim.pass(record.elapsed().minus(sim.elapsed()));
        }
        // no user could replace objects like this, so the scenario's invariants need not survive it
        SimInternals.retainInvariants(sim, Set.of());
        ApiServerInternals.deriveUids(cluster.server(), false);
        sim.crash(NOTICED.multipliedBy(2));
        // simulated controllers must not act while they know only a part of the new objects
        SimInternals.refuseProgramWrites(cluster, true);
        state.load(record.objects());
        sim.pass(NOTICED);
        SimInternals.refuseProgramWrites(cluster, false);
        outcomes.clear();
    }

    private List<String> finish(ReleaseRecord record) {
        var problems = new ArrayList<String>();
        try {
            settle();
        } catch (SimulationFailure e) {
            problems.add(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
        var now = new HashMap<String, JsonObject>();
        state.objects().forEach(object -> now.put(Json.uid(object), object));
        var resources = new TreeSet<>(record.reconciled());
        for (JsonObject before : record.objects()) {
            String resource = nameResource(before);
            JsonObject after = now.get(Json.uid(before));
            if (after == null) {
                resources.remove(resource); // reported as deleted
            } else if (resources.contains(resource)) {
                Stream.of("Ready", "Reconciled")
                        .filter(type -> SimCluster.holds(before, type) && !SimCluster.holds(after, type))
                        .forEach(type ->
                                problems.add("the condition " + type + " of " + title(before) + " is no longer True"));
            }
        }
        resources.addAll(outcomes.keySet());
        problems.addAll(0, findFailures(resources));
        return problems;
    }

    /** An object's name in {@link ReleaseRecord#reconciled}. */
    static String nameResource(JsonObject object) {
        return kind(object).toLowerCase(Locale.ROOT) + " " + Json.key(object);
    }

    private List<String> findFailures(Set<String> resources) {
        Optional<String> escalation = EscalationCheck.describe(cluster);
        if (escalation.isPresent()) {
            return escalation.get().lines().toList();
        }
        var problems = new ArrayList<String>();
        for (String resource : resources) {
            String outcome = outcomes.get(resource);
            if (outcome == null) {
                problems.add("the operator never reconciled " + resource);
            } else if (!outcome.equals(DONE)) {
                problems.add("the operator cannot reconcile " + resource + ": " + outcome);
            }
        }
        sim.escaped().stream().limit(1).forEach(exception -> problems.add("an exception escaped: " + exception));
        cluster.roleUse().forbidden().stream()
                .limit(1)
                .forEach(request -> problems.add("the operator's roles do not allow: " + request));
        return List.copyOf(problems);
    }
}
