package io.operatorlib.testing.internal.upgrade;

import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.kind;
import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.title;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds signs that a release does not work although its reconciles succeed. A test cannot expect these. */
final class FailedOutcomes {
    private FailedOutcomes() {}

    /** Workloads whose pods are no longer ready, and new Jobs that have failed. */
    static List<String> findFailedPods(List<JsonObject> before, List<JsonObject> after) {
        var old = new HashMap<String, JsonObject>();
        before.forEach(object -> old.put(StoredState.id(object), object));
        var problems = new ArrayList<String>();
        for (JsonObject now : after) {
            JsonObject former = old.getOrDefault(StoredState.id(now), new JsonObject());
            if (kind(now).equals("Job")) {
                if (SimCluster.holds(now, "Failed")
                        && !SimCluster.holds(former, "Failed")
                        && !UpgradeComparison.isOwnedBy(now, "CronJob")) {
                    problems.add(title(now) + " has failed after the upgrade");
                }
            } else if (UpgradeComparison.isWorkload(now)
                    && Json.number(0, former, "status", "readyReplicas") > 0
                    && !hasUnreadyPods(former)
                    && hasUnreadyPods(now)) {
                problems.add(title(now) + " was ready, and has pods that do not become ready after the upgrade");
            }
        }
        return problems;
    }

    private static boolean hasUnreadyPods(JsonObject workload) {
        return Json.number(0, workload, "status", "readyReplicas") < Json.number(0, workload, "status", "replicas");
    }

    /**
     * A release that disrupts nothing because it does nothing: it leaves recorded children alone, and creates none by itself.
     *
     * @param fresh the objects that today's release makes of the scenario in an empty cluster
     */
    static Optional<String> findIdleRelease(
            ReleaseRecord record, List<JsonObject> fresh, List<JsonObject> after, Predicate<JsonObject> byOperator) {
        if (fresh.stream().anyMatch(object -> !StoredState.isCrd(object) && byOperator.test(object))) {
            return Optional.empty();
        }
        Set<String> given = fresh.stream().map(StoredState::id).collect(Collectors.toSet());
        Set<String> resources = record.objects().stream()
                .filter(object -> given.contains(StoredState.id(object))
                        && record.reconciled().contains(UpgradeRun.nameResource(object)))
                .map(Json::uid)
                .collect(Collectors.toSet());
        return after.stream()
                .filter(object -> !given.contains(StoredState.id(object))
                        && UpgradeComparison.owners(object).stream().anyMatch(resources::contains))
                .findFirst()
                .map(child ->
                        "the operator achieves nothing: in an empty cluster it creates no object for this scenario, but the recorded release created "
                                + title(child));
    }
}
