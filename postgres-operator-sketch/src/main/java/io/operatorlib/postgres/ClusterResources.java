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

    /** The key of the token with which the operator and the agents sign their messages. */
    static final String TOKEN_KEY = "agent-token";

    static final String SUPERUSER_KEY = "superuser";

    private ClusterResources() {}

    /** Plans the objects of a new cluster. Its first pod needs them, so a failure stops the plan. */
    static Plan<PostgresStatus> applyAll(Observed<ClusterSpec, ?> seen) {
        var plan = Plan.<PostgresStatus>withoutStatus().generate(secret(seen));
        for (var object : objects(seen)) {
            plan = plan.apply(object);
        }
        return plan.apply(lease(seen));
    }

    /** Plans the objects of a running cluster. A lost Secret or a refused Service is reported, and stops nothing else. */
    static Plan<PostgresStatus> applyIndependently(Observed<ClusterSpec, ?> seen, Plan<PostgresStatus> plan) {
        plan = plan.independently(part -> part.generate(secret(seen)));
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
    static V1Lease lease(Observed<?, ?> seen) {
        return new V1Lease()
                .metadata(meta(seen, PostgresCluster.lease(seen.meta().name())));
    }

    static String secretName(String cluster) {
        return cluster + "-passwords";
    }

    /** The data needs the passwords, so the Secret outlives the cluster if there are volumes. */
    static GeneratedSecret secret(Observed<ClusterSpec, ?> seen) {
        var secret = GeneratedSecret.of(new V1Secret()
                        .metadata(meta(seen, secretName(seen.meta().name()))))
                .password(SUPERUSER_KEY)
                .password("replication")
                .password(TOKEN_KEY);
        return Claims.chooseStorage(seen).isPresent() ? secret.retained() : secret;
    }

    /** A value of the cluster's Secret; empty if it is missing. */
    static Optional<String> readSecret(Observed<?, ?> seen, String key) {
        return findSecret(seen)
                .map(V1Secret::getData)
                .map(data -> data.get(key))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Optional<V1Secret> findSecret(Observed<?, ?> seen) {
        return seen.owned(V1Secret.class, secretName(seen.meta().name()));
    }

    /** Plans only what lets the data outlive the cluster. That must not wait, not even for the end of a pause. */
    static Plan<PostgresStatus> retainData(Observed<ClusterSpec, ?> seen, Plan<PostgresStatus> plan) {
        boolean release = !Claims.of(seen).isEmpty()
                && findSecret(seen)
                        .map(V1Secret::getMetadata)
                        .map(V1ObjectMeta::getOwnerReferences)
                        .filter(owners -> !owners.isEmpty())
                        .isPresent();
        return Claims.retain(seen, release ? plan.independently(part -> part.generate(secret(seen))) : plan);
    }

    private static Map<String, String> selecting(Observed<?, ?> seen, String role) {
        var labels = PostgresCluster.labels(seen.meta());
        labels.put(PostgresCluster.ROLE_LABEL, role);
        return labels;
    }
}
