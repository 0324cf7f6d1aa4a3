package io.operatorlib.postgres;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Observed;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the agents of a cluster for their states. Requests and replies are signed with the cluster's token, so that no other pod
 * can pose as an instance and cause a promotion.
 */
final class InstancePoller {
    /** Bounds the memory for deleted clusters. */
    private static final int MOST_CLUSTERS = 10_000;

    private final Asking agents;

    /** The last token of each cluster, by UID, so that a deleted Secret does not stop a failover. */
    private final Cache<String, String> tokens =
            CacheBuilder.newBuilder().maximumSize(MOST_CLUSTERS).build();

    InstancePoller(Asking agents) {
        this.agents = agents;
    }

    Instances poll(Observed<ClusterSpec, PostgresStatus> seen) throws InterruptedException {
        long revision =
                PostgresReconciler.designation(seen).map(Designation::revision).orElse(0L);
        String uid = seen.meta().uid();
        ClusterResources.readSecret(seen, ClusterResources.TOKEN_KEY).ifPresent(token -> tokens.put(uid, token));
        String token = tokens.getIfPresent(uid);
        var addresses = new TreeMap<String, String>();
        seen.owned(V1Pod.class).forEach(pod -> addAddress(addresses, pod));
        return token == null || addresses.isEmpty()
                ? new Instances(new TreeMap<>())
                : agents.ask(addresses, revision, token);
    }

    private static void addAddress(SortedMap<String, String> addresses, V1Pod pod) {
        Optional.ofNullable(pod.getStatus())
                .map(V1PodStatus::getPodIP)
                .filter(address -> !address.isEmpty())
                .ifPresent(address -> addresses.put(InstancePod.name(pod), address));
    }
}
