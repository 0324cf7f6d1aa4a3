package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.LogEntry;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Two of three members hang, a recovery begins, and they return. No write is lost that the cluster has acknowledged before it was replaced. */
@LargeOnly
class ReturningQuorumTest {
    private static final String RESTORES = TestCluster.CLUSTERS.replace("etcdclusters", "etcdrestores");
    private static final String RECORD = "/api/v1/namespaces/default/configmaps/db-latch";

    /** Longer than the write of one key takes, and shorter than the interval of the operator's polls. */
    private static final Duration MOMENT = Duration.ofMillis(50);

    enum Return {
        FOR_GOOD,
        /** The members hang again before the operator has seen their quorum. */
        FOR_ONE_WRITE,
        /** Their pods and claims are being deleted. */
        UNTIL_THEY_STOP
    }

    /** One cluster on volumes. */
    private static final class Run implements AutoCloseable {
        final Sim sim = Sim.seeded(1);
        final TestCluster cluster =
                TestCluster.converting(sim, TestCluster.shippedRole()).withStorage();
        final long id;
        final EtcdProcess survivor;
        final List<EtcdProcess> others;

        Run() {
            cluster.createOnVolumes(3);
            cluster.converges(3);
            id = cluster.state().newest();
            survivor = cluster.model().leader(id).orElseThrow();
            others = cluster.model().running(id).stream()
                    .filter(member -> !member.equals(survivor))
                    .toList();
        }

        void declare(boolean bestVolume) {
            String source = bestVolume ? "bestVolume: true" : "member: " + survivor.flags.name();
            cluster.kubernetes()
                    .create(
                            RESTORES,
                            JsonParser.parseString("""
                    {apiVersion: 'etcd.database.coreos.com/v1', kind: EtcdRestore, metadata: {name: recovery},
                     spec: {cluster: db, %s}}""".formatted(RestoreFields.complete(cluster, source)))
                                    .toString());
        }

        void loseQuorum(Return kind) {
            others.forEach(cluster.model()::pause);
            sim.pass(Duration.ofSeconds(30));
            if (kind == Return.UNTIL_THEY_STOP) {
                for (EtcdProcess member : others) {
                    cluster.kubernetes().delete(TestCluster.CLAIMS + "/" + member.flags.name());
                    cluster.kubernetes().delete(TestCluster.PODS + "/" + member.flags.name());
                }
            }
        }

        /** Tells whether the cluster has acknowledged the write before it was replaced. */
        boolean returnAndWrite(Return kind) {
            others.forEach(cluster.model()::resume);
            boolean acknowledged = false;
            for (int tried = 0; tried < 100 && !acknowledged && !isReplaced(); tried++) {
                acknowledged = cluster.model().propose(survivor, new LogEntry.Put("late", "acknowledged"));
                sim.pass(MOMENT);
            }
            if (kind == Return.FOR_ONE_WRITE) {
                others.forEach(cluster.model()::pause);
            }
            return acknowledged;
        }

        boolean isReplaced() {
            return cluster.kubernetes().get(RECORD).orElseThrow().toString().contains("restored-data");
        }

        String awaitEnd() {
            sim.eventually(
                    Duration.ofMinutes(10),
                    "the recovery has ended",
                    () -> status().contains("\"Restored\"") || status().contains("ClusterHasQuorum"));
            return status();
        }

        String status() {
            return String.valueOf(cluster.kubernetes()
                    .get(RESTORES + "/recovery")
                    .orElseThrow()
                    .get("status"));
        }

        void assertKept(Return kind, String when) {
            String end = awaitEnd();
            if (kind == Return.UNTIL_THEY_STOP) {
                assertThat(end).as(when).doesNotContain("ClusterHasQuorum");
            }
            others.forEach(cluster.model()::resume);
            cluster.converges(3);
            assertThat(cluster.model().agreed(cluster.state().newest()).keys())
                    .as(when)
                    .containsEntry("late", "acknowledged");
        }

