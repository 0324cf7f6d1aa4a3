package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import java.util.Map;

/** Renders the objects that all instances of a cluster share. */
final class ClusterResources {
    /** The ClusterRole of instance managers. The operator's install manifest contains it. */
    static final String INSTANCE_ROLE = "postgres-instance";

    private ClusterResources() {}

    static Plan<PostgresStatus> all(Observed<ClusterSpec, PostgresStatus> seen, Plan<PostgresStatus> plan) {
        String name = seen.meta().name();
        // a lost Secret is reported, but must not prevent a failover
        var whole = plan.independently(part -> part.generate(passwords(seen)));
        var ports = Map.of("postgres", PostgresCluster.CLIENT_PORT);
        return whole.apply(Resources.headlessService(meta(seen, name), PostgresCluster.labels(seen.meta()), ports))
                .apply(Resources.service(meta(seen, name + "-primary"), selecting(seen, "primary"), ports))
                .apply(Resources.service(meta(seen, name + "-replicas"), selecting(seen, "replica"), ports))
                .apply(new V1ServiceAccount().metadata(meta(seen, name + "-instance")))
                .apply(Resources.roleBinding(meta(seen, name + "-instance"), INSTANCE_ROLE));
    }

    /** The name, owner and labels of an object of the cluster. */
    static V1ObjectMeta meta(Observed<?, ?> seen, String name) {
        return seen.ownedMeta(name).labels(PostgresCluster.labels(seen.meta()));
    }

    static V1ConfigMap designation(Observed<?, ?> seen) {
        return new V1ConfigMap()
                .metadata(meta(seen, PostgresCluster.designation(seen.meta().name())));
    }

    /** The Lease of the primary. The operator creates it, so that the cluster owns it, and it is deleted with the cluster. */
    static V1Lease lease(Observed<?, ?> seen) {
        return new V1Lease()
                .metadata(meta(seen, PostgresCluster.lease(seen.meta().name())));
    }

    private static GeneratedSecret passwords(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(meta(seen, seen.meta().name() + "-passwords")))
                .password("superuser")
                .password("replication");
    }

    private static Map<String, String> selecting(Observed<?, ?> seen, String role) {
        var labels = PostgresCluster.labels(seen.meta());
        labels.put(PostgresCluster.ROLE_LABEL, role);
        return labels;
    }
}
