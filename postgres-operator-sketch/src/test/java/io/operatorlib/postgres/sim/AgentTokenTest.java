package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;

/** Only a signed reply of an agent counts. */
@LargeOnly
class AgentTokenTest {
    private static final String FORMER_IMAGE = "postgres:" + ModelInstances.WITHOUT_TOKENS;

    @ParameterizedTest
    @CsvSource({"1, Unknown Asking: .*signs its replies", "2, True .*it does not answer"})
    void anImageWhoseAgentIgnoresTheTokenIsNotHeardUntilItIsCorrected(int instances, String ready) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            cluster.create(instances);
            cluster.converges();

            cluster.changeImage(FORMER_IMAGE);
            sim.pass(Duration.ofSeconds(15));

            assertThat(cluster.condition("Ready")).containsPattern(ready);
            cluster.commits();

            cluster.changeImage("postgres:15.9");
            cluster.converges();
        }
    }

    @Test
    void anUnsignedReplyDoesNotCountForAnImageThatHasSigned() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            cluster.create(1);
            cluster.changeImage("postgres:own");
            cluster.converges();

            cluster.running("db-1").dropToken();

            cluster.awaitCondition("Ready", "Unknown Asking");
        }
    }
}
