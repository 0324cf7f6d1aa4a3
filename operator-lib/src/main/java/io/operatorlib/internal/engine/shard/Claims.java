package io.operatorlib.internal.engine.shard;

import com.google.gson.JsonObject;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.CacheReadiness;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.IncompleteCrdException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.leader.OtherLeases;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Claims the resources that a shard selects. Its controllers see only those that it holds.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  CANDIDATE ── new: claimed ─────────────────────────────────────────────────────────────────▶ HELD
 *      └─────── released, or its holder's Lease is vacant: claimed ──▶ ARRIVING ── caches listed ──┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A claim names the version that was read, so of two shards one gets the resource.
 *   <li>No observation is older than a write of the former holder. Resources that arrive together share one list of each cache.
 *   <li>A resource that its holder may still be reconciling arrives after the duration of a Lease: if a user has removed the
 *       claim, or the holder has got a leader during the claim.
 *   <li>A deleted resource that no shard claims for that time returns to the shard that released it, for its cleanup.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>One thread claims, one resource after the other. A shard learns from its watch that it has lost a claim,
 * so the wait does not cover a watch that lags for longer.
 */
public final class Claims {
    private static final Logger LOG = Loggers.get(Claims.class);

    /** The interval between two reads of another Lease, and between two attempts of a claim. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** Only an event ends this wait. */
    private static final Duration IDLE = Duration.ofHours(1);

    private final ShardSettings shard;
    private final KubeClient client;
    private final Scheduler scheduler;
    private final SelectedNamespaces namespaces;
    private final CacheReadiness readiness;
    private final String fieldManager;
    private final OtherLeases leases;

    /** Tells why any write would take a value from a resource. */
    private final Function<ObjectRef, Optional<String>> obstacles;

    private final Scheduler.Gate gate;
    private final List<Informer> informers = new ArrayList<>();
    private final Map<ObjectRef, Candidate> candidates = new LinkedHashMap<>();
    private final Set<ObjectRef> unexamined = new LinkedHashSet<>(); // guarded by candidates
    private final Set<ObjectRef> arriving = ConcurrentHashMap.newKeySet();
    private final Set<ObjectRef> obstructed = new HashSet<>(); // each is logged once
    private final Map<ObjectRef, Long> notBefore = new HashMap<>();
    private final Map<ObjectRef, LeftOver> leftOvers = new LinkedHashMap<>(); // guarded by candidates

    /** When resources have left this shard's cache, the oldest first. */
    private final Map<ObjectRef, Long> recentlyHeld = new LinkedHashMap<>(); // guarded by candidates

    private volatile Runnable removeGauge = () -> {};
    private volatile boolean stopped;
    private String problem = "";

    /** @param holder the Lease of the shard that holds it */
    private record Candidate(
            ObjectRef resource, String version, @Nullable ResourceKey holder, boolean hasHistory, boolean hasLabel) {
        boolean isNew() {
            return holder == null && !hasHistory;
        }
    }

    private record LeftOver(String version, long due) {}

    public Claims(
            ShardSettings shard,
            KubeClient client,
            Scheduler scheduler,
            SelectedNamespaces namespaces,
            CacheReadiness readiness,
            String fieldManager,
            Function<ObjectRef, Optional<String>> obstacles) {
        this.shard = shard;
        this.client = client;
        this.scheduler = scheduler;
        this.namespaces = namespaces;
        this.readiness = readiness;
        this.obstacles = obstacles;
        this.fieldManager = fieldManager;
        this.leases = new OtherLeases(client, scheduler);
        this.gate = scheduler.gate();
    }

    /**
     * Adds the watches for the candidates of a kind. Called before {@link #start}.
     *
     * @param watched the namespaces of the operator; none means all
     */
    public void follow(KindRef kind, List<String> watched) {
        for (String namespace : watched.isEmpty() || !kind.namespaced() ? List.of("") : watched) {
            informers.add(new Informer(
                    client, scheduler, shard.candidates(kind, namespace), List.of(change -> changed(kind, change))));
            informers.add(new Informer(
                    client,
                    scheduler,
                    shard.released(kind, namespace),
                    List.of(change -> releasedChanged(kind, change))));
        }
    }

    public List<Informer> informers() {
        return informers;
    }

    /** Starts the watches. Nothing is claimed before {@link #run}. */
    public void start(MeterRegistry meters) {
        Gauge gauge = Gauge.builder("operatorlib.shard.waiting", this::waitingInSelectedNamespaces)
                .tag("shard", shard.name())
                .register(meters);
        removeGauge = () -> meters.remove(gauge);
        informers.forEach(Informer::start);
        if (stopped) { // that stop may have come before there was a gauge
            stop();
        }
    }

