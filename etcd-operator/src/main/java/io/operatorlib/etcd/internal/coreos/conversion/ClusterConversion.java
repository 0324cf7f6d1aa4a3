package io.operatorlib.etcd.internal.coreos.conversion;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts clusters between {@code v1} and the CoreOS operator's {@code v1beta2}.
 *
 * <p>Settings that {@code v1} lacks go into {@code spec.legacy}, so that the operator does not silently run a cluster without
 * them. Size 0 in {@code v1beta2} means that the size is missing. The conversion never fails, whatever was stored without a
 * schema.
 */
public final class ClusterConversion {
    /** The CoreOS operator's version, in its last and in its earlier form. */
    public static final Kind<V1Beta2Spec, V1Beta2Status> V1BETA2 =
            Kind.of(EtcdCluster.GROUP, "v1beta2", "EtcdCluster", V1Beta2Spec.class, V1Beta2Status.class);

    /** The conversion. */
    public static final Conversion<ClusterSpec, ClusterStatus> CONVERSION = Conversion.hub(ClusterSpec.KIND)
            .untypedSpoke(V1BETA2, ClusterConversion::toHub, ClusterConversion::fromHub)
            .keepUnconvertible(EtcdCluster.GROUP + "/conversion-data");

    /** The default version of the CoreOS operator. */
    static final String DEFAULT_VERSION = "3.2.13";

    /** Keeps the meaning of a new cluster. Explicit values would also weaken a running one that is written through this version. */
    public static final String LEGACY_DEFAULTS = "legacyDefaults";

    private static final String CLAIM = "persistentVolumeClaimSpec";
    private static final int CLIENT_PORT = EtcdCluster.CLIENT_PORT;

    private ClusterConversion() {}

    /** Converts an object of {@code v1beta2}, or of the ThirdPartyResource before it, to {@code v1}. */
    public static Map<String, Object> toHub(Map<String, Object> old) {
        var hub = new LinkedHashMap<>(old);
        hub.remove("status"); // from another operator: this one observes everything itself
        hub.put("spec", specToHub(JsonTree.object(old, "spec"))); // v1 requires a spec
        return hub;
    }

    private static Map<String, Object> specToHub(Map<String, Object> old) {
        var spec = new LinkedHashMap<String, Object>();
        JsonTree.take(old, "size", Long.class, size -> {
            if (size != 0) {
                spec.put("size", size);
            }
        });
        spec.put("version", DEFAULT_VERSION);
        JsonTree.take(old, "version", String.class, version -> {
            String plain = version.replaceFirst("^v+", "");
            if (!plain.isEmpty()) {
                spec.put("version", plain);
            }
        });
        JsonTree.take(old, "baseImage", String.class, image -> spec.put("repository", image));
        JsonTree.take(old, "repository", String.class, image -> spec.put("repository", image));
        JsonTree.take(old, "paused", Boolean.class, paused -> spec.put("paused", paused));
        if (old.get("pod") instanceof Map<?, ?>) {
            Map<String, Object> pod = JsonTree.object(old, "pod");
            podToHub(pod, spec);
            old.remove("pod");
            JsonTree.put(spec, pod.isEmpty() ? null : pod, "legacy", "pod");
        }
        old.forEach((name, value) -> JsonTree.put(spec, JsonTree.empty(value) ? null : value, "legacy", name));
        spec.put(LEGACY_DEFAULTS, true);
        return spec;
    }

    private static void podToHub(Map<String, Object> pod, Map<String, Object> spec) {
        JsonTree.take(pod, "nodeSelector", Map.class, value -> JsonTree.put(spec, value, "scheduling", "nodeSelector"));
        JsonTree.take(pod, "tolerations", List.class, value -> JsonTree.put(spec, value, "scheduling", "tolerations"));
        JsonTree.take(pod, "resources", Map.class, value -> spec.put("resources", value));
        boolean apart = Boolean.TRUE.equals(pod.get("antiAffinity")) && JsonTree.empty(pod.get("affinity"));
        pod.remove("antiAffinity");
        if (apart) {
            JsonTree.put(spec, "Required", "scheduling", "antiAffinity");
        }
        JsonTree.take(pod, "affinity", Map.class, value -> JsonTree.put(spec, value, "scheduling", "affinity"));
        claimToHub(pod, spec);
        JsonTree.take(pod, "etcdEnv", List.class, value -> {
            List<Object> rest = EnvOptions.toHub(value, spec);
            if (!rest.isEmpty()) {
                pod.put("etcdEnv", rest);
            }
        });
    }

