package io.operatorlib.testing.chaos;

import com.google.common.base.Suppliers;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.internal.InjectionRuns;
import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.checks.ExternalDrift;
import io.operatorlib.testing.internal.checks.ExternalNames;
import io.operatorlib.testing.internal.checks.Outages;
import io.operatorlib.testing.internal.checks.PartialCleanup;
import io.operatorlib.testing.internal.checks.References;
import io.operatorlib.testing.internal.checks.SpecEdits;
import io.operatorlib.testing.internal.checks.Wiring;
import io.operatorlib.testing.internal.neighbours.Deletions;
import io.operatorlib.testing.internal.rules.Edits;
import io.operatorlib.testing.internal.rules.Judge;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.users.ChangedVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/** Derives each of the {@link Checks} from the undisturbed run of one scenario. */
final class CheckSuite<W> {
    private static final String NO_REFERENCE = "the operator reads no other object of the setup";
    private static final String NO_FRESH_START =
            "the setup or an edit needs the operator, or the fixture creates the resources";

    /** The faults in the default sample: 15 of each of the four ways to miss an event. */
    private static final int MISSED_EVENTS = 60;

    /** The runs in the default sample, unless there are more pairs of edits: one for each pair of five edits. */
    private static final int OVERTAKING_RUNS = 20;

    /** A check for this scenario. */
    sealed interface Prepared {}

    /** @param test throws, or returns a summary */
    record Applies(Supplier<String> test) implements Prepared {}

    record Omitted(String reason) implements Prepared {}

    private final ChaosScenario<W> plain;
    private final Chaos chaos;

    /** Whether the checks have what {@link Checks#V0_5} adds to them. */
    private final boolean strict;

    private final WholeLife<W> life;
    private final ChaosScenario<W> scenario;
    private final Supplier<Edits> judgedEdits;

    CheckSuite(ChaosScenario<W> given, Chaos settings, CheckSet set) {
        this.strict = set.includes(CheckSet.V0_5);
        ChaosScenario<W> former = strict ? makeStrict(given) : given;
        this.plain = (set.includes(CheckSet.V0_6) ? makeStricter(former) : former).afterFixture((sim, cluster) -> {
            cluster.collectGarbage();
            SimInternals.Unstable.external(sim).followCalls();
        });
        this.chaos = settings.withSettledEdits();
        this.life = new WholeLife<>(
                plain, chaos.trials(plain, TrialSet.ofUndisturbedRun()).survey());
        this.scenario = life.scenario();
        this.judgedEdits = Suppliers.memoize(() -> new Edits(life.survey()));
    }

    /** {@code SimulatedWorkloads} in a fixture runs DaemonSets only if it knows that the run belongs to the checks. */
    private static <W> ChaosScenario<W> makeStrict(ChaosScenario<W> given) {
        return given.beforeFixture(sim -> {
                    SimInternals.Unstable.external(sim).followCalls();
                    SimInternals.Unstable.makeStrict(sim);
                })
                .afterFixture((sim, cluster) -> cluster.server().makeStrict());
    }

    private static <W> ChaosScenario<W> makeStricter(ChaosScenario<W> given) {
        return given.beforeFixture(sim -> SimInternals.Unstable.journal(sim).countAllActions())
                .afterFixture((sim, cluster) -> ApiServerInternals.checkIngressClasses(cluster.server()));
    }

    /** The built-in resources that the operator writes, and of which the API server validates only the metadata. */
    List<String> listUnvalidated() {
        return life.survey().unvalidated();
    }

    Prepared prepare(RuleName rule) {
        Optional<String> switchedOff = scenario.whyWithout(rule);
        if (switchedOff.isPresent()) {
            return new Omitted("switched off: " + switchedOff.get());
        }
        List<ChaosScenario.Exemption> exemptions = scenario.exemptions(rule);
        var judge = new Judge(
                rule.toString(),
                exemptions.stream().map(ChaosScenario.Exemption::subject).toList());
        return addRemark(
                prepareTrials(rule, survey -> rule.deriveTrials(survey, judgedEdits.get(), judge), rule.whyNone),
                exemptions.stream()
                        .map(one -> "; exempt: " + one.subject() + " (" + one.reason() + ")")
                        .collect(Collectors.joining()));
    }

    private static Prepared addRemark(Prepared check, String remark) {
        return check instanceof Applies applies
                ? new Applies(() -> applies.test().get() + remark)
                : check;
    }