    private long waitingInSelectedNamespaces() {
        List<ObjectRef> all;
        synchronized (candidates) {
            all = List.copyOf(candidates.keySet());
        }
        return arriving.size()
                + all.stream().filter(each -> namespaces.contain(each.key())).count();
    }

    private int waiting() {
        synchronized (candidates) {
            return candidates.size() + arriving.size() + leftOvers.size();
        }
    }

    private void changed(KindRef kind, Change change) {
        var resource = new ObjectRef(kind, change.key());
        Candidate candidate = candidate(resource, change.after());
        synchronized (candidates) {
            if (candidate == null) {
                candidates.remove(resource);
                unexamined.remove(resource);
            } else {
                candidates.put(resource, candidate);
                unexamined.add(resource);
            }
        }
        gate.open();
    }

    private @Nullable Candidate candidate(ObjectRef resource, @Nullable StoredObject stored) {
        if (stored == null) {
            return null;
        }
        JsonObject json = stored.json();
        if (!shard.selector().matches(json)) { // it would be released again at once
            LOG.warn("a resource is not claimed, because a selected field is not stored in it object={}", resource);
            return null;
        }
        return new Candidate(
                resource,
                stored.resourceVersion(),
                shard.format().holder(json).orElse(null),
                shard.hasHistory(json),
                shard.format().hasLabel(json));
    }

    private void releasedChanged(KindRef kind, Change change) {
        var resource = new ObjectRef(kind, change.key());
        StoredObject after = change.after();
        long due = scheduler.nanoTime() + leaseNanos();
        synchronized (candidates) {
            LeftOver known = leftOvers.remove(resource);
            if (after != null && shard.isLeftOver(after)) {
                leftOvers.put(resource, new LeftOver(after.resourceVersion(), known == null ? due : known.due()));
            }
        }
        gate.open();
    }

    /** Receives the changes of the resources that this shard holds. It need not wait for itself when it claims one again. */
    public void heldChanged(KindRef kind, Change change) {
        StoredObject before = change.before();
        if (before == null || change.after() != null || !shard.selector().matches(before.remains())) {
            return;
        }
        var resource = new ObjectRef(kind, change.key());
        long now = scheduler.nanoTime();
        synchronized (candidates) {
            forgetFormerlyHeld(now);
            recentlyHeld.remove(resource);
            recentlyHeld.put(resource, now);
        }
    }

    private void forgetFormerlyHeld(long now) {
        var times = recentlyHeld.values().iterator();
        while (times.hasNext() && now - times.next() > leaseNanos()) {
            times.remove();
        }
    }

    private long leaseNanos() {
        return shard.unsharded().duration().toNanos();
    }

    /** Tells whether the controllers must not see a resource yet. */
    public boolean isArriving(KindRef kind, ResourceKey key) {
        return arriving.contains(new ObjectRef(kind, key));
    }

