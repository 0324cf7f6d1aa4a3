package io.operatorlib.postgres;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Observed;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the agents of a cluster for their states. Requests and replies are signed with the cluster's token, so that no other pod
 * can pose as an instance and cause a promotion.
 *
 * <p><b>Limits.</b> The agents of 0.2.0 sign nothing, and an image's name does not tell which agent it contains. So an unsigned
 * reply counts from a pod without the token, and from an image other than the default that has not yet signed a reply to this
 * process.
 */
final class InstancePoller {
    /** Bounds the memory for deleted clusters. */
    private static final int MOST_CLUSTERS = 10_000;

    private final Asking unsigned;
    private final @Nullable Function<String, Asking> signed;

    /** The last token of each cluster, by UID, so that a deleted Secret does not stop a failover. */
    private final Cache<String, String> tokens =
            CacheBuilder.newBuilder().maximumSize(MOST_CLUSTERS).build();

    /** The UIDs of clusters, each with an image that has signed a reply there. */
    private final Cache<String, Boolean> signers =
            CacheBuilder.newBuilder().maximumSize(MOST_CLUSTERS).build();

    /** @param signed returns the client for a token; null if the operator uses no tokens */
    InstancePoller(Asking unsigned, @Nullable Function<String, Asking> signed) {
        this.unsigned = unsigned;
        this.signed = signed;
    }

    boolean usesTokens() {
        return signed != null;
    }

    Instances poll(Observed<ClusterSpec, PostgresStatus> seen) throws InterruptedException {
        long revision =
                PostgresReconciler.designation(seen).map(Designation::revision).orElse(0L);
        String uid = seen.meta().uid();
        ClusterResources.token(seen).ifPresent(token -> tokens.put(uid, token));
        String token = tokens.getIfPresent(uid);
        var pods = seen.owned(V1Pod.class);
        var answers = new TreeMap<String, InstanceState>();
        var addresses = new TreeMap<String, String>();
        pods.stream().filter(InstancePod::hasToken).forEach(pod -> addAddress(addresses, pod));
        if (signed != null && token != null && !addresses.isEmpty()) {
            answers.putAll(signed.apply(token).ask(addresses, revision).answers());
        }
        var others = new TreeMap<String, String>();
        for (V1Pod pod : pods) {
            String image = InstancePod.container(pod).getImage();
            String signer = uid + " " + image;
            if (answers.containsKey(InstancePod.name(pod))) {
                signers.put(signer, true);
            } else if (!InstancePod.hasToken(pod)
                    || !(Objects.equals(image, ClusterSpec.IMAGE) || signers.getIfPresent(signer) != null)) {
                addAddress(others, pod);
            }
        }
        if (!others.isEmpty()) {
            answers.putAll(unsigned.ask(others, revision).answers());
        }
        return new Instances(answers);
    }

    private static void addAddress(SortedMap<String, String> addresses, V1Pod pod) {
        Optional.ofNullable(pod.getStatus())
                .map(V1PodStatus::getPodIP)
                .filter(address -> !address.isEmpty())
                .ifPresent(address -> addresses.put(InstancePod.name(pod), address));
    }
}
