package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;

/** What a manifest means that omits TLS, the storage, the retention or the compaction. */
@LargeOnly
class SafeDefaultsTest {
    private static final String SECRETS = Comeback.CORE + "secrets";
    private static final String RECORD = Comeback.CORE + "configmaps/db-latch";
    private static final String GROUP = "etcd.database.coreos.com/";
    private static final String OMIT_ALL = "{\"tls\":null,\"storage\":null,\"options\":null}";
    private static final String PROTECT_ALL = """
            {"tls": {"clients": "Required"}, "storage": {"persistent": {"size": "2Gi", "retention": "Retain"}},
             "options": {"autoCompactionMode": "revision", "autoCompactionRetention": "1000"}}""";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    private static void once(Consumer<Sim> story) {
        try (var sim = Sim.seeded(1)) {
            story.accept(sim);
        }
    }

    private Comeback shortest(Sim sim) {
        return new Comeback(sim, new TestCluster(sim, role).withSafeDefaults());
    }

    /** Its members and its spec are those of a cluster of release 0.6.0 with the shortest manifest. */
    private Comeback plain(Sim sim) {
        var site = new Comeback(sim, new TestCluster(sim, role));
        site.cluster.create(1);
        site.settles();
        site.edit("{\"legacyDefaults\":null}");
        return site;
    }

    private static void runs(Comeback site, int size) {
        site.cluster.create(size);
        site.settles();
        site.cluster.isStable();
    }

    private static String clientCertificate(Comeback site) {
        return site.kubernetes
                .get(SECRETS + "/db-client")
                .orElseThrow()
                .get("data")
                .toString();
    }

    private static JsonObject noted(Comeback site) {
        return Json.object(site.kubernetes.get(RECORD).orElseThrow(), "metadata", "annotations");
    }

    private static MemberTemplate template(Comeback site) {
        return MemberTemplate.parse(Json.text(
                site.kubernetes.list(TestCluster.PODS).get(0), "metadata", "annotations", Annotations.TEMPLATE));
    }

    @Test
    void theShortestManifestSurvivesItsDeletionWithItsCertificateUntilTheClaimsAreDeleted() {
        once(sim -> {
            var site = shortest(sim);
            runs(site, 3);
            assertThat(site.cluster.state().condition("SettingsSafe")).startsWith("True");
            assertThat(Json.object(site.resource(), "spec").keySet()).containsExactlyInAnyOrder("size", "version");
            String certificate = clientCertificate(site);

            var manifest = site.loseAllButVolumes();
            sim.pass(Duration.ofMinutes(1));
            site.kubernetes.create(manifest);
            site.isBack();
            assertThat(clientCertificate(site)).isEqualTo(certificate);

            site.cluster.isStable();
            site.loseAllButVolumes();
            site.kubernetes
                    .list(Comeback.CLAIMS)
                    .forEach(claim -> site.kubernetes.delete(Comeback.CLAIMS + "/" + TestCluster.name(claim)));
            site.await(
                    "the Secrets have gone with the claims",
                    () -> site.kubernetes.list(SECRETS).isEmpty());
        });
    }

