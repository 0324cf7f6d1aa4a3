package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.tls.Certificate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** A real kubelet has to mount the operator's copies of certificates over the user's Secret. */
class CertificatesNightly {
    private static final String NAMESPACE = "certificates";

    @Test
    @Timeout(1200)
    void aMemberStartsWithTheCopyOfAnInvalidSecretAndTheCaChanges(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        try (var cluster = RealCluster.withOperator(folder)) {
            supply(cluster.namespace(NAMESPACE), "first");
            var db = new Database(
                    cluster,
                    NAMESPACE,
                    3,
                    ", tls: {clients: Required, updates: Validated, secrets: {server: ours, client: ours}}");

            db.admin.apply(secret("no certificate", "no key", "no CA"));
            db.await(
                    "the Secret is reported", () -> db.condition("SecretsValid").startsWith("SecretInvalid"));
            String member = db.members().get(0);
            db.kubectl("delete pod " + member);
            db.await(
                    "the next pod serves",
                    () -> db.run("wait --for=condition=Ready --timeout=5s pod " + member)
                                    .exitCode()
                            == 0);

            String next = supply(db.admin, "second");
            db.await(
                    "the copy has the new certificate",
                    () -> db.kubectl("get secret db-tls-copies -o json").contains(next) && db.healthy());
            db.kubectl("etcd restart db");
            assertThat(cluster.kubectl("etcd ctl db -n " + NAMESPACE + " -- put key value"))
                    .startsWith("OK");
        }
    }

    /** Writes a certificate from a new CA to the Secret, and returns it in Base64. */
    private static String supply(EtcdAdmin admin, String issuer) {
        var now = Instant.now();
        var authority = Certificate.authority(issuer, now, Duration.ofDays(90));
        var ours = authority.issue(
                "ours",
                List.of("*.db." + NAMESPACE + ".svc", "db-client." + NAMESPACE + ".svc"),
                now,
                Duration.ofDays(60));
        admin.apply(secret(ours.chain(), ours.key(), authority.chain()));
        return encode(ours.chain());
    }

    private static String secret(String certificate, String key, String authority) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: ours}, data: {tls.crt: %s, tls.key: %s, ca.crt: %s}}"
                .formatted(encode(certificate), encode(key), encode(authority));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
