package io.operatorlib.internal.engine.events;

import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes the Events that plans emit.
 *
 * <p><b>Flow.</b> The first plan with an Event creates it. While the following plans have the same Event, nothing is
 * written. If an Event comes back after a plan without it, it becomes a series, whose count and time are written.
 * Events go to the core API, or to {@code events.k8s.io} in a namespace where only that is allowed.
 *
 * <p><b>Guarantees.</b> The name of an Event is derived from its resource and content, so repeating it creates no
 * second one, not even after a crash. An Event that cannot be written never fails a reconcile, and is tried again with
 * the next plan.
 *
 * <p><b>Limits.</b> A series is written at most once in {@link #SERIES}, with the count so far; each process starts a
 * new count. The {@link #REMEMBERED} Events used last are remembered as written.
 */
public final class EventRecorder {
    /** The number of Events remembered as written. An Event beyond it costs one request, which finds that it exists. */
    static final int REMEMBERED = 10_000;

    /** An Event that comes and goes every second needs no more than one write in a few minutes. */
    static final Duration SERIES = Duration.ofMinutes(5);

    private static final Logger LOG = Loggers.get(EventRecorder.class);

    /** After this time a permission that was granted meanwhile is used. Each try is a refused request in the audit log. */
    private static final Duration CORE_RETRY = Duration.ofHours(1);

    private final KubeClient client;
    private final String reporter;
    private final Map<ResourceKey, Count> counts = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ResourceKey, Count> eldest) {
            return size() > REMEMBERED;
        }
    };
    private final Map<ObjectRef, Set<ResourceKey>> lastEvents =
            new HashMap<>(); // the Events of the last plan, by resource

    /** By namespace: when the core API is tried again. */
    private final Map<String, Instant> coreRefusedUntil = new ConcurrentHashMap<>();

    /** How often an Event was emitted, and when its count was last written. */
    private record Count(int count, Instant written) {}

    public EventRecorder(KubeClient client, String component) {
        this.client = client;
        this.reporter = EventDocument.reporter(component);
    }

    /** Writes the Events of a plan, where they have to be written. */
    public void record(Kind<?, ?> kind, Meta about, List<Plan.Note> notes, SeenSecrets secrets, Instant now) {
        var resource = new ObjectRef(KindRef.of(kind), about.key());
        Set<ResourceKey> before = eventsOfLastPlan(resource);
        var after = new LinkedHashSet<ResourceKey>();
        for (Plan.Note planned : notes) {
            var note = new Plan.Note(planned.warning(), planned.reason(), secrets.conceal(planned.message()));
            var event = new ResourceKey(
                    about.namespace().isEmpty() ? "default" : about.namespace(), EventDocument.name(about, note));
            if (before.contains(event) || write(event, kind, about, note, now)) {
                after.add(event);
            }
        }
        synchronized (this) {
            if (after.isEmpty()) {
                lastEvents.remove(resource);
            } else {
                lastEvents.put(resource, after);
            }
        }
    }

    /** Forgets a resource that no longer exists. */
    public synchronized void forget(KindRef kind, ResourceKey key) {
        lastEvents.remove(new ObjectRef(kind, key));
    }

    private synchronized Set<ResourceKey> eventsOfLastPlan(ObjectRef resource) {
        return lastEvents.getOrDefault(resource, Set.of());
    }

    private boolean write(ResourceKey event, Kind<?, ?> kind, Meta about, Plan.Note note, Instant now) {
        @Nullable Count last;
        synchronized (this) {
            last = counts.get(event);
        }
        try {
            Count next;
            if (last == null) {
                send(event.namespace(), now, api -> create(api, event, kind, about, note, now));
                next = new Count(1, now);
            } else if (now.isBefore(last.written().plus(SERIES))) {
                next = new Count(last.count() + 1, last.written());
            } else {
                next = new Count(last.count() + 1, now);
                send(event.namespace(), now, api -> repeat(api, event, next, kind, about, note));
            }
            synchronized (this) {
                counts.put(event, next);
            }
            return true;
        } catch (ApiException | KubeApi.NoReplyException | LeadershipLostException e) {
            LOG.warn(
                    "an event could not be written object={} reason={} problem=\"{}\"",
                    about.key(),
                    note.reason(),
                    e.getMessage());
            return false;
        }
    }

    private void send(String namespace, Instant now, Consumer<KindRef> request) {
        coreRefusedUntil.values().removeIf(now::isAfter);
        if (coreRefusedUntil.containsKey(namespace)) {
            request.accept(EventDocument.NEWER);
            return;
        }
        try {
            request.accept(EventDocument.CORE);
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            request.accept(EventDocument.NEWER); // throws if the cause is not the role, but a terminating namespace
            coreRefusedUntil.put(namespace, now.plus(CORE_RETRY));
        }
    }

    private void create(KindRef api, ResourceKey event, Kind<?, ?> kind, Meta about, Plan.Note note, Instant now) {
        try {
            client.create(
                    api, event.namespace(), EventDocument.of(api, event, kind, about, note, reporter, now), reporter);
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }

    private void repeat(KindRef api, ResourceKey event, Count next, Kind<?, ?> kind, Meta about, Plan.Note note) {
        try {
            client.mergePatch(api, event, EventDocument.repetition(api, next.count(), next.written()), reporter);
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
            create(api, event, kind, about, note, next.written()); // the server deletes Events after about an hour
        }
    }
}