    /**
     * Claims resources until {@link #stop}. New ones are claimed at once; all others together, with pauses in which the caches
     * are not listed.
     *
     * @param arrived receives the resources that the controllers may see now
     * @param mayClaim asks whether the operator without shards is still absent; it waits only for claims that it has seen
     */
    public void run(Consumer<ObjectRef> arrived, BooleanSupplier mayClaim) {
        try {
            long nextRound = scheduler.nanoTime();
            while (!stopped) {
                long ticket = gate.ticket();
                var fresh = takeUnexamined().stream().filter(Candidate::isNew).toList();
                if (!fresh.isEmpty() && mayClaim.getAsBoolean()) {
                    fresh.forEach(this::claim);
                }
                long began = scheduler.nanoTime();
                if (waiting() > 0 && began - nextRound >= 0) {
                    if (mayClaim.getAsBoolean()) {
                        claimAll();
                        claimLeftOvers();
                    }
                    admit(arrived);
                    long ended = scheduler.nanoTime();
                    nextRound = ended + Math.max(AGAIN.toNanos(), ended - began);
                }
                gate.await(
                        ticket,
                        waiting() == 0 ? IDLE : Duration.ofNanos(Math.max(0, nextRound - scheduler.nanoTime())));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Candidate> takeUnexamined() {
        synchronized (candidates) {
            var taken = unexamined.stream()
                    .flatMap(resource -> Stream.ofNullable(candidates.get(resource)))
                    .toList();
            unexamined.clear();
            return taken;
        }
    }

    /** Claims each candidate that no living shard holds. */
    public void claimAll() {
        List<Candidate> all;
        synchronized (candidates) {
            all = List.copyOf(candidates.values());
            obstructed.retainAll(candidates.keySet());
        }
        var vacancies = new LinkedHashMap<ResourceKey, Boolean>();
        var tried = new ArrayList<Candidate>();
        for (Candidate candidate : all) {
            ResourceKey holder = candidate.holder();
            if (holder == null || vacancies.computeIfAbsent(holder, this::vacant)) {
                claim(candidate);
                tried.add(candidate);
            }
        }
        // a leader that was elected meanwhile may have listed its resources before these claims
        vacancies.replaceAll((holder, wasVacant) -> wasVacant && vacant(holder));
        long later = scheduler.nanoTime() + leaseNanos();
        for (Candidate candidate : tried) {
            ResourceKey holder = candidate.holder();
            boolean stoppedThere = holder == null ? candidate.hasLabel() : vacancies.getOrDefault(holder, false);
            if (!stoppedThere && arriving.contains(candidate.resource())) {
                notBefore.put(candidate.resource(), later);
            }
        }
        leases.retain(vacancies.keySet());
    }

    private void claimLeftOvers() {
        Map<ObjectRef, LeftOver> all;
        synchronized (candidates) {
            all = new LinkedHashMap<>(leftOvers);
        }
        long now = scheduler.nanoTime();
        all.forEach((resource, left) -> {
            if (!stopped && now - left.due() >= 0 && writeClaim(resource, left.version(), false, shard.name())) {
                synchronized (candidates) {
                    leftOvers.remove(resource, left);
                }
            }
        });
    }

    private boolean vacant(ResourceKey lease) {
        try {
            return leases.vacant(lease);
        } catch (ApiException | KubeApi.NoReplyException e) {
            failed("cannot read the Lease " + lease + ": " + e.getMessage());
            return false;
        }
    }

    private void claim(Candidate candidate) {
        ObjectRef resource = candidate.resource();
        if (!stopped
                && namespaces.contain(resource.key())
                && writeClaim(resource, candidate.version(), candidate.isNew(), "")) {
            synchronized (candidates) {
                candidates.remove(resource, candidate);
            }
        }
    }

    /** Returns false if the claim of this version has to be tried again. */
    private boolean writeClaim(ObjectRef resource, String version, boolean isNew, String releasedBy) {
        Optional<String> obstacle = obstacles.apply(resource);
        if (obstacle.isPresent()) {
            if (obstructed.add(resource)) {
                failed("cannot claim the " + resource.kind().kind() + " " + obstacle.get());
            }
            return false;
        }
        // before the request: its event can be faster than its reply, and the reply can get lost
        boolean added = !isNew && arriving.add(resource);
        try {
            client.mergePatch(
                    resource.kind(),
                    resource.key(),
                    shard.format().patch(version, shard.name(), releasedBy),
                    fieldManager);
            return true;
        } catch (ApiException e) {
            if (added && e.code() < 500 && !e.conflict()) { // a conflict may be with an earlier claim of this shard
                arriving.remove(resource);
            }
            if (e.conflict() || e.notFound()) {
                return true; // an event brings the newer version
            }
            failed("cannot claim a " + resource.kind().kind() + ": " + e.getMessage());
        } catch (KubeApi.NoReplyException | LeadershipLostException | IncompleteCrdException e) {
            failed("cannot claim a " + resource.kind().kind() + ": " + e.getMessage());
        }
        return false;
    }

    private void failed(String why) {
        if (!why.equals(problem) && !stopped) {
            LOG.warn("the shard will try again shard={} problem=\"{}\"", shard.name(), why);
        }
        problem = why;
    }

    private void admit(Consumer<ObjectRef> arrived) throws InterruptedException {
        long now = scheduler.nanoTime();
        synchronized (candidates) {
            forgetFormerlyHeld(now);
            notBefore
                    .entrySet()
                    .removeIf(wait -> now - wait.getValue() >= 0 || recentlyHeld.containsKey(wait.getKey()));
        }
        var all = arriving.stream()
                .filter(resource -> !notBefore.containsKey(resource))
                .sorted(Comparator.comparing(ObjectRef::toString))
                .toList();
        if (all.isEmpty()) {
            return;
        }
        readiness.catchUp(() -> !stopped);
        if (!stopped) {
            all.forEach(arriving::remove);
            all.forEach(arrived);
            LOG.info("resources have entered the shard shard={} resources={}", shard.name(), all.size());
        }
    }

    public void stop() {
        stopped = true;
        gate.open();
        informers.forEach(Informer::stop);
        removeGauge.run();
        removeGauge = () -> {}; // the next engine has a gauge of the same name
    }
}
