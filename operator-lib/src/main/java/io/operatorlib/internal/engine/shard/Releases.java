package io.operatorlib.internal.engine.shard;

import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Releases the resources that a shard holds and no longer selects. They are still in its cache, which selects by the claim.
 *
 * <p><b>Guarantees.</b> A resource is released only in a version at which each controller of its kind has stopped, with no
 * reconcile running and no write pending. The reconciler is not called for it, so nothing is cleaned up. One that
 * {@link Claims} has taken back for its cleanup stays.
 */
public final class Releases {
    private static final Logger LOG = Loggers.get(Releases.class);

    private final ShardSettings shard;
    private final KubeClient client;
    private final Caches caches;
    private final String fieldManager;
    private final List<KindRef> controllers;

    /** The version of a resource at which each controller has stopped. */
    private final Map<ObjectRef, Map<String, String>> stopped = new HashMap<>();

    /** @param controllers the kind of each controller */
    public Releases(
            ShardSettings shard, KubeClient client, Caches caches, String fieldManager, List<KindRef> controllers) {
        this.shard = shard;
        this.client = client;
        this.caches = caches;
        this.fieldManager = fieldManager;
        this.controllers = controllers;
    }

    /**
     * Called before each observation, when the caches show the controller's writes.
     *
     * @param controller a name that no other controller has
     * @return how the attempt ends if the resource has left the selection; empty if the attempt goes on
     */
    public Optional<End> releaseIfLeft(KindRef kind, String controller, ReconcileAttempt attempt) {
        var resource = new ObjectRef(kind, attempt.key());
        Optional<String> version = caches.of(kind)
                .get(attempt.key())
                .filter(stored -> !shard.selector().matches(stored.json()) && !shard.isLeftOver(stored))
                .map(StoredObject::resourceVersion);
        if (version.isEmpty()) {
            resume(resource, controller);
            return Optional.empty();
        }
        return Optional.of(
                isLastToStop(resource, controller, version.get())
                        ? release(resource, version.get(), attempt)
                        : new End.Gone());
    }

    private synchronized void resume(ObjectRef resource, String controller) {
        stopped.computeIfPresent(resource, (_, versions) -> {
            versions.remove(controller);
            return versions.isEmpty() ? null : versions;
        });
    }

    private synchronized boolean isLastToStop(ObjectRef resource, String controller, String version) {
        var versions = stopped.computeIfAbsent(resource, _ -> new HashMap<>());
        versions.put(controller, version);
        return Collections.frequency(versions.values(), version) == Collections.frequency(controllers, resource.kind());
    }

    private End release(ObjectRef resource, String version, ReconcileAttempt attempt) {
        attempt.begin(StepName.of("Release from the shard"));
        try {
            client.mergePatch(
                    resource.kind(), resource.key(), shard.format().patch(version, "", shard.name()), fieldManager);
            LOG.info("a resource has left the shard shard={} object={}", shard.name(), resource);
            return new End.Gone();
        } catch (ApiException e) {
            // after a conflict, the event about the newer version starts the next attempt
            return e.conflict() || e.notFound() ? new End.Gone() : new End.Failed(Failure.of(attempt.step(), e));
        } catch (KubeApi.NoReplyException e) {
            return new End.Failed(Failure.of(attempt.step(), e));
        } catch (LeadershipLostException e) {
            return new End.Stale(String.valueOf(e.getMessage()));
        }
    }
}
