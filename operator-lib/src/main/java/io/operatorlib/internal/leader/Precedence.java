package io.operatorlib.internal.leader;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Makes a leader give way to the leader of another Lease: a shard to the operator without shards, and a process outside the cluster
 * to an installation whose Lease has the same name in another namespace.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  WAITING ── the other Leases are vacant ──▶ CLEAR ── one has changed, or a shard cannot read its one ──▶ LOST
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>A shard writes no longer than {@link LeaderElection#validity()} after it has last seen the other Lease vacant. The holder of
 * that Lease waits longer before it touches a claimed resource.
 *
 * <h2>Limits</h2>
 *
 * <p>An installation does not wait for a process outside the cluster, which notices it within one retry period, and only with the
 * permission to list Leases.
 */
public final class Precedence {
    private static final Logger LOG = Loggers.get(Precedence.class);

    private final LeaderElection election;
    private final LeaseScope scope;
    private final boolean shard;
    private final KubeClient client;
    private final LeaseClient unsharded;
    private final LeaseClient everywhere;
    private final OtherLeases leases;
    private final Scheduler scheduler;
    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
    private volatile List<String> namesElsewhere;
    private volatile long clearUntil;
    private volatile boolean mayList;
    private volatile String problem = "";

    private enum State {
        WAITING,
        CLEAR,
        LOST
    }

    /**
     * @param election that of the operator without shards
     * @param namesElsewhere the names of the Leases to look for in other namespaces
     */
    public Precedence(
            LeaderElection election,
            LeaseScope scope,
            boolean shard,
            List<String> namesElsewhere,
            KubeApi api,
            Scheduler scheduler) {
        this.election = election.namespace().isEmpty() ? election.namespace("default") : election;
        this.scope = scope;
        this.shard = shard;
        this.namesElsewhere = namesElsewhere;
        this.client = new KubeClient(api);
        this.unsharded = new LeaseClient(api, this.election, scope);
        this.everywhere = new LeaseClient(api, election.namespace(""), scope);
        this.leases = new OtherLeases(client, scheduler);
        this.scheduler = scheduler;
    }

    /** Reads the other Leases, and tells whether all are vacant. */
    public boolean confirm() {
        long asked = scheduler.nanoTime();
        try {
            var held = readLeases().stream()
                    .filter(lease -> !leases.vacant(lease, asked))
                    .toList();
            if (held.isEmpty()) {
                clearUntil = asked + election.validity().toNanos();
                problem = "";
                return !lost();
            }
            ResourceKey key = Json.key(held.get(0).object());
            problem = key.namespace().equals(election.namespace())
                    ? "the shard waits while the operator without shards holds the Lease " + key
                    : "this process waits while an installation holds the Lease " + key
                            + ": scale that to 0, or set POD_NAMESPACE if the two reconcile different resources";
            lose();
        } catch (ApiException | KubeApi.NoReplyException e) {
            problem = "cannot read the Leases of other installations: " + e.getMessage();
            if (shard && scheduler.nanoTime() - clearUntil >= 0) {
                lose();
            }
        }
        return false;
    }

    private void lose() {
        if (state.compareAndSet(State.CLEAR, State.LOST)) {
            LOG.warn("reconciling stops problem=\"{}\"", problem);
        }
    }

    private List<Lease> readLeases() {
        Duration deadline = election.validity().dividedBy(3);
        var found = new ArrayList<Lease>();
        if (shard) {
            found.add(unsharded.look(deadline));
        }
        try {
            if (!namesElsewhere.isEmpty() && !mayList) {
                mayList = everywhere.missing(List.of("list"), deadline).isEmpty();
                if (!mayList) {
                    ignoreOtherNamespaces();
                }
            }
            for (String name : namesElsewhere) {
                client.list(ListQuery.all(LeaseClient.LEASES).where("metadata.name=" + name), lease -> {
                    if (!Json.key(lease).namespace().equals(election.namespace()) && scope.overlaps(lease)) {
                        found.add(new Lease(lease));
                    }
                });
            }
        } catch (ApiException e) {
            if (e.code() != 403 && e.code() != 404) {
                throw e;
            }
            ignoreOtherNamespaces();
        }
        return found.stream().filter(Lease::stored).toList();
    }

    private void ignoreOtherNamespaces() {
        namesElsewhere = List.of();
        LOG.warn("without the permission to list Leases, this process does not notice an installation in the cluster");
    }

    /** Waits until the other Leases are vacant, as long as that is still wanted. */
    public void await(BooleanSupplier wanted) throws InterruptedException {
        for (int tries = 1; !confirm(); tries++) {
            if (!wanted.getAsBoolean()) {
                return;
            }
            if (tries == 2) { // a released Lease is vacant at the second read
                LOG.warn("nothing is reconciled yet problem=\"{}\"", problem);
            }
            scheduler.sleep(election.retry());
        }
        state.compareAndSet(State.WAITING, State.CLEAR);
    }

    /** Reads the other Leases as often as a leader renews its own, until one is held or {@link #stop} is called. */
    public void follow() {
        try {
            while (state.get() == State.CLEAR) {
                boolean _ = confirm();
                scheduler.sleep(election.retry().multipliedBy(3).dividedBy(4));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public void stop() {
        state.set(State.LOST);
    }

    public boolean lost() {
        return state.get() == State.LOST;
    }

    /** Why this process does not reconcile, for people. */
    public Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty() && state.get() != State.CLEAR);
    }

    /** A leadership that also ends when another one has precedence. */
    public Leadership limit(Leadership own) {
        return new Leadership() {
            @Override
            public long term() {
                return own.term();
            }

            @Override
            public String holder() {
                return own.holder();
            }

            @Override
            public OptionalLong validUntil() {
                long clear = clearUntil;
                long until = own.validUntil().orElse(clear);
                return OptionalLong.of(shard && clear - until < 0 ? clear : until);
            }

            @Override
            public Duration remaining() {
                return state.get() == State.CLEAR && own.leads()
                        ? Duration.ofNanos(Math.max(0, validUntil().orElseThrow() - scheduler.nanoTime()))
                        : Duration.ZERO;
            }
        };
    }
}
