package io.operatorlib.etcd.sim.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The placement of members while nodes come and go. */
@LargeOnly
class SpreadingTest {
    private static String tolerance(TestCluster cluster) {
        return cluster.state().condition("FaultTolerant");
    }

    private static void isSpread(ModelNodes nodes, Integer... counts) {
        var cluster = nodes.cluster();
        cluster.eventually(
                Duration.ofMinutes(30),
                "the members are spread",
                () -> tolerance(cluster).startsWith("True") && cluster.isComplete());
        assertThat(nodes.counts()).containsExactly(counts);
    }

    private static ModelNodes crowded(Sim sim, boolean readsNodes, boolean persistent) {
        var nodes = new ModelNodes(sim, readsNodes, "a", "a", "a");
        nodes.cordon("node3", true);
        if (persistent) {
            nodes.cluster().createOnVolumes(3);
        } else {
            nodes.cluster().create(3);
        }
        nodes.cluster().converges(3);
        assertThat(tolerance(nodes.cluster())).startsWith("False SharedNode").contains("the node node1");
        return nodes;
    }

    @Test
    void membersStayWhileNoNodeIsFreeAndAreSpreadWhenOneIs() {
        try (var sim = Sim.seeded(1)) {
            var nodes = crowded(sim, true, true);
            var cluster = nodes.cluster();
            sim.pass(Duration.ofSeconds(30));
            sim.quiet(Duration.ofMinutes(2));
            nodes.cordon("node3", false);
            isSpread(nodes, 1, 1, 1);
            cluster.isStable();
        }
    }

    @Test
    @Slow
    void membersAreSpreadAtEachCrashPoint() {
        var runs = new CrashSample(5, 2).run("spread", 1, sim -> {
            var nodes = crowded(sim, true, false);
            nodes.cluster().injectFaultsFromHere();
            nodes.cordon("node3", false);
            isSpread(nodes, 1, 1, 1);
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Slow
    void attemptsThatTheSchedulerRefusesTouchNoVoterAndBecomeRare(boolean readsNodes) {
        try (var sim = Sim.seeded(1)) {
            var nodes = crowded(sim, readsNodes, true);
            var cluster = nodes.cluster();
            var members = cluster.state().listed();
            nodes.cordon("node3", false);
            nodes.full("node3", true);
            sim.pass(Duration.ofMinutes(20));
            assertThat(cluster.kubernetes().mutationsByOperator())
                    .filteredOn(request -> request.verb().equals("create")
                            && request.resource().equals("pods"))
                    .as("the seeds, and attempts after 1, 6 and 16 minutes")
                    .hasSize(3 + 3);
            assertThat(cluster.isComplete()).isTrue();
            assertThat(cluster.state().listed()).isEqualTo(members);
            nodes.full("node3", false);
            isSpread(nodes, 1, 1, 1);
        }
    }

    @Test
    void aMemberLeavesAZoneWithAMajority() {
        try (var sim = Sim.seeded(1)) {
            var nodes = new ModelNodes(sim, true, "a", "b", "a", "a", "c");
            nodes.cluster().createOnVolumes(3);
            nodes.cluster().converges(3);
            assertThat(tolerance(nodes.cluster()))
                    .startsWith("False SharedZone")
                    .contains("the zone a");
            nodes.cluster()
                    .eventually(
                            TestCluster.CONVERGED,
                            "it is ready while a member moves",
                            () -> nodes.cluster().state().condition("Ready").startsWith("True Spreading"));
            nodes.cluster()
                    .eventually(
                            TestCluster.CONVERGED,
                            "each zone has a member",
                            () -> tolerance(nodes.cluster()).startsWith("True")
                                    && nodes.cluster().isComplete());
            assertThat(nodes.counts()).endsWith(0, 1);
        }
    }

    @Test
    void aMemberThatIsLostDuringAnAttemptIsReplacedOnAnyNode() {
        try (var sim = Sim.seeded(1)) {
            var nodes = crowded(sim, false, false);
            var cluster = nodes.cluster();
            cluster.eventually(
                    TestCluster.CONVERGED,
                    "a learner waits",
                    () -> cluster.state().listed().size() == 4);
            cluster.faults().losePod(false);
            cluster.converges(3);
        }
    }

    @Test
    void aMemberWhoseLocalVolumeIsOnADeletedNodeIsReplacedAfterTheDeclaredTime() {
        try (var sim = Sim.seeded(1)) {
            var nodes = new ModelNodes(sim, true, "a", "a", "a", "a");
            var cluster = nodes.cluster();
            cluster.createOnVolumes(3);
            cluster.converges(3);
            String member = nodes.membersOn("node1").get(0);
            nodes.cordon("node1", true);
            cluster.kubernetes().delete(TestCluster.PODS + "/" + member);
            sim.pass(Duration.ofMinutes(4));
            assertThat(cluster.state().listed()).contains(member);
            isSpread(nodes, 0, 1, 1, 1);
        }
    }

    @Test
    void aBudgetFollowsItsSettingAndLetsASingleMemberBeDrained() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole())
                    .withStorage()
                    .withBudgets();
            cluster.createOnVolumes(1);
            cluster.converges(1);
            sim.pass(Duration.ofSeconds(5));
            String pod =
                    TestCluster.PODS + "/" + cluster.state().listed().iterator().next();
            assertThat(cluster.kubernetes().evict(pod)).isFalse();
            assertThat(tolerance(cluster)).contains("blocks the drain", "maxUnavailable to 1");

            cluster.editSpec("disruptionBudget", "{\"maxUnavailable\": 1}");
            sim.pass(Duration.ofSeconds(5));
            assertThat(cluster.kubernetes().evict(pod)).isTrue();
            sim.pass(Duration.ofSeconds(5));
            cluster.converges(1);

            cluster.editSpec("disruptionBudget", "{\"enabled\": false}");
            cluster.editSpec("resources", "{\"requests\": {\"cpu\": \"123m\"}}");
            cluster.isChanged("123m");
            assertThat(cluster.kubernetes().list("/apis/policy/v1/namespaces/default/poddisruptionbudgets"))
                    .isEmpty();
            cluster.isStable();
        }
    }
}
