package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Loopback;
import testsupport.Slow;

/** Which certificates real etcd accepts where, with the flags and the Secrets that the operator makes. */
@Execution(ExecutionMode.CONCURRENT)
final class CertificatesOnRealEtcdIT {
    private static final Instant PAST = Instant.parse("2001-01-01T00:00:00Z");

    @TempDir
    Path work;

    private static IssuedCluster issued(int minor, String tls) {
        return new IssuedCluster(
                "'version':'3." + minor + ".99','tls':{'clients':'Required'" + tls + "}", Instant.now());
    }

    private RealMember start(int minor, IssuedCluster issued, String name, Map<String, String> hosts)
            throws IOException {
        return new RealMember(
                minor, work, Objects.requireNonNull(issued.cluster.pods.get(name)), issued.secret(name), hosts);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void onlyMembersPassThePeerPortAndHaveAQuorumWithThoseOfEarlierReleases(int minor) throws Exception {
        var hosts = Map.of("db-a", Loopback.host(), "db-b", Loopback.host());
        var issued = issued(minor, ",'extraNames':['" + hosts.get("db-a") + "']");
        issued.asBefore("db-b", Objects.requireNonNull(hosts.get("db-b")));
        var application = issued.certificate("db-client", "tls");
        try (var repaired = start(minor, issued, "db-a", hosts);
                var former = start(minor, issued, "db-b", hosts)) {
            repaired.await(application);
            former.await(application);

            assertThat(former.passesThePeerPort(application)).isTrue();
            assertThat(repaired.passesThePeerPort(application)).isFalse();
            assertThat(repaired.passesThePeerPort(issued.certificate("db-client", "gateway")))
                    .isFalse();
            assertThat(repaired.passesThePeerPort(issued.certificate("db-c", "tls")))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void onlyMembersPassThePeerPortWithCertificatesFromElsewhere(int minor) throws Exception {
        var root = new TestCertificate("company").authority();
        var members = new TestCertificate("db").by(root).names("*.db.ns.svc", "db-client.ns.svc");
        var cluster = new ClusterFixture(IssuedCluster.spec(
                "'version':'3." + minor + ".99','tls':{'clients':'Required','secrets':{'server':'s','client':'c'}}"));
        var secret = new V1Secret();
        Map.of("tls.crt", members.pem(), "tls.key", members.key(), "ca.crt", root.pem())
                .forEach((file, text) -> secret.putDataItem(file, text.getBytes(StandardCharsets.UTF_8)));
        var application = shown(new TestCertificate("shop").by(root));
        try (var member =
                new RealMember(minor, work, cluster.pod().seed("db-a"), secret, Map.of("db-a", Loopback.host()))) {
            member.await(application);

            assertThat(member.passesThePeerPort(shown(members))).isTrue();
            assertThat(member.passesThePeerPort(application)).isFalse();
            assertThat(member.passesThePeerPort(
                            shown(new TestCertificate("db").by(root).names("*.other.ns.svc", "db-client.ns.svc"))))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void theGatewayServesUsersWithAPasswordAndAMemberIsNoUser(int minor) throws Exception {
        var issued = issued(minor, "");
        var gateway = issued.certificate("db-client", "gateway");
        try (var member = start(minor, issued, "db-a", Map.of("db-a", Loopback.host()))) {
            member.await(gateway);
            String root = "{'name':'root','password':'one'}";
            member.post(gateway, "auth/user/add", "", root);
            member.post(gateway, "auth/user/grant", "", "{'user':'root','role':'root'}");
            assertThat(member.post(gateway, "auth/enable", "", "{}")).contains("200 OK");

            assertThat(member.post(issued.certificate("db-client", "tls"), "auth/authenticate", "", root))
                    .contains("CommonName");
            String token =
                    member.post(gateway, "auth/authenticate", "", root).replaceAll("(?s).*\"token\":\"|\".*", "");
            assertThat(member.post(gateway, "kv/range", token, "{'key':'a2V5'}"))
                    .contains("200 OK", "kvs");
            assertThat(member.post(gateway, "kv/range", "", "{'key':'a2V5'}"))
                    .contains("HTTP/1.1 4")
                    .doesNotContain("kvs");
            assertThat(member.post(null, "kv/range", token, "{'key':'a2V5'}")).isEmpty();
            assertThat(member.write(issued.certificate("db-b", "tls"))).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void withoutClientCertificatesThePeerPortStillNeedsThatOfAMember(int minor) throws Exception {
        var issued = issued(minor, ",'requireClientCertificate':false");
        var application = issued.certificate("db-client", "tls");
        try (var member = start(minor, issued, "db-a", Map.of("db-a", Loopback.host()))) {
            member.await(application);

            assertThat(member.post(null, "kv/range", "", "{'key':'a2V5'}")).contains("200 OK", "kvs");
            assertThat(member.passesThePeerPort(application)).isFalse();
        }
    }

    /** @param trusted the file of the CAs */
    private record Chain(String what, boolean works, Certificate shown, String trusted) {}

    private static Certificate shown(TestCertificate certificate, TestCertificate... following) {
        return new Certificate(
                certificate.pem()
                        + Stream.of(following).map(TestCertificate::pem).collect(Collectors.joining()),
                certificate.key());
    }

    /** A root, an intermediate CA and a client, each with a name of its own. */
    private static Chain chain(String what, boolean works, int changed, UnaryOperator<TestCertificate> change) {
        var root = new TestCertificate(what + " root").authority();
        var middle = new TestCertificate(what + " middle").by(root).authority();
        var leaf = new TestCertificate("client").by(middle).names("client.ns.svc");
        assertThat(change.apply(List.of(leaf, middle, root).get(changed))).isNotNull();
        return new Chain(what, works, shown(leaf, middle), root.pem());
    }

    private static UnaryOperator<TestCertificate> only(String domain) {
        var permitted = new GeneralSubtree[] {new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain))};
        return each -> each.with(Extension.nameConstraints, new NameConstraints(permitted, null));
    }

    private static List<Chain> chains() {
        var chains = new ArrayList<Chain>();
        for (int place = 0; place < 3; place++) {
            chains.add(chain("expired " + place, false, place, each -> each.until(PAST)));
            chains.add(
                    chain("future " + place, false, place, each -> each.from(Instant.parse("2099-01-01T00:00:00Z"))));
            chains.add(chain("servers " + place, false, place, each -> each.usage(KeyPurposeId.id_kp_serverAuth)));
            chains.add(chain("clients " + place, true, place, each -> each.usage(KeyPurposeId.id_kp_clientAuth)));
            chains.add(chain("SHA-1 " + place, place == 2, place, each -> each.signedWith("SHA1withECDSA")));
            chains.add(chain(
                    "unknown extension " + place,
                    false,
                    place,
                    each -> each.with(new ASN1ObjectIdentifier("2.999.1"), DERNull.INSTANCE)));
        }
        for (int place = 1; place < 3; place++) {
            chains.add(chain(
                    "no CA " + place,
                    false,
                    place,
                    each -> each.with(Extension.basicConstraints, new BasicConstraints(false))));
            chains.add(chain(
                    "no signer " + place,
                    false,
                    place,
                    each -> each.with(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature))));
            chains.add(chain(
                    "last CA " + place,
                    place == 1,
                    place,
                    each -> each.with(Extension.basicConstraints, new BasicConstraints(0))));
            chains.add(chain("other domain " + place, false, place, only("example.com")));
            chains.add(chain("own domain " + place, true, place, only("ns.svc")));
            chains.add(chain("subdomains " + place, true, place, only(".svc")));
        }
        chains.addAll(files());
        return chains;
    }

    /** The ways in which issuers and users put certificates into files. */
    private static List<Chain> files() {
        var root = new TestCertificate("root").authority();
        var middle = new TestCertificate("middle").by(root).authority();
        var leaf = new TestCertificate("client").by(middle);
        var ended = new TestCertificate("root").authority().until(PAST);
        var alone = new TestCertificate("alone");
        var lower =
                new TestCertificate("lower").by(new TestCertificate("unknown")).authority();
        String whole = shown(leaf, middle).chain();
        return List.of(
                new Chain("without the intermediate", false, shown(leaf), root.pem()),
                new Chain("in another order", true, shown(leaf, root, middle), root.pem()),
                new Chain("with an unrelated CA", false, shown(new TestCertificate("stranger"), middle), root.pem()),
                new Chain("beside an expired CA", true, shown(leaf, middle), ended.pem() + root.pem()),
                new Chain("self-signed and trusted", true, shown(alone), alone.pem()),
                new Chain("trusting the intermediate", true, shown(new TestCertificate("c").by(lower)), lower.pem()),
                new Chain("RSA", true, shown(new TestCertificate("c", "RSA").by(root)), root.pem()),
                new Chain("Ed25519", true, shown(new TestCertificate("c", "Ed25519").by(root)), root.pem()),
                new Chain("in one file", true, new Certificate(leaf.key() + whole, whole + leaf.key()), root.pem()),
                new Chain(
                        "with comments, from Windows",
                        true,
                        new Certificate(("Bag Attributes\n" + whole + "# end").replace("\n", "\r\n"), leaf.key()),
                        root.pem().strip()));
    }

    @Test
    @Slow
    void theOperatorAcceptsTheChainsWithWhichItReachesEtcd() throws Exception {
        var chains = chains();
        var issued = issued(6, "");
        String trusted = issued.file("db-a", "ca.crt")
                + chains.stream().map(Chain::trusted).collect(Collectors.joining("\n"));
        issued.secret("db-a").putDataItem("ca.crt", trusted.getBytes(StandardCharsets.UTF_8));
        try (var member = start(6, issued, "db-a", Map.of("db-a", Loopback.host()))) {
            member.await(issued.certificate("db-client", "tls"));
            SoftAssertions.assertSoftly(each -> chains.forEach(chain -> {
                var problem = chain.shown().problem(chain.trusted(), Instant.now(), Set.of(Certificate.Usage.CLIENT));
                each.assertThat(member.write(chain.shown()) == Status.Code.OK)
                        .as("etcd accepts " + chain.what())
                        .isEqualTo(chain.works());
                each.assertThat(problem.isEmpty())
                        .as("the operator accepts " + chain.what() + " " + problem)
                        .isEqualTo(chain.works());
            }));
        }
    }
}
