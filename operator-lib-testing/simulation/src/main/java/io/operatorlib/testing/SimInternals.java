package io.operatorlib.testing;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.SecondEdits;
import io.operatorlib.testing.internal.SimCallers;
import io.operatorlib.testing.internal.Stages;
import io.operatorlib.testing.internal.api.Effects;
import io.operatorlib.testing.internal.api.WatchEventLog;
import io.operatorlib.testing.internal.injection.InjectionResults;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import io.operatorlib.testing.internal.injection.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * The parts of a simulation that the other packages of the test tools need, and users do not.
 *
 * @hidden
 */
@InternalApi
public final class SimInternals {

    private SimInternals() {}

    /** Ends all invariants but those with these names. */
    public static void retainInvariants(Sim sim, Set<String> names) {
        sim.retainInvariants(names);
    }

    /** Passes the JSON of each {@link SimCluster#get} and {@link SimCluster#list} through a function. */
    public static void filterReads(SimCluster cluster, UnaryOperator<String> filter) {
        cluster.readFilter = filter;
    }

    /** Passes each watch that the operator opens from now on through a function. */
    public static void filterWatches(SimCluster cluster, BiFunction<ApiRequest, ApiWatch, ApiWatch> filter) {
        cluster.watchFilter = filter;
    }

    /** Whether {@link SimCluster#collectGarbage} has been called. */
    public static boolean collectsGarbage(SimCluster cluster) {
        return cluster.collects;
    }

    /** Starts the stand-ins for the controllers of workloads. */
    public static void workloads(SimCluster cluster, Program program) {
        cluster.program("workloads", SimCallers.WORKLOADS, program);
    }

    /** Whether one of those has created the object. */
    public static boolean isByWorkloads(SimCluster cluster, String resource, ResourceKey key) {
        return cluster.byWorkloads.contains(resource + " " + key);
    }

    /** The effects of the operator by their steps. */
    public static Journal journal(Sim sim) {
        return sim.kernel.journal();
    }

    /** What the run knows of external systems. */
    public static ExternalSystems external(Sim sim) {
        return sim.kernel.external();
    }

    /** The runs of a scenario with one injection point each, of which every n-th is chosen. */
    public static InjectionRuns createRuns(String name, long seed, int every, Scenario scenario) {
        return new InjectionRuns(name, seed, every, scenario, Sim::sharing, Sim::injected);
    }

    /** The effects of the operator, at which it can crash. */
    public static Effects effects(Sim sim) {
        return sim.effects;
    }

    /** The watch events of the operator, which it can miss. */
    public static WatchEventLog watchEvents(Sim sim) {
        return sim.watchEvents;
    }

    /** The stages of the run. */
    public static Stages stages(Sim sim) {
        return sim.kernel.stages();
    }

    /** What the webhooks of an operator that {@link SimCluster#running} has installed do at a second call, under {@code Checks}. */
    public static SecondEdits secondEdits(SimCluster cluster) {
        return cluster.secondEdits;
    }

    /** The conversions of an operator that {@link SimCluster#running} has installed. */
    public static List<Conversion<?, ?>> conversions(SimCluster cluster) {
        return cluster.conversions;
    }

    /** Like {@link Sim#note}, for the beginning of a fault. */
    public static void noteFault(Sim sim, String what) {
        sim.kernel.noteFault(what);
    }

    /** The report that a test gets for the results of its runs. */
    public static FaultReport createReport(InjectionResults results) {
        return new FaultReport(results);
    }

    /** Whether a run has failed, and the test has not asked for the failures. */
    public static boolean hasUnreadFailures(FaultReport report) {
        return !report.read && !report.results.failures().isEmpty();
    }

    /** Sets what the summary of a report lists as not checked. */
    public static void setNotChecked(FaultReport report, List<String> subjects) {
        report.notChecked = List.copyOf(subjects);
    }

    /** Waits until the API server serves a kind. */
    public static void awaitServed(SimCluster cluster, String apiVersion, String kind) {
        cluster.awaitServed(apiVersion, kind);
    }

    /** Creates an object as the user, unless it has an unknown field. */
    public static void createStrictly(SimCluster cluster, JsonObject manifest) {
        cluster.createStrictly(manifest);
    }

    /** Lets {@link #createStrictly} accept unknown fields from now on. */
    public static void dropUnknownFields(SimCluster cluster) {
        cluster.dropsUnknownFields = true;
    }

    /** Reports the operator's reconciles from now on. */
    public static void trace(SimCluster cluster, Tracing tracing) {
        cluster.tracing = tracing;
    }

    /** Sets whether the writes of each {@link SimCluster#program} are refused. */
    public static void refuseProgramWrites(SimCluster cluster, boolean refuse) {
        cluster.programsReadOnly = refuse;
    }

    /** The user name of the operator's requests. */
    public static String operatorName(SimCluster cluster) {
        return cluster.operator.name();
    }

    /** Like {@link Sim#eventually}, but returns false when the time is over. */
    public static boolean passUntil(Sim sim, BooleanSupplier condition, Duration atMost) {
        return sim.kernel.runUntil("a condition", condition, atMost);
    }
}
