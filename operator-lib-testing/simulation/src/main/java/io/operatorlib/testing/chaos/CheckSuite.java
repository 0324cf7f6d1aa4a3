package io.operatorlib.testing.chaos;

import com.google.common.base.Suppliers;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.SimulatedWork;
import io.operatorlib.testing.internal.cores.RunningCheck;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.testing.internal.trials.children.AcceptedNames;
import io.operatorlib.testing.internal.trials.children.Links;
import io.operatorlib.testing.internal.trials.children.LostStatus;
import io.operatorlib.testing.internal.trials.children.MissingReferences;
import io.operatorlib.testing.internal.trials.children.References;
import io.operatorlib.testing.internal.trials.children.RegeneratedSecrets;
import io.operatorlib.testing.internal.trials.children.Wiring;
import io.operatorlib.testing.internal.trials.deletion.Deletions;
import io.operatorlib.testing.internal.trials.deletion.PartialCleanup;
import io.operatorlib.testing.internal.trials.deletion.RepeatedCleanups;
import io.operatorlib.testing.internal.trials.edits.IgnoredFields;
import io.operatorlib.testing.internal.trials.edits.ImmutableFields;
import io.operatorlib.testing.internal.trials.edits.RepeatedEdits;
import io.operatorlib.testing.internal.trials.edits.SpecEdits;
import io.operatorlib.testing.internal.trials.external.BusyObjects;
import io.operatorlib.testing.internal.trials.external.ExternalDrift;
import io.operatorlib.testing.internal.trials.external.ExternalNames;
import io.operatorlib.testing.internal.trials.external.LongOutages;
import io.operatorlib.testing.internal.trials.external.Outages;
import io.operatorlib.testing.internal.trials.external.SentSecrets;
import io.operatorlib.testing.internal.trials.workloads.ChangedVariables;
import io.operatorlib.testing.internal.trials.workloads.Endpoints;
import io.operatorlib.testing.internal.trials.workloads.InterruptedJobs;
import io.operatorlib.testing.internal.trials.workloads.MountedFiles;
import io.operatorlib.testing.internal.trials.workloads.ScaleDowns;
import io.operatorlib.testing.internal.trials.workloads.SlowRollouts;
import io.operatorlib.testing.internal.trials.workloads.StartOrder;
import io.operatorlib.testing.internal.trials.workloads.UnreadyPods;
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
    private static final String NO_JOB = "the setup and the edits start no Job, or no pod runs; add SimulatedWorkloads";
    private static final String NO_FRESH_START =
            "the setup or an edit needs the operator, or the fixture creates the resources";

    /** The faults in the default sample: 15 of each of the four ways to miss an event. */
    private static final int MISSED_EVENTS = 60;

    /** The runs in the default sample, unless there are more pairs of edits: one for each pair of five edits. */
    private static final int OVERTAKING_RUNS = 20;

    private static final String WRAP_CALLS =
            "in the stand-in of that system, wrap each read in SimPorts.call, and each change in SimPorts.effect";

    /** A check for this scenario. */
    sealed interface Prepared {}

    /** @param test throws, or returns a summary */
    record Applies(Supplier<String> test) implements Prepared {}

    record Omitted(String reason) implements Prepared {}

    private final ChaosScenario<W> plain;
    private final Chaos chaos;

    private final WholeLife<W> life;
    private final ChaosScenario<W> scenario;
    private final Supplier<Edits> judgedEdits;

    CheckSuite(ChaosScenario<W> given, Chaos settings) {
        this.plain = given.beforeFixture(sim -> SimInternals.external(sim).followCalls())
                .afterFixture((_, cluster) -> cluster.collectGarbage());
        this.chaos = settings;
        this.life = new WholeLife<>(
                plain, chaos.trials(plain, TrialSet.ofUndisturbedRun()).survey());
        this.scenario = life.scenario();
        this.judgedEdits = Suppliers.memoize(() -> new Edits(life.survey()));
    }

    /** The built-in resources that the operator writes, and of which the API server validates only the metadata. */
    List<String> listUnvalidated() {
        return life.survey().unvalidated();
    }

    /** A check that a user has asked for by its name is skipped if it does not apply, because no test at all would look like a success. */
    Prepared prepareSelected(CheckName name) {
        return switch (prepare(name)) {
            case Applies applies -> applies;
            case Omitted(var reason) -> new Applies(() -> Assumptions.abort("not run: " + reason));
        };
    }

    /** A failure in the preparation of a check fails only that check. */
    Prepared prepare(CheckName name) {
        try {
            return derive(name);
        } catch (AssertionError e) {
            return new Applies(() -> {
                throw e;
            });
        }
    }

    private Prepared derive(CheckName name) {
        Optional<String> switchedOff = scenario.whyWithout(name);
        if (switchedOff.isPresent()) {
            return new Omitted("switched off: " + switchedOff.get());
        }
        int edits = scenario.editNames().size();
        Survey survey = life.survey();
        return switch (name) {
            case LINKS ->
                prepareRule(
                        name,
                        judge -> Links.trials(survey, judge),
                        "the operator makes no Service, no Ingress and no disruption budget");
            case START_ORDER ->
                prepareRule(name, judge -> StartOrder.trials(survey, judge), "no pod runs; add SimulatedWorkloads");
            case IGNORED_FIELDS ->
                prepareRule(name, judge -> IgnoredFields.trials(judgedEdits.get(), judge), "the spec has no fields");
            case IMMUTABLE_FIELDS ->
                prepareRule(
                        name,
                        judge -> ImmutableFields.trials(judgedEdits.get(), judge),
                        "it needs a child, and a field or an edit");
            case ENDPOINTS ->
                prepareRule(
                        name,
                        judge -> Endpoints.trials(judgedEdits.get(), judge),
                        "it needs a Service, a workload, and a field or an edit");
            case MOUNTED_FILES ->
                prepareRule(
                        name,
                        judge -> MountedFiles.trials(survey, judgedEdits.get(), judge),
                        "no pod mounts a ConfigMap or Secret that can be edited");
            case LOST_STATUS ->
                prepareRule(name, judge -> LostStatus.trials(survey, judge), "the operator runs no Job and no action");
            case REGENERATED_SECRETS ->
                prepareRule(
                        name,
                        judge -> RegeneratedSecrets.trials(survey, judge),
                        "the operator makes no Secret for a pod or an external system");
            case BUSY_OBJECTS ->
                prepareRule(name, judge -> BusyObjects.trials(survey, judge), "it needs SimulatedKind.busyFor");
            case REPEATED_EDITS ->
                prepareRule(
                        name,
                        judge -> RepeatedEdits.trials(survey, judge),
                        "it needs an object that AdmissionWebhook.edits changes");
            case MISSING_REFERENCES ->
                prepareRule(name, judge -> MissingReferences.trials(survey, judge), NO_REFERENCE);
            case FAILED_JOBS ->
                prepareRule(name, judge -> InterruptedJobs.failing(survey, judgedEdits.get(), judge), NO_JOB);
            case DELETED_JOBS -> prepareRule(name, judge -> InterruptedJobs.deleted(survey, judge), NO_JOB);
            case SLOW_ROLLOUTS ->
                prepareRule(
                        name,
                        judge -> SlowRollouts.trials(survey, judge),
                        "it needs the condition Ready, running pods, and an edit of their template");
            case SCALE_DOWNS ->
                prepareRule(
                        name,
                        judge -> ScaleDowns.trials(survey, judge),
                        "it needs running pods, and an edit that resizes their StatefulSet");
            case UNREADY_PODS ->
                prepareRule(
                        name,
                        judge -> UnreadyPods.trials(survey, judge),
                        "it needs an edit, and a StatefulSet with several running pods");
            case ACCEPTED_NAMES ->
                prepareRule(
                        name,
                        judge -> AcceptedNames.trials(survey, judge),
                        "the operator reconciles no custom resource of the setup");
            case SENT_SECRETS ->
                prepareRule(
                        name,
                        judge -> SentSecrets.trials(survey, judge),
                        "no write through SimPorts.proxy has a value of a referenced Secret");
            case LONG_OUTAGES ->
                prepareRule(
                        name,
                        this::deriveLongOutages,
                        "no edit and no cleanup makes an external change through SimPorts");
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
                                ? report(name, () -> chaos.playFreshStarts(scenario))
                                : new Omitted(NO_FRESH_START);
            case EDITED_REFERENCES -> prepareReferenceEdits();
            case EARLY_DELETIONS -> prepareTrials(name, this::deriveEarlyDeletions, "no resource has a finalizer");
            case USER_ACTIONS ->
                report(
                        name,
                        () -> chaos.trials(
                                        scenario,
                                        TrialSet.ofUserActions()
                                                .plus(UserAction.VARIABLE_CHANGED, ChangedVariables::ofReferences))
                                .play());
            case OUTAGES -> prepareOutages();
            case NEIGHBOURS ->
                report(
                        name,
                        () -> chaos.trials(
                                        scenario,
                                        TrialSet.ofNeighbours()
                                                .plus(Neighbour.SECOND_RESOURCE, ExternalNames::namesakes)
                                                .plus(Neighbour.SECOND_RESOURCE, ExternalNames::prefixes))
                                .play());
            case CRASH_POINTS -> new Applies(() -> summarize(chaos.crashPoints(scenario)));
            case MISSED_EVENTS -> prepareMissedEvents();
            case OVERTAKING_EDITS -> edits < 2 ? new Omitted("it needs two edits") : prepareOvertakingEdits();
            case RANDOM_FAULTS -> report(name, () -> chaos.playRandomFaults(scenario));
        };
    }

    private Prepared prepareRule(CheckName rule, Function<Judge, List<Trial>> source, String whyNone) {
        List<ChaosScenario.Exemption> exemptions = scenario.exemptions(rule);
        var judge = new Judge(
                rule.toString(),
                exemptions.stream().map(ChaosScenario.Exemption::subject).toList());
        return addRemark(
                prepareTrials(rule, _ -> source.apply(judge), whyNone),
                () -> exemptions.stream()
                        .map(one -> "; exempt: " + one.subject() + " (" + one.reason() + ")")
                        .collect(Collectors.joining()));
    }

    private static Prepared addRemark(Prepared check, Supplier<String> remark) {
        return switch (check) {
            case Applies(var test) -> new Applies(() -> test.get() + remark.get());
            case Omitted _ -> check;
        };
    }

    private List<Trial> deriveEarlyDeletions(Survey survey) {
        var trials = new ArrayList<>(Deletions.early(survey));
        if (survey.hasCleanup()) {
            trials.addAll(life.deletion().findFullest().trials(survey));
            trials.addAll(RepeatedCleanups.trials(survey));
        }
        return trials;
    }

    private List<Trial> deriveLongOutages(Judge judge) {
        Survey survey = life.survey();
        return life.deletion().countExternalWrites() > 0
                ? LongOutages.trials(
                        survey, survey.hasCleanup() && life.deletion().writesAfterSetup(), judge)
                : List.of();
    }

    /** All checks of external systems need their calls to go through {@code SimPorts}. This one fails for all of them if they do not. */
    private Prepared prepareOutages() {
        Dependencies used = life.survey().dependencies();
        int writes = life.deletion().countExternalWrites();
        SimulatedWork simulated = life.deletion().readSimulatedWork();
        boolean pollsBypass = used.polls() && !simulated.hasCallOfPoll();
        if (pollsBypass || (writes == 0 && simulated.hasOtherActionWithoutCall())) {
            throw describeUnproven(
                    CheckName.OUTAGES,
                    "the operator's " + (pollsBypass ? "polls" : "actions")
                            + " make no call through SimPorts, so no check sees its external system"
                            + "\n  advice: " + WRAP_CALLS);
        }
        return prepareRule(
                CheckName.OUTAGES,
                judge -> {
                    requireCalls(simulated.listActionsWithoutCall(), judge);
                    return Outages.trials(life.survey(), writes, used.asksExternal());
                },
                "the operator makes no external call through SimPorts, or only reads in its cleanup");
    }

    private void requireCalls(List<String> actionsWithoutCall, Judge judge) {
        judge.describeFirst(actionsWithoutCall.stream()
                        .map(action -> new Violation(
                                action,
                                "the action " + action
                                        + " makes no call through SimPorts, so no check sees what it does",
                                WRAP_CALLS)))
                .ifPresent(why -> {
                    throw new ChaosFailure(
                            "scenario \"" + scenario + "\" cannot run outages: " + why.replace("\n", "\n  "));
                });
    }

    private ChaosFailure describeUnproven(CheckName name, String why) {
        return new ChaosFailure("scenario \"" + scenario + "\" cannot run " + name + ": " + why
                + "\n  if the check does not fit your operator, declare: scenario.withoutCheck(\"" + name
                + "\", reason)");
    }

    private Prepared prepareMissedEvents() {
        return chaos.hasChosenRuns()
                ? new Applies(() -> summarize(chaos.missedEvents(scenario)))
                : markSample(new Applies(() -> summarize(chaos.sampleMissedEvents(scenario, MISSED_EVENTS))));
    }

    private Prepared prepareOvertakingEdits() {
        return chaos.hasChosenRuns()
                ? report(CheckName.OVERTAKING_EDITS, () -> chaos.playOvertakingEdits(scenario, all -> all))
                : markSample(report(
                        CheckName.OVERTAKING_EDITS,
                        () -> chaos.playOvertakingEdits(
                                scenario, all -> EditSchedules.sample(scenario, all, OVERTAKING_RUNS))));
    }

    private static Prepared markSample(Prepared check) {
        return addRemark(
                check, () -> "; a sample, for all runs: " + ReplayCommand.with("-D" + InjectionRuns.EVERY + "=1"));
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
                : report(CheckName.EDITED_REFERENCES, () -> chaos.playEach(edits.check(), () -> valid));
    }

    private Prepared prepareTrials(CheckName name, Function<Survey, List<Trial>> source, String whyNone) {
        List<Trial> trials = source.apply(life.survey());
        return trials.isEmpty()
                ? new Omitted(whyNone)
                : report(
                        name,
                        () -> chaos.trials(scenario, TrialSet.of(name, trials)).play());
    }

    private Prepared report(CheckName name, Supplier<CheckResult> check) {
        return new Applies(() -> {
            CheckResult result = check.get();
            if (result.report().seeds() == 0) {
                skipIfOutOfTime();
                String why = "no run took place: " + result.report().missing();
                if (life.survey().dependencies().polls() || life.deletion().hasActions()) {
                    throw describeUnproven(name, why);
                }
                Assumptions.abort("not proven, because " + why);
            }
            return result.summarize();
        });
    }

    private String summarize(FaultReport report) {
        if (report.orThrow().injected() == 0) {
            skipIfOutOfTime();
            String replay = System.getProperty(InjectionRuns.REPLAY, "");
            if (replay.startsWith(scenario.name() + "/") && replay.contains(":")) {
                throw new IllegalArgumentException(
                        "-D" + InjectionRuns.REPLAY + "=" + replay + " names no point of this scenario, which has "
                                + report.moments().size() + " " + report.what()
                                + ". Take the option from a report of the present code");
            }
        }
        return report.injected() + " faults at " + report.moments().size() + " " + report.what();
    }

    private static void skipIfOutOfTime() {
        if (RunningCheck.isCutShort()) {
            Assumptions.abort("not proven, because the budget was spent before a run took place");
        }
    }
}
