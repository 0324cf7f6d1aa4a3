package com.example.wiki;

import static com.example.wiki.WikiOperator.WIKI;

import com.example.wiki.WikiOperator.WikiSpec;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Wikis as releases of the library have stored them. Never change these files. {@link WikiUpgradeTest} opens that of 0.5.0. */
@LargeOnly
class StoredWikisTest {
    private static final Path STORED = Path.of("src/test/resources/stored");

    private final ChaosScenario<SimCluster> scenario = ChaosScenario.ofOperator("wiki", WikiOperator::operator)
            .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
            .given(WIKI, "team", new WikiSpec("wiki:1", "1Gi", true))
            .eventually("the wiki is ready", cluster -> cluster.isReady(WIKI, "team"));

    /** The example of the releases up to 0.4.0 did not mount its claim. */
    @Test
    void aWikiOfAnEarlyReleaseKeepsItsPasswordAndIsNotMigratedAgain() {
        Upgrades.verify(
                scenario, STORED.resolve("0.2.0/wiki.yaml"), "restarted StatefulSet default/team-db: *volumeMounts*");
    }

    @Test
    void aWikiWithAMarkedClaimIsNotDisrupted() {
        Upgrades.verify(scenario, STORED.resolve("0.7.0/wiki.yaml"));
    }
}
