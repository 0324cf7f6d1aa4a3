package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.access.CleanupAccess;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Secret with the credentials stays exactly as long as its readers. */
class HeldSecretsTest {
    private final Broker broker = new Broker();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aDeletedSecretServesTheCleanupOfItsLastReader() {
        broker.start();
        broker.declare("a", 1, "in");
        broker.declare("b", 1, "out");

        broker.cluster.delete(V1Secret.class, "admin");
        broker.delete("a");
        broker.sim.crash();
        broker.settle();
        broker.delete("b");

        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.cluster.get(V1Secret.class, "admin")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderThatIsRemovedByForceLetsGo(boolean operatorIsDown) {
        broker.start();
        broker.declare("a", 1, "in");
        broker.failCalls("delete");
        broker.delete("a");
        assertThat(isHeld("admin")).isTrue();
        if (operatorIsDown) {
            broker.sim.crash(Duration.ofMinutes(1));
        }

        broker.patch("a", "{'metadata':{'finalizers':null}}");

        assertThat(isHeld("admin")).isFalse();
    }

    @Test
    void theHoldFollowsTheSpecAndLeavesOtherFinalizers() {
        broker.start();
        broker.createSecret("next");
        broker.cluster.patch(SECRETS + "/admin", "{\"metadata\":{\"finalizers\":[\"example.com/vault\"]}}");
        broker.declare("a", 1, "in");

        broker.patch("a", "{'spec':{'secret':'next'}}");

        assertThat(broker.cluster
                        .get(V1Secret.class, "admin")
                        .orElseThrow()
                        .getMetadata()
                        .getFinalizers())
                .containsExactly("example.com/vault");
        assertThat(isHeld("next")).isTrue();
    }

    private boolean isHeld(String name) {
        return !Json.list(broker.cluster.get(SECRETS + "/" + name).orElseThrow(), "metadata", "finalizers")
                .isEmpty();
    }

    @Test
    void theOperatorKeepsItsRoleInADeletedNamespaceUntilTheSecretIsReleased() {
        var controller = Controller.of(Broker.TENANT)
                .cleanup("example.com/a", _ -> Plan.withoutStatus())
                .cleanupNeedsSecrets("example.com/a", _ -> Set.of("admin"));
        var declared = ValueInternals.declarationsOf(controller.reconcile(Broker::planQueues));
        String team = "/api/v1/namespaces/team";
        String bindings = "/apis/rbac.authorization.k8s.io/v1/namespaces/team/rolebindings";
        BiConsumer<String, String> create =
                (path, json) -> broker.cluster.create(path, Json.parse(json).toString());
        create.accept("/api/v1/namespaces", "{metadata: {name: team}}");
        create.accept(
                team + "/secrets",
                "{metadata: {name: admin, finalizers: %s}}".formatted(Json.array(declared.secretFinalizers())));
        create.accept(
                bindings,
                "{metadata: {name: own, labels: {'operatorlib.io/cleanup': tenants}}, roleRef: {kind: ClusterRole, name: own},"
                        + " subjects: [{kind: ServiceAccount, name: own, namespace: default}]}");
        broker.cluster.operator(ports -> CleanupAccess.start(
                ports.kubeApi(),
                ports.scheduler(),
                new CleanupAccess.Settings("tenants", List.of("team"), List.of(declared))));
        Supplier<List<?>> finalizers =
                () -> Json.list(broker.cluster.get(bindings + "/own").orElseThrow(), "metadata", "finalizers");

        broker.cluster.delete(team);
        broker.sim.pass(Duration.ofSeconds(10));
        assertThat(finalizers.get()).hasSize(1);

        broker.cluster.patch(team + "/secrets/admin", "{\"metadata\":{\"finalizers\":null}}");
        broker.sim.pass(Duration.ofSeconds(10));
        assertThat(finalizers.get()).isEmpty();
    }
}