        @Override
        public void close() {
            sim.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWriteAfterTheCopyOfAMemberIsKept(Return kind) {
        try (var run = new Run()) {
            run.cluster.model().stopsAfter(Duration.ofSeconds(20));
            run.loseQuorum(kind);
            run.declare(/* bestVolume= */ false);
            run.sim.eventually(
                    Duration.ofMinutes(1),
                    "the copy has started",
                    () -> run.cluster.model().clusters().size() == 2);

            assertThat(run.returnAndWrite(kind)).isTrue();

            run.assertKept(kind, kind.toString());
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"FOR_GOOD, false", "FOR_ONE_WRITE, false", "FOR_ONE_WRITE, true", "UNTIL_THEY_STOP, true"})
    void aQuorumMayReturnAfterAnyWriteOfTheOperator(Return kind, boolean bestVolume) {
        int writes = 2; // the request, and the note that the recovery has begun without a quorum
        while (returnsInTime(kind, bestVolume, writes)) {
            writes++;
        }
        assertThat(writes)
                .as("the first write after which the quorum is too late")
                .isGreaterThan(4);
    }

    /** @param writes the number of the operator's writes of ConfigMaps and pods after which the quorum returns */
    private static boolean returnsInTime(Return kind, boolean bestVolume, int writes) {
        try (var run = new Run()) {
            run.cluster.model().stopsAfter(Duration.ofMinutes(1));
            run.loseQuorum(kind);
            var written = new AtomicInteger();
            run.cluster.kubernetes().server().observe(request -> {
                if (request.changed()
                        && run.cluster.kubernetes().isByOperator(request)
                        && List.of("configmaps", "pods").contains(request.resource())) {
                    written.incrementAndGet();
                }
            });
            run.declare(bestVolume);
            run.sim.eventually(Duration.ofMinutes(5), "the operator has written", () -> written.get() >= writes);
            if (!run.returnAndWrite(kind)) {
                return false;
            }
            run.assertKept(kind, "after " + writes + " writes");
            return true;
        }
    }

    /** The model's survivors count keys as their revision, so a new value stands for a change of users, roles or leases. */
    @Test
    void aWriteThatRaisesNoRevisionIsKept() {
        try (var run = new Run()) {
            run.cluster.model().stopsAfter(Duration.ofSeconds(20));
            assertThat(run.cluster.model().propose(run.survivor, new LogEntry.Put("late", "former")))
                    .isTrue();
            run.loseQuorum(Return.FOR_ONE_WRITE);
            run.declare(/* bestVolume= */ false);
            run.sim.eventually(
                    Duration.ofMinutes(1),
                    "the copy has started",
                    () -> run.cluster.model().clusters().size() == 2);

            assertThat(run.returnAndWrite(Return.FOR_ONE_WRITE)).isTrue();

            run.assertKept(Return.FOR_ONE_WRITE, "after a new value");
        }
    }

    @Test
    void aRecoveryThatIsAppliedAfterTheQuorumHasReturnedChangesNothing() {
        try (var run = new Run()) {
            run.loseQuorum(Return.FOR_GOOD);
            assertThat(run.returnAndWrite(Return.FOR_GOOD)).isTrue();

            run.declare(/* bestVolume= */ false);

            assertThat(run.awaitEnd()).contains("ClusterHasQuorum");
            assertThat(run.isReplaced()).isFalse();
        }
    }

    @Test
    void aTrustedMemberReplacesACorruptClusterAndTheStatusNamesTheLoss() {
        try (var run = new Run()) {
            run.others.get(0).dir.damage(1);
            run.others.get(1).dir.damage(2);
            run.sim.eventually(
                    Duration.ofMinutes(20),
                    "the difference is found",
                    () -> run.cluster.state().condition("DataConsistent").startsWith("False NoMajority"));

            run.declare(/* bestVolume= */ false);

            assertThat(run.awaitEnd()).contains("\"Restored\"", "all writes during the restore");
        }
    }
}
