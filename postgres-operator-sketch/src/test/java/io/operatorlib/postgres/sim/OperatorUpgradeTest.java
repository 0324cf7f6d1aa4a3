package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Today's operator takes over a running cluster from each recorded release. {@code -Doperatorlib.release=NAME} records this one. */
@LargeOnly
class OperatorUpgradeTest {
    private static final Path RELEASES = Path.of("src/test/resources/releases");

    @Test
    void noInstanceRestartsAndNoPasswordChanges() {
        var role = TestCluster.shippedRole();
        var scenario = ChaosScenario.ofFixture("postgres", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((_, cluster, _) -> cluster.createOnVolumes(2))
                .eventually("two instances serve", TestCluster::isWhole)
                .quietFor(Duration.ofSeconds(10));
        String release = System.getProperty("operatorlib.release");
        if (release != null) {
            Upgrades.record(scenario, RELEASES.resolve(release + ".yaml"));
        }
        Upgrades.verify(scenario, RELEASES);
    }

    /** The changelog tells users to replace such agents before the upgrade. */
    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.2.0"})
    void agentsThatDoNotSignAreNotHeardAndServeUndisturbed(String release) {
        var role = TestCluster.shippedRole();
        var scenario = ChaosScenario.ofFixture("postgres", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((_, cluster, _) -> cluster.createOnVolumes(2))
                .eventually(
                        "clients write, and the cluster is whole or names the cause",
                        cluster -> cluster.world().writes() > 0
                                && (cluster.isWhole()
                                        || cluster.condition("Ready").contains("signs its replies")))
                .quietFor(Duration.ofSeconds(10));

        assertThatThrownBy(() -> Upgrades.verify(
                        scenario, RELEASES.resolveSibling("unsigned-releases").resolve(release + ".yaml")))
                .hasMessageEndingWith("failed:\n  the condition Ready of PostgresCluster default/db is no longer True");
    }
}
