package io.operatorlib.testing.chaos;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.internal.Invariants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds writes and external actions of a replica that does not hold the operator's Lease. For one run. */
final class FencingCheck {
    /** Resources that every replica may write: Leases, Events and requests about its own permissions. */
    private static final Set<String> NOT_FENCED = Set.of("leases", "events", "selfsubjectaccessreviews");

    private final Sim sim;
    private final SimCluster cluster;
    private final String lease;
    private final List<String> violations = new ArrayList<>();
    private String holder = "";
    private Duration lasts = Duration.ZERO;
    private Duration toleratedUntil = Duration.ZERO;

    private FencingCheck(Sim sim, SimCluster cluster, String lease) {
        this.sim = sim;
        this.cluster = cluster;
        this.lease = lease;
    }

    /** Starts to check a cluster. */
    static void in(Sim sim, SimCluster cluster, String lease) {
        var check = new FencingCheck(sim, cluster, lease);
        check.read();
        cluster.server().observe(check::check);
        sim.observeActs(check::check);
        sim.always(Invariants.ONE_LEADER, () -> {
            if (!check.violations.isEmpty()) {
                throw new AssertionError(check.violations.get(0));
            }
        });
    }

    private void check(LoggedRequest request) {
        if (!request.changed()) {
            return;
        }
        if (request.resource().equals("leases") && lease.endsWith("/" + request.name())) {
            take(request);
        } else if (cluster.isByOperator(request)
                && !request.namespace().isEmpty()
                && !NOT_FENCED.contains(request.resource())) {
            checkHolder("wrote " + request.qualifiedResource() + " " + request.namespace() + "/" + request.name());
        }
    }

    /** Agents in the operator's pods are not fenced by its Lease, so only the replicas are checked. */
    private void check(String action) {
        if (sim.operators().stream().anyMatch(replica -> replica.name().equals(sim.acting()))) {
            checkHolder("performed \"" + action + "\"");
        }
    }

    private void checkHolder(String what) {
        if (!holder.startsWith(sim.acting() + "_") && sim.elapsed().compareTo(toleratedUntil) > 0) {
            violations.add(sim.acting() + " " + what + " while \"" + holder + "\" held the Lease");
        }
    }

    /** A replica that loses its Lease to a client that is no replica cannot know it, and may lead until the Lease ends. */
    private void take(LoggedRequest request) {
        if (!cluster.isByOperator(request)) {
            toleratedUntil = sim.elapsed().plus(lasts);
        }
        read();
    }

    private void read() {
        var spec = cluster.get(lease).map(there -> there.getAsJsonObject("spec"));
        holder = spec.map(there -> there.get("holderIdentity"))
                .map(name -> name.isJsonNull() ? "" : name.getAsString())
                .orElse("");
        lasts = spec.map(there -> there.get("leaseDurationSeconds"))
                .map(seconds -> Duration.ofSeconds(seconds.getAsLong()))
                .orElse(lasts);
    }
}
