package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The permission to get claims is optional for a controller that generates a Secret. */
class ClaimPermissionTest {
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    @Test
    void anOperatorThatMayNotGetClaimsSendsNoRequestThatIsRefused() {
        var operator = Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .owns(V1Secret.class)
                        .owns(V1StatefulSet.class)
                        .reconcile(seen -> Plan.of(Status.of(""))
                                .generate(
                                        RecoveryCases.credentials(seen, "login").retained())
                                .apply(RecoveryCases.database(seen, "a-login", "1Gi"))));
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, Caller.user("apps"));
            cluster.create(RBAC + "clusterroles", """
                    {"metadata": {"name": "apps"}, "rules": [{"apiGroups": ["*"], "verbs": ["*"], "resources":
                     ["customresourcedefinitions", "apps", "apps/status", "apps/finalizers", "secrets", "statefulsets", "events"]}]}""");
            cluster.create(RBAC + "clusterrolebindings", """
                    {"metadata": {"name": "apps"}, "subjects": [{"kind": "User", "name": "apps"}],
                     "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "apps"}}""");
            var roles = cluster.roleUse();
            cluster.operator(ports -> operator.start(ports.environment()));
            sim.pass(Duration.ofMinutes(1));

            cluster.create("/apis/plans.example.com/v1/namespaces/default/apps", """
                    {"apiVersion": "plans.example.com/v1", "kind": "App", "metadata": {"name": "a"}, "spec": {}}""");
            sim.pass(Duration.ofMinutes(1));

            assertThat(roles.forbidden()).isEmpty();
            assertThat(cluster.get("/apis/apps/v1/namespaces/default/statefulsets/a-db"))
                    .isPresent();
        }
    }
}
