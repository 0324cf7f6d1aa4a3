package io.operatorlib.internal.leader;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether the Leases of other elections have a leader. As in an election, only this process's own clock counts: a Lease is
 * vacant if it does not exist, or has not changed for its duration. For a released Lease that is the second in which a waiting
 * replica takes it.
 */
public final class OtherLeases {
    private final KubeClient client;
    private final Scheduler scheduler;
    private final Map<ResourceKey, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(Lease lease, long since) {}

    public OtherLeases(KubeClient client, Scheduler scheduler) {
        this.client = client;
        this.scheduler = scheduler;
    }

    /** Reads a Lease, and tells whether each leadership that began before this call has ended. */
    public boolean vacant(ResourceKey key) {
        long asked = scheduler.nanoTime();
        return client.find(LeaseClient.LEASES, key)
                .map(lease -> vacant(new Lease(lease), asked))
                .orElse(true);
    }

    /** The same for a Lease from a request that began at this time. */
    boolean vacant(Lease lease, long asked) {
        ResourceKey key = Json.key(lease.object());
        Seen before = seen.get(key);
        if (before == null || !before.lease().sameSpec(lease)) {
            seen.put(key, new Seen(lease, scheduler.nanoTime()));
            return false;
        }
        return Duration.ofNanos(asked - before.since()).compareTo(lease.duration()) >= 0;
    }

    /** Forgets all other Leases. */
    public void retain(Collection<ResourceKey> keys) {
        seen.keySet().retainAll(keys);
    }
}
