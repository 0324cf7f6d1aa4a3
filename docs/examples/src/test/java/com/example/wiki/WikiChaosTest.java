package com.example.wiki;

import static com.example.wiki.WikiOperator.WIKI;

import com.example.wiki.WikiOperator.WikiSpec;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

// region wiki-chaos-test
class WikiChaosTest {
    static ChaosScenario<SimCluster> scenario() {
        return ChaosScenario.ofOperator("wiki", WikiOperator::operator)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(WIKI, "team", new WikiSpec("wiki:1", "1Gi", true))
                .edit("upgrade", WIKI, "team", spec -> new WikiSpec("wiki:2", spec.storage(), spec.metrics()))
                .edit("no metrics", WIKI, "team", spec -> new WikiSpec(spec.image(), spec.storage(), false))
                .eventually("the wiki is ready", cluster -> cluster.isReady(WIKI, "team"));
    }

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(scenario());
    }
}
// endregion
