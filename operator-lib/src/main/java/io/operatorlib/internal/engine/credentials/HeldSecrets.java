package io.operatorlib.internal.engine.credentials;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.NeededSecret;
import io.operatorlib.internal.declarations.SecretNeed;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.queue.DelayQueue;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Keeps a finalizer on each Secret that a cleanup needs.
 *
 * <p><b>Flow.</b> A reconcile {@linkplain #hold holds} its Secrets before its plan. A thread of its own releases them, because a resource
 * that is removed by force gets no last reconcile. It looks at a Secret when a reader has changed or gone, when the Secret is being
 * deleted, and at the start.
 *
 * <p><b>Guarantees.</b> A Secret is released only if the API server lists no reader, because the cache lacks those of other shards. A
 * resource that cannot be decoded counts as a reader.
 */
public final class HeldSecrets<S, T> {
    private static final KindRef SECRETS = BuiltInKinds.of(V1Secret.class);
    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    /** A release is not urgent, and a namespace may stay forbidden for long. */
    private static final Duration RETRY = Duration.ofSeconds(15);

    private static final Logger LOG = Loggers.get(HeldSecrets.class);

    private final Kind<S, T> kind;
    private final KindRef primary;
    private final List<SecretNeed<S, T>> needs;
    private final Caches caches;
    private final Codec codec;
    private final Writer writer;
    private final Scheduler scheduler;
    private final Scheduler.Gate gate;
    /** The Secrets to look at. An empty name stands for all of its namespace. */
    private final DelayQueue<ResourceKey> due = new DelayQueue<>();

    private volatile boolean running;

    public HeldSecrets(Declarations<S, T> controller, Caches caches, Codec codec, Writer writer, Scheduler scheduler) {
        this.kind = controller.kind();
        this.primary = KindRef.of(kind);
        this.needs = controller.secretNeeds();
        this.caches = caches;
        this.codec = codec;
        this.writer = writer;
        this.scheduler = scheduler;
        this.gate = scheduler.gate();
    }

    /** Gives the Secrets of a resource their finalizers. */
    public void hold(ReconcileAttempt attempt, Observed<S, T> seen) {
        if (needs.isEmpty()) {
            return;
        }
        for (NeededSecret secret : seen.watched(NeededSecret.class)) {
            var finalizers = new LinkedHashSet<>(secret.finalizers());
            if (!secret.deleting() && finalizers.addAll(findFinalizers(seen.resource(), secret.name()))) {
                attempt.begin(new StepName(StepName.Type.PATCH, "Secret", secret.name()));
                store(
                        attempt,
                        new ObjectRef(SECRETS, new ResourceKey(seen.meta().namespace(), secret.name())),
                        toPatch(secret.version(), finalizers));
            }
        }
    }

    private void store(ReconcileAttempt attempt, ObjectRef secret, JsonObject patch) {
        try {
            writer.mergePatch(attempt, secret, patch);
        } catch (ApiException e) {
            throw e.conflict() || e.notFound() ? new StaleObservationException(e.status()) : e;
        } finally {
            schedule(secret.key(), Duration.ZERO); // the resource may have gone meanwhile
        }
    }

    private List<String> findFinalizers(Resource<S, T> resource, String secret) {
        return needs.stream()
                .filter(need -> need.findHeld(resource).contains(secret))
                .map(need -> need.finalizer(primary))
                .toList();
    }

    private static JsonObject toPatch(String version, Set<String> finalizers) {
        var meta = new JsonObject();
        meta.addProperty("resourceVersion", version);
        meta.add("finalizers", Json.array(finalizers));
        return Json.with(new JsonObject(), "metadata", meta);
    }

    /** Called once, after the controller's own watches were declared. */
    public void follow() {
        if (needs.isEmpty()) {
            return;
        }
        caches.follow(primary, this::readerChanged);
        caches.index(WatchSelector.of(NeededSecret.SELECTION), change -> {
            StoredObject secret = change.after();
            if (secret != null && secret.deleting()) {
                schedule(secret.key(), Duration.ZERO);
            }
        });
    }

    private void readerChanged(Change change) {
        StoredObject before = change.before();
        StoredObject after = change.after();
        if (before == null || change.isOfStatus() || !running) {
            return;
        }
        String namespace = change.key().namespace();
        try {
            for (SecretNeed<S, T> need : needs) {
                var dropped = new TreeSet<>(need.findHeld(codec.resource(kind, before.json())));
                dropped.removeAll(after == null ? Set.of() : need.findHeld(codec.resource(kind, after.json())));
                dropped.forEach(name -> schedule(new ResourceKey(namespace, name), Duration.ZERO));
            }
        } catch (RuntimeException _) {
            schedule(new ResourceKey(namespace, ""), Duration.ZERO);
        }
    }

    private void schedule(ResourceKey secret, Duration delay) {
        if (running) {
            long at = scheduler.nanoTime() + delay.toNanos();
            synchronized (due) {
                due.putIfEarlier(secret, at);
            }
            gate.open();
        }
    }

    /** @param namespaces those that the operator watches; none means all */
    public Optional<Scheduler.Task> start(Scheduler threads, String name, List<String> namespaces) {
        if (needs.isEmpty()) {
            return Optional.empty();
        }
        running = true;
        (namespaces.isEmpty() ? List.of("") : namespaces)
                .forEach(namespace -> schedule(new ResourceKey(namespace, ""), Duration.ZERO));
        return Optional.of(threads.fork(name, this::run));
    }

    public void stop() {
        running = false;
        gate.open();
    }

    private void run() {
        try {
            for (long ticket = gate.ticket(); running; ticket = gate.ticket()) {
                long now = scheduler.nanoTime();
                Optional<ResourceKey> next;
                long idle;
                synchronized (due) {
                    next = due.poll(now);
                    idle = due.left(now).orElse(IDLE_WAIT.toNanos());
                }
                if (next.isPresent()) {
                    check(next.get());
                } else {
                    gate.await(ticket, Duration.ofNanos(idle));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void check(ResourceKey key) {
        try {
            if (!key.name().isEmpty()) {
                release(key);
                return;
            }
            writer.client().list(ListQuery.all(SECRETS).in(key.namespace()).onlyMetadata(), secret -> {
                if (!Collections.disjoint(codec.meta(secret).finalizers(), ownFinalizers())) {
                    schedule(Json.key(secret), Duration.ZERO);
                }
            });
        } catch (RuntimeException e) {
            if (key.name().isEmpty() && e instanceof ApiException refusal && refusal.code() == 403) {
                return; // once the namespace can be watched, the deletion of a Secret leads to its check
            }
            LOG.warn("a Secret could not be released yet object={} problem=\"{}\"", key, e.getMessage());
            schedule(key, RETRY);
        }
    }

    private void release(ResourceKey key) {
        Set<String> unneeded = ownFinalizers();
        caches.of(primary).in(key.namespace()).stream()
                .takeWhile(_ -> !unneeded.isEmpty())
                .forEach(reader -> removeNeeded(unneeded, reader.json(), key));
        if (unneeded.isEmpty()
                || caches.of(WatchSelector.of(NeededSecret.SELECTION)).get(key).isEmpty()) {
            return;
        }
        Optional<Meta> secret = writer.client().find(SECRETS, key).map(codec::meta);
        if (secret.isEmpty() || Collections.disjoint(secret.get().finalizers(), unneeded)) {
            return;
        }
        try {
            writer.client()
                    .list(ListQuery.all(primary).in(key.namespace()), reader -> removeNeeded(unneeded, reader, key));
        } catch (ApiException e) {
            if (!e.kindNotServed() || !writer.client().absent(primary)) { // without their CRD, no readers are left
                throw e;
            }
        }
        var finalizers = new LinkedHashSet<>(secret.get().finalizers());
        if (finalizers.removeAll(unneeded)) {
            writer.client()
                    .mergePatch(
                            SECRETS,
                            key,
                            toPatch(secret.get().resourceVersion(), finalizers),
                            writer.managers().operator());
        } else if (secret.get().deleting()) {
            schedule(key, RETRY); // no event tells of the end of a reader that is not cached
        }
    }

    private void removeNeeded(Set<String> finalizers, JsonObject reader, ResourceKey secret) {
        try {
            findFinalizers(codec.resource(kind, reader), secret.name()).forEach(finalizers::remove);
        } catch (RuntimeException _) {
            finalizers.clear();
        }
    }

    private Set<String> ownFinalizers() {
        return needs.stream().map(need -> need.finalizer(primary)).collect(Collectors.toCollection(HashSet::new));
    }
}
