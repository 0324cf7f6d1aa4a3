package io.operatorlib.postgres;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders the objects that all instances of a cluster share. */
final class ClusterResources {
    /** The ClusterRole of instance managers. The operator's install manifest contains it. */
    static final String INSTANCE_ROLE = "postgres-instance";

    static final String TOKEN_KEY = "agent-token";

    private ClusterResources() {}

    /** Plans the objects of a new cluster. Its first pod needs them, so a failure stops the plan. */
    static Plan<PostgresStatus> applyAll(Observed<?, ?> seen, boolean withToken) {
        var plan = Plan.<PostgresStatus>withoutStatus().generate(secret(seen, withToken));
        for (var object : objects(seen)) {
            plan = plan.apply(object);
        }
        return plan.apply(lease(seen));
    }

    /** Plans the objects of a running cluster. A lost Secret or a refused Service is reported, and stops nothing else. */
    static Plan<PostgresStatus> applyIndependently(Observed<?, ?> seen, Plan<PostgresStatus> plan, boolean withToken) {
        plan = plan.independently(part -> part.generate(secret(seen, withToken)));
        for (var object : objects(seen)) {
            plan = plan.independently(part -> part.apply(object));
        }
        return plan;
    }

    private static List<KubernetesObject> objects(Observed<?, ?> seen) {
        String name = seen.meta().name();
        var ports = Map.of("postgres", PostgresCluster.CLIENT_PORT);
        return List.of(
                Resources.headlessService(meta(seen, name), PostgresCluster.labels(seen.meta()), ports),
                Resources.service(meta(seen, name + "-primary"), selecting(seen, "primary"), ports),
                Resources.service(meta(seen, name + "-replicas"), selecting(seen, "replica"), ports),
                new V1ServiceAccount().metadata(meta(seen, name + "-instance")),
                Resources.roleBinding(meta(seen, name + "-instance"), INSTANCE_ROLE));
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
    private static V1Lease lease(Observed<?, ?> seen) {
        return new V1Lease()
                .metadata(meta(seen, PostgresCluster.lease(seen.meta().name())));
    }

    static String secretName(String cluster) {
        return cluster + "-passwords";
    }

    static GeneratedSecret secret(Observed<?, ?> seen, boolean withToken) {
        var passwords = GeneratedSecret.of(new V1Secret()
                        .metadata(meta(seen, secretName(seen.meta().name()))))
                .password("superuser")
                .password("replication");
        return withToken ? passwords.password(TOKEN_KEY) : passwords;
    }

    /** The token with which the operator and the agents sign their messages; empty if the Secret has none. */
    static Optional<String> token(Observed<?, ?> seen) {
        return seen.owned(V1Secret.class, secretName(seen.meta().name()))
                .map(V1Secret::getData)
                .map(data -> data.get(TOKEN_KEY))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Map<String, String> selecting(Observed<?, ?> seen, String role) {
        var labels = PostgresCluster.labels(seen.meta());
        labels.put(PostgresCluster.ROLE_LABEL, role);
        return labels;
    }
}
