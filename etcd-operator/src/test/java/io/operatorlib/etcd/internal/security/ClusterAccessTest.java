package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Meta;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.CertificateNames;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Who reaches a cluster, and by which names. */
final class ClusterAccessTest {
    private static String tls(String fields) {
        return "'version':'3.6.18','tls':{'clients':'Required'" + fields + "}";
    }

    private static IssuedCluster fromAnEarlierRelease() {
        var issued = new IssuedCluster(tls(""));
        ClusterFixture.SEEDS.forEach(issued::asBefore);
        issued.secret("db-client").getData().keySet().removeIf(file -> file.startsWith("gateway"));
        return issued;
    }

    @Test
    void anUpgradeOfTheOperatorRollsTheMembersWhosePeerPortIsOpen() {
        var issued = fromAnEarlierRelease();
        String application = issued.file("db-client", "tls.crt");
        issued.reconcile();

        assertThat(issued.cluster.reason("Ready")).isEqualTo("False RollingOut");
        assertThat(issued.cluster.reason("PeersRestricted")).isEqualTo("False ClientCertificatesAccepted");
        assertThat(issued.cluster.message("PeersRestricted")).contains("db-a, db-b, db-c", "the change of the members");
        assertThat(issued.file("db-client", "tls.crt")).isEqualTo(application);
        assertThat(issued.certificate("db-client", "gateway").commonName()).isEmpty();
    }

    @Test
    void aPodThatCouldStartEmptyOnAWipedVolumeIsRolled() {
        var cluster = withFixedJoinFlags("'persistent':{'size':'1Gi'}");

        assertThat(cluster.reason("Ready")).isEqualTo("False RollingOut");
        assertThat(cluster.steps())
                .as("a rollout begins with a dry run of the new pod")
                .containsExactly("try db-b");
    }

