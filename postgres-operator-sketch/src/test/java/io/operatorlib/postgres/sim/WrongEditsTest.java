package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/**
 * A user makes a wrong edit, the primary's pod is lost, and the user reverts the edit. The model's clients judge: no commit is
 * lost, and {@code Ready} agrees with them.
 */
@Slow
class WrongEditsTest {
    /** Longer than a failover with a Lease of five seconds, and than a new pod. */
    private static final Duration SETTLES = Duration.ofSeconds(15);

    /** @param stopsOneInstance whether the instance that gets the edit first stops serving clients */
    private record Edit(String wrong, String revert, boolean stopsOneInstance) {
        static Edit harmless(String field, String wrong) {
            return new Edit("{'" + field + "':" + wrong + "}", "{'" + field + "':null}", false);
        }

        static Edit stopping(String field, String wrong) {
            return new Edit("{'" + field + "':" + wrong + "}", "{'" + field + "':null}", true);
        }
    }

    private static final List<Edit> EDITS = List.of(
            Edit.harmless("pod", "{'labels':{'chart':'1.2.3+abc'}}"),
            Edit.harmless("resources", "{'requests':{'memory':'2Gi'},'limits':{'memory':'1Gi'}}"),
            Edit.harmless("primary", "'db-7'"),
            Edit.harmless("parameters", "{'work_mem':'nonsense'}"),
            Edit.stopping("parameters", "{'shared_buffers':'900TB'}"),
            Edit.stopping("parameters", "{'session_preload_libraries':'auto_explian'}"),
            Edit.stopping("parameters", "{'default_transaction_read_only':'on'}"),
            Edit.stopping("image", "'postgres:nonexistent'"),
            Edit.stopping("paused", "true"),
            new Edit("{'storage':{'size':'much'}}", "{'storage':{'size':'1Gi'}}", false),
            new Edit("{'storage':null}", "{'storage':{'size':'1Gi'}}", false),
            new Edit(
                    "{'failover':{'leaseSeconds':3,'maximumLagBytes':0}}",
                    "{'failover':{'leaseSeconds':5,'maximumLagBytes':null}}",
                    false),
            new Edit("{'synchronous':false}", "{'synchronous':true}", false));

    @TestFactory
    List<DynamicTest> theRevertLeadsBackToAWholeCluster() {
        return EDITS.stream()
                .flatMap(edit -> Stream.of(2, 1)
                        .map(size -> DynamicTest.dynamicTest(edit.wrong() + " of " + size, () -> play(edit, size))))
                .toList();
    }

    private static void play(Edit edit, int size) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            sim.ignoreEffects("*db-* starts*"); // an agent keeps trying to start PostgreSQL with a wrong parameter
            cluster.createOnVolumes(size);
            cluster.converges();

            cluster.edit(edit.wrong().replace('\'', '"'));
            judge(sim, cluster, edit);
            cluster.cluster()
                    .delete(TestCluster.PODS + "/"
                            + cluster.world()
                                    .primary()
                                    .map(server -> server.name)
                                    .orElse("db-1"));
            judge(sim, cluster, edit);
            cluster.edit(edit.revert().replace('\'', '"'));
            sim.pass(Duration.ofSeconds(2));

            cluster.converges();
            assertThat(cluster.world().lostAtMost()).isZero();
        }
    }

    private static void judge(Sim sim, TestCluster cluster, Edit edit) {
        sim.pass(SETTLES);
        int writes = cluster.world().writes();
        sim.pass(Duration.ofSeconds(1));
        boolean commits = cluster.world().writes() > writes;
        String ready = cluster.condition("Ready");
        assertThat(ready).doesNotStartWith(commits ? "False" : "True");
        assertThat(commits || edit.stopsOneInstance())
                .as("clients commit; Ready is %s", ready)
                .isTrue();
    }
}
