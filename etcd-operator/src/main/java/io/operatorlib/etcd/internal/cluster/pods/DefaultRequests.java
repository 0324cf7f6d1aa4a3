package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU and memory that etcd requests if nobody has chosen, because a pod without requests starves on a busy node. For each of the two, the
 * first rule that matches decides:
 *
 * <ol>
 *   <li>A cluster of an earlier release gets no default. Its nodes may have no room for one, and a member is bound to the node of its volume.
 *   <li>A request or a limit of the user counts. Kubernetes takes a limit as the request.
 *   <li>A default that a LimitRange has refused is left out from then on, so that the LimitRange supplies the request.
 *   <li>Otherwise etcd requests the default, without a limit.
 * </ol>
 *
 * <p><b>Guarantees.</b> The defaults are no part of the members' template. So no member is outdated because of them, also for an earlier release.
 */
public final class DefaultRequests {
    /** Enough for the heartbeats and probes of a small etcd, and little enough for three members on a laptop. */
    private static final Map<String, Quantity> DEFAULTS =
            Map.of("cpu", Quantity.fromString("100m"), "memory", Quantity.fromString("256Mi"));

    private DefaultRequests() {}

    /** The resources of etcd's container in this pod, with the defaults; null if it has none. */
    static @Nullable V1ResourceRequirements complete(Observed<?, ?> seen, V1PodSpec pod) {
        var stated = findOfEtcd(pod).orElse(null);
        var allowed = BootstrapRecord.listDefaultRequests(seen);
        var lacking = listLacking(pod).stream().filter(allowed::contains).toList();
        if (lacking.isEmpty()) {
            return stated;
        }
        var given = Objects.requireNonNullElseGet(stated, V1ResourceRequirements::new);
        var requests = new TreeMap<>(Objects.requireNonNullElse(given.getRequests(), Map.of()));
        lacking.forEach(resource -> requests.put(resource, DEFAULTS.get(resource)));
        // a new object: other pods of the template share the stated one
        return new V1ResourceRequirements()
                .requests(requests)
                .limits(given.getLimits())
                .claims(given.getClaims());
    }

    /** The plan that gives up a default which a LimitRange has just refused; empty if it has refused none. */
    public static Optional<Plan<ClusterStatus>> giveWay(Observed<ClusterSpec, ?> seen) {
        var allowed = BootstrapRecord.listDefaultRequests(seen);
        var stated = listNamed(Stream.ofNullable(seen.spec().resources()));
        var remaining = allowed.stream()
                .filter(resource ->
                        stated.contains(resource) || !ApiRefusals.isByLimitRange(seen.lastOutcome(), resource))
                .toList();
        if (remaining.equals(allowed)) {
            return Optional.empty();
        }
        var note = BootstrapRecord.annotate(BootstrapRecord.DEFAULT_REQUESTS, String.join(",", remaining));
        return BootstrapRecord.find(seen)
                .map(record -> Plan.<ClusterStatus>withoutStatus().patch(record, note));
    }

    /** The resources for which neither etcd's container nor the pod as a whole has a request or a limit, ascending. */
    static List<String> listLacking(V1PodSpec pod) {
        var named = listNamed(Stream.concat(findOfEtcd(pod).stream(), Stream.ofNullable(pod.getResources())));
        return DEFAULTS.keySet().stream()
                .filter(resource -> !named.contains(resource))
                .sorted()
                .toList();
    }

    private static List<String> listNamed(Stream<V1ResourceRequirements> requirements) {
        return requirements
                .flatMap(resources -> Stream.of(resources.getRequests(), resources.getLimits()))
                .filter(Objects::nonNull)
                .flatMap(values -> values.keySet().stream())
                .toList();
    }

    private static Optional<V1ResourceRequirements> findOfEtcd(V1PodSpec pod) {
        return Containers.findEtcd(pod).map(V1Container::getResources);
    }
}
