package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.ObjectId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a custom resource of the scenario says of itself after a step.
 *
 * @param values its phase and conditions, such as {@code Ready=False (NoQuorum: 1 of 3 members)}
 * @param failures those that conventionally mean a failure, in the syntax of a wait
 */
public record ResourceStatus(int step, ObjectId object, List<String> values, List<String> failures) {

    private static final Pattern FAILED_PHASE = Pattern.compile("(?i)fail|error|invalid");
    private static final Pattern FAILED_CONDITION = Pattern.compile(
            "(Ready|Available|Synced|Reconciled|ReconcileSuccess)=False|(Failed|Failure|Error|ReconcileError|Degraded|Stalled)=True");

    /** The statuses of the resources that the steps apply, in the order of the steps. */
    public static List<ResourceStatus> of(Scenario scenario, RunResult run) {
        var applied = new HashSet<String>();
        var statuses = new ArrayList<ResourceStatus>();
        boolean byCode = false; // which may have applied any custom kind
        for (int step = 1; step <= run.lastStep(); step++) {
            scenario.steps()
                    .get(step - 1)
                    .applied()
                    .forEach(manifest ->
                            applied.add(ObjectId.of(manifest.object()).kind()));
            byCode |= scenario.steps().get(step - 1).code() != null;
            for (JsonObject object : run.snapshots().get(step).objects()) {
                ObjectId id = ObjectId.of(object);
                if (id.group().contains(".")
                        && (applied.contains(id.kind())
                                || (byCode && !id.group().endsWith(".k8s.io")))) {
                    statuses.add(of(step, id, Json.object(object, "status")));
                }
            }
        }
        return statuses;
    }

    /** Whether a resource's phase or conditions conventionally mean a failure. */
    public static boolean isFailed(JsonObject resource) {
        return !of(0, ObjectId.of(resource), Json.object(resource, "status"))
                .failures
                .isEmpty();
    }

    private static ResourceStatus of(int step, ObjectId id, JsonObject status) {
        var values = new ArrayList<String>();
        var failures = new ArrayList<String>();
        for (String field : List.of("phase", "state", "status")) {
            String value = Json.text(status, field);
            if (!value.isEmpty()) {
                values.add(field + "=" + value);
            }
            if (FAILED_PHASE.matcher(value).find()) {
                failures.add("status." + field + "=" + value);
            }
        }
        for (JsonObject condition : Json.objects(status, "conditions")) {
            String value = Json.text(condition, "type") + "=" + Json.text(condition, "status");
            boolean failed = FAILED_CONDITION.matcher(value).matches();
            String why = Stream.of("reason", "message")
                    .map(field -> Json.text(condition, field))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining(": "));
            values.add(value + (failed && !why.isEmpty() ? " (" + why + ")" : ""));
            if (failed) {
                failures.add("condition=" + value);
            }
        }
        return new ResourceStatus(step, id, values, failures);
    }

    /**
     * A resource that is failed after an apply step and does not recover, unless a wait of a step in which it is
     * failed names it.
     */
    public static Optional<ResourceStatus> unintendedFailure(Scenario scenario, RunResult run) {
        var last = new LinkedHashMap<ObjectId, ResourceStatus>();
        List<ResourceStatus> all = of(scenario, run);
        all.stream()
                .filter(status -> scenario.steps().get(status.step - 1).applies() || status.failures.isEmpty())
                .forEach(status -> last.put(status.object, status));
        return last.values().stream()
                .filter(status -> !status.failures.isEmpty()
                        && all.stream()
                                .noneMatch(
                                        each -> each.object.equals(status.object) && each.isIntendedFailure(scenario)))
                .findFirst();
    }

    private boolean isIntendedFailure(Scenario scenario) {
        return !failures.isEmpty()
                && scenario.steps().get(step - 1).waits().stream()
                        .anyMatch(wait -> wait.target().matches(object));
    }

    /** The wait that declares the failure as intended. */
    public String asWait() {
        return object.kind() + "/" + object.name() + " " + failures.get(0);
    }

    @Override
    public String toString() {
        return object + " after step " + step + ": "
                + (values.isEmpty() ? "no phase and no conditions" : String.join(", ", values));
    }
}