    Prepared prepare(CheckName name) {
        Optional<String> switchedOff = scenario.whyWithout(name);
        if (switchedOff.isPresent()) {
            return new Omitted("switched off: " + switchedOff.get());
        }
        int edits = scenario.editNames().size();
        return switch (name) {
            case CONVERSIONS -> prepareConversions();
            case WIRING -> prepareTrials(name, Wiring::trials, "the operator makes no workload");
            case LATE_REFERENCES -> prepareTrials(name, References::late, NO_REFERENCE);
            case DELETED_REFERENCES ->
                prepareTrials(name, References::deletedFirst, NO_REFERENCE + " in a resource's namespace");
            case RENAMES ->
                prepareTrials(name, ExternalNames::renames, "it needs an edit, a cleanup and SimPorts.call");
            case LEFTOVERS -> prepareTrials(name, PartialCleanup::trials, "it needs a cleanup and SimPorts.call");
            case DRIFT ->
                prepareTrials(
                        name, ExternalDrift::trials, "it needs a poll, and a cleanup or an edit with external writes");
            case SPEC_EDITS ->
                life.canStartFresh()
                        ? prepareTrials(name, SpecEdits::trials, "the spec has no fields")
                        : new Omitted(NO_FRESH_START);
            case FRESH_STARTS ->
                edits == 0
                        ? new Omitted("it needs an edit")
                        : life.canStartFresh()
                                ? report(() -> chaos.playFreshStarts(scenario))
                                : new Omitted(NO_FRESH_START);
            case EDITED_REFERENCES -> prepareReferenceEdits();
            case EARLY_DELETIONS -> prepareTrials(name, this::deriveEarlyDeletions, "no resource has a finalizer");
            case USER_ACTIONS ->
                report(() -> chaos.trials(
                                scenario,
                                TrialSet.ofUserActions()
                                        .plus(UserAction.VARIABLE_CHANGED, ChangedVariables::ofReferences))
                        .play());
            case OUTAGES ->
                prepareTrials(name, this::deriveOutages, "the operator makes no external call through SimPorts");
            case NEIGHBOURS ->
                report(() -> chaos.trials(
                                scenario,
                                TrialSet.ofNeighbours()
                                        .plus(Neighbour.SECOND_RESOURCE, ExternalNames::namesakes)
                                        .plus(Neighbour.SECOND_RESOURCE, ExternalNames::prefixes))
                        .play());
            case CRASH_POINTS -> new Applies(() -> summarize(chaos.crashPoints(scenario)));
            case MISSED_EVENTS -> prepareMissedEvents();
            case OVERTAKING_EDITS -> edits < 2 ? new Omitted("it needs two edits") : prepareOvertakingEdits();
            case RANDOM_FAULTS -> report(() -> chaos.playRandomFaults(scenario));
        };
    }

    private List<Trial> deriveEarlyDeletions(Survey survey) {
        var trials = new ArrayList<>(Deletions.early(survey));
        if (strict && survey.hasCleanup()) {
            trials.addAll(life.deletion().findFullest().trials(survey));
        }
        return trials;
    }

    private List<Trial> deriveOutages(Survey survey) {
        Dependencies needs = survey.dependencies();
        return Outages.trials(
                survey, life.deletion().countExternalWrites(), strict ? needs.asksExternal() : needs.readsExternal());
    }

    private boolean isSampled() {
        return strict && !chaos.hasChosenRuns();
    }

    private Prepared prepareMissedEvents() {
        return isSampled()
                ? markSample(new Applies(() -> summarize(chaos.sampleMissedEvents(scenario, MISSED_EVENTS))))
                : new Applies(() -> summarize(chaos.missedEvents(scenario)));
    }

    private Prepared prepareOvertakingEdits() {
        return isSampled()
                ? markSample(report(() -> chaos.playOvertakingEdits(
                        scenario, all -> EditSchedules.sample(scenario, all, OVERTAKING_RUNS))))
                : report(() -> chaos.playOvertakingEdits(scenario, all -> all));
    }

    private static Prepared markSample(Prepared check) {
        return addRemark(check, "; a sample, for all runs: " + ReplayCommand.with("-D" + InjectionRuns.EVERY + "=1"));
    }

    private Prepared prepareConversions() {
        List<Conversion<?, ?>> conversions = life.survey().dependencies().conversions();
        if (conversions.isEmpty()) {
            return new Omitted(
                    "the operator has no conversion, or was not started by ofOperator or SimCluster.running");
        }
        return new Applies(() -> conversions.stream()
                .map(conversion -> new ConversionRuns(conversion, scenario.inexpressibleFields()).play())
                .collect(Collectors.joining("; ")));
    }

    private Prepared prepareReferenceEdits() {
        var edits = new ReferenceEdits<>(plain, life.survey());
        List<Schedule> valid = edits.findValid();
        return valid.isEmpty()
                ? new Omitted("no referenced ConfigMap or Secret has a value with whose change a fresh start works")
                : report(() -> chaos.playEach(edits.check(), () -> valid));
    }

    private Prepared prepareTrials(Enum<?> name, Function<Survey, List<Trial>> source, String whyNone) {
        List<Trial> trials = source.apply(life.survey());
        return trials.isEmpty()
                ? new Omitted(whyNone)
                : report(() -> chaos.trials(scenario, TrialSet.of(name, trials)).play());
    }

    private Prepared report(Supplier<CheckResult> check) {
        return new Applies(() -> {
            CheckResult result = check.get();
            ChaosReport report = result.report();
            Assumptions.assumeTrue(
                    report.seeds() > 0, () -> "not proven, because no run took place: " + report.missing());
            return result.summarize();
        });
    }

    private static String summarize(FaultReport report) {
        return report.orThrow().injected() + " faults at " + report.moments().size() + " " + report.what();
    }
}
