package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedMembers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedMembersTest {
    private static final String FIRST = "db-0.db.default.svc.cluster.local:5432";

    private final Sim sim = Sim.seeded(1);
    private final SimulatedMembers<List<String>, List<String>> members =
            SimulatedMembers.of(sim, ArrayList::new, ArrayList::new);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @BeforeEach
    void start() {
        SimulatedWorkloads.addTo(cluster);
        cluster.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"other\"}}");
        for (String namespace : List.of("default", "other")) {
            cluster.create("/api/v1/namespaces/" + namespace + "/services", """
                    {"metadata": {"name": "db"}, "spec": {"clusterIP": "None", "selector": {"app": "db"}}}""");
            cluster.create("/apis/apps/v1/namespaces/" + namespace + "/statefulsets", """
                    {"metadata": {"name": "db"}, "spec": {"replicas": 2, "serviceName": "db", "selector": {"matchLabels": {"app": "db"}},
                      "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "db:1"}]}},
                      "volumeClaimTemplates": [{"metadata": {"name": "data"},
                        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]}}""");
        }
        sim.pass(Duration.ofMinutes(1));
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void theDiskFollowsTheClaimAndTheMemoryThePod() throws IOException {
        members.reach(FIRST).disk().add("row");
        members.reach(FIRST).memory().add("session");

        cluster.delete(V1Pod.class, "db-0");
        sim.pass(Duration.ofSeconds(1));
        assertThatThrownBy(() -> members.reach(FIRST)).isInstanceOf(ConnectException.class);
        assertThat(members.reach("db.default.svc").ordinal()).isEqualTo(1);
        sim.pass(Duration.ofMinutes(1));
        assertThat(members.reach(FIRST).disk()).containsExactly("row");
        assertThat(members.reach(FIRST).memory()).isEmpty();

        cluster.delete(V1PersistentVolumeClaim.class, "data-db-0");
        cluster.patch(
                "/api/v1/namespaces/default/persistentvolumeclaims/data-db-0",
                "{\"metadata\": {\"finalizers\": null}}");
        assertThat(members.disks("db")).containsOnlyKeys(1);
    }

    @Test
    void eachPodHasAnAddressOfItsOwn() throws IOException {
        var reached = new ArrayList<String>();
        for (V1Pod pod : cluster.list(V1Pod.class)) {
            var member = members.reach(pod.getStatus().getPodIP());
            reached.add(member.statefulSet() + " " + member.ordinal());
        }
        assertThat(reached).containsExactly("default/db 0", "default/db 1", "other/db 0", "other/db 1");
    }

    @Test
    void aNameNeedsItsServiceAndItsPod() {
        assertThatThrownBy(() -> members.reach("db-2.db.default.svc")).isInstanceOf(UnknownHostException.class);

        cluster.delete(V1Service.class, "db");
        assertThatThrownBy(() -> members.reach(FIRST)).isInstanceOf(UnknownHostException.class);
        assertThat(members.answering("db")).containsOnlyKeys(0, 1);
    }

    @Test
    void aProxyPassesOnWhatItsStandInThrowsAndRefusesAnUnknownRead() {
        Callable<?> standIn = () -> members.reach("10.0.0.1");
        Callable<?> client = sim.ports().proxy(Callable.class, standIn, "call");

        assertThatThrownBy(client::call).isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> sim.ports().proxy(Callable.class, standIn, "cal"))
                .hasMessageContaining("which has [call]");
    }
}
