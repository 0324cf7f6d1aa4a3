package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The certificate authority of one API server. It signs the server's certificate and those of clients. Its key never
 * leaves the process.
 */
public final class CertificateAuthority {

    /** Longer than any test or local cluster runs, but limited in case a key is left on a disk. */
    static final Duration VALIDITY = Duration.ofDays(365);

    private static final String CLIENTS = "1.3.6.1.5.5.7.3.2"; // RFC 5280: id-kp-clientAuth

    private static final List<String> SERVER_NAMES = List.of(
            "localhost",
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
            "kubernetes.default.svc.cluster.local",
            "127.0.0.1",
            "::1");

    private final Instant now;
    private final Credential self;

    private CertificateAuthority(String name, Instant now) {
        this.now = now;
        this.self = Certificates.authority(name, now, VALIDITY);
    }

    /** A new authority whose certificates are valid from this time on. */
    public static CertificateAuthority create(String name, Instant now) {
        return new CertificateAuthority(name, now);
    }

    /** The certificate of this authority in PEM, which clients trust. */
    public String pem() {
        return self.certificatePem();
    }

    X509Certificate certificate() {
        return self.certificate();
    }

    /** A server's credential for the usual names of a Kubernetes API server and these further names or addresses. */
    public Credential serving(Collection<String> furtherNames) {
        Set<String> names = new LinkedHashSet<>(SERVER_NAMES);
        names.addAll(furtherNames);
        return Certificates.serving(self, "kube-apiserver", names, now, VALIDITY);
    }

    /** A client's credential: the common name is the user, the organisations are the groups. */
    public Credential client(String user, List<String> groups) {
        return Certificates.client(self, user, groups, now, VALIDITY);
    }

    /** Whether this authority signed the certificate for a client, and it is valid at the time. */
    public boolean vouchesForClient(X509Certificate other, Instant at) {
        try {
            other.verify(self.certificate().getPublicKey());
            other.checkValidity(Date.from(at));
            List<String> purposes = other.getExtendedKeyUsage();
            return purposes != null && purposes.contains(CLIENTS);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
