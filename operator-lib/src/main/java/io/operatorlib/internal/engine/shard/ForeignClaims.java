package io.operatorlib.internal.engine.shard;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.CacheReadiness;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.formats.ClaimFormat;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.IncompleteCrdException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.leader.OtherLeases;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps an operator without shards away from the resources that shards hold, and takes them over when those have stopped.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  CLAIMED ── the shard gives way, or has no leader: claim removed ──▶ RELEASED ── a Lease's duration, caches listed ──▶ visible
 *     ▲──────────────────────── a shard claims it again ──────────────────┘
 * </pre>
 *
 * <p>A claim that returns reveals a shard whose Lease this operator may not read, or one of a release that does not give way. No
 * request is sent, and no thread runs, until a claim is seen.
 *
 * <h2>Limits</h2>
 *
 * <p>Shards do not notice an operator without leader election, which reconciles a new resource until it sees its claim. Without the
 * permission to patch resources, a claim counts as removed.
 */
public final class ForeignClaims {
    private static final Logger LOG = Loggers.get(ForeignClaims.class);

    /** Each removal of claims makes a running shard list its caches, so the waits double up to this one. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private final String operator;
    private final boolean elected;
    private final LeaderElection timing;
    private final ClaimFormat format;
    private final KubeClient client;
    private final Scheduler scheduler;
    private final SelectedNamespaces namespaces;
    private final CacheReadiness readiness;
    private final OtherLeases leases;

    /** Tells why any write would take a value from a resource. */
    private final Function<ObjectRef, Optional<String>> obstacles;

    private final Map<ObjectRef, Claim> claimed = new LinkedHashMap<>();
    private final Set<ObjectRef> hidden = new LinkedHashSet<>();
    private @Nullable Consumer<ObjectRef> arrived;
    private boolean respected;
    private boolean forked;
    private volatile Scheduler.@Nullable Task task;
    private volatile boolean stopped;

    private record Claim(ResourceKey holder, String version) {}

    public ForeignClaims(
            String operator,
            @Nullable LeaderElection election,
            KubeClient client,
            Scheduler scheduler,
            SelectedNamespaces namespaces,
            CacheReadiness readiness,
            Function<ObjectRef, Optional<String>> obstacles) {
        this.operator = operator;
        this.elected = election != null;
        // an operator's name need not be valid for a Lease
        this.timing = election == null ? LeaderElection.lease("defaults") : election;
        this.format =
                election == null ? new ClaimFormat(new ResourceKey("default", operator)) : ClaimFormat.of(election);
        this.client = client;
        this.scheduler = scheduler;
        this.namespaces = namespaces;
        this.readiness = readiness;
        this.obstacles = obstacles;
        this.leases = new OtherLeases(client, scheduler);
    }

    /** Receives each change of a resource. */
    public void changed(KindRef kind, Change change) {
        var resource = new ObjectRef(kind, change.key());
        if (change.isOfStatus() && !isClaimed(resource)) {
            return;
        }
        Optional<Claim> claim = readClaim(change.after());
        boolean isNew = claim.isPresent() && readClaim(change.before()).isEmpty();
        synchronized (this) {
            if (claim.isEmpty()) {
                claimed.remove(resource);
            } else if (isNew || claimed.containsKey(resource)) {
                claimed.put(resource, claim.get());
                hidden.add(resource);
            }
            if (change.after() == null) {
                hidden.remove(resource);
            }
        }
        forkIfNeeded();
    }

    private Optional<Claim> readClaim(@Nullable StoredObject stored) {
        if (stored == null || stored.broken() || !stored.text().contains(format.key())) {
            return Optional.empty();
        }
        return format.holder(stored.json()).map(holder -> new Claim(holder, stored.resourceVersion()));
    }

    private synchronized boolean isClaimed(ObjectRef resource) {
        return claimed.containsKey(resource);
    }

    /** Hides claimed resources from now on. A dry run sees them. */
    public synchronized void respect() {
        respected = true;
    }

