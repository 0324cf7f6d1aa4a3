package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** A cluster on a platform that refuses fixed user IDs, as OpenShift does. */
@LargeOnly
class PlatformIdsTest {
    private static final String OPENSHIFT = "unable to validate against any security context constraint: [provider"
            + " restricted-v2: .containers[0].runAsUser: Invalid value: 65532: must be in the ranges: [1000, 1999]]";

    private static void refuseFixedIds(Sim sim, String message) {
        sim.begin(new ApiFault.Refuse(
                request -> request.path().endsWith("/pods")
                        && String.valueOf(request.body()).contains("\"runAsUser\":65532"),
                403,
                "Forbidden",
                message,
                Duration.ZERO));
    }

    @ParameterizedTest
    @ValueSource(strings = {OPENSHIFT, "admission webhook denied the request: fsGroup 65532 is not allowed"})
    void membersAndBackupsStartWithoutASettingAlsoAfterATakeBack(String refusal) {
        try (var sim = Sim.seeded(1)) {
            var site = new Comeback(
                    sim, TestCluster.converting(sim, TestCluster.shippedRole()).withJobs());
            refuseFixedIds(sim, refusal);
            site.cluster.createOnVolumes(1);
            site.settles();
            site.kubernetes.create(site.delete("orphan"));
            site.isBack();
            site.kubernetes.create(Comeback.GROUP + "etcdbackups", """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                     "spec": {"cluster": "db", "store": {"type": "S3", "path": "backups/etcd"}}}""");
            site.await(
                    "a snapshot",
                    () -> !site.cluster.runtime().snapshots().stored().isEmpty());
            assertThat(site.kubernetes.list(TestCluster.PODS))
                    .hasSize(2)
                    .noneMatch(
                            pod -> Json.object(pod, "spec", "securityContext").has("runAsUser"));
        }
    }

    @Test
    void runningMembersAreNotRestarted() {
        try (var sim = Sim.seeded(1)) {
            var site = new Comeback(sim, new TestCluster(sim, TestCluster.shippedRole()));
            site.cluster.create(1);
            site.settles();
            var processes = site.processes();
            refuseFixedIds(sim, OPENSHIFT);
            site.cluster.resize(2);
            site.settles();
            assertThat(site.processes()).hasSize(2).containsAll(processes);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theIdsStayIfTheSpecFixesThemOrAQuotaRefuses(boolean fixed) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            refuseFixedIds(sim, fixed ? OPENSHIFT : "exceeded quota");
            cluster.editSpec("pod", fixed ? "{\"ids\": \"Fixed\"}" : "{}");
            cluster.create(1);
            sim.pass(Duration.ofSeconds(20));
            assertThat(cluster.state().condition("Ready")).contains("ObjectRefused");
        }
    }
}
