package io.operatorlib.etcd.internal.cluster.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The fields of {@code spec.legacy}: settings of the CoreOS operator that {@code v1} has no field for. */
public final class UnsupportedLegacyFields {
    /** Settings of the CoreOS operator itself, which have no effect on the cluster and can be ignored. */
    private static final Set<String> OBSOLETE = Set.of(
            "pod.busyboxImage", "pod.DNSTimeoutInSecond", "pod.ClusterDomain", "pod.automountServiceAccountToken");

    /** Settings that the operator takes from there. */
    private static final Set<String> SUPPORTED = Set.of("pod.labels", "pod.annotations");

    private UnsupportedLegacyFields() {}

    /** The paths below {@code spec.legacy} that this operator does not support. */
    public static List<String> unsupported(@Nullable Map<String, ?> legacy) {
        boolean tls = TlsSpec.ofLegacy(legacy) != null;
        return fields(legacy).stream()
                .filter(field -> !(tls && field.equals(TlsSpec.LEGACY)))
                .filter(field -> !OBSOLETE.contains(field) && !SUPPORTED.contains(field))
                .toList();
    }

    /** The paths below {@code spec.legacy} that can be ignored. */
    public static List<String> dropped(@Nullable Map<String, ?> legacy) {
        return fields(legacy).stream().filter(OBSOLETE::contains).toList();
    }

    private static List<String> fields(@Nullable Map<String, ?> legacy) {
        var fields = new ArrayList<String>();
        if (legacy != null) {
            new TreeMap<>(legacy).forEach((name, value) -> {
                if (name.equals("pod") && value instanceof Map<?, ?> pod) {
                    pod.keySet().stream().map(field -> "pod." + field).sorted().forEach(fields::add);
                } else {
                    fields.add(name);
                }
            });
        }
        return fields;
    }

    /** The message about unsupported fields. */
    public static String advice(List<String> unsupported) {
        return "spec.legacy contains " + String.join(", ", unsupported)
                + ", which this operator does not support, and it does not run a cluster without them unasked: to go"
                + " without them, remove them from spec.legacy";
    }
}
