package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Terminal;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the operator will log in to the new cluster, which has the users of the old one. Without a password, the user is the common name
 * of the operator's client certificate.
 *
 * @param name that of the new EtcdCluster
 */
record OperatorLogin(SourceStatefulSet source, String name, MigrationPlan plan) {
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([^,+]*)");

    /** Refuses a new cluster to which the operator could add no member. */
    void require(SourceEtcd etcd) {
        String userSecret = plan.spec().text("userSecret");
        if (!userSecret.isEmpty()) {
            if (!plan.secrets().containsKey(userSecret)
                    && !source.kubectl().get("secrets", userSecret).exists()) {
                new Terminal(source.kubectl().host())
                        .tell("warning: secrets/" + userSecret
                                + " does not exist. Create it, because the snapshot needs it.");
            }
        } else if (etcd.needsLogin()) {
            var tls = plan.spec().at("tls");
            if (!tls.is("clients", "Required") || tls.is("requireClientCertificate", "false")) {
                throw refuse("spec.tls does not require client certificates");
            }
            findUser(tls.at("secrets")).filter(user -> !etcd.hasRootRole(user)).ifPresent(user -> {
                throw refuse("its certificate is for \"" + user + "\", which lacks the root role");
            });
        }
    }

    private Failure refuse(String reason) {
        return new Failure(
                source.name() + " has authentication, but the operator would have no password, and " + reason
                        + ". Do one of these:\n"
                        + "- Add a user with a password to " + source.name()
                        + " (etcdctl user add admin, then etcdctl user grant-role admin root),"
                        + " and pass --user-secret with a Secret that has its username and password.\n"
                        + "- Keep your CA, as clients with certificates need it: set tls.secrets in --spec, with root's certificate in tls.secrets.client.");
    }

    /** Empty if the certificate's Secret does not exist. cert-manager may create it later, and the operator waits for that. */
    private Optional<String> findUser(Doc secrets) {
        if (secrets.text("client").isEmpty()) {
            return Optional.of(name + "-client");
        }
        var secret = source.kubectl().get("secrets", secrets.text("client"));
        if (!secret.exists()) {
            return Optional.empty();
        }
        String key = secrets.is("layout", "CoreOS") ? "etcd-client.crt" : "tls.crt";
        String pem = secret.at("data").field(key).decode();
        try {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
            var found =
                    COMMON_NAME.matcher(certificate.getSubjectX500Principal().getName());
            return Optional.of(found.find() ? found.group(1) : "");
        } catch (CertificateException _) {
            throw refuse("the Secret " + secret.name() + " has no certificate in " + key);
        }
    }
}
