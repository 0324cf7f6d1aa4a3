package io.operatorlib.internal.engine;

import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.Kind;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.caches.CacheReadiness;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.engine.crds.ResourceHolds;
import io.operatorlib.internal.engine.events.EventRecorder;
import io.operatorlib.internal.engine.monitor.MeteredKubeApi;
import io.operatorlib.internal.engine.monitor.ThreadDeaths;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.places.LargeCalls;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.polls.ExternalStatePoller;
import io.operatorlib.internal.engine.shard.Claims;
import io.operatorlib.internal.engine.shard.CleanupMarks;
import io.operatorlib.internal.engine.shard.ForeignClaims;
import io.operatorlib.internal.engine.shard.Releases;
import io.operatorlib.internal.engine.systems.CallPacer;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindDiscovery;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.leader.FencedKubeApi;
import io.operatorlib.internal.leader.Precedence;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What all controllers of an operator share. */
final class EngineContext {
    private final IdentityHashMap<Declarations<?, ?>, String> appliers = new IdentityHashMap<>();
    private final Map<String, CallPacer> pacers = new HashMap<>();
    final Scheduler scheduler;

    /** For the threads without which the operator cannot work. */
    final ThreadDeaths threads;

    /** For the applies that a plan sends together. */
    final ExtraMemory extraMemory = new ExtraMemory();

    final LargeCalls largeReconciles = new LargeCalls(Runtime.getRuntime().maxMemory());
    final LargeCalls largePolls = new LargeCalls(Runtime.getRuntime().maxMemory());

    final MeterRegistry meters;
    final Tracing tracing;

    /** Empty only if no owner key needs it. */
    final String clusterName;

    /** Sends writes whether or not this process leads: only for the registration of CRDs. */
    final KubeApi unfenced;

    final FencedKubeApi fenced;
    final KubeClient client;
    final Codec codec = Codec.SHARED.copy();
    final Caches caches;
    final SelectedNamespaces namespaces;
    final CacheReadiness readiness;
    final EngineSettings settings;
    final List<Declarations<?, ?>> controllers;
    final FieldManagers managers;
    final EventRecorder events;
    final CrdRegistration ownCrds;
    final ResourceHolds holds;
    final InstalledCrds installed;

    /** Both are empty unless the operator is a shard. */
    final Optional<Claims> claims;

    final Optional<Releases> releases;

    /** Empty if the operator is a shard. */
    final Optional<ForeignClaims> foreignClaims;

    final Optional<Precedence> precedence;
    final CleanupMarks marks;

    EngineContext(
            String operator,
            EngineSettings settings,
            List<Declarations<?, ?>> controllers,
            CrdRegistration ownCrds,
            OperatorEnvironment environment) {
        this.scheduler = environment.scheduler();
        this.threads = new ThreadDeaths(scheduler);
        this.meters = environment.meterRegistry();
        this.tracing = environment.tracing();
        this.clusterName = environment.clusterName().orElse("");
        this.unfenced = new MeteredKubeApi(environment.kubeApi(), meters);
        this.fenced = new FencedKubeApi(unfenced, scheduler);
        this.ownCrds = ownCrds;
        this.installed = new InstalledCrds(unfenced, scheduler, ownCrds.crds());
        this.holds = new ResourceHolds(unfenced, ownCrds, installed);
        var primary = controllers.stream()
                .map(controller -> KindRef.of(controller.kind()))
                .toList();
        this.client = new KubeClient(fenced, new KindDiscovery(fenced, primary), holds::isWritable);
        this.caches = new Caches(client, threads, settings.namespaces(), meters);
        this.namespaces = new SelectedNamespaces(caches, settings.namespaceLabels());
        this.readiness = new CacheReadiness(caches, settings.namespaces());
        this.settings = settings;
        this.controllers = List.copyOf(controllers);
        this.events = new EventRecorder(client, operator);
        var adoptions = controllers.stream()
                .map(controller -> settings.of(controller.kind()).adoption())
                .toList();
        adoptions.forEach(adoption -> caches.keepEntriesOf(adoption.managers()));
        this.managers = new FieldManagers(operator, controllers, adoptions);

        var shard = Optional.ofNullable(settings.shard());
        this.claims = shard.map(
                own -> new Claims(own, client, threads, namespaces, readiness, operator, holds::findObstacle));
        this.releases = shard.map(own -> new Releases(own, client, caches, operator, primary));
        this.foreignClaims = shard.isPresent()
                ? Optional.empty()
                : Optional.of(new ForeignClaims(
                        operator, settings.election(), client, threads, namespaces, readiness, holds::findObstacle));
        this.precedence = settings.precedence(unfenced, scheduler);
        this.marks = new CleanupMarks(operator, settings.namespaceLabels(), controllers, caches, client);
        for (KindRef kind : new LinkedHashSet<>(primary)) {
            shard.ifPresent(own -> caches.restrict(kind, own.heldLabels()));
            claims.ifPresent(each -> each.follow(kind, settings.namespaces()));
        }
        for (int i = 0; i < controllers.size(); i++) {
            appliers.put(controllers.get(i), managers.of(i));
        }
    }

