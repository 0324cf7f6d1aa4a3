package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;

/** Snapshots of real etcd that requires a client certificate. */
final class TlsSnapshotIT {
    /** Makes a CA, a certificate for the server, and one for the client with its key in each format. */
    private static final String CERTIFICATES = """
            set -e
            ec="-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
            openssl req -x509 $ec -subj /CN=ca -keyout ca.key -out ca.crt
            printf 'subjectAltName=IP:%s\\n' "$1" > names
            openssl req $ec -subj /CN=server -keyout server.key -out server.csr
            openssl x509 -req -in server.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -extfile names -out server.crt
            for type in ec rsa; do
              [ $type = ec ] && new=$ec || new="-newkey rsa:2048 -nodes"
              openssl req $new -subj /CN=client -keyout $type.key -out $type.csr
              openssl x509 -req -in $type.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out $type.crt
              openssl $type -in $type.key -out old-$type.key -traditional 2>/dev/null || openssl $type -in $type.key -out old-$type.key
              cp $type.crt old-$type.crt
            done
            """;

    @TempDir
    static Path work;

    private static EtcdServer etcd;

    @BeforeAll
    static void startEtcd() throws IOException, InterruptedException {
        String host = Loopback.host();
        Programs.onPath("openssl");
        Command.of("bash", "-c", CERTIFICATES, "certificates", host)
                .in(work)
                .run()
                .successful();
        etcd = EtcdServer.start(
                Programs.etcd(),
                work,
                host,
                "--listen-client-urls=http://" + host + ":2379,https://" + host + ":2381",
                "--cert-file=" + work.resolve("server.crt"),
                "--key-file=" + work.resolve("server.key"),
                "--trusted-ca-file=" + work.resolve("ca.crt"),
                "--client-cert-auth");
    }

    @AfterAll
    static void stopEtcd() {
        if (etcd != null) {
            etcd.close();
        }
    }

    private static Run save(Map<String, String> environment) {
        return Run.snapshot(
                environment,
                "save",
                "--cluster=shop/db",
                "--endpoints=" + etcd.url().replace("http:", "https:").replace(":2379", ":2381"),
                "--target=file://" + work);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec", "rsa", "old-ec", "old-rsa"})
    void showsTheClientCertificate(String name) throws IOException {
        assertThat(Files.readString(work.resolve(name + ".key")))
                .contains(
                        name.startsWith("old-")
                                ? name.substring(4).toUpperCase(Locale.ROOT) + " PRIVATE"
                                : "BEGIN PRIVATE");
        var saved = save(Map.of(
                "ETCDCTL_CACERT", work.resolve("ca.crt").toString(),
                "ETCDCTL_CERT", work.resolve(name + ".crt").toString(),
                "ETCDCTL_KEY", work.resolve(name + ".key").toString()));
        assertThat(saved.exitCode()).as(saved.result().toString()).isZero();
    }

    @Test
    void explainsMissingCertificates() {
        assertThat(save(Map.of()).reason()).isEqualTo("EtcdUnreachable");
        var unreadable = save(Map.of("ETCDCTL_CACERT", "/nowhere"));
        assertThat(unreadable.reason()).isEqualTo("EtcdCredentials");
        assertThat(unreadable.text("message")).contains("/nowhere");
    }

    /** As the Job of a cluster that changes to TLS or to authentication, also with a Secret that is missing or broken. */
    @ParameterizedTest
    @ValueSource(strings = {"ec.key", "missing.key", "names"})
    void usesTheSchemeThatTheMemberAcceptsAndNoUserBeforeItNeedsOne(String key) {
        var saved = Run.snapshot(
                Map.of(
                        "ETCDCTL_CACERT",
                        work.resolve("ca.crt").toString(),
                        "ETCDCTL_CERT",
                        work.resolve("ec.crt").toString(),
                        "ETCDCTL_KEY",
                        work.resolve(key).toString(),
                        "ETCDCTL_USER",
                        "root:later"),
                "save",
                "--cluster=shop/db",
                "--endpoints=" + String.join(",", etcd.url().replace("http:", "https:"), etcd.url(), etcd.url()),
                "--target=file://" + work);
        assertThat(saved.exitCode()).as(saved.result().toString()).isZero();
        assertThat(saved.text("verification")).endsWith("1 of 1 members");
    }
}
