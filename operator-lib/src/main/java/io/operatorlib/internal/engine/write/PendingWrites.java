package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The writes for each resource that the caches may not show yet (client-go calls them expectations). They give
 * read-your-writes consistency: a resource is not observed while its cached state is older than its own writes.
 *
 * <p><b>Flow.</b> A write becomes {@code Written} or {@code Deleted} with its reply, or {@code Unknown} if no reply
 * came. Before the next observation, an unknown write is looked up at the API server and becomes one of the other two.
 * A write is removed when the caches of its kind show it.
 *
 * <p><b>Guarantees.</b> {@link #seen} returns true only if the caches show every write for the resource. If it returns
 * false, {@link #changed} returns the resource as soon as an event about one of these writes arrives.
 *
 * <p><b>Limits.</b> One entry for each written object, until the caches show it. Writes of kinds that are not watched
 * are not waited for, because they are never observed.
 */
public final class PendingWrites {
    /**
     * Events arrive within a second. An event that has not arrived by now may never arrive, if the server was restored
     * from a backup made before the write. Then the API server is asked.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Caches caches;
    private final Map<ResourceKey, Map<ObjectRef, Expected>> pending = new HashMap<>();
    private final Map<ObjectRef, Set<ResourceKey>> awaitingEvents = new HashMap<>();

    private sealed interface Expected {
        /** Tells whether the API server has to be asked for the result of the write. */
        default boolean doubtful(long now) {
            return false;
        }

        /** The object has this version or a later one, in the caches that select it. */
        record Written(String version, long repliedAt, List<Caches.KindCache> where) implements Expected {
            @Override
            public boolean doubtful(long now) {
                return now - repliedAt > PATIENCE.toNanos();
            }
        }

        /** The object with this UID does not exist any more, or is being deleted. */
        record Deleted(String uid, long repliedAt) implements Expected {
            @Override
            public boolean doubtful(long now) {
                return now - repliedAt > PATIENCE.toNanos();
            }
        }

        /** The API server does not have this object any more. A cache that shows it, even as being deleted, is stale. */
        record Absent(String uid, long repliedAt) implements Expected {
            @Override
            public boolean doubtful(long now) {
                return now - repliedAt > PATIENCE.toNanos();
            }
        }

        /** No reply came, so it is unknown whether the write took effect. */
        record Unknown() implements Expected {
            @Override
            public boolean doubtful(long now) {
                return true;
            }
        }
    }

    public PendingWrites(Caches caches) {
        this.caches = caches;
    }

    void written(ResourceKey resource, ObjectRef target, JsonObject result, long repliedAt) {
        var where = new ArrayList<Caches.KindCache>(1);
        for (Caches.KindCache cache : caches.holding(target.kind())) {
            if (cache.covers(target.key()) && cache.selector().matches(result)) {
                where.add(cache);
            }
        }
        expect(resource, target, new Expected.Written(Json.resourceVersion(result), repliedAt, where));
    }

    void deleted(ResourceKey resource, ObjectRef target, String uid, long repliedAt) {
        expect(resource, target, new Expected.Deleted(uid, repliedAt));
    }

    void absent(ResourceKey resource, ObjectRef target, String uid, long repliedAt) {
        expect(resource, target, new Expected.Absent(uid, repliedAt));
    }

    void unknown(ResourceKey resource, ObjectRef target) {
        expect(resource, target, new Expected.Unknown());
    }

    private void expect(ResourceKey resource, ObjectRef target, Expected what) {
        for (Caches.KindCache cache : caches.holding(target.kind())) {
            if (cache.covers(target.key())) {
                synchronized (this) {
                    pending.computeIfAbsent(resource, _ -> new LinkedHashMap<>())
                            .put(target, what);
                }
                return;
            }
        }
    }

    /**
     * Asks the API server about unknown writes and about those that the caches have not shown for {@link #PATIENCE}.
     * Returns the number of requests.
     */
    public int resolve(ResourceKey resource, KubeClient client, long now) {
        int asked = 0;
        for (var entry : snapshot(resource).entrySet()) {
            if (entry.getValue().doubtful(now)) {
                ObjectRef target = entry.getKey();
                Optional<String> shown =
                        shownUid(target); // before the request: afterwards another object may have the name
                client.findIfServed(target.kind(), target.key())
                        .ifPresentOrElse(
                                object -> written(resource, target, object, now),
                                () -> shown.ifPresentOrElse(
                                        uid -> expect(resource, target, new Expected.Absent(uid, now)),
                                        () -> remove(resource, target)));
                asked++;
            }
        }
        return asked;
    }

    private Optional<String> shownUid(ObjectRef target) {
        return caches.holding(target.kind()).stream()
                .flatMap(cache -> cache.get(target.key()).stream())
                .map(StoredObject::uid)
                .findFirst();
    }

    private synchronized void remove(ResourceKey resource, ObjectRef target) {
        stopAwaiting(resource, target);
        pending.computeIfPresent(resource, (_, open) -> {
            open.remove(target);
            return open.isEmpty() ? null : open;
        });
    }

    /** Tells whether the caches show all writes for a resource. If not, the resource waits for their events. */
    public boolean seen(ResourceKey resource) {
        if (none(resource)) {
            return true;
        }
        var open = snapshot(resource);
        // registered before the check, so that an event that arrives in between is not missed
        awaitEvents(resource, open.keySet());
        var shown = open.entrySet().stream()
                .filter(entry -> seen(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        shown.forEach(open::remove);
        synchronized (this) {
            shown.forEach(target -> stopAwaiting(resource, target));
            if (!open.isEmpty()) {
                pending.put(resource, open);
                return false;
            }
            pending.remove(resource);
        }
        return true;
    }

    private synchronized void awaitEvents(ResourceKey resource, Set<ObjectRef> targets) {
        targets.forEach(target ->
                awaitingEvents.computeIfAbsent(target, _ -> new TreeSet<>()).add(resource));
    }

    private synchronized void stopAwaiting(ResourceKey resource, ObjectRef target) {
        awaitingEvents.computeIfPresent(target, (_, resources) -> {
            resources.remove(resource);
            return resources.isEmpty() ? null : resources;
        });
    }

    /** Handles an event, and returns the resources that waited for its object. */
    public Set<ResourceKey> changed(ObjectRef target) {
        synchronized (this) {
            var waiting = awaitingEvents.remove(target);
            return waiting == null ? Set.of() : waiting;
        }
    }

    /** Tells whether no write for the resource is pending. */
    public synchronized boolean none(ResourceKey resource) {
        return !pending.containsKey(resource);
    }

    /** Forgets a resource that no longer exists. */
    public synchronized void forget(ResourceKey resource) {
        snapshot(resource).keySet().forEach(target -> stopAwaiting(resource, target));
        pending.remove(resource);
    }

    private synchronized Map<ObjectRef, Expected> snapshot(ResourceKey resource) {
        return new LinkedHashMap<>(pending.getOrDefault(resource, Map.of()));
    }

    private boolean seen(ObjectRef target, Expected expected) {
        return switch (expected) {
            case Expected.Written(var version, var repliedAt, var where) ->
                where.stream().allMatch(cache -> cache.reflects(target.key(), version, repliedAt));
            case Expected.Absent(var uid, var _) ->
                caches.holding(target.kind()).stream()
                        .flatMap(cache -> cache.get(target.key()).stream())
                        .noneMatch(object -> object.uid().equals(uid));
            case Expected.Deleted deleted ->
                caches.holding(target.kind()).stream().allMatch(cache -> gone(cache, target, deleted));
            case Expected.Unknown _ -> false;
        };
    }

    private static boolean gone(Caches.KindCache cache, ObjectRef target, Expected.Deleted deleted) {
        return cache.reflects(target.key(), "", deleted.repliedAt())
                || cache.get(target.key())
                        .map(object -> gone(object, deleted.uid()))
                        .orElse(true);
    }

    // an empty UID stands for any object of that name
    private static boolean gone(StoredObject object, String uid) {
        return (!uid.isEmpty() && !object.uid().equals(uid)) || object.deleting();
    }
}
