package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.MemberSecrets;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

/** Clusters whose spec names Secrets with certificates from elsewhere. */
final class ClusterSecretsTest {
    private static final String PLAIN = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";
    private static final String TLS = PLAIN.replace(
            "'size':3", "'size':3,'tls':{'clients':'Required','secrets':{'server':'members','client':'operator'}}");

    private static final Duration YEAR = Duration.ofDays(365);
    private static final Certificate AUTHORITY = Certificate.authority("ours", ClusterFixture.NOW, YEAR);
    private static final Certificate LEAF =
            AUTHORITY.issue("db", List.of("*.db.ns.svc", "db-client.ns.svc"), ClusterFixture.NOW, YEAR);

    private final Map<String, V1Secret> secrets = new TreeMap<>();

    private void secret(String name, String certificate, String key, String authority) {
        secrets.put(
                name,
                new V1Secret()
                        .data(Map.of(
                                "tls.crt", bytes(certificate), "tls.key", bytes(key), "ca.crt", bytes(authority))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void good(String... names) {
        for (String name : names) {
            secret(name, LEAF.chain(), LEAF.key(), AUTHORITY.chain());
        }
    }

    /** The cluster after the operator has read its Secrets. */
    private ClusterFixture read(ClusterFixture cluster) {
        cluster.secrets.clear();
        cluster.named = ExternalState.pending("not read yet");
        cluster.named =
                ExternalState.known(MemberSecrets.read(cluster.seen(), name -> Optional.ofNullable(secrets.get(name))));
        // and has copied them
        var issuer = new CertificateIssuer(cluster.view());
        for (var step : Planned.steps(issuer.plan().and(issuer.planReserves()))) {
            if (step instanceof Planned.Create create && create.object() instanceof V1Secret secret) {
                secret.getMetadata().uid("uid");
                cluster.secrets.add(IssuedSecret.of(secret));
            }
        }
        return cluster;
    }

    @Test
    void noMemberIsCreatedBeforeItsSecretsCanBeUsed() {
        var cluster = read(new ClusterFixture(TLS));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False SecretInvalid");
        assertThat(cluster.message("SecretsValid"))
                .contains("the Secret members does not exist", "the Secret operator does not exist");
        good("members", "operator");
        assertThat(read(cluster).steps()).contains("create Pod");
        assertThat(cluster.reason("SecretsValid")).isEqualTo("True Valid");
    }

    @Test
    void eachFileThatDoesNotWorkIsNamed() {
        good("operator");
        secret("members", LEAF.chain(), AUTHORITY.key(), AUTHORITY.chain());
        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid"))
                .contains("the Secret members cannot be used: the private key does not belong", "tls.key");
        secret("members", LEAF.chain(), LEAF.key(), "");
        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid"))
                .contains("the certificate of the authority is missing", "ca.crt");
    }

    /** Otherwise the members would start, and the operator could not reach them. */
    @Test
    void certificatesThatDoNotFitTogetherAreNamed() {
        good("members", "operator");
        var other = Certificate.authority("other", ClusterFixture.NOW, YEAR);
        var client = other.issue("operator", List.of(), ClusterFixture.NOW, YEAR);
        secret("operator", client.chain(), client.key(), AUTHORITY.chain());
        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid"))
                .contains("the Secret operator cannot be used: the certificate was not signed by an authority that");
        good("operator");
        secret("members", client.chain(), client.key(), AUTHORITY.chain());
        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid"))
                .contains("the Secret members cannot be used: its certificate is not valid for *.db.ns.svc");
    }

    @Test
    void aRunningClusterDoesNotChangeToSecretsThatDoNotWork() {
        var cluster = read(new ClusterFixture(PLAIN).formed().known().edited(TLS));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).startsWith("False");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(cluster.reason("SecretsValid")).isEqualTo("False SecretInvalid");
    }

    @Test
    void aSecretThatBreaksLeavesMembersAlone() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS));
        cluster.formed().known();
        assertThat(read(cluster).steps()).isEmpty();
        secret("members", LEAF.chain(), "half-written", "");
        assertThat(read(cluster).steps()).isEmpty();
        assertThat(cluster.reason("SecretsValid")).isEqualTo("False SecretInvalid");
    }

    @Test
    void noPrivateKeyOrPasswordIsInTheTextOfWhatWasRead() {
        good("members", "operator");
        secrets.put("root", new V1Secret().data(Map.of("username", bytes("root"), "password", bytes("geheim"))));
        var cluster = read(new ClusterFixture(TLS.replace("'size':3,", "'size':3,'userSecret':'root',")));
        assertThat(cluster.named.toString()).doesNotContain("PRIVATE", "geheim").contains("user root");
        assertThat(cluster.plan().conditions().toString()).doesNotContain("PRIVATE", "geheim");
    }

    /** Members trust the certificates with which they have started, whatever the spec says now. */
    @Test
    void theOperatorReachesMembersWhileTheyChangeToOtherCertificatesOrToPlainText() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS).formed().known());
        assertThat(certificate(cluster)).isEqualTo(LEAF.chain());
        assertThat(certificate(read(cluster.edited(PLAIN)))).isEqualTo(LEAF.chain());
        assertThat(certificate(read(cluster.edited(PLAIN.replace("'size':3", "'size':3,'tls':{}")))))
                .isEqualTo(LEAF.chain());
    }

    /** Otherwise a later change of the authorities would not restart it. */
    @Test
    void aNewMemberHasTheIdentityOfItsAuthoritiesAlsoWhileTheSecretsAreNotRead() {
        var cluster = new ClusterFixture(TLS, Optional.of("the-trust")).formed().known();
        cluster.named = ExternalState.pending("not read yet");
        cluster.edited(TLS.replace("'size':3", "'size':5"));
        assertThat(Planned.steps(cluster.plan()))
                .filteredOn(step -> step instanceof Planned.Create create && create.object() instanceof V1Pod)
                .singleElement()
                .asString()
                .contains("the-trust");
        assertThat(cluster.reason("SecretsValid")).isEqualTo("Unknown NotRead");
    }

    @Test
    void anotherClientCertificateOrADefaultThatIsWrittenDownRestartsNoMember() {
        var members = MemberTemplate.of(new ClusterFixture(TLS).seen());
        for (String edit : List.of("'client':'other'", "'client':'operator','peer':'members'")) {
            var edited = new ClusterFixture(TLS.replace("'client':'operator'", edit)).seen();
            assertThat(members.differingFields(MemberTemplate.of(edited)))
                    .as(edit)
                    .isEmpty();
        }
    }

    @Test
    void membersThatTrustOnlyAFormerAuthorityAreReported() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS, Optional.of("former")).formed());
        assertThat(cluster.message("Ready")).contains("other authorities", "delete the pods of all members at once");
        assertThat(cluster.steps()).isEmpty();
    }

    private static String certificate(ClusterFixture cluster) {
        return MemberInventory.of(cluster.seen()).credentials().certificate();
    }

    private static void failToRead(ClusterFixture cluster) {
        cluster.named = ExternalState.known(MemberSecrets.read(cluster.seen(), _ -> {
            throw new IllegalStateException("the API server is overloaded");
        }));
    }

    @Test
    void aFailedReadKeepsTheCredentialsAndIsRepeatedSoonAndReportedIfItLasts() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS).formed().known());
        for (int failures = 0; failures < 10; failures++) {
            failToRead(cluster);
            assertThat(certificate(cluster)).isEqualTo(LEAF.chain());
            assertThat(cluster.reason("SecretsValid")).isEqualTo("True Valid");
            assertThat(MemberSecrets.interval(cluster.seen())).hasSeconds(1);
        }
        assertThatThrownBy(() -> failToRead(cluster)).hasMessageContaining("overloaded");
        assertThat(MemberSecrets.interval(read(cluster).seen())).hasSeconds(15);
    }

    @Test
    void etcdIsNotAskedWithoutCredentialsAfterTheFirstReadHasFailed() {
        var cluster = new ClusterFixture(TLS).formed();
        cluster.named = ExternalState.pending("not read yet");
        failToRead(cluster);
        assertThat(ClusterTls.isPending(cluster.seen())).isTrue();
    }

    @Test
    void noMemberChangesToASecretThatHasNotBeenRead() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS).formed().known()).edited(TLS.replace("'members'", "'mistyped'"));
        assertThat(cluster.reason("SecretsValid")).isEqualTo("Unknown NotRead");
        assertThat(cluster.message("Progressing")).doesNotContain("changing");
    }

    @Test
    void changesOfTheEncryptionAreDescribedInWords() {
        var plain = MemberTemplate.of(new ClusterFixture(PLAIN).seen());
        var spec = new ClusterFixture(TLS).seen().spec();
        var encrypted = MemberTemplate.of(spec, Optional.of("0a1b"));
        assertThat(plain.differences(encrypted))
                .containsExactly(
                        "spec.tls (from plain text to required TLS with certificates from the Secret members)");
        assertThat(encrypted.differences(MemberTemplate.of(spec, Optional.of("2c3d"))))
                .containsExactly("spec.tls (the certificate authorities to trust have changed)");
    }

    private void isNamedAndChangesNoMember(Certificate certificate, String authority, String... words) {
        good("operator");
        secret("members", certificate.chain(), certificate.key(), authority);
        var trust = ClusterTls.identify(AUTHORITY.chain() + AUTHORITY.chain());
        var cluster = read(new ClusterFixture(TLS, trust).formed().known());
        assertThat(cluster.message("SecretsValid"))
                .contains("the Secret members")
                .contains(words);
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.edited(TLS.replace("3.6.18", "3.7.5")).reason("SpecAccepted"))
                .isEqualTo("False EditRefused");
    }

    @Test
    void eachKindOfBrokenSecretIsNamedWithItsKeyAndChangesNoMember() {
        String ca = AUTHORITY.chain();
        var expired = AUTHORITY.issue("db", LEAF.names(), ClusterFixture.NOW.minus(YEAR), Duration.ofDays(1));
        var unnamed = AUTHORITY.issue("db", List.of("db-client"), ClusterFixture.NOW, YEAR);
        isNamedAndChangesNoMember(new Certificate(LEAF.chain(), AUTHORITY.key()), ca, "does not belong", "tls.key");
        isNamedAndChangesNoMember(LEAF, "", "authority is missing", "ca.crt");
        isNamedAndChangesNoMember(LEAF, ca + AUTHORITY.key(), "only certificates", "ca.crt");
        isNamedAndChangesNoMember(expired, ca, "expired at", "tls.crt");
        isNamedAndChangesNoMember(unnamed, ca, "not valid for *.db.ns.svc", "tls.crt");
        isNamedAndChangesNoMember(new Certificate(LEAF.chain().substring(0, 200), ""), ca, "not in PEM", "tls.crt");
    }

    @Test
    void aNameThatBackupsOrClientsNeedIsReportedAndStopsNoMember() {
        good("operator");
        var lacking = AUTHORITY.issue("db", List.of("*.db.ns.svc", "*.example.com"), ClusterFixture.NOW, YEAR);
        secret("members", lacking.chain(), lacking.key(), AUTHORITY.chain());
        var cluster = read(new ClusterFixture(
                TLS.replace("'secrets'", "'extraNames':['etcd.example.com','192.0.2.7'],'secrets'")));

        assertThat(cluster.reason("SecretsValid")).isEqualTo("False NameMissing");
        assertThat(cluster.message("SecretsValid")).contains("not valid for db-client.ns.svc, 192.0.2.7:");
        assertThat(cluster.steps()).contains("create Pod");
    }

    @Test
    void aClientCertificateThatPassesThePeerPortIsReported() {
        good("members", "operator");
        var cluster = read(new ClusterFixture(TLS).formed().known());
        assertThat(cluster.reason("PeersRestricted")).isEqualTo("False SharedCertificate");

        var client = AUTHORITY.issue("operator", List.of(), ClusterFixture.NOW, YEAR);
        secret("operator", client.chain(), client.key(), AUTHORITY.chain());
        assertThat(read(cluster).reason("PeersRestricted")).isEqualTo("True MembersOnly");
    }

    @Test
    void membersWithTheNameOfAUserAreReported() {
        good("operator");
        var root = AUTHORITY.issue("root", LEAF.names(), ClusterFixture.NOW, YEAR);
        secret("members", root.chain(), root.key(), AUTHORITY.chain());

        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid")).contains("is that of the user root");
    }

    @Test
    void theEndOfAnAuthorityIsTheExpiryOfItsCertificates() {
        var now = ClusterFixture.NOW;
        var ending = new TestCertificate("ending").authority().until(now.plusSeconds(3600));
        var leaf = new TestCertificate("db").by(ending).names("*.db.ns.svc", "db-client.ns.svc");
        secret("members", leaf.pem(), leaf.key(), ending.pem());
        secret("operator", leaf.pem(), leaf.key(), ending.pem());
        var cluster = read(new ClusterFixture(TLS));

        assertThat(ClusterTls.expiry(cluster.seen())).contains(now.plusSeconds(3600));
        assertThat(cluster.reason("SecretsValid")).isEqualTo("True CertificateExpires");
    }

    @Test
    void aCertificateOfPeersNeedsBothUsagesAndThatOfServersOnlyForTheGateway() {
        var root = new TestCertificate("root").authority();
        var both = new TestCertificate("db").by(root).names("*.db.ns.svc");
        var server = new TestCertificate("db")
                .by(root)
                .names("*.db.ns.svc", "db-client.ns.svc")
                .usage(KeyPurposeId.id_kp_serverAuth);
        secret("members", server.pem(), server.key(), root.pem());
        secret("operator", both.pem(), both.key(), root.pem());

        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid"))
                .contains("cannot be used", "lacks client auth");
        assertThat(read(new ClusterFixture(TLS.replace("'client':", "'peer':'operator','client':")))
                        .reason("SecretsValid"))
                .isEqualTo("True UnfitForGateway");
    }

    /** A release of cert-manager has changed the line breaks at the end, and bundles come in any order. */
    @Test
    void theSameAuthoritiesInAnotherLayoutRestartNoMember() {
        String ca = AUTHORITY.chain();
        String other = Certificate.authority("other", ClusterFixture.NOW, YEAR).chain();
        String first = ca + other + "\n";
        good("operator");
        secret("members", LEAF.chain(), LEAF.key(), first);
        var earlier = new ClusterFixture(TLS, ClusterTls.identify(first + first));
        assertThat(read(earlier.formed().known()).reason("Ready")).isEqualTo("True AllServing");

        var trust = ClusterTls.of(read(new ClusterFixture(TLS)).seen()).trust();
        var cluster = new ClusterFixture(TLS, trust).formed().known();
        for (String same : List.of(ca + other, "# ours\n" + other + ca + ca, first.replace("\n", "\r\n"))) {
            secret("members", LEAF.chain(), LEAF.key(), same);
            assertThat(read(cluster).reason("Ready")).isEqualTo("True AllServing");
        }
        secret("members", LEAF.chain(), LEAF.key(), ca);
        assertThat(read(cluster).reason("Ready")).isEqualTo("False RollingOut");
    }

    @Test
    void aSecretWithoutDataIsNamed() {
        good("operator");
        secrets.put("members", new V1Secret());
        assertThat(read(new ClusterFixture(TLS)).message("SecretsValid")).isEqualTo("the Secret members is empty");
    }

    @Test
    void aNewlineAtTheEndOfAPasswordIsReportedAndKept() {
        secrets.put("root", new V1Secret().data(Map.of("username", bytes("root"), "password", bytes("geheim\n"))));
        var cluster = read(new ClusterFixture(PLAIN.replace("'size':3,", "'size':3,'userSecret':'root',")));

        assertThat(cluster.reason("SecretsValid")).isEqualTo("True TrailingNewline");
        assertThat(cluster.message("SecretsValid")).contains("the Secret root").doesNotContain("geheim");
        assertThat(MemberInventory.of(cluster.seen()).credentials().password()).isEqualTo("geheim\n");
    }
}
