package io.operatorlib.testing.chaos;

import com.google.common.base.CaseFormat;
import io.operatorlib.testing.internal.rules.BusyObjects;
import io.operatorlib.testing.internal.rules.Edits;
import io.operatorlib.testing.internal.rules.Endpoints;
import io.operatorlib.testing.internal.rules.IgnoredFields;
import io.operatorlib.testing.internal.rules.ImmutableFields;
import io.operatorlib.testing.internal.rules.InterruptedJobs;
import io.operatorlib.testing.internal.rules.Judge;
import io.operatorlib.testing.internal.rules.Links;
import io.operatorlib.testing.internal.rules.LostStatus;
import io.operatorlib.testing.internal.rules.LostValues;
import io.operatorlib.testing.internal.rules.MissingReferences;
import io.operatorlib.testing.internal.rules.MountedFiles;
import io.operatorlib.testing.internal.rules.RegeneratedSecrets;
import io.operatorlib.testing.internal.rules.RepeatedEdits;
import io.operatorlib.testing.internal.rules.StartOrder;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that {@link Checks#V0_5} and later sets add, each of which judges single runs. Users write their names, so these never change. */
enum RuleName {
    LOST_VALUES("it applies to every scenario"),
    LINKS("the operator makes no Ingress and no disruption budget"),
    START_ORDER("no pod runs; add SimulatedWorkloads"),
    IGNORED_FIELDS("the spec has no fields"),
    IMMUTABLE_FIELDS("it needs a child, and a field or an edit"),
    ENDPOINTS("it needs a Service, a workload, and a field or an edit"),
    MOUNTED_FILES("it needs a mounted ConfigMap or Secret, and a field or an edit"),
    LOST_STATUS("the operator runs no Job and no action"),
    REGENERATED_SECRETS("the operator makes no Secret for a pod or an external system"),
    BUSY_OBJECTS("it needs SimulatedKind.busyFor"),
    REPEATED_EDITS("it needs an object that AdmissionWebhook.edits changes"),
    MISSING_REFERENCES("the operator reads no other object of the setup", CheckSet.V0_6),
    FAILED_JOBS("the setup and the edits start no Job, or no pod runs; add SimulatedWorkloads", CheckSet.V0_6),
    DELETED_JOBS(FAILED_JOBS.whyNone, CheckSet.V0_6);

    /** Why a scenario can have no trials. */
    final String whyNone;

    private final CheckSet since;

    RuleName(String whyNone) {
        this(whyNone, CheckSet.V0_5);
    }

    RuleName(String whyNone, CheckSet since) {
        this.whyNone = whyNone;
        this.since = since;
    }

    static List<RuleName> listIn(CheckSet set) {
        return Stream.of(values()).filter(rule -> set.includes(rule.since)).toList();
    }

    List<Trial> deriveTrials(Survey survey, Edits edits, Judge judge) {
        return switch (this) {
            case LOST_VALUES -> LostValues.trials(judge);
            case LINKS -> Links.trials(survey, judge);
            case START_ORDER -> StartOrder.trials(survey, judge);
            case IGNORED_FIELDS -> IgnoredFields.trials(edits, judge);
            case IMMUTABLE_FIELDS -> ImmutableFields.trials(edits, judge);
            case ENDPOINTS -> Endpoints.trials(edits, judge);
            case MOUNTED_FILES -> MountedFiles.trials(edits, judge);
            case LOST_STATUS -> LostStatus.trials(survey, judge);
            case REGENERATED_SECRETS -> RegeneratedSecrets.trials(survey, judge);
            case BUSY_OBJECTS -> BusyObjects.trials(survey, judge);
            case REPEATED_EDITS -> RepeatedEdits.trials(survey, judge);
            case MISSING_REFERENCES -> MissingReferences.trials(survey, judge);
            case FAILED_JOBS -> InterruptedJobs.failing(survey, judge);
            case DELETED_JOBS -> InterruptedJobs.deleted(survey, judge);
        };
    }

    /** The rule whose failure has printed the replay option of this JVM. */
    static Optional<RuleName> findReplayed(String scenario) {
        return Stream.of(values())
                .filter(rule -> Chaos.replayedSeed(scenario + "/" + rule).isPresent())
                .findFirst();
    }

    @Override
    public String toString() {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name());
    }
}
