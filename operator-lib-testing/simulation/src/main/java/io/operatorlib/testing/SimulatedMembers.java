package io.operatorlib.testing;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.internal.Manifests;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The processes in the pods of StatefulSets, for a stand-in of a clustered application. Each has a <em>disk</em>, which lasts as long as its claim, and a
 * <em>memory</em>, which is lost when the pod is replaced or a container restarts. You supply the classes of both, and the application's own logic.
 *
 * <pre>{@code
 * var members = SimulatedMembers.of(sim, Disk::new, Memory::new);
 *
 * public void createUser(String address, String name) throws IOException {
 *     members.reach(address).memory().users.add(name);
 * }
 * }</pre>
 *
 * <p>The pods come from {@code SimulatedWorkloads}, in the first cluster of the run. The disk of a pod with several claims is that of the first, and a pod
 * without a claim loses its disk with the pod. All methods read the API server's state directly, so invariants can call them.
 *
 * @param <D> what survives a restart
 * @param <M> what does not
 */
public final class SimulatedMembers<D, M> {
    private static final Set<String> FOLLOWED = Set.of("pods", "persistentvolumeclaims", "services");

    private final Sim sim;
    private final Supplier<D> newDisk;
    private final Supplier<M> newMemory;

    /** By the UID of the claim. */
    private final Map<String, Disk<D>> disks = new HashMap<>();

    /** By the UID of the pod and the number of its restarts. */
    private final Map<String, M> memories = new HashMap<>();

    private boolean follows;

    /** Invariants read it after each step, so it is kept until the next write. */
    private @Nullable State state;

    private record State(List<V1Pod> pods, Map<ResourceKey, String> claims, List<V1Service> services) {}

    private record Disk<D>(ResourceKey set, int ordinal, D content) {}

    /** A process that answers. */
    public static final class Member<D, M> {
        private final V1Pod pod;
        private final Disk<D> disk;
        private final M memory;

        private Member(V1Pod pod, Disk<D> disk, M memory) {
            this.pod = pod;
            this.disk = disk;
            this.memory = memory;
        }

        /** Its pod, for example for the image or an argument. */
        public V1Pod pod() {
            return pod;
        }

        /** The name of its StatefulSet, as {@code "namespace/name"}. */
        public String statefulSet() {
            return disk.set().toString();
        }

        /** The number at the end of its pod's name. */
        public int ordinal() {
            return disk.ordinal();
        }

        public D disk() {
            return disk.content();
        }

        public M memory() {
            return memory;
        }
    }

    private SimulatedMembers(Sim sim, Supplier<D> newDisk, Supplier<M> newMemory) {
        this.sim = sim;
        this.newDisk = newDisk;
        this.newMemory = newMemory;
    }

    /**
     * Create the members once in each run, outside the operator's function. The cluster need not exist yet.
     *
     * @param disk makes the content of an empty volume
     * @param memory makes that of a process which has just started
     */
    public static <D, M> SimulatedMembers<D, M> of(Sim sim, Supplier<D> disk, Supplier<M> memory) {
        return new SimulatedMembers<>(sim, disk, memory);
    }

    /**
     * Connects to a member, and fails as a network would. A member answers while its pod is ready.
     *
     * @param address the IP address of a pod, the name of a pod such as {@code shop-0.shop.default.svc}, or the name of a Service such as
     *     {@code shop.default.svc}, which leads to its first member that answers. A name may continue after {@code svc}, and the address with a port
     * @throws UnknownHostException if the Service or the pod of a name does not exist
     * @throws ConnectException if no member answers there
     */
    public Member<D, M> reach(String address) throws IOException {
        String host = address.replaceFirst(":\\d+$", "");
        List<V1Pod> pods = host.matches("[0-9.]+")
                ? findPods(pod ->
                        pod.getStatus() != null && host.equals(pod.getStatus().getPodIP()))
                : resolve(host);
        return pods.stream()
                .flatMap(pod -> start(pod).stream())
                .findFirst()
                .orElseThrow(() -> new ConnectException("Connection refused: " + address));
    }

    private List<V1Pod> resolve(String host) throws UnknownHostException {
        List<String> parts = List.of(host.replaceFirst("\\.svc(\\..*)?$", "").split("\\.", -1));
        int count = parts.size();
        if (count != 2 && count != 3) {
            throw new UnknownHostException(host);
        }
        var key = new ResourceKey(parts.get(count - 1), parts.get(count - 2));
        Map<String, String> selector = read().services().stream()
                .filter(service -> keyOf(service).equals(key))
                .flatMap(service -> Optional.ofNullable(service.getSpec()).map(V1ServiceSpec::getSelector).stream())
                .filter(labels -> !labels.isEmpty())
                .findFirst()
                .orElseThrow(() -> new UnknownHostException(host));
        List<V1Pod> pods = findPods(pod -> keyOf(pod).namespace().equals(key.namespace())
                && pod.getMetadata().getLabels() != null
                && pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet())
                && (count == 2
                        || (keyOf(pod).name().equals(parts.get(0))
                                && pod.getSpec() != null
                                && key.name().equals(pod.getSpec().getSubdomain()))));
        if (count == 3 && pods.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return pods;
    }