    PlaceRules placesOfWorkers(Declarations<?, ?> controller) {
        return choosePlaces(controller.workerLimit(), Declarations.WORKERS);
    }

    PlaceRules placesOfPolls(Declarations<?, ?> controller) {
        return choosePlaces(controller.pollLimit(), ExternalStatePoller.PLACES);
    }

    /** A limit that the author has stated allows no extra thread. */
    private PlaceRules choosePlaces(Optional<Integer> stated, int usual) {

        return new PlaceRules(stated.orElse(usual), stated.isPresent() ? Optional.empty() : Optional.of(extraMemory));
    }

    /** The resources of a kind that its controllers may see. */
    SelectedNamespaces visible(KindRef kind) {
        return namespaces.except(key -> isHidden(kind, key), key -> marks.awaitsCleanup(kind, key));
    }

    private boolean isHidden(KindRef kind, ResourceKey key) {
        return claims.filter(each -> each.isArriving(kind, key)).isPresent()
                || foreignClaims.filter(each -> each.hides(kind, key)).isPresent();
    }

    /** Called before the controller of a kind follows it, so that a claim is known before its event starts a reconcile. */
    void followClaims(KindRef kind) {
        claims.ifPresent(each -> caches.follow(kind, change -> each.heldChanged(kind, change)));
        foreignClaims.ifPresent(each -> caches.follow(kind, change -> each.changed(kind, change)));
    }

    /** Tells a reconcile that begins now whether its resource has passed to another installation since. */
    BooleanSupplier takenAway(KindRef kind, ResourceKey key) {
        if (isHidden(kind, key)) {
            return () -> false;
        }
        // a deleted resource also leaves a shard's cache, when its last finalizer is removed
        boolean held = claims.isPresent()
                && caches.of(kind).get(key).filter(stored -> !stored.deleting()).isPresent();
        return () -> isHidden(kind, key) || (held && caches.of(kind).get(key).isEmpty());
    }

    /** All informers: those of the caches, and those of a shard's candidates. */
    List<Informer> informers() {
        var all = new ArrayList<>(caches.informers());
        claims.ifPresent(each -> all.addAll(each.informers()));
        return all;
    }

    /** The pacer that all controllers share for an external system. Called only while they are built. */
    CallPacer pacer(String system) {
        return pacers.computeIfAbsent(system, _ -> new CallPacer(scheduler));
    }

    /** The finalizers of all controllers of a kind, without those of external systems. */
    List<String> listCleanups(Kind<?, ?> kind) {
        return appliers.keySet().stream()
                .filter(controller -> KindRef.of(controller.kind()).equals(KindRef.of(kind)))
                .flatMap(controller -> controller.cleanups().stream())
                .filter(cleanup -> !cleanup.last())
                .map(DeclaredCleanup::finalizer)
                .sorted()
                .toList();
    }

    /** The field manager under which a controller applies objects. */
    String applier(Declarations<?, ?> controller) {
        return Objects.requireNonNull(appliers.get(controller), "a controller of this operator");
    }
}
