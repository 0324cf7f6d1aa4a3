package io.operatorlib.internal.leader;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tells whether the Leases of other elections have a leader. As in an election, only this process's own clock counts: a Lease is
 * vacant if it does not exist, or has not changed for its duration. For a released Lease that is the second in which a waiting
 * replica takes it. Not thread-safe.
 */
public final class OtherLeases {
    private final KubeClient client;
    private final Scheduler scheduler;
    private final Map<ResourceKey, Seen> seen = new HashMap<>();

    private record Seen(Lease lease, long since) {}

    public OtherLeases(KubeClient client, Scheduler scheduler) {
        this.client = client;
        this.scheduler = scheduler;
    }

    /** Reads a Lease, and tells whether each leadership that began before this call has ended. */
    public boolean vacant(ResourceKey key) {
        long asked = scheduler.nanoTime();
        Optional<Lease> lease = client.find(LeaseClient.LEASES, key).map(Lease::new);
        if (lease.isEmpty()) {
            return true;
        }
        Seen before = seen.get(key);
        if (before == null || !before.lease().sameSpec(lease.get())) {
            seen.put(key, new Seen(lease.get(), scheduler.nanoTime()));
            return false;
        }
        return Duration.ofNanos(asked - before.since()).compareTo(lease.get().duration()) >= 0;
    }

    /** Forgets all other Leases. */
    public void retain(Collection<ResourceKey> keys) {
        seen.keySet().retainAll(keys);
    }
}