    @Test
    void theSamePodStaysIfItHasNoVolume() {
        var cluster = withFixedJoinFlags("");

        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    private static ClusterFixture withFixedJoinFlags(String storage) {
        var cluster = new ClusterFixture("{'size':3,'version':'3.6.18','storage':{" + storage + "}}")
                .formed()
                .known();
        Objects.requireNonNull(cluster.pods.get("db-b"))
                .getMetadata()
                .getAnnotations()
                .remove(Annotations.JOIN_STATE);
        return cluster;
    }

    @Test
    void aNewClusterAcceptsOnlyMembersAndTheEditRestartsNoneOfThem() {
        var cluster = new IssuedCluster(tls("")).cluster;
        assertThat(cluster.reason("PeersRestricted")).isEqualTo("True MembersOnly");

        cluster.edited(IssuedCluster.spec(tls(",'peers':'MembersOnly'")));
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    @Test
    void usersWithoutTlsAreWarnedOfThePeerPort() {
        String plain = IssuedCluster.spec("'version':'3.6.18'");
        var cluster = new ClusterFixture(plain).formed().known();
        assertThat(cluster.reason("PeersRestricted")).isEqualTo("none");

        cluster.edited(plain.replace("'size':3", "'size':3,'userSecret':'root'"));
        assertThat(cluster.message("PeersRestricted")).contains("plain text", "Set spec.tls");
    }

    @Test
    void namesAreAddedAndRemovedWithoutARestartAndWithTheSameAuthority() {
        var issued = new IssuedCluster(tls(""));
        String authority = issued.file("db-a", "ca.crt");
        var usual = issued.certificate("db-a", "tls").names();
        assertThat(usual)
                .contains("db-a.db", "db-a.db.ns", "db-a.db.ns.svc", "db-a.db.ns.svc.cluster.local")
                .contains("db-client", "db-client.ns", "db-client.ns.svc", "db-client.ns.svc.cluster.local")
                .contains("db", "db.ns", "db.ns.svc", "db.ns.svc.cluster.local", "localhost", "127.0.0.1");

        issued.cluster.edited(
                IssuedCluster.spec(tls(",'clusterDomain':'corp.example.','extraNames':['Etcd.Example.com',"
                        + "'*.example.org','192.0.2.7','2001:DB8::7','::ffff:192.0.2.8','localhost','']")));
        issued.reconcile();
        assertThat(issued.certificate("db-a", "tls").names())
                .contains("etcd.example.com", "*.example.org", "192.0.2.7", "2001:db8:0:0:0:0:0:7", "192.0.2.8")
                .contains("db-a.db.ns.svc.corp.example", "db-client.ns.svc.corp.example");
        assertThat(issued.certificate("db-client", "tls").names()).isEmpty();
        assertThat(issued.cluster.steps()).isEmpty();
        assertThat(issued.cluster.reason("Ready")).isEqualTo("True AllServing");

        issued.cluster.edited(IssuedCluster.spec(tls("")));
        issued.reconcile();
        assertThat(issued.certificate("db-a", "tls").names()).isEqualTo(usual);
        assertThat(issued.file("db-a", "ca.crt")).isEqualTo(authority);
    }

    @Test
    void clientsKeepTheirNamesWhileTheMembersChangeToPlainText() {
        var issued = new IssuedCluster(tls(",'extraNames':['etcd.example.com']"));
        issued.cluster.edited(IssuedCluster.spec("'version':'3.6.18'"));
        issued.reconcile();

        assertThat(issued.certificate("db-a", "tls").names()).contains("etcd.example.com");
    }

    @LargeOnly
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ,'extraNames':['https://etcd.example.com'] |                                                   | spec.tls.extraNames
            ,'extraNames':['etcd.example.com:2379']    |                                                   | spec.tls.extraNames
            ,'extraNames':['10.0.0.256']               |                                                   | spec.tls.extraNames
            ,'extraNames':['10.0.0.0/8']               |                                                   | spec.tls.extraNames
            ,'clusterDomain':'my domain'               |                                                   | spec.tls.clusterDomain
            ,'requireClientCertificate':false          | ,'authentication':{'users':[{'name':'shop'}]}     | the user shop
                                                       | ,'clientService':{'labels':{'app':'shop'}}        | labels has app
                                                       | ,'clientService':{'nodePort':32379}               | nodePort needs
                                                       | ,'clientService':{'loadBalancerSourceRanges':['10.0.0.0/8']} | Ranges needs
            """)
    void whatCannotWorkIsRefusedByNameAndChangesNothing(@Nullable String ofTls, @Nullable String more, String words) {
        String spec = IssuedCluster.spec(tls(Objects.toString(ofTls, "")) + Objects.toString(more, ""));
        var running = new IssuedCluster(tls(",'extraNames':['etcd.example.com']"));
        running.cluster.edited(spec);
        if (ofTls == null || !ofTls.matches(".*(Names|Domain).*")) {
            running.reconcile();
        }

        assertThat(running.cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(running.cluster.message("SpecAccepted")).contains(words);
        assertThat(running.cluster.steps()).isEmpty();
        assertThat(new ClusterFixture(spec).reason("Ready")).isEqualTo("False SpecInvalid");
    }

    @ParameterizedTest
    @CsvSource({"db-a,tls", "db-client,tls", "db-client,gateway"})
    void anIssuedCertificateWithAnotherKeyIsIssuedAgain(String secret, String stem) {
        var issued = new IssuedCluster(tls(""));
        issued.secret(secret)
                .putDataItem(stem + ".key", issued.secret("db-b").getData().get("tls.key"));
        issued.reconcile();

        assertThat(issued.certificate(secret, stem).problem(issued.file(secret, "ca.crt"), ClusterFixture.NOW))
                .isEmpty();
        assertThat(issued.cluster.steps()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls.key", "tls.crt", "ca.crt"})
    void aDamagedAuthorityIsNamedAndReachesNoMember(String file) {
        var issued = new IssuedCluster(tls(""));
        var before = IssuedSecret.of(issued.secret("db-a"));
        issued.secret("db-ca").putDataItem(file, issued.secret("db-b").getData().get("tls.key"));
        issued.cluster.edited(IssuedCluster.spec(tls(",'extraNames':['etcd.example.com']")));
        issued.reconcile();

        assertThat(IssuedSecret.of(issued.secret("db-a"))).isEqualTo(before);
        assertThat(issued.cluster.message("SecretsValid")).contains("the Secret db-ca is damaged");
        assertThat(issued.cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    @Test
    void emptyValuesMeanNotSet() {
        var cluster = new IssuedCluster(tls("")).cluster;
        var steps = Planned.steps(cluster.plan());
        for (String secrets : List.of("{}", "{'server':'','peer':'','client':''}")) {
            cluster.edited(IssuedCluster.spec(
                    tls(",'extraNames':[],'clusterDomain':'','peers':'','requireClientCertificate':true,'secrets':"
                                    + secrets)
                            + ",'clientService':{'type':'','labels':{},'nodePort':0,'loadBalancerSourceRanges':[]}"));

            assertThat(Planned.steps(cluster.plan())).isEqualTo(steps);
            assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        }
    }

    @Test
    void aServiceThatTheApiServerRefusesDelaysNoRepair() {
        var cluster = new IssuedCluster(tls("") + ",'clientService':{'type':'LoadBalancer'}").cluster;
        cluster.pods.remove("db-a");
        var steps = Planned.steps(cluster.known().plan());

        assertThat(cluster.steps()).contains("create Pod");
        assertThat(steps.get(steps.size() - 1).toString()).contains("db-client", "LoadBalancer");
    }

    @Test
    void theLongestNamesGiveValidNamesInCertificates() {
        String name = "n".repeat(EtcdCluster.LONGEST_NAME);
        var meta = new Meta(
                "s".repeat(63),
                name,
                "uid",
                "1",
                1,
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                ClusterFixture.NOW,
                null);
        var names = CertificateNames.of(meta, name + "-bcdfg", "cluster.local", List.of());

        assertThat(names)
                .hasSize(16)
                .allMatch(each -> Certificate.parseName(each).isPresent());
    }
}
