package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Lost volumes, lost nodes and drains on three real nodes. The user has kubectl, and follows what it prints. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AvailabilityNightly {

    private final Path folder;
    private @Nullable RealCluster started;

    AvailabilityNightly(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    void start() throws IOException {
        started = RealCluster.withOperator(folder);
    }

    @AfterAll
    void stop() throws IOException {
        if (started != null) {
            started.close();
        }
    }

    @Test
    void emptiedVolumesAreReplacedOrRecoveredAndStartNoEmptyCluster() throws Exception {
        var db = new Database(cluster(), "emptied", 3, "");
        var data = db.written();
        String first = db.members().get(0);
        db.empty(first);
        db.await(first + " is replaced", () -> db.healthy() && !db.members().contains(first));

        var members = db.members();
        db.empty(members.get(0), members.get(1));
        db.await("the survivor is named", () -> db.condition("Ready").contains("member: " + members.get(2)));
        assertThat(db.followAdvice()).contains("1 of 3 members have their data");
        assertThat(db.contents()).containsAllEntriesOf(data);

        db.empty(db.members().toArray(String[]::new));
        db.await("the loss of all data is reported", () -> db.condition("Ready").startsWith("DataLost"));
        db.admin.close();
    }

    @Test
    void aNodeDiesWithTwoMembersAndTheyAreSpreadWhenItIsBack() throws Exception {
        cluster().kubectl("cordon node3");
        Database db;
        String node;
        Map<String, String> data;
        try {
            db = new Database(cluster(), "crowded", 3, "");
            var nodes = db.nodes();
            node = nodes.get(1);
            assertThat(db.condition("FaultTolerant")).startsWith("SharedNode").contains(node);
            data = db.written();
            cluster().stop(node);
        } finally {
            cluster().kubectl("uncordon node3");
        }
        try {
            assertThat(db.followAdvice()).contains("its node " + node + " does not answer");
            assertThat(db.contents()).containsAllEntriesOf(data);
            assertThat(db.admin.pods("db")).as("the old pods still hang").hasSizeGreaterThanOrEqualTo(5);
        } finally {
            cluster().start(node);
        }
        db.await("each node has a member", () -> db.healthy() && db.nodes().equals(List.of("node1", "node2", "node3")));
        assertThat(db.condition("FaultTolerant")).startsWith("OddSize");
        assertThat(db.contents()).containsAllEntriesOf(data);
        db.admin.close();
    }

    @Test
    void aDrainWaitsForASingleMemberUntilItsBudgetAllowsItAndAMemberWithALocalVolumeIsReplaced() throws Exception {
        var db = new Database(cluster(), "drained", 1, ", scheduling: {nodeGoneAfterSeconds: 15}");
        var data = db.written();
        String node = db.nodes().get(0);
        String drain = "drain " + node + " --pod-selector etcd_cluster=db --timeout=";
        try {
            assertThat(cluster().run(drain + "8s").text()).contains("would violate the pod's disruption budget");
            assertThat(db.condition("FaultTolerant")).contains("spec.disruptionBudget.maxUnavailable");
            db.admin.edit("db", "{\"disruptionBudget\":{\"maxUnavailable\":1}}");
            cluster().kubectl(drain + "90s");
            cluster().kubectl("uncordon " + node);
            db.admin.resize("db", 3);
            db.await("three members serve", db::healthy);

            cluster().kubectl(drain + "90s");
            db.await(
                    "all members are on other nodes",
                    () -> db.healthy()
                            && !db.nodes().contains(node)
                            && !db.nodes().contains(""));
            assertThat(db.contents()).containsAllEntriesOf(data);
        } finally {
            cluster().kubectl("uncordon " + node);
        }
        db.admin.close();
    }

    private RealCluster cluster() {
        return Objects.requireNonNull(started);
    }
}