    public synchronized boolean hides(KindRef kind, ResourceKey key) {
        return respected && !hidden.isEmpty() && hidden.contains(new ObjectRef(kind, key));
    }

    /** Begins to take resources over, and passes on those that the controllers may see. */
    public void start(Consumer<ObjectRef> receiver) {
        synchronized (this) {
            arrived = receiver;
        }
        forkIfNeeded();
    }

    private void forkIfNeeded() {
        Consumer<ObjectRef> receiver;
        synchronized (this) {
            if (forked || stopped || arrived == null || hidden.isEmpty()) {
                return;
            }
            forked = true;
            receiver = arrived;
        }
        task = scheduler.fork("foreign-claims", () -> run(receiver));
    }

    private void run(Consumer<ObjectRef> receiver) {
        LOG.warn("resources that shards hold are not reconciled until these have stopped label={}", format.key());
        try {
            Duration wait = timing.duration();
            while (!stopped) {
                var vacancies = new HashMap<ResourceKey, Boolean>();
                var released = waiting().stream()
                        .filter(each -> !stopped && release(each, vacancies))
                        .toList();
                leases.retain(vacancies.keySet());
                if (released.isEmpty()) {
                    scheduler.sleep(timing.retry());
                    continue;
                }
                scheduler.sleep(wait);
                readiness.catchUp(() -> !stopped);
                var taken = released.stream().filter(this::admit).toList();
                taken.forEach(receiver);
                wait = taken.size() == released.size()
                        ? timing.duration()
                        : Collections.max(List.of(wait, Collections.min(List.of(wait.multipliedBy(2), LONGEST_WAIT))));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private List<ObjectRef> waiting() {
        List<ObjectRef> all;
        synchronized (this) {
            all = arrived == null ? List.of() : List.copyOf(hidden);
        }
        return all.stream().filter(each -> namespaces.contain(each.key())).toList();
    }

    private synchronized boolean admit(ObjectRef resource) {
        return !stopped && !claimed.containsKey(resource) && hidden.remove(resource);
    }

    /** Tells whether the resource has no claim any more. */
    private boolean release(ObjectRef resource, Map<ResourceKey, Boolean> vacancies) {
        Claim claim;
        synchronized (this) {
            claim = claimed.get(resource);
        }
        if (claim == null) {
            return true;
        }
        if (!vacancies.computeIfAbsent(claim.holder(), this::mayHaveStopped)) {
            return false;
        }
        if (obstacles.apply(resource).isPresent()) {
            // as if the write were forbidden: the claim stays, and the controller reports the obstacle
            synchronized (this) {
                return claimed.remove(resource, claim);
            }
        }
        try {
            client.mergePatch(resource.kind(), resource.key(), format.patch(claim.version(), "", ""), operator);
            return true;
        } catch (ApiException e) {
            synchronized (this) {
                return isLasting(e) && claimed.remove(resource, claim);
            }
        } catch (KubeApi.NoReplyException | LeadershipLostException | IncompleteCrdException _) {
            return false;
        }
    }

    private boolean mayHaveStopped(ResourceKey holder) {
        try {
            // such a shard gives way to this operator's Lease
            return (elected && holder.namespace().equals(format.unsharded().namespace())) || leases.vacant(holder);
        } catch (ApiException e) {
            return isLasting(e);
        } catch (IllegalArgumentException _) {
            return true; // a user has written a claim that names no Lease
        } catch (KubeApi.NoReplyException _) {
            return false;
        }
    }

    private static boolean isLasting(ApiException refusal) {
        return List.of(400, 403, 404, 422).contains(refusal.code());
    }

    /** What is not reconciled, for people. */
    public Optional<String> problem() {
        List<ObjectRef> all = waiting();
        return all.stream()
                .findFirst()
                .map(first -> all.size() + " resources wait until their shards have stopped, such as " + first);
    }

    /** Returns the thread that has yet to end. */
    public Optional<Scheduler.Task> stop() {
        stopped = true;
        var running = Optional.ofNullable(task);
        running.ifPresent(Scheduler.Task::interrupt);
        return running;
    }
}
