package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of the Service for clients. */
public record ClientServiceSpec(
        @Description("Type of the Service: ClusterIP, NodePort or LoadBalancer. Default: ClusterIP.")
        @Pattern("^(ClusterIP|NodePort|LoadBalancer)?$")
        @Nullable
        String type,

        @Description("Labels for the Service. The keys app, etcd_cluster and etcd_node and the prefix"
                + " etcd.database.coreos.com are reserved.")
        Map<String, String> labels,

        @Description("Annotations of the Service, for example the settings of a load balancer.")
        Map<String, String> annotations,

        @Description("Port on each node, for the types NodePort and LoadBalancer. Default: Kubernetes chooses one.")
        @Minimum(0)
        @Maximum(65535)
        @Nullable
        Integer nodePort,

        @Description("Client CIDR ranges that the load balancer accepts, for example 10.0.0.0/8. Default: all.")
        @MaxItems(64)
        List<@MaxLength(64) String> loadBalancerSourceRanges) {

    /** Used where a spec has no {@code clientService}. */
    public static final ClientServiceSpec NONE = new ClientServiceSpec(null, Map.of(), Map.of(), null, List.of());

    /** Empty values, as templates write them, mean that a field is not set. */
    @SuppressWarnings("ConstantConditions") // Gson leaves absent components null
    public ClientServiceSpec {
        type = type == null || type.isEmpty() ? null : type;
        labels = labels == null ? Map.of() : labels;
        annotations = annotations == null ? Map.of() : annotations;
        nodePort = nodePort == null || nodePort == 0 ? null : nodePort;
        loadBalancerSourceRanges = loadBalancerSourceRanges == null
                ? List.of()
                : loadBalancerSourceRanges.stream()
                        .filter(range -> range != null && !range.isEmpty())
                        .toList();
    }

    /** Tells whether these are the settings of a load balancer that names no source ranges. */
    public boolean omitsSourceRanges() {
        return "LoadBalancer".equals(type) && loadBalancerSourceRanges.isEmpty();
    }

    public ClientServiceSpec withSourceRanges(List<String> ranges) {
        return new ClientServiceSpec(type, labels, annotations, nodePort, ranges);
    }
}
