package io.operatorlib.postgres;

import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The kind {@code PostgresCluster}, its versions, and the names of a cluster's objects, ports and labels. */
public final class PostgresCluster {
    public static final String GROUP = "postgres.operatorlib.io";

    // region kinds
    /** The stored version, which the operator reads. */
    public static final Kind<ClusterSpec, PostgresStatus> KIND =
            Kind.of(GROUP, "v1beta1", "PostgresCluster", ClusterSpec.class, PostgresStatus.class);

    /** The spec of the first version, which counted the replicas without the primary. */
    public record AlphaSpec(
            @Description("How many replicas the primary has.") @Minimum(0) @Maximum(8)
            int replicas,

            @MaxLength(512) @Nullable String image,
            @Nullable Boolean paused) {}

    public static final Kind<AlphaSpec, PostgresStatus> V1ALPHA1 =
            Kind.of(GROUP, "v1alpha1", "PostgresCluster", AlphaSpec.class, PostgresStatus.class);

    public static final Conversion<ClusterSpec, PostgresStatus> CONVERSION =
            Conversion.hub(KIND).spoke(V1ALPHA1, PostgresCluster::toHub, PostgresCluster::fromHub);
    // endregion

    private static final String NAME_RULE = "self.metadata.name.size() <= 50";
    private static final String NAME_ADVICE = "metadata.name must be at most 50 characters: pods are named after it";

    public static final Crd CRD = Crd.hub(KIND)
            .revision(3)
            .acceptNarrowing(2)
            .description("A PostgreSQL primary and its streaming replicas.")
            .shortNames("pg")
            .printerColumn("Instances", ".spec.instances", "integer")
            .printerColumn("Ready", ".status.ready", "integer")
            .printerColumn("Primary", ".status.primary")
            .printerColumn("Status", ".status.phase")
            .rule(NAME_RULE, NAME_ADVICE)
            .spoke(CrdVersion.of(V1ALPHA1).rule(NAME_RULE, NAME_ADVICE));

    /** The port for clients, on which the instance manager's proxy listens. */
    public static final int CLIENT_PORT = 5432;

    /** The port of PostgreSQL itself, for replication. */
    public static final int REPLICATION_PORT = 5433;

    /** The port on which an instance manager reports its state. */
    public static final int STATE_PORT = 8008;

    static final String CLUSTER_LABEL = GROUP + "/cluster";
    static final String INSTANCE_LABEL = GROUP + "/instance";
    static final String ROLE_LABEL = GROUP + "/role";

    private PostgresCluster() {}

    private static ClusterSpec toHub(AlphaSpec old) {
        return new ClusterSpec(old.replicas() + 1, old.image(), null, null, null, null, null, null, null, old.paused());
    }

    private static AlphaSpec fromHub(ClusterSpec spec) {
        return new AlphaSpec(spec.instances() - 1, spec.image(), spec.paused());
    }

    /** The labels of all objects of a cluster. */
    static Map<String, String> labels(Meta cluster) {
        return new TreeMap<>(Map.of("app", "postgres", CLUSTER_LABEL, cluster.name()));
    }

    /** The name of the Lease whose holder accepts writes. */
    public static String lease(String cluster) {
        return cluster + "-primary";
    }

    /** The name of the ConfigMap with the {@link Designation}. */
    public static String designation(String cluster) {
        return cluster + "-designation";
    }

    /** The host name of an instance. */
    public static String host(String instance, String cluster, String namespace) {
        return instance + "." + cluster + "." + namespace + ".svc";
    }
}