    private static void claimToHub(Map<String, Object> pod, Map<String, Object> spec) {
        if (pod.get(CLAIM) instanceof Map<?, ?>) {
            var claim = JsonTree.object(pod, CLAIM);
            boolean plain = JsonTree.at(claim, "resources", "requests", "storage") instanceof String
                    && claimFromHub(storage(claim)).equals(claim);
            if (plain) {
                pod.remove(CLAIM);
                JsonTree.put(spec, storage(claim), "storage", "persistent");
            }
        } else if (pod.get("pv") instanceof Map<?, ?>) {
            var volume = JsonTree.object(pod, "pv");
            if (volume.get("volumeSizeInMB") instanceof Long megabytes && megabytes > 0) {
                pod.remove("pv");
                JsonTree.put(spec, megabytes + "Mi", "storage", "persistent", "size");
                JsonTree.put(spec, volume.get("storageClass"), "storage", "persistent", "storageClassName");
            }
        }
    }

    private static Map<String, Object> storage(Map<String, Object> claim) {
        var storage = new LinkedHashMap<String, Object>();
        JsonTree.put(storage, JsonTree.at(claim, "resources", "requests", "storage"), "size");
        JsonTree.put(storage, claim.get("storageClassName"), "storageClassName");
        return storage;
    }

    private static Map<String, Object> claimFromHub(Map<String, Object> storage) {
        var claim = new LinkedHashMap<String, Object>();
        claim.put("accessModes", List.of("ReadWriteOnce"));
        JsonTree.put(claim, storage.get("size"), "resources", "requests", "storage");
        JsonTree.put(claim, storage.get("storageClassName"), "storageClassName");
        return claim;
    }

    /** Converts an object of {@code v1} to {@code v1beta2}. */
    public static Map<String, Object> fromHub(Map<String, Object> hub) {
        var old = new LinkedHashMap<>(hub);
        old.remove("status");
        if (hub.get("spec") instanceof Map<?, ?>) {
            old.put("spec", specFromHub(JsonTree.object(hub, "spec")));
        }
        if (hub.get("status") instanceof Map<?, ?>) {
            old.put("status", statusFromHub(JsonTree.object(hub, "status"), JsonTree.at(hub, "spec", "paused")));
        }
        return old;
    }

    private static Map<String, Object> specFromHub(Map<String, Object> spec) {
        var old = JsonTree.object(spec, "legacy");
        for (String name : List.of("size", "version", "repository", "paused")) {
            JsonTree.put(old, spec.get(name), name);
        }
        Object affinity = JsonTree.at(spec, "scheduling", "affinity");
        JsonTree.put(old, JsonTree.at(spec, "scheduling", "nodeSelector"), "pod", "nodeSelector");
        JsonTree.put(old, JsonTree.at(spec, "scheduling", "tolerations"), "pod", "tolerations");
        JsonTree.put(old, affinity, "pod", "affinity");
        if (affinity == null && "Required".equals(JsonTree.at(spec, "scheduling", "antiAffinity"))) {
            JsonTree.put(old, true, "pod", "antiAffinity");
        }
        JsonTree.put(old, spec.get("resources"), "pod", "resources");
        if (JsonTree.at(spec, "storage", "persistent", "size") != null) {
            JsonTree.put(
                    old, claimFromHub(JsonTree.object(JsonTree.object(spec, "storage"), "persistent")), "pod", CLAIM);
        }
        EnvOptions.fromHub(spec, old);
        return old;
    }

    private static Map<String, Object> statusFromHub(Map<String, Object> status, @Nullable Object paused) {
        var old = new LinkedHashMap<String, Object>();
        old.put("phase", phase(String.valueOf(status.get("phase"))));
        old.put("controlPaused", Boolean.TRUE.equals(paused));
        JsonTree.put(old, status.get("voters"), "size");
        if (status.get("clientService") != null) {
            old.put("serviceName", status.get("clientService"));
            old.put("clientPort", (long) CLIENT_PORT);
        }
        JsonTree.put(old, status.get("version"), "currentVersion");
        if (status.get("members") instanceof List<?> members) {
            JsonTree.put(old, names(members, true), "members", "ready");
            JsonTree.put(old, names(members, false), "members", "unready");
        }
        return old;
    }

    private static List<Object> names(List<?> members, boolean serving) {
        return members.stream()
                .filter(member -> member instanceof Map<?, ?> map
                        && "Serving".equals(map.get("health")) == serving
                        && map.get("name") != null)
                .<Object>map(member -> ((Map<?, ?>) member).get("name"))
                .toList();
    }

    private static String phase(String phase) {
        return switch (phase) {
            case "Bootstrapping" -> "Creating";
            case "Failed", "QuorumLost" -> "Failed";
            default -> "Running";
        };
    }
}
