package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.Client;
import io.grpc.netty.GrpcSslContexts;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.quickstart.Voters;
import io.operatorlib.tls.Certificate;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** Encrypted clusters of real etcd, and an application with the certificate that the operator issues for it. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class TlsE2E {
    /** cert-manager's defaults: RSA 2048 in PKCS #1, 90 days, digital signature and key encipherment, no extended usage. */
    private static final String CERT_MANAGER = """
            set -e
            openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=issuer -keyout ca.key -out ca.crt
            openssl genrsa -traditional -out tls.key 2048 || openssl genrsa -out tls.key 2048
            openssl req -new -key tls.key -subj /CN=db -out tls.csr
            printf '%s\\n' "subjectAltName=DNS:*.db.$1.svc,DNS:db-client.$1.svc" \\
              keyUsage=critical,digitalSignature,keyEncipherment basicConstraints=critical,CA:FALSE > extensions
            openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 90 -extfile extensions -out tls.crt
            """;

    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final KindRef SECRETS = BuiltInKinds.of(V1Secret.class);

    private final SharedCluster shared;
    private final EtcdAdmin admin;

    TlsE2E(SharedCluster shared) {
        this.shared = shared;
        this.admin = shared.namespace("tls-" + NAMESPACES.incrementAndGet());
    }

    @Test
    void aClusterInPlainTextChangesToTlsAndBackUnderWrites() throws InterruptedException {
        admin.apply(EtcdAdmin.plainCluster("db", 3, shared.newestEtcd()) + "  storage: {persistent: {size: 1Gi}}\n");
        Await.until("it serves", () -> admin.healthy("db", 3), () -> admin.members("db"));
        var members = Voters.of(admin, "db");
        var writer = LoadWriter.paced("load/", () -> admin.endpoints("db"), this::client);
        Await.until("an application writes", () -> writer.acknowledged() > 100);
        writer.forgetGaps();
        for (String clients : new String[] {"Optional", "Required", "Disabled"}) {
            admin.edit("db", "{\"tls\":{\"clients\":\"" + clients + "\"}}");
            String encrypted = clients.contains("Required") ? "True" : clients.equals("Disabled") ? "" : "False";
            Await.until(
                    "the members have " + clients,
                    () -> encrypted().equals(encrypted) && isAtRest(),
                    () -> admin.cluster("db"));
            long before = writer.acknowledged();
            Await.until("the application still writes", () -> writer.acknowledged() > before + 20);
            System.out.println("TLS " + clients + ": longest gap " + writer.longestGap());
            writer.forgetGaps();
        }
        assertThat(writer.stopAndCountLost()).isZero();
        assertThat(Voters.of(admin, "db")).isEqualTo(members);
        admin.delete("db");
    }

    /** All members restart one after the other to trust another authority, and get certificates from it. */
    @Test
    @Slow
    void aClusterWhoseAuthorityWasDeletedGetsAnotherOne() throws InterruptedException {
        admin.apply(EtcdAdmin.plainCluster("db", 3, shared.newestEtcd())
                + "  storage: {persistent: {size: 1Gi}}\n  tls: {clients: Required}\n");
        Await.until("it serves", () -> admin.healthy("db", 3), () -> admin.members("db"));
        var members = Voters.of(admin, "db");
        String former = certificate(members.get(0).name());
        admin.edit("db", "{\"paused\":true}");
        Await.until(
                "it is paused",
                () -> Json.text(admin.cluster("db").orElseThrow(), "status", "phase")
                        .equals("Paused"));
        admin.client().delete(SECRETS, admin.key("db-ca"), DeleteOptions.DEFAULT);
        admin.client().delete(SECRETS, admin.key("db-ca-spare"), DeleteOptions.DEFAULT);
        admin.edit("db", "{\"paused\":false}");
        Await.until(
                "all members have other certificates",
                () -> members.stream()
                                .noneMatch(member -> certificate(member.name()).equals(former))
                        && certificate("db-ca").length() > 0
                        && admin.healthy("db", 3),
                () -> admin.cluster("db"));
        assertThat(Voters.of(admin, "db")).isEqualTo(members);
        admin.delete("db");
    }

    /** The operator reaches the members with the certificates with which they have started, whatever the spec names. */
    @Test
    @Slow
    void aClusterChangesFromIssuedCertificatesToNamedSecretsToAnotherCaAndToPlainText() throws InterruptedException {
        admin.apply(EtcdAdmin.plainCluster("db", 3, shared.newestEtcd())
                + "  storage: {persistent: {size: 1Gi}}\n  tls: {clients: Required}\n");
        Await.until("it serves", () -> admin.healthy("db", 3) && isAtRest(), () -> admin.cluster("db"));
        var members = Voters.of(admin, "db");
        String first = supply("first");
        admin.edit("db", "{\"tls\":{\"updates\":\"Validated\",\"secrets\":{\"server\":\"ours\",\"client\":\"ours\"}}}");
        awaitWithoutPlainText(first);
        awaitWithoutPlainText(supply("second"));
        admin.edit("db", "{\"tls\":{\"clients\":\"Disabled\"}}");
        Await.until(
                "the members are in plain text",
                () -> encrypted().isEmpty() && isAtRest() && admin.healthy("db", 3),
                () -> admin.cluster("db"));
        assertThat(Voters.of(admin, "db")).isEqualTo(members);
        admin.delete("db");
    }

    @Test
    @Slow
    void aClusterWithUsersAndASecretLikeCertManagersIsBackedUpAndRestoredFromAMember(@TempDir Path folder)
            throws Exception {
        Programs.onPath("openssl");
        Command.of("bash", "-c", CERT_MANAGER, "issue", admin.key("db").namespace())
                .in(folder)
                .run()
                .successful();
        String key = Files.readString(folder.resolve("tls.key"));
        assertThat(key).startsWith("-----BEGIN RSA PRIVATE KEY");
        admin.apply(EtcdAdmin.plainCluster("db", 2, shared.newestEtcd())
                + """
                  tls: {clients: Required, secrets: {server: issued, client: issued}}
                  userSecret: root
                  authentication: {enabled: true}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: one}}
                ---
                {apiVersion: v1, kind: Secret, type: kubernetes.io/tls, metadata: {name: issued},
                 data: {tls.crt: %s, tls.key: %s, ca.crt: %s}}
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """.formatted(
                                base64(Files.readString(folder.resolve("tls.crt"))),
                                base64(key),
                                base64(Files.readString(folder.resolve("ca.crt")))));
        Await.until("it serves", this::isAtRest, () -> admin.cluster("db"));
        assertThat(admin.cluster("db").orElseThrow().toString()).contains("UsersRequired", "TlsRequired");
        finish(admin, "EtcdBackup", "once", "cluster: db, volume: {claimName: backups}");
        finish(
                admin,
                "EtcdRestore",
                "once",
                "cluster: db, clusterId: '" + admin.clusterId("db") + "', backup: once, to: {latest: true}");
        Await.until("it serves", this::isAtRest, () -> admin.cluster("db"));
        admin.delete("db");
    }

    @Test
    @Slow
    void theLongestNamesWorkWithUsersAnotherDomainAndNoClientCertificatesInBackupsAndRestores() {
        var wide = shared.namespace("0" + "s".repeat(62));
        String name = "n".repeat(52);
        wide.apply(EtcdAdmin.plainCluster(name, 1, shared.newestEtcd()) + """
                  storage: {persistent: {size: 1Gi}}
                  tls: {clients: Required, requireClientCertificate: false, clusterDomain: corp.example, extraNames: [a.example]}
                  clientService: {type: NodePort, labels: {team: storage}}
                  userSecret: root
                  authentication: {enabled: true}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: one}}
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """);
        Await.until(
                "it needs users",
                () -> wide.cluster(name).toString().contains("UsersRequired"),
                () -> wide.cluster(name));

        String source = "cluster: " + name + ", volume: {claimName: backups}";
        finish(wide, "EtcdBackup", "o".repeat(253), source);
        finish(
                wide,
                "EtcdRestore",
                "o".repeat(253),
                source + ", to: {latest: true}, clusterId: '" + wide.clusterId(name) + "'");
        assertThat(wide.cluster(name).toString()).contains("MembersOnly", "TLS, and no certificate");
        wide.delete(name);
    }

    /** Writes a certificate from a new CA to the Secret, and returns it in Base64. */
    private String supply(String issuer) {
        var now = Instant.now();
        var authority = Certificate.authority(issuer, now, Duration.ofDays(2));
        var ours = authority.issue(
                "ours", List.of("*.db." + admin.key("db").namespace() + ".svc"), now, Duration.ofDays(1));
        admin.apply(
                "{apiVersion: v1, kind: Secret, metadata: {name: ours}, data: {tls.crt: %s, tls.key: %s, ca.crt: %s}}"
                        .formatted(base64(ours.chain()), base64(ours.key()), base64(authority.chain())));
        return base64(ours.chain());
    }

    private void awaitWithoutPlainText(String certificate) {
        var reported = new HashSet<String>();
        Await.until(
                "the members have the certificate",
                () -> {
                    reported.add(encrypted());
                    return admin.client()
                                    .find(SECRETS, admin.key("db-tls-copies"))
                                    .toString()
                                    .contains(certificate)
                            && isAtRest()
                            && admin.healthy("db", 3);
                },
                () -> admin.cluster("db"));
        assertThat(reported).containsExactly("True");
    }

    private static void finish(EtcdAdmin admin, String kind, String name, String spec) {
        admin.apply("{apiVersion: etcd.database.coreos.com/v1, kind: " + kind + ", metadata: {name: " + name
                + "}, spec: {" + spec + "}}");
        var type = new KindRef("etcd.database.coreos.com", "v1", kind, kind.toLowerCase(Locale.ROOT) + "s", true);
        Supplier<Optional<JsonObject>> ready =
                () -> EtcdAdmin.readiness(admin.client().get(type, admin.key(name)));
        Await.until(
                kind,
                () -> ready.get()
                        .filter(condition -> Json.text(condition, "status").equals("True"))
                        .isPresent(),
                ready);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private String certificate(String secret) {
        return admin.client()
                .find(SECRETS, admin.key(secret))
                .map(found -> Json.text(found, "data", "tls.crt"))
                .orElse("");
    }

    private boolean isAtRest() {
        return admin.cluster("db")
                .filter(cluster -> Json.at(cluster, "status", "rollout") == null
                        && Json.text(cluster, "status", "phase").equals("Running")
                        && Json.number(0, cluster, "status", "observedGeneration")
                                == Json.number(-1, cluster, "metadata", "generation"))
                .isPresent();
    }

    /** The status of the condition; empty if there is none. */
    private String encrypted() {
        return admin.cluster("db")
                .flatMap(cluster -> Conditions.find(cluster, "Encrypted"))
                .map(condition -> Json.text(condition, "status"))
                .orElse("");
    }

    /** An application's client: with the Secret for applications where the member needs TLS. */
    private Client client(String url) {
        if (!url.startsWith("https")) {
            return MemberAccess.client(url);
        }
        try {
            return Client.builder()
                    .target("dns:///" + URI.create(url).getAuthority())
                    .authority("db-client")
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(file("ca.crt"))
                            .keyManager(file("tls.crt"), file("tls.key"))
                            .build())
                    .waitForReady(false)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
    }

    private InputStream file(String name) {
        var secret = admin.client().get(SECRETS, admin.key("db-client"));
        return new ByteArrayInputStream(Base64.getDecoder().decode(Json.text(secret, "data", name)));
    }
}
