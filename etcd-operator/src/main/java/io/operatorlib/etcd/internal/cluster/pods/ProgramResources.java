package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU and memory of the snapshot program. It names all that the cluster names, since a quota or a policy that admits the
 * members may require that.
 */
public final class ProgramResources {
    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final String DISK = "ephemeral-storage";
    private static final Quantity SOME_CPU = Quantity.fromString("50m");
    private static final Quantity ONE_CPU = Quantity.fromString("1");
    private static final Quantity USUAL_MEMORY = Quantity.fromString("192Mi");

    /** Enough for a database of any size, which the program streams. */
    private static final Quantity MOST_MEMORY = Quantity.fromString("384Mi");

    /** The largest limit of requests for which {@link #MOST_MEMORY} is given. */
    private static final long USUAL_REQUEST = 16 << 20;

    /**
     * A page of the database has up to four values. A replay holds one page that it reads and one that it writes, which with their
     * copies makes 14 values, and three eighths of the container's memory are for such objects.
     */
    private static final int MEMORY_PER_REQUEST = 40;

    private static final Comparator<Quantity> ORDER = Comparator.comparing(Quantity::getNumber);

    private final Map<String, Quantity> requests = new TreeMap<>(Map.of(CPU, SOME_CPU, MEMORY, USUAL_MEMORY));
    private final Map<String, Quantity> limits = new TreeMap<>();
    private final Quantity memory;
    private final Map<String, Quantity> requestsOfEtcd;
    private final Map<String, Quantity> limitsOfEtcd;

    private ProgramResources(@Nullable V1ResourceRequirements etcd, @Nullable EtcdOptions options) {
        this.memory = findRaisedMemory(options).map(Quantity::fromString).orElse(MOST_MEMORY);
        limits.put(MEMORY, memory);
        var given = Objects.requireNonNullElseGet(etcd, V1ResourceRequirements::new);
        this.requestsOfEtcd = Objects.requireNonNullElse(given.getRequests(), Map.of());
        this.limitsOfEtcd = Objects.requireNonNullElse(given.getLimits(), Map.of());
    }

    /** The memory that the program needs if the options allow large values, such as {@code 2000Mi}; empty if they do not. */
    public static Optional<String> findRaisedMemory(@Nullable EtcdOptions options) {
        return Optional.ofNullable(options)
                .map(EtcdOptions::maxRequestBytes)
                .filter(bytes -> bytes > USUAL_REQUEST && bytes <= SpecCheck.LARGEST_REQUEST)
                .map(bytes -> ((bytes * MEMORY_PER_REQUEST) >> 20) + "Mi");
    }

    /** For a pod of its own, which must not need the room of another member: only the limits of CPU and disk are etcd's. */
    public static V1ResourceRequirements ofBackup(
            @Nullable V1ResourceRequirements etcd, @Nullable EtcdOptions options) {
        var own = new ProgramResources(etcd, options);
        Optional.ofNullable(own.limitsOfEtcd.get(CPU)).ifPresent(limit -> {
            own.limits.put(CPU, own.isGuaranteed(CPU) ? smaller(limit, ONE_CPU) : limit);
            own.requests.put(CPU, smaller(limit, own.isGuaranteed(CPU) ? ONE_CPU : SOME_CPU));
        });
        if (own.isGuaranteed(MEMORY)) {
            own.requests.put(MEMORY, own.memory);
        }
        Optional.ofNullable(own.limitsOfEtcd.get(DISK)).ifPresent(limit -> own.limits.put(DISK, limit));
        Optional.ofNullable(own.requestsOfEtcd.get(DISK)).ifPresent(request -> own.requests.put(DISK, request));
        return own.requirements();
    }

    /** For an init container of a member, where etcd's resources cost nothing and keep the pod's class of service. */
    public static V1ResourceRequirements ofRestore(
            @Nullable V1ResourceRequirements etcd, @Nullable EtcdOptions options) {
        var own = new ProgramResources(etcd, options);
        own.limits.putAll(own.limitsOfEtcd);
        own.requests.putAll(own.limitsOfEtcd); // as Kubernetes completes them
        own.requests.putAll(own.requestsOfEtcd);
        var request = own.requests.getOrDefault(MEMORY, USUAL_MEMORY);
        var limit = own.limits.getOrDefault(MEMORY, own.memory);
        var needed = Stream.of(limit, request, own.memory).max(ORDER).orElseThrow();
        own.limits.put(MEMORY, needed);
        if (ORDER.compare(request, limit) == 0) {
            own.requests.put(MEMORY, needed);
        }
        return own.requirements();
    }

    private boolean isGuaranteed(String resource) {
        var request = requestsOfEtcd.get(resource);
        var limit = limitsOfEtcd.get(resource);
        return request != null && limit != null && ORDER.compare(request, limit) == 0;
    }

    private static Quantity smaller(Quantity one, Quantity other) {
        return ORDER.compare(one, other) <= 0 ? one : other;
    }

    private V1ResourceRequirements requirements() {
        return new V1ResourceRequirements().requests(requests).limits(limits);
    }
}
