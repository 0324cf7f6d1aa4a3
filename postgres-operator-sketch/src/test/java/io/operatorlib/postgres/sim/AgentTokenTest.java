package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** The agents sign their replies, and those of an earlier release go on without that until their pods are replaced. */
@LargeOnly
class AgentTokenTest {
    private static final String FORMER_IMAGE = "postgres:" + ModelInstances.WITHOUT_TOKENS;

    @ParameterizedTest(name = "on volumes: {0}")
    @ValueSource(booleans = {true, false})
    void aClusterWithoutTokensGetsThemWithItsNextPodsAndLosesNoCommit(boolean volumes) {
        try (var sim = Sim.seeded(1)) {
            var upgraded = new AtomicBoolean();
            var cluster = TestCluster.upgrading(sim, TestCluster.shippedRole(), upgraded::get);
            if (volumes) {
                cluster.createOnVolumes(2);
            } else {
                cluster.create(1);
            }
            cluster.converges();
            var before = cluster.running();

            upgraded.set(true);
            sim.crash();
            sim.pass(Duration.ofSeconds(10));
            cluster.converges();
            assertThat(cluster.running()).isEqualTo(before).noneMatch(ModelInstances.Running::signs);

            cluster.changeImage("postgres:new");
            cluster.converges();
            assertThat(cluster.running()).as("a new image keeps the pods").noneMatch(ModelInstances.Running::signs);

            cluster.changePods("300Mi");
            cluster.converges();
            assertThat(cluster.running()).allMatch(ModelInstances.Running::signs);
            assertThat(cluster.world().lostAtMost()).isZero();
        }
    }

    @Test
    void anImageWhoseAgentIgnoresTheTokenStillWorks() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            cluster.create(1);
            cluster.converges();
            assertThat(cluster.running()).allMatch(ModelInstances.Running::signs);

            cluster.changeImage(FORMER_IMAGE);
            cluster.converges();

            assertThat(cluster.running()).noneMatch(ModelInstances.Running::signs);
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
