package io.operatorlib.postgres.sim;

import static io.operatorlib.postgres.sim.SimulatedPostgres.CLUSTER;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import testsupport.Slow;

/** The creation, a resize, an upgrade and the deletion of a cluster, under all checks of the test kit. */
class PostgresChecksTest {
    static ChaosScenario<SimulatedPostgres> scenario() {
        return ChaosScenario.ofFixture("postgres", SimulatedPostgres::in, SimulatedPostgres::kubernetes)
                .given("""
                        apiVersion: postgres.operatorlib.io/v1beta1
                        kind: PostgresCluster
                        metadata: {name: db}
                        spec: {instances: 3, primary: db-1, image: "postgres:15.8", synchronous: true, storage: {size: 1Gi}}
                        """)
                .patch("shrink and switch over", CLUSTER, "{\"spec\": {\"instances\": 2, \"primary\": \"db-2\"}}")
                .patch("upgrade", CLUSTER, "{\"spec\": {\"image\": \"postgres:15.9\"}}")
                .invariant("there is one primary, and no commit is lost", SimulatedPostgres::isSafe)
                .eventually("the declared instances serve", SimulatedPostgres::servesAsDeclared)
                .exempt(
                        "acceptedNames",
                        "postgresclusters",
                        "a new rule of the CRD would refuse objects that exist, so a condition refuses a name with a dot")
                .quietFor(Duration.ofSeconds(10))
                // these record the past: the switchovers, and the containers that an upgrade has replaced
                .ignoreField("configmaps", "data.notice")
                .ignoreField("postgresclusters", "status.*timeline")
                .ignoreField("polls", "*.epoch")
                .ignoreField("polls", "*.timeline")
                .ignoreField("pods", "metadata.annotations.*/replaced-container")
                // the agents' effects are crash points too, and a crashed agent's container restarts
                .ignoreField("pods", "status.containerStatuses");
    }

    /** The check crashPoints alone has 555 points, and takes several minutes. */
    @Slow
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(scenario());
    }

    /** All checks take minutes, so {@code mvn verify} plays one seed of random faults. */
    @Test
    void itSurvivesRandomFaults() {
        Chaos.of(1).faults(4).edits(1).over(Duration.ofMinutes(1)).play(scenario());
    }
}
