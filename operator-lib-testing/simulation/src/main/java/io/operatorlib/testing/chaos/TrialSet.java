package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.children.DeletedChildren;
import io.operatorlib.testing.internal.trials.children.ExportedCopies;
import io.operatorlib.testing.internal.trials.children.LaggingStandby;
import io.operatorlib.testing.internal.trials.children.OperatorRestart;
import io.operatorlib.testing.internal.trials.children.OtherController;
import io.operatorlib.testing.internal.trials.children.Refusals;
import io.operatorlib.testing.internal.trials.children.SecondResources;
import io.operatorlib.testing.internal.trials.children.UnrelatedObjects;
import io.operatorlib.testing.internal.trials.deletion.Deletions;
import io.operatorlib.testing.internal.trials.edits.OffAndOn;
import io.operatorlib.testing.internal.trials.edits.RefusedEdits;
import io.operatorlib.testing.internal.trials.workloads.ChangedVariables;
import io.operatorlib.testing.internal.trials.workloads.PodsNeverStart;
import io.operatorlib.testing.internal.trials.workloads.SidecarWebhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The trials of one check, and its words in reports.
 *
 * @param noun what a trial adds to the scenario
 * @param preposition stands between "failed" and the name of a source
 * @param wayOut how to switch a source off
 * @param delay what a trial may add to the time of a change
 * @param whyUnfit why the scenario cannot have this check at all
 */
record TrialSet(
        String noun,
        String preposition,
        String wayOut,
        Duration delay,
        Function<Survey, Optional<String>> whyUnfit,
        List<Source> sources) {
    private static final String NO_RESOURCE = "the operator reconciles no object of the setup";

    /** A neighbour's own duration, and the back-off that it causes. */
    private static final Duration NEIGHBOUR_DELAY = Duration.ofMinutes(10);

    /** How the trials of a neighbour or a user action are derived, and why there may be none. */
    record Source(Enum<?> kind, Function<Survey, List<Trial>> trials, String whyNone) {}

    static TrialSet ofNeighbours() {
        return new TrialSet(
                "neighbour",
                "beside",
                "if your operator cannot meet a neighbour, say why with ChaosScenario.withoutNeighbour",
                NEIGHBOUR_DELAY,
                _ -> Optional.empty(),
                Stream.of(Neighbour.values()).map(TrialSet::source).toList());
    }

    static TrialSet ofUserActions() {
        return new TrialSet(
                "user action",
                "after",
                "if that is intended, use ChaosScenario.ignoreField, ignoreObjects or withoutUserAction",
                Duration.ZERO,
                survey -> survey.resourceKinds().isEmpty()
                        ? Optional.of(NO_RESOURCE)
                        : survey.phases().get(0).failure(),
                Stream.of(UserAction.values()).map(TrialSet::source).toList());
    }

    /** The trials of one of the {@link Checks}. */
    static TrialSet of(CheckName check, List<Trial> trials) {
        return new TrialSet(
                "disturbance",
                "in",
                (check.isRule() ? "if the whole rule does not fit your operator" : "if that is intended")
                        + ", say why with ChaosScenario.withoutCheck(\"" + check + "\", reason)",
                Duration.ZERO,
                _ -> Optional.empty(),
                List.of(new Source(check, _ -> trials, "")));
    }

    /** No trials, for the survey alone. */
    static TrialSet ofUndisturbedRun() {
        return new TrialSet("fault", "", "", Duration.ZERO, _ -> Optional.empty(), List.of());
    }

    /** This set with further trials of one source, after its own. */
    TrialSet plus(Enum<?> kind, Function<Survey, List<Trial>> more) {
        var all = new ArrayList<>(sources);
        all.replaceAll(source -> source.kind().equals(kind)
                ? new Source(
                        kind,
                        survey -> Stream.concat(source.trials().apply(survey).stream(), more.apply(survey).stream())
                                .toList(),
                        source.whyNone())
                : source);
        return new TrialSet(noun, preposition, wayOut, delay, whyUnfit, all);
    }

    private static Source source(Neighbour kind) {
        return switch (kind) {
            case SECOND_RESOURCE -> new Source(kind, SecondResources::colliding, NO_RESOURCE);
            case LONGEST_NAME -> new Source(kind, SecondResources::longest, NO_RESOURCE);
            case OTHER_CONTROLLER -> new Source(kind, OtherController::trials, NO_RESOURCE);
            case SIDECAR -> new Source(kind, SidecarWebhook::trials, "the scenario has no pods that run without end");
            case REFUSAL -> new Source(kind, Refusals::trials, "the operator writes only its own resources");
            case GARBAGE_COLLECTOR -> new Source(kind, Deletions::collected, NO_RESOURCE);
            case NEW_UID -> new Source(kind, Deletions::recreated, NO_RESOURCE);
            case UNRELATED_OBJECTS ->
                new Source(kind, UnrelatedObjects::trials, "the operator watches only its own resources");
            case LAGGING_STANDBY ->
                new Source(
                        kind, LaggingStandby::trials, "the scenario has one replica, or the operator has no children");
        };
    }

    private static Source source(UserAction kind) {
        return switch (kind) {
            case OFF_AND_ON ->
                new Source(
                        kind, OffAndOn::trials, "the spec has nothing optional, and no edit adds or removes a child");
            case VARIABLE_CHANGED ->
                new Source(kind, ChangedVariables::trials, "no edit changes settings while pods run");
            case CHILD_DELETED -> new Source(kind, DeletedChildren::trials, "the operator has no children");
            case EDIT_REFUSED ->
                new Source(kind, RefusedEdits::trials, "no pod runs, or no edit brings a new text into a child");
            case PODS_NEVER_START -> new Source(kind, PodsNeverStart::trials, "no workload runs pods");
            case EXPORTED_COPY -> new Source(kind, ExportedCopies::trials, NO_RESOURCE);
            case OPERATOR_RESTART -> new Source(kind, OperatorRestart::trials, "the operator has no children");
        };
    }
}
