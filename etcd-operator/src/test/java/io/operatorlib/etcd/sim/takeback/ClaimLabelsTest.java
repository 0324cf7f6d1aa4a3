package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;

/** The labels and annotations of volume claims follow the spec. */
class ClaimLabelsTest {
    private static void declare(Comeback site, String fields) {
        site.edit(("{'storage':{'persistent':{" + fields + "}}}").replace('\'', '"'));
        site.sim.pass(Duration.ofSeconds(5));
    }

    private static List<String> read(Comeback site, String field, String key) {
        return site.kubernetes.list(Comeback.CLAIMS).stream()
                .map(claim -> Json.text(claim, "metadata", field, key))
                .sorted()
                .toList();
    }

    @LargeOnly
    @Test
    void existingNewAndRetiredClaimsFollowTheSpecWithoutARestartAndKeepTheLabelsOfOthers() {
        try (var sim = Sim.seeded(1)) {
            var site = new Comeback(sim, new TestCluster(sim, TestCluster.shippedRole()));
            site.cluster.createOnVolumes(1);
            site.settles();
            var processes = site.processes();
            String first = Comeback.CLAIMS + "/"
                    + TestCluster.name(site.kubernetes.list(Comeback.CLAIMS).get(0));
            site.kubernetes.patch(first, "{\"metadata\":{\"labels\":{\"by\":\"hand\"}}}");
            declare(site, "'retention':'Retain','labels':{'env':'prod'},'annotations':{'example.com/note':'a b'}");
            assertThat(read(site, "labels", "env")).containsExactly("prod");
            assertThat(read(site, "annotations", "example.com/note")).containsExactly("a b");
            assertThat(site.processes()).isEqualTo(processes);

            site.edit("{\"size\":2}");
            site.await(
                    "a second claim",
                    () -> site.kubernetes.list(Comeback.CLAIMS).size() == 2);
            assertThat(read(site, "labels", "env")).containsExactly("prod", "prod");
            site.cluster.resize(2);
            site.settles();
            site.cluster.resize(1);
            site.settles();
            declare(site, "'labels':null,'annotations':null");
            assertThat(read(site, "labels", Labels.RETIRED_BY)).containsExactly("", "removal");
            assertThat(read(site, "labels", "env")).containsOnly("");
            assertThat(read(site, "annotations", "example.com/note")).containsOnly("");
            assertThat(read(site, "labels", "by")).contains("hand");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "labels, etcd_node, x, reserved",
        "labels, etcd.database.coreos.com/retired, true, reserved",
        "annotations, volume.kubernetes.io/selected-node, x, reserved",
        "annotations, a b, x, no valid key",
        "labels, team, a b, value is invalid"
    })
    void aReservedOrInvalidEntryIsRefusedAndChangesNoClaim(String field, String key, String value, String why) {
        String spec = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'";
        var cluster = new ClusterFixture(spec + "}}}")
                .formed()
                .known()
                .edited(spec + ",'" + field + "':{'env':'prod','" + key + "':'" + value + "'}}}}");
        assertThat(cluster.message("SpecAccepted")).contains("spec.storage.persistent." + field + " has " + key, why);
        assertThat(cluster.steps()).isEmpty();
    }
}
