package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** What omitted fields mean after a revert halfway, after a loss of the members, and after a deletion. */
@LargeOnly
class OmittedFieldsTest {
    private static final String REQUIRED = "{\"clients\":\"Required\"}";
    private static final String DISABLE = "{\"tls\":{\"clients\":\"Disabled\"}}";
    private static final String OMIT_TLS = "{\"tls\":null,\"legacyDefaults\":null}";

    private final InstallManifestRbac role = TestCluster.shippedRole();
    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void close() {
        sim.close();
    }

    private Comeback plain() {
        return new Comeback(sim, new TestCluster(sim, role));
    }

    private Comeback shortest() {
        return new Comeback(sim, new TestCluster(sim, role).withSafeDefaults());
    }

    private static void runs(Comeback site, int size) {
        site.cluster.create(size);
        site.settles();
        site.sim.pass(Duration.ofSeconds(10));
    }

    private static List<MemberTemplate> templates(Comeback site) {
        return site.kubernetes.list(TestCluster.PODS).stream()
                .map(pod -> MemberTemplate.parse(Json.text(pod, "metadata", "annotations", Annotations.TEMPLATE)))
                .toList();
    }

    /** A hash, so that a failure prints no key. */
    private static int readSecret(Comeback site, String name) {
        return site.kubernetes
                .get(Comeback.CORE + "secrets/" + name)
                .orElseThrow()
                .get("data")
                .hashCode();
    }

    @Test
    void aRevertOfDisabledHalfwayClosesTheClusterAgain() {
        var site = plain();
        site.cluster.volumes("1Gi", null);
        site.cluster.editSpec("tls", REQUIRED);
        runs(site, 1);
        site.edit(DISABLE);
        site.await("it accepts both", () -> templates(site).stream().anyMatch(member -> !member.encryptsClients()));

        site.edit(OMIT_TLS);
        sim.pass(Duration.ofMinutes(4));
        assertThat(templates(site)).singleElement().matches(MemberTemplate::encryptsClients);
    }

    @Test
    void aRevertOfRequiredHalfwayLeadsBackToPlainText() {
        var site = plain();
        site.cluster.volumes("1Gi", null);
        runs(site, 3);
        site.edit("{\"tls\":" + REQUIRED + "}");
        site.await("one accepts both", () -> templates(site).stream().anyMatch(member -> member.tls() != null));

        site.edit(OMIT_TLS);
        site.cluster.isChanged("--listen-peer-urls=http://0.0.0.0:2380\"");
        assertThat(templates(site)).hasSize(3).allMatch(member -> member.tls() == null);
    }

    @Test
    void tlsThatOnlySomeClientsUseIsAWeaknessOnceTheSpecOmitsIt() {
        var site = plain();
        site.cluster.editSpec("tls", "{\"clients\":\"Optional\"}");
        runs(site, 1);
        site.edit(OMIT_TLS);
        sim.pass(Duration.ofSeconds(20));
        assertThat(site.cluster.state().condition("SettingsSafe"))
                .startsWith("False")
                .contains("accept plain text");
    }

    @Test
    void theLossOfAllPodsDoesNotBringBackTheTlsOfTheBootstrap() {
        var site = plain();
        site.cluster.editSpec("tls", REQUIRED);
        runs(site, 1);
        site.edit(DISABLE);
        site.cluster.isChanged("--listen-peer-urls=http://0.0.0.0:2380\"");
        site.edit(OMIT_TLS);
        sim.pass(Duration.ofSeconds(20));

        site.kubernetes.delete(TestCluster.PODS + "/"
                + site.cluster.state().listed().iterator().next());
        sim.pass(Duration.ofMinutes(2));
        assertThat(site.cluster.state().condition("Ready")).contains("DataLost");
        assertThat(site.cluster.state().condition("SettingsSafe")).contains("accept plain text");
    }

    @Test
    void anOmittedTlsKeepsTheNamesInTheCertificates() {
        var site = shortest();
        site.cluster.editSpec("tls", "{\"clients\":\"Required\",\"extraNames\":[\"etcd.example.com\"]}");
        runs(site, 1);
        String member = site.cluster.state().listed().iterator().next();
        int before = readSecret(site, member);

        site.edit(OMIT_TLS);
        sim.pass(Duration.ofMinutes(2));
        assertThat(readSecret(site, member)).isEqualTo(before);
    }

    @Test
    void aMistypedClassIsRevertedBeforeARestoredBootstrap() {
        var site = new Comeback(sim, TestCluster.converting(sim, role).withSafeDefaults());
        site.cluster.editSpec(
                "restoreFrom", "{\"store\":{\"type\":\"S3\",\"path\":\"backups/etcd\"},\"to\":{\"latest\":true}}");
        site.cluster.editSpec("tls", REQUIRED);
        site.cluster.editSpec("storage", "{\"persistent\":{\"size\":\"8Gi\",\"storageClassName\":\"fsat\"}}");
        site.cluster.create(1);
        site.await("a claim", () -> !site.kubernetes.list(Comeback.CLAIMS).isEmpty());
        sim.pass(Duration.ofSeconds(30));

        site.edit("{\"storage\":null}");
        sim.pass(Duration.ofMinutes(3));
        assertThat(templates(site))
                .singleElement()
                .matches(member -> Objects.requireNonNull(member.persistent()).storageClassName() == null);
    }

    @Test
    void theDefaultVolumeHoldsFourTimesTheQuota() {
        var site = shortest();
        site.cluster.editSpec("options", "{\"quotaBackendBytes\":\"8Gi\"}");
        runs(site, 1);
        assertThat(Objects.requireNonNull(templates(site).get(0).persistent()).size())
                .isEqualTo("32Gi");
    }

    @Test
    void aSecondApplyAtOnceIsTheSameCluster() {
        var site = shortest();
        runs(site, 3);
        int before = readSecret(site, "db-client");
        site.kubernetes.create(site.delete());
        site.isBack();
        sim.pass(Duration.ofSeconds(10));
        site.kubernetes.create(site.delete("foregroundDeletion"));
        site.isBack();
        assertThat(readSecret(site, "db-client")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6.61", "3.7.61"})
    void aMistypedVersionIsCorrectedAfterADeletion(String typo) {
        var site = shortest();
        site.cluster.runtime().lacks(typo);
        runs(site, 1);
        site.cluster.version(typo);
        site.await(
                "the pull fails",
                () -> site.kubernetes.list(TestCluster.PODS).toString().contains("ErrImagePull"));
        var manifest = site.loseAllButVolumes();

        site.cluster.version("3.6.18");
        manifest.getAsJsonObject("spec").addProperty("version", "3.6.18");
        site.kubernetes.create(manifest);
        site.isBack();
    }

    @Test
    void aClusterThatStartsAnewGetsAnotherCertificate() {
        var site = shortest();
        runs(site, 1);
        int before = readSecret(site, "db-client");
        site.kubernetes.create(site.loseAllButVolumes());
        site.kubernetes.patch(
                Comeback.RESOURCE,
                "{\"metadata\":{\"annotations\":{\"etcd.database.coreos.com/start-anew\":\"" + Json.uid(site.resource())
                        + "\"}}}");
        sim.pass(Duration.ofMinutes(2));
        assertThat(site.cluster.state().condition("Ready")).startsWith("True");
        assertThat(readSecret(site, "db-client")).isNotEqualTo(before);
    }
}