    /**
     * The members of a StatefulSet that answer now, by their ordinals.
     *
     * @param statefulSet {@code "namespace/name"}, or {@code "name"} if it is in {@code default}
     */
    public SortedMap<Integer, Member<D, M>> answering(String statefulSet) {
        var members = new TreeMap<Integer, Member<D, M>>();
        ResourceKey set = locate(statefulSet);
        findPods(pod -> findSet(pod).equals(Optional.of(set))).stream()
                .flatMap(pod -> start(pod).stream())
                .forEach(member -> members.put(member.ordinal(), member));
        return members;
    }

    /**
     * The disks that a StatefulSet's members have used, and whose claims still exist, by their ordinals. Use them in an invariant such as "no key is lost".
     *
     * @param statefulSet as for {@link #answering}. It need not exist any more
     */
    public SortedMap<Integer, D> disks(String statefulSet) {
        var found = new TreeMap<Integer, D>();
        ResourceKey set = locate(statefulSet);
        State now = read();
        disks.forEach((uid, disk) -> {
            if (disk.set().equals(set)
                    && (now.claims().containsValue(uid)
                            || now.pods().stream()
                                    .anyMatch(
                                            pod -> uid.equals(pod.getMetadata().getUid())))) {
                found.put(disk.ordinal(), disk.content());
            }
        });
        return found;
    }

    private static ResourceKey locate(String statefulSet) {
        return Manifests.key(BuiltInKinds.of(V1StatefulSet.class), statefulSet);
    }

    private List<V1Pod> findPods(Predicate<V1Pod> test) {
        return read().pods().stream().filter(test).toList();
    }

    /** The process in a pod, which gets its disk and its memory when it is first needed; empty if the pod does not answer. */
    private Optional<Member<D, M>> start(V1Pod pod) {
        Optional<ResourceKey> set = findSet(pod);
        String uid = String.valueOf(pod.getMetadata().getUid());
        Optional<String> volume = findClaim(pod)
                .map(claim -> Optional.ofNullable(read().claims().get(claim)))
                .orElse(Optional.of(uid));
        if (set.isEmpty() || volume.isEmpty() || !InstanceLabel.serves(pod)) {
            return Optional.empty();
        }
        int ordinal =
                Integer.parseInt(keyOf(pod).name().substring(set.get().name().length() + 1));
        return Optional.of(new Member<>(
                pod,
                disks.computeIfAbsent(volume.get(), _ -> new Disk<>(set.get(), ordinal, newDisk.get())),
                memories.computeIfAbsent(uid + " " + InstanceLabel.countRestarts(pod), _ -> newMemory.get())));
    }

    /** By the pod's label, because it has no owner while its StatefulSet is replaced. */
    private static Optional<ResourceKey> findSet(V1Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getLabels())
                .map(labels -> labels.get(InstanceLabel.POD_NAME))
                .map(name -> new ResourceKey(keyOf(pod).namespace(), name.substring(0, name.lastIndexOf('-'))));
    }

    private static Optional<ResourceKey> findClaim(V1Pod pod) {
        return InstanceLabel.listClaims(pod).stream()
                .map(claim -> new ResourceKey(keyOf(pod).namespace(), claim))
                .findFirst();
    }

    private static ResourceKey keyOf(KubernetesObject object) {
        return new ResourceKey(
                String.valueOf(object.getMetadata().getNamespace()),
                String.valueOf(object.getMetadata().getName()));
    }

    private State read() {
        SimCluster cluster = sim.firstCluster.orElseThrow(
                () -> new IllegalStateException("members need a cluster: call SimCluster.running first"));
        if (!follows) {
            follows = true;
            ApiServerInternals.observeWrites(cluster.server(), write -> {
                if (FOLLOWED.contains(write.resource())) {
                    state = null;
                }
            });
        }
        if (state == null) {
            state = new State(
                    cluster.list(V1Pod.class),
                    cluster.list(V1PersistentVolumeClaim.class).stream()
                            .collect(Collectors.toMap(
                                    SimulatedMembers::keyOf,
                                    claim -> String.valueOf(claim.getMetadata().getUid()))),
                    cluster.list(V1Service.class));
        }
        return state;
    }
}
