package com.example.wiki;

import static com.example.wiki.WikiOperator.WIKI;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.wiki.WikiOperator.WikiSpec;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

@LargeOnly
class WikiUpgradeTest {
    // region upgrade-test
    private static final Path RELEASES = Path.of("src/test/resources/releases");

    private final ChaosScenario<SimCluster> scenario = ChaosScenario.ofOperator("wiki", WikiOperator::operator)
            .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
            .given(WIKI, "team", new WikiSpec("wiki:1", "1Gi", true))
            .eventually(
                    "the web server exists",
                    cluster -> cluster.get(V1Deployment.class, "team-web").isPresent());

    @Test
    void anUpgradeDisruptsNoWiki() {
        String release = System.getProperty("release");
        if (release != null) {
            Upgrades.record(scenario, RELEASES.resolve(release + ".yaml"));
        }
        Upgrades.verify(scenario, RELEASES);
    }
    // endregion

    @Test
    void anExpectedRestartMustOccur() {
        assertThatThrownBy(this::expectARestart).hasMessageContaining("expected, but did not occur");
    }

    private void expectARestart() {
        // region upgrade-expect
        Upgrades.verify(scenario, RELEASES.resolve("1.0.yaml"), "restarted Deployment default/team-web: *.image");
        // endregion
    }
}
