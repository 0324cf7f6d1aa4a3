package io.operatorlib.internal.engine.status;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.pods.WorkloadSummary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a child that has not reached its desired state yet, so that a new generation of its owner is not reported as ready.
 *
 * <p>A reconciler judges its children as they were before its own steps. So a workload or a custom resource that the plan has
 * just written counts as rolling out, until the next observation. After that only the child's own status counts: where no
 * controller reports a rollout, as in many tests, the reconciler alone decides.
 */
final class Rollouts {

    private final Caches caches;
    private final List<WatchSelector> owned;

    Rollouts(Declarations<?, ?> controller, Caches caches) {
        this.caches = caches;
        this.owned = controller.owned().stream().map(WatchSelector::of).toList();
    }

    /** The kind and name of such a child. Its next change causes a reconcile of the resource. */
    Optional<String> unfinished(ReconcileAttempt attempt, String owner) {
        for (WatchSelector selector : owned) {
            KindRef kind = selector.kind();
            boolean workload = WorkloadSummary.existsFor(kind);
            if (!workload && BuiltInKinds.known(kind).isPresent()) {
                continue;
            }
            Stream<ResourceKey> written = attempt.written().stream()
                    .filter(target -> target.kind().equals(kind))
                    .flatMap(target -> attempt.result(target).stream())
                    .filter(child ->
                            Owners.include(child, owner) && selector.matches(child) && WorkloadProgress.behind(child))
                    .map(Json::key);
            Stream<ResourceKey> rolling = !workload
                    ? Stream.empty()
                    : caches.of(selector).ownedBy(attempt.key(), owner).stream()
                            .flatMap(child -> caches.of(selector).withContent(child).stream())
                            .filter(child -> !child.deleting()
                                    && WorkloadSummary.of(child).rolling())
                            .map(StoredObject::key);
            Optional<ResourceKey> first = Stream.concat(written, rolling).findFirst();
            if (first.isPresent()) {
                return Optional.of(kind.kind() + " " + first.get().name());
            }
        }
        return Optional.empty();
    }
}