    @Test
    @Sampled
    void aFirstBootstrapIsNeverPlainOrVolatileAfterACrashAtEachWrite() {
        var runs = new CrashSample(7, 11).run("the shortest manifest", 1, sim -> {
            var site = shortest(sim);
            site.cluster.injectFaultsFromHere();
            site.cluster.create(3);
            site.settles();
            site.cluster.isStable();
            assertThat(site.kubernetes.list(Comeback.CLAIMS))
                    .allSatisfy(claim -> assertThat(Comeback.owners(claim)).isEmpty());
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void theClaimOfARemovedMemberIsDeleted() {
        once(sim -> {
            var site = shortest(sim);
            runs(site, 2);
            site.cluster.resize(1);
            site.cluster.converges(1);
            site.await(
                    "one claim is left",
                    () -> site.kubernetes.list(Comeback.CLAIMS).size() == 1);
        });
    }

    @Test
    void anExplicitDeleteTakesTheClaimsAndTheSecrets() {
        once(sim -> {
            var site = shortest(sim);
            runs(site, 1);
            site.edit("{\"storage\":{\"persistent\":{\"size\":\"8Gi\",\"retention\":\"Delete\"}}}");
            site.cluster.isStable();
            site.cluster.deleteResource();
            site.cluster.isGone();
            assertThat(site.kubernetes.list(SECRETS)).isEmpty();
        });
    }

    @Test
    void aClusterWithoutADefaultClassNamesBothChoicesAndLeavesNothingBehind() {
        once(sim -> {
            var site = shortest(sim);
            site.kubernetes.delete("/apis/storage.k8s.io/v1/storageclasses/model");
            site.cluster.create(1);
            site.await(
                    "it says why", () -> site.cluster.state().condition("Ready").contains("storageClassName"));
            assertThat(site.cluster.state().condition("Ready"))
                    .startsWith("False")
                    .contains("spec.storage.emptyDir");
            site.cluster.deleteResource();
            site.cluster.isGone();
        });
    }

    @Test
    void aRunningPlainClusterStaysAsItIsAndIsUnsafeUntilItsSpecSaysSo() {
        once(sim -> {
            var site = plain(sim);
            var processes = site.processes();
            site.cluster.isStable();
            assertThat(site.cluster.state().condition("SettingsSafe"))
                    .startsWith("False WeaknessNotStated")
                    .contains("spec.tls.clients", "spec.storage.emptyDir", "autoCompactionRetention");

            site.edit("""
                    {"tls": {"clients": "Disabled"}, "storage": {"emptyDir": {}},
                     "options": {"autoCompactionMode": "periodic", "autoCompactionRetention": "0"}}""");
            site.cluster.isStable();
            assertThat(site.cluster.state().condition("SettingsSafe")).startsWith("True");
            assertThat(site.processes()).isEqualTo(processes);
        });
    }

    @Test
    void aRevertRemovesNoProtectionAndOnlyDisabledOpensTheCluster() {
        once(sim -> {
            var site = plain(sim);
            site.cluster.volumes("2Gi", null);
            site.edit(PROTECT_ALL);
            site.cluster.isChanged("--listen-peer-urls=https://0.0.0.0:2382\"");
            site.cluster.isStable();
            var processes = site.processes();

            site.edit(OMIT_ALL);
            site.cluster.isStable();
            assertThat(site.processes()).isEqualTo(processes);
            assertThat(site.cluster.state().condition("SpecAccepted")).contains("the members match the spec");
            assertThat(site.cluster.state().condition("SettingsSafe"))
                    .startsWith("True")
                    .contains("tls.clients: Disabled");
            isHeldForAnEarlierRelease(site);

            site.edit("{\"tls\":{\"clients\":\"Disabled\"}}");
            site.cluster.isChanged("--listen-peer-urls=http://0.0.0.0:2380\"");
            assertThat(template(site).compacts()).isTrue();
            assertThat(Objects.requireNonNull(template(site).persistent()).size())
                    .isEqualTo("2Gi");
            assertThat(Json.text(noted(site), RefusedEdits.FIELDS)).isEqualTo("options,storage");
        });
    }

    /** What release 0.6.0 reads before it changes a member or gives a claim an owner. */
    private static void isHeldForAnEarlierRelease(Comeback site) {
        assertThat(Json.text(noted(site), RefusedEdits.FIELDS)).isEqualTo("options,storage,tls");
        assertThat(noted(site).has(BootstrapRecord.REFUSED)).isTrue();
        var data = Json.parse(Json.text(noted(site), BootstrapRecord.RESTORED_DATA));
        var recorded = MemberTemplate.parse(Json.text(data, "template"));
        assertThat(recorded.encryptsClients() && recorded.compacts() && recorded.persistent() != null)
                .isTrue();
        assertThat(site.kubernetes.list(Comeback.CLAIMS)).singleElement().satisfies(claim -> {
            assertThat(Comeback.owners(claim)).isEmpty();
            assertThat(Json.object(claim, "metadata", "annotations").has(GROUP + "kept"))
                    .isFalse();
            assertThat(Json.text(claim, "metadata", "annotations", Annotations.TEMPLATE))
                    .doesNotContain("Retain");
        });
    }

    @Test
    void theRevertOfAMistypedClassLeadsBackToTheFormerStorage() {
        once(sim -> {
            var site = shortest(sim);
            runs(site, 1);
            var processes = site.processes();
            site.edit("{\"storage\":{\"persistent\":{\"size\":\"8Gi\",\"storageClassName\":\"fsat\"}}}");
            site.await(
                    "a new member waits",
                    () -> site.kubernetes.list(Comeback.CLAIMS).size() == 2);
            site.edit(OMIT_ALL);
            site.cluster.converges(1);
            assertThat(site.processes()).isEqualTo(processes);
        });
    }

    @Test
    void aPlainClusterIsTakenBackWithoutTls() {
        once(sim -> {
            var site = plain(sim);
            site.cluster.volumes("1Gi", null);
            site.edit("{\"storage\":{\"persistent\":{\"retention\":null}}}");
            site.settles();
            site.cluster.isStable();
            var manifest = site.loseAllButVolumes();
            manifest.getAsJsonObject("spec").remove("storage");

            site.kubernetes.create(manifest);
            site.isBack();
            site.cluster.isStable();
            assertThat(template(site).tls()).isNull();
            assertThat(Objects.requireNonNull(template(site).persistent()).size())
                    .isEqualTo("1Gi");
            assertThat(site.kubernetes.list(SECRETS)).isEmpty();
        });
    }

    @Test
    void retainedVolumesAreOpenedAlthoughRootHasANewPassword() {
        once(sim -> {
            var site = shortest(sim);
            site.kubernetes.create(SECRETS, """
                    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "root"},
                     "stringData": {"username": "root", "password": "first"}}""");
            site.cluster.editSpec("userSecret", "\"root\"");
            site.cluster.editSpec("authentication", "{\"enabled\": true}");
            runs(site, 1);
            var manifest = site.loseAllButVolumes();
            site.kubernetes.patch(SECRETS + "/root", "{\"stringData\":{\"password\":\"second\"}}");
            sim.pass(Duration.ofMinutes(1));

            site.kubernetes.create(manifest);
            site.isBack();
        });
    }

    @Test
    void aNewClusterWithRestoreFromAsksWhetherItsClientsUseTls() {
        once(sim -> {
            var site = shortest(sim);
            site.cluster.editSpec(
                    "restoreFrom", "{\"store\":{\"type\":\"S3\",\"path\":\"backups/etcd\"},\"to\":{\"latest\":true}}");
            site.cluster.create(1);
            site.await("it asks", () -> site.cluster.state().condition("Ready").contains("spec.tls.clients"));
            assertThat(site.cluster.state().condition("Ready")).contains("Required", "Disabled");
            assertThat(site.kubernetes.get(RECORD)).isEmpty();
        });
    }
}
