package io.operatorlib.etcd.sim.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A wrong edit, or its correction, that comes together with another change. */
@LargeOnly
class CombinedEditsTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String TYPO = "'nonexistent/etcd'";

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole()).withStorage();

    @AfterEach
    void close() {
        sim.close();
    }

    private void start(int size) {
        cluster.createOnVolumes(size);
        cluster.converges(size);
    }

    private void edit(String field, String value) {
        cluster.editSpec(field, JsonParser.parseString(value).toString());
    }

    private void reports(String type, String text) {
        sim.eventually(
                SOON,
                type + " has " + text,
                () -> cluster.state().condition(type).contains(text));
    }

    @Test
    void aCorrectionDoesNotWaitForThePreparationOfADowngrade() {
        start(1);
        edit("repository", TYPO);
        reports("Ready", "ImagePull");

        cluster.version("3.5.37");
        edit("repository", "null");

        sim.eventually(SOON, "the downgrade has ended", cluster::isComplete);
    }

    @Test
    void aCorrectionDoesNotWaitForTheSnapshotOfAnUpgradeAndKeepsTheVersion() {
        start(3);
        edit("upgradeBackup", "nightly");
        edit("repository", TYPO);
        reports("Ready", "ImagePull");

        cluster.version("3.6.19");
        edit("repository", "null");

        reports("Ready", "SnapshotPending");
        assertThat(cluster.kubernetes().list(TestCluster.PODS).toString()).doesNotContain("3.6.19", "nonexistent");
    }

    @Test
    void aHigherQuotaWithWhichNoMemberServesCanBeReverted() {
        edit("options", "{quotaBackendBytes: 16Mi}");
        start(3);
        cluster.model().databases().write(20L << 20, 0);
        reports("Ready", "compactWhenFull");
        edit("options", "{quotaBackendBytes: 64Mi, flags: {cipher-suites: typo}}");
        reports("Ready", "CrashLoopBackOff");

        edit("options", "{quotaBackendBytes: 16Mi, flags: null}");

        reports("Ready", "compactWhenFull");
        assertThat(cluster.kubernetes().list(TestCluster.PODS).toString()).doesNotContain("typo");
    }

    @Test
    void aQuotaBelowTheDataIsAlsoRefusedWhenTheClusterResumes() {
        start(1);
        cluster.model().databases().write(20L << 20, 0);
        cluster.resize(0);
        sim.eventually(SOON, "the cluster hibernates", cluster::isComplete);

        edit("options", "{quotaBackendBytes: 16Mi}");
        cluster.resize(1);

        reports("SpecAccepted", "the database is larger");
        cluster.converges(1);
    }

    @Test
    void aCertificateThatCannotBeStoredStopsTheRolloutButNoRepair() {
        start(1);
        String secrets = "/api/v1/namespaces/default/secrets";
        String pod =
                TestCluster.PODS + "/" + cluster.state().listed().iterator().next();
        cluster.kubernetes().create(secrets, """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db-client"}}""");
        edit("tls", "{clients: Required}");
        reports("Ready", "already exists");

        cluster.kubernetes().delete(pod);
        reports("Available", "False");

        reports("Available", "True");
        sim.pass(Duration.ofSeconds(20));
        assertThat(cluster.kubernetes().get(pod).orElseThrow().toString()).doesNotContain("--cert-file");
        cluster.kubernetes().delete(secrets + "/db-client");
        cluster.isChanged("--cert-file");
    }

    @Test
    void theRevertOfTlsWithWhichNoMemberHasRunNeedsNoCertificate() {
        start(2);
        edit("options", "{flags: {cipher-suites: typo}}");
        edit("tls", "{clients: Required}");
        sim.eventually(
                SOON,
                "a pod has TLS",
                () -> cluster.kubernetes().list(TestCluster.PODS).toString().contains("--cert-file"));
        reports("Ready", "CrashLoopBackOff");

        edit("tls", "{\"clients\":\"Disabled\"}");

        sim.eventually(
                SOON,
                "no pod has TLS",
                () -> cluster.kubernetes().list(TestCluster.PODS).stream()
                                .filter(pod -> !pod.toString().contains("--cert-file"))
                                .count()
                        == 2);
        edit("options", "null");
        cluster.converges(2);
    }
}
