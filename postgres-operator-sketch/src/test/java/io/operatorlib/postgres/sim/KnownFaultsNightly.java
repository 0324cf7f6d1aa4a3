package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.UserAction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that this example has, as the ready-made user actions find them. When a fault is repaired, expect its run to pass. */
class KnownFaultsNightly {
    @TempDir
    Path folder;

    private static ChaosScenario<TestCluster> twoInstances() {
        var role = TestCluster.shippedRole();
        return ChaosScenario.ofFixture("postgres", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((sim, cluster, choice) -> cluster.createOnVolumes(2))
                .ignoreField("configmaps", "data.notice")
                .quietFor(Duration.ofSeconds(5))
                .convergesWithin(Duration.ofMinutes(1))
                .eventually("as many instances as desired serve, and clients can write", TestCluster::isWhole);
    }

    private void run(UserAction only, ChaosScenario<TestCluster> scenario) {
        for (UserAction other : UserAction.values()) {
            scenario = other == only ? scenario : scenario.withoutUserAction(other, "not the subject");
        }
        Chaos.of(1).every(100).into(folder).userActions(scenario);
    }

    @Test
    void aLostDesignationBootstrapsAgain() {
        var scenario = twoInstances()
                .destructiveEdit("switch over", TestCluster::switchOver)
                .destructiveEdit("shrink", cluster -> cluster.resize(1));
        assertThatThrownBy(() -> run(UserAction.DELETED_CHILD, scenario))
                .hasMessageContaining(
                        "created persistentvolumeclaims default/db-1 because configmaps default/db-designation was lost");
    }

    @Test
    void aRefusedLabelStopsTheFailover() {
        var scenario = twoInstances()
                .edit("label", cluster -> cluster.edit("{\"pod\":{\"labels\":{\"chart\":\"pg-1.2.3\"}}}"));
        assertThatThrownBy(() -> run(UserAction.REFUSED_EDIT, scenario))
                .hasMessageContaining("pods default/db-1 is lost and not replaced");
    }

    @Test
    void aReplicaIsDeletedForAPodThatIsRefused() {
        var scenario = twoInstances().destructiveEdit("more memory", cluster -> cluster.changePods("2Gi"));
        assertThatThrownBy(() -> run(UserAction.REFUSED_EDIT, scenario))
                .hasMessageContaining("deleted pods default/db-2, although its successor is refused");
    }
}
