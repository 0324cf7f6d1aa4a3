package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.UserAction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ready-made user actions of the test kit, on a cluster with volumes. */
class PostgresUserActionsNightly {
    @TempDir
    Path folder;

    private static ChaosScenario<TestCluster> twoInstances() {
        var role = TestCluster.shippedRole();
        return ChaosScenario.ofFixture("postgres", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((_, cluster, _) -> cluster.createOnVolumes(2))
                .ignoreField("configmaps", "data.notice")
                .quietFor(Duration.ofSeconds(5))
                .convergesWithin(Duration.ofMinutes(1))
                .eventually("as many instances as desired serve, and clients can write", TestCluster::isWhole);
    }

    private void run(UserAction only, ChaosScenario<TestCluster> scenario) {
        for (UserAction other : UserAction.values()) {
            scenario = other == only ? scenario : scenario.withoutUserAction(other, "not the subject");
        }
        var report = Chaos.of(1).every(1).into(folder).userActions(scenario);
        System.out.println(report.table());
        assertThat(report.table()).contains("\n" + only + ": ");
    }

    @Test
    void eachChildMayBeDeletedWhenTheFirstInstanceIsNoMemberAnyMore() {
        var scenario = twoInstances()
                .destructiveEdit("switch over", TestCluster::switchOver)
                .destructiveEdit("shrink", cluster -> cluster.resize(1));
        run(UserAction.CHILD_DELETED, scenario);
    }

    @Test
    void aRefusedLabelStopsNoFailover() {
        var scenario = twoInstances()
                .edit("label", cluster -> cluster.edit("{\"pod\":{\"labels\":{\"chart\":\"pg-1.2.3\"}}}"));
        run(UserAction.EDIT_REFUSED, scenario);
    }

    @Test
    void noReplicaIsDeletedForAPodThatIsRefused() {
        run(
                UserAction.EDIT_REFUSED,
                twoInstances().destructiveEdit("more memory", cluster -> cluster.changePods("2Gi")));
    }
}
