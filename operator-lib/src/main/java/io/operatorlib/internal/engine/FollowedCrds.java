package io.operatorlib.internal.engine;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdFollower;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.guard.SpecGuard;
import io.operatorlib.internal.engine.versions.InstalledCrds;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.SchemaRevision;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The state of the operator's CRDs while it runs.
 *
 * <p><b>Guarantees.</b> While a CRD lacks fields that objects may have, no object of its kind is reconciled: the API server
 * removes such fields from every object that is written, and from what it sends. Afterwards all objects are listed again.
 *
 * <p><b>Limits.</b> The operator learns of a change by a watch. kube-apiserver 1.34 applies a changed schema some 15 ms after
 * it has sent that event. If the event takes longer, a status that is written in between removes the fields of that object.
 */
final class FollowedCrds {
    /** How long an object of an incomplete CRD waits before its next turn. */
    static final Duration HOLD = Duration.ofSeconds(2);

    /** For lists of many objects. After it, the caches catch up while objects are reconciled again. */
    private static final Duration LISTED = Duration.ofMinutes(1);

    private final Scheduler scheduler;
    private final Caches caches;
    private final Map<KindRef, State> states = new ConcurrentHashMap<>();
    private final Map<KindRef, SpecGuard> guards = new ConcurrentHashMap<>();
    private final Map<KindRef, Conversion<?, ?>> conversionsByHub = new ConcurrentHashMap<>();
    private final List<Scheduler.Task> tasks = new ArrayList<>();
    private boolean stopped;

    /**
     * The state of a CRD.
     *
     * @param complete whether objects may be written
     * @param problem for people; empty while it is solved without their help
     */
    private record State(boolean complete, String problem) {}

    FollowedCrds(Scheduler scheduler, Caches caches) {
        this.scheduler = scheduler;
        this.caches = caches;
    }

    /** Creates the guards of the CRDs that have a revision, and takes note of the conversions. */
    void addGuards(KubeApi api, List<Crd> crds, List<Conversion<?, ?>> conversions) {
        conversions.forEach(each -> conversionsByHub.put(KindRef.of(each.hub()), each));
        for (Crd crd : crds) {
            JsonObject own = Json.parse(crd.json());
            if (SchemaRevision.of(own) != SchemaRevision.NONE) {
                Conversion<?, ?> conversion = conversions.stream()
                        .filter(each -> listVersions(crd).contains(KindRef.of(each.hub())))
                        .findFirst()
                        .orElse(null);
                for (KindRef kind : listVersions(crd)) {
                    guards.put(kind, new SpecGuard(new KubeClient(api), own, kind.version(), conversion));
                }
            }
        }
    }

    private static List<KindRef> listVersions(Crd crd) {
        return crd.versions().stream()
                .map(version -> KindRef.of(version.kind()))
                .toList();
    }

    /** Starts to follow the registered CRDs, each in a thread of its own. */
    synchronized void start(KubeApi api, CrdRegistration registration, InstalledCrds installed) {
        if (stopped) {
            return;
        }
        addGuards(api, registration.crds(), registration.scope().conversions());
        for (Crd crd : registration.crds()) {
            var follower = new CrdFollower(
                    api,
                    scheduler,
                    registration.fieldManager(),
                    registration.policy(),
                    listener(
                            json -> installed.update(crd, json, registration.scope()),
                            KindRef.of(crd.kind()),
                            listVersions(crd)));
            tasks.add(scheduler.fork("crd-" + crd.kind().plural(), () -> {
                try {
                    follower.follow(
                            registration.preparation().prepared(crd),
                            () -> registration.preparation().prepared(crd));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
        }
    }

    private CrdFollower.Listener listener(Consumer<String> reader, KindRef kind, List<KindRef> versions) {
        return new CrdFollower.Listener() {
            @Override
            public void read(String installed) {
                reader.accept(installed);
                if (guards.containsKey(kind)) {
                    JsonObject crd = Json.parse(installed);
                    versions.forEach(version -> guard(version).orElseThrow().observe(crd));
                }
            }

            @Override
            public void incomplete(String problem) {
                states.put(kind, new State(false, problem));
            }

            @Override
            public void missing(String problem) {
                states.put(kind, new State(true, problem));
            }

            @Override
            public void complete() throws InterruptedException {
                for (KindRef version : versions) {
                    if (relist(version)) {
                        guard(version).ifPresent(guard -> guard.recordLosses(key -> findCached(version, key)));
                    }
                }
                states.remove(kind);
            }
        };
    }

    /** After a change of the CRD the API server sends the same version of an object with other fields. */
    private boolean relist(KindRef kind) throws InterruptedException {
        boolean listed = true;
        for (Caches.KindCache cache : caches.holding(kind)) {
            for (Informer informer : cache.informers()) {
                listed &= informer.awaitRelisted(informer.relist(), LISTED);
            }
        }
        return listed;
    }

    private Optional<JsonObject> findCached(KindRef kind, ResourceKey key) {
        return caches.of(kind).get(key).map(StoredObject::json);
    }

    synchronized void stop() {
        stopped = true;
        tasks.forEach(Scheduler.Task::interrupt);
    }

    /** The threads, which end after {@link #stop}. */
    synchronized List<Scheduler.Task> tasks() {
        return List.copyOf(tasks);
    }

    /** Tells whether an object of this kind can be written without loss. */
    boolean complete(KindRef kind) {
        return Optional.ofNullable(states.get(kind)).map(State::complete).orElse(true);
    }

    /** The guard of the specs of a kind; empty unless the operator has its CRD, with a revision. */
    Optional<SpecGuard> guard(KindRef kind) {
        return Optional.ofNullable(guards.get(kind));
    }

    /** The operator's conversion that has this hub. */
    Optional<Conversion<?, ?>> conversion(KindRef hub) {
        return Optional.ofNullable(conversionsByHub.get(hub));
    }

    /** What people have to solve. */
    List<String> problems() {
        return states.values().stream()
                .map(State::problem)
                .filter(problem -> !problem.isEmpty())
                .toList();
    }
}
