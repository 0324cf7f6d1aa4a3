package io.operatorlib.etcd.sim.kubernetes;

import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Today's operator takes over a running cluster from each recorded release. {@code -Doperatorlib.release=NAME} records this one. */
@LargeOnly
class OperatorUpgradeTest {
    private static final Path RELEASES = Path.of("src/test/resources/releases");

    @Test
    void noMemberRestarts() {
        var role = TestCluster.shippedRole();
        var scenario = ChaosScenario.ofFixture(
                        "etcd",
                        sim -> TestCluster.withFixedNames(sim, role)
                                .version("3.6.16") // that of the recorded clusters
                                .withBudgets()
                                .withStorage(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.createOnVolumes(3))
                .eventually("three members serve", TestCluster::isComplete)
                .quietFor(Duration.ofMinutes(2));
        String release = System.getProperty("operatorlib.release");
        if (release != null) {
            Upgrades.record(scenario, RELEASES.resolve(release + ".yaml"));
        }
        Upgrades.verify(scenario, RELEASES);
    }
}
