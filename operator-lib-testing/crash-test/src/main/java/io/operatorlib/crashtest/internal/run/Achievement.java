package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Looks in a fault-free run for evidence that the operator has achieved nothing. Used by one thread, and only for a
 * scenario that does not require {@link StepProofs}.
 *
 * <p>A <em>working step</em> is one that is not a deletion. The first rule that fits decides about it:
 *
 * <ol>
 *   <li>The operator works if any working step has a wait. A check does not count, because it may concern only what the
 *       operator does before it throws.
 *   <li>There is no evidence if it has written a child, and a new status that names no error. An operator may do all its
 *       work, and then fail to reach a simulated container.
 *   <li>It is evidence if its reconciles keep failing.
 *   <li>It is evidence if it has only added a finalizer, although its CRD declares a status.
 * </ol>
 *
 * <p><b>Guarantees.</b> One working step in which the operator acts and leaves no evidence is enough to pass.
 */
final class Achievement {
    /** What the Java Operator SDK, controller-runtime and kopf log for a failed reconcile, and its frame in Java and Python. */
    private static final Pattern FAILED_RECONCILE = Pattern.compile(
            "rror during event processing|Reconciler error|failed with an exception|at \\S+\\.reconcile\\(|, in reconcile$");

    private static final Pattern EXCEPTION = Pattern.compile("^(Caused by: )?[\\w.$]+(Exception|Error)(:|$)");
    private static final Pattern ERROR_IN_STATUS =
            Pattern.compile("\\wException|(?i::\"error|error(message)?\":\"[^\"])");

    /** The time in which a failed reconcile is retried: the Java Operator SDK's fourth pause is 6.75 s. */
    private static final Duration RETRY = Duration.ofSeconds(7);

    private final Scenario scenario;
    private final Testbed testbed;
    private final Supervisor supervisor;
    private final ClusterView view;
    private final Traffic traffic;

    private boolean works;
    private String evidence = "";

    Achievement(Scenario scenario, Testbed testbed, Supervisor supervisor, ClusterView view, Traffic traffic) {
        this.traffic = traffic;
        this.scenario = scenario;
        this.testbed = testbed;
        this.supervisor = supervisor;
        this.view = view;
        this.works = scenario.steps().stream()
                .anyMatch(step -> !step.deletes() && !step.waits().isEmpty());
    }

    /**
     * Judges a step, from 1, in which the operator has settled.
     *
     * @throws CannotTestException after the last step, if the operator has achieved nothing
     */
    void judge(int step) throws IOException, InterruptedException {
        if (!works && !scenario.steps().get(step - 1).deletes()) {
            evidence = findEvidence();
            // a step may apply only an input, before there is a resource
            works = evidence.isEmpty()
                    && (testbed.josdk().allFail().isPresent()
                            || traffic.accepted().stream().anyMatch(write -> write.step() == step));
        }
        if (step == scenario.steps().size() && !evidence.isEmpty()) {
            throw new CannotTestException("without any fault, the operator achieved nothing: " + evidence
                    + "\nIf it does its work all the same, show that with --wait after a step that applies a resource."
                    + Logs.excerpt(testbed.operator().log()));
        }
    }

    private String findEvidence() throws IOException, InterruptedException {
        if (hasWrittenChildAndStatus()) {
            return "";
        }
        if (keepsFailing() && !hasWrittenChildAndStatus()) {
            return "its reconciles keep failing. "
                    + traffic.activity("").refused().stream()
                            .map(request -> "Always refused: " + request + ". ")
                            .collect(Collectors.joining())
                    + findLines(EXCEPTION).stream()
                            .reduce((_, later) -> later)
                            .orElse("The operator's log has the error, if it has a logging backend.");
        }
        return onlyAddsFinalizers()
                ? "it added a finalizer, but wrote no other object, and not the status that its CRD declares."
                : "";
    }

    private boolean hasWrittenChildAndStatus() {
        Set<String> written = traffic.accepted().stream()
                .filter(write -> write.step() > 0)
                .map(write -> write.resource().replaceFirst("/.*", ""))
                .collect(Collectors.toSet());
        if (written.size() < 2 && traffic.activity("").created().stream().noneMatch(write -> write.step() > 0)) {
            return false;
        }
        return reportsStatus();
    }

    private boolean reportsStatus() {
        Snapshot now = view.snapshot(Set.of());
        var before = new HashMap<String, JsonObject>();
        now.before().forEach(object -> before.put(Json.uid(object), Json.object(object, "status")));
        return now.objects().stream().filter(StepObjects::isCustom).anyMatch(object -> {
            JsonObject status = Json.object(object, "status");
            return !status.isEmpty()
                    && DefaultStatus.isReplacedIn(object)
                    && !status.equals(before.get(Json.uid(object)))
                    && !ERROR_IN_STATUS.matcher(status.toString()).find();
        });
    }

    /** Whether a retry fails again while the cluster does not change. */
    private boolean keepsFailing() throws IOException, InterruptedException {
        List<String> logged = findLines(FAILED_RECONCILE);
        long begun = System.nanoTime();
        while (testbed.josdk().allFail().orElse(!logged.isEmpty())) {
            if (Supervisor.since(begun).compareTo(RETRY) > 0) {
                return testbed.josdk()
                        .allFail()
                        .orElse(!findLines(FAILED_RECONCILE).equals(logged));
            }
            if (!supervisor.tick().isEmpty()) {
                supervisor.settle(scenario.waits().quiet());
                break;
            }
        }
        return false;
    }

    private boolean onlyAddsFinalizers() {
        if (testbed.josdk().allFail().isPresent()
                || scenario.steps().stream().anyMatch(step -> !step.checks().isEmpty())) {
            return false;
        }
        Snapshot now = view.snapshot(Set.of());
        List<JsonObject> changed = now.objects().stream()
                .filter(object -> !now.before().contains(object))
                .toList();
        return !changed.isEmpty()
                && changed.stream()
                        .allMatch(object -> StepObjects.isCustom(object)
                                && !DefaultStatus.isReplacedIn(object)
                                && Json.object(object, "metadata", "annotations")
                                        .isEmpty()
                                && !Json.list(object, "metadata", "finalizers").isEmpty()
                                && declaresStatus(object));
    }

    private boolean declaresStatus(JsonObject resource) {
        ObjectId id = ObjectId.of(resource);
        JsonObject crd = testbed.cluster().client().definition(scenario.pluralOf(id.kind()) + "." + id.group());
        return Json.objects(crd, "spec", "versions").stream()
                .anyMatch(version -> !Json.object(
                                version, "schema", "openAPIV3Schema", "properties", "status", "properties")
                        .isEmpty());
    }

    private List<String> findLines(Pattern pattern) throws IOException {
        return testbed.operator().log().lines().filter(pattern.asPredicate()).toList();
    }
}
