package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ClusterRole;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.Installation;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.yaml.KubeYaml;
import java.util.List;

/** What {@code deploy/install.yaml} has beyond the operator's definition. */
final class PostgresInstallation {
    private static final String POD = """
            spec:
              securityContext: {runAsUser: 65532}
              containers: [{name: postgres-operator, resources: {$patch: delete}}]
            """;

    private PostgresInstallation() {}

    static Installation create() {
        // the operator binds this role to the account of each cluster
        var instances = new V1ClusterRole()
                .metadata(new V1ObjectMeta().name(ClusterResources.INSTANCE_ROLE))
                .addRulesItem(rule("", "configmaps", "get"))
                .addRulesItem(rule("coordination.k8s.io", "leases", "get", "watch", "create", "update"));
        return Installation.defaults()
                .image("localhost/postgres-operator:0.8.0-SNAPSHOT")
                .podTemplate(PartialPodTemplate.of(KubeYaml.read(POD).get(0)))
                .add(instances)
                .grant(rule("rbac.authorization.k8s.io", "clusterroles", "bind")
                        .addResourceNamesItem(ClusterResources.INSTANCE_ROLE))
                .withhold("secrets", "delete")
                .withhold("configmaps", "delete")
                .withhold("services", "delete")
                .withhold("serviceaccounts", "delete")
                .withhold("rolebindings.rbac.authorization.k8s.io", "delete");
    }

    private static V1PolicyRule rule(String group, String resource, String... verbs) {
        return new V1PolicyRule()
                .addApiGroupsItem(group)
                .addResourcesItem(resource)
                .verbs(List.of(verbs));
    }
}
