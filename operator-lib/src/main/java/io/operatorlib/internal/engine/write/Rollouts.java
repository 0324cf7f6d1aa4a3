package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.WatchSelector;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds a child that has not reached its desired state yet, so that a new generation of its owner is not reported as ready.
 *
 * <p>A reconciler judges its children as they were before its own steps. So a workload or a custom resource that the plan has
 * just written counts as rolling out, until the next observation. After that only the child's own status counts: where no
 * controller reports a rollout, as in many tests, the reconciler alone decides.
 */
final class Rollouts {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    private final Caches caches;
    private final List<WatchSelector> owned;

    Rollouts(Controller<?, ?> controller, Caches caches) {
        this.caches = caches;
        this.owned = controller.owned().stream().map(WatchSelector::of).toList();
    }

    /** The kind and name of such a child. Its next change causes a reconcile of the resource. */
    Optional<String> unfinished(ReconcileAttempt attempt, String owner) {
        for (WatchSelector selector : owned) {
            KindRef kind = selector.kind();
            boolean workload = kind.group().equals("apps") && WORKLOADS.contains(kind.kind());
            if (!workload && BuiltInKinds.known(kind).isPresent()) {
                continue;
            }
            Stream<JsonObject> written = attempt.written().stream()
                    .filter(target -> target.kind().equals(kind))
                    .flatMap(target -> attempt.result(target).stream())
                    .filter(child -> Owners.include(child, owner) && selector.matches(child) && behind(child));
            Stream<JsonObject> rolling = !workload
                    ? Stream.empty()
                    : caches.of(selector).ownedBy(attempt.key(), owner).stream()
                            .flatMap(child -> caches.of(selector).withContent(child).stream())
                            .filter(child ->
                                    !child.broken() && !child.deleting() && selector.seenAs() == JsonObject.class)
                            .map(StoredObject::json)
                            .filter(child -> rolling(kind.kind(), child));
            Optional<JsonObject> first = Stream.concat(written, rolling).findFirst();
            if (first.isPresent()) {
                return Optional.of(kind.kind() + " " + Json.key(first.get()).name());
            }
        }
        return Optional.empty();
    }

    private static boolean behind(JsonObject child) {
        return StatusDocument.observedGeneration(child) < Json.number(0, child, "metadata", "generation");
    }

    /** Tells whether the controller of a workload reports that pods of an earlier template are left. */
    private static boolean rolling(String kind, JsonObject workload) {
        if (StatusDocument.observedGeneration(workload) == 0
                || Json.number(0, workload, "metadata", "generation") == 1) {
            return false;
        }
        if (behind(workload)) {
            return true;
        }
        JsonObject status = Json.object(workload, "status");
        JsonObject strategy = Json.object(workload, "spec", "updateStrategy");
        // with a partition, OnDelete or a pause, the user decides how far a rollout goes
        if (Json.text(strategy, "type").equals("OnDelete")
                || Json.number(0, strategy, "rollingUpdate", "partition") > 0
                || Json.flag(workload, "spec", "paused")) {
            return false;
        }
        return switch (kind) {
            case "Deployment" ->
                Json.objects(status, "conditions").stream()
                        .anyMatch(condition -> Json.text(condition, "type").equals("Progressing")
                                && !Json.text(condition, "reason").equals("NewReplicaSetAvailable"));
            case "StatefulSet" ->
                !Json.text(status, "currentRevision").isEmpty()
                        && !Json.text(status, "currentRevision").equals(Json.text(status, "updateRevision"));
            default ->
                Json.number(0, status, "updatedNumberScheduled") < Json.number(0, status, "currentNumberScheduled");
        };
    }
}
