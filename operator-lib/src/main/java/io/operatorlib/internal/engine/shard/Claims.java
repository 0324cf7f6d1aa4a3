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
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>One thread claims, one resource after the other. A resource whose claim a user has removed is taken without waiting for
 * its former holder.
 */
public final class Claims {
    private static final Logger LOG = LoggerFactory.getLogger(Claims.class);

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
    private final Scheduler.Gate gate;
    private final List<Informer> informers = new ArrayList<>();
    private final Map<ObjectRef, Candidate> candidates = new LinkedHashMap<>();
    private final Set<ObjectRef> unexamined = new LinkedHashSet<>(); // guarded by candidates
    private final Set<ObjectRef> arriving = ConcurrentHashMap.newKeySet();
    private volatile Runnable removeGauge = () -> {};
    private volatile boolean stopped;
    private String problem = "";

    /** @param holder the Lease of the shard that holds it */
    private record Candidate(
            ObjectRef resource, String version, @Nullable ResourceKey holder, boolean hasHistory) {
        boolean isNew() {
            return holder == null && !hasHistory;
        }
    }

    public Claims(
            ShardSettings shard,
            KubeClient client,
            Scheduler scheduler,
            SelectedNamespaces namespaces,
            CacheReadiness readiness,
            String fieldManager) {
        this.shard = shard;
        this.client = client;
        this.scheduler = scheduler;
        this.namespaces = namespaces;
        this.readiness = readiness;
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
        boolean unused = vacant(shard.unshardedLease()); // its duration passes while this replica waits for its own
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
            return candidates.size() + arriving.size();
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
                resource, stored.resourceVersion(), shard.holder(json).orElse(null), shard.hasHistory(json));
    }

    /** Waits while an installation without shards leads. It reconciles all resources, and knows no claims. */
    public void awaitUnsharded() throws InterruptedException {
        for (int tries = 1; !stopped && !vacant(shard.unshardedLease()); tries++) {
            if (tries == 2) {
                LOG.warn(
                        "the shard waits until the operator without shards has stopped lease={}",
                        shard.unshardedLease());
            }
            scheduler.sleep(AGAIN);
        }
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
     */
    public void run(Consumer<ObjectRef> arrived) {
        try {
            long nextRound = scheduler.nanoTime();
            while (!stopped) {
                long ticket = gate.ticket();
                takeUnexamined().stream().filter(Candidate::isNew).forEach(this::claim);
                long began = scheduler.nanoTime();
                if (waiting() > 0 && began - nextRound >= 0) {
                    claimAll();
                    admit(arrived);
                    long ended = scheduler.nanoTime();
                    nextRound = ended + Math.max(AGAIN.toNanos(), ended - began);
                }
                gate.await(
                        ticket,
                        waiting() == 0 ? IDLE : Duration.ofNanos(Math.max(0, nextRound - scheduler.nanoTime())));
            }
        } catch (InterruptedException e) {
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
        }
        var vacancies = new LinkedHashMap<ResourceKey, Boolean>();
        for (Candidate candidate : all) {
            ResourceKey holder = candidate.holder();
            if (holder == null || vacancies.computeIfAbsent(holder, this::vacant)) {
                claim(candidate);
            }
        }
        leases.retain(vacancies.keySet());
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
        if (stopped || !namespaces.contain(resource.key())) {
            return;
        }
        // before the request: its event can be faster than its reply, and the reply can get lost
        boolean added = !candidate.isNew() && arriving.add(resource);
        try {
            client.mergePatch(resource.kind(), resource.key(), shard.claim(candidate.version()), fieldManager);
            done(candidate);
        } catch (ApiException e) {
            if (added && e.code() < 500 && !e.conflict()) { // a conflict may be with an earlier claim of this shard
                arriving.remove(resource);
            }
            if (e.conflict() || e.notFound()) {
                done(candidate); // an event brings the newer version
            } else {
                failed("cannot claim a " + resource.kind().kind() + ": " + e.getMessage());
            }
        } catch (KubeApi.NoReplyException | LeadershipLostException | IncompleteCrdException e) {
            failed("cannot claim a " + resource.kind().kind() + ": " + e.getMessage());
        }
    }

    private void done(Candidate candidate) {
        synchronized (candidates) {
            candidates.remove(candidate.resource(), candidate);
        }
    }

    private void failed(String why) {
        if (!why.equals(problem) && !stopped) {
            LOG.warn("the shard will try again shard={} problem=\"{}\"", shard.name(), why);
        }
        problem = why;
    }

    private void admit(Consumer<ObjectRef> arrived) throws InterruptedException {
        if (arriving.isEmpty()) {
            return;
        }
        readiness.catchUp(() -> !stopped);
        if (!stopped) {
            var all = arriving.stream()
                    .sorted(Comparator.comparing(ObjectRef::toString))
                    .toList();
            arriving.clear();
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
