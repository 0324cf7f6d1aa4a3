package io.operatorlib.internal.kube.config;

import io.operatorlib.internal.tls.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The certificates of a connection.
 *
 * @param authorities those that the server's certificate is checked with; none for those of the JVM
 * @param chain the client certificate and its intermediates; none for no client certificate
 * @param key the key of the client certificate
 */
record TlsIdentity(List<X509Certificate> authorities, List<X509Certificate> chain, Optional<PrivateKey> key) {
    /** What stands between certificates, such as their description or a key, does not matter. */
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", Pattern.DOTALL);

    private static final byte[] SAMPLE = {1, 2, 3};

    /**
     * Parses PEM texts.
     *
     * @throws IOException if a text cannot be used; the message names the field that gives it
     */
    static TlsIdentity of(ClusterSettings settings, String authorities, String certificate, String key)
            throws IOException {
        List<X509Certificate> trusted = certificates(authorities);
        if (settings.authorities().given() && trusted.isEmpty()) {
            throw settings.authorities().refused("contains no certificate in PEM");
        }
        if (certificate.isEmpty()) {
            return new TlsIdentity(trusted, List.of(), Optional.empty());
        }
        UserSettings user = settings.user();
        List<X509Certificate> chain = certificates(certificate);
        if (chain.isEmpty()) {
            throw user.certificate().refused("contains no certificate in PEM");
        }
        PrivateKey found =
                Pem.key(key).orElseThrow(() -> user.key().refused("contains no private key in PEM without a password"));
        if (!match(found, chain.get(0))) {
            throw user.key().refused("is not the key of the client certificate");
        }
        return new TlsIdentity(trusted, chain, Optional.of(found));
    }

    private static List<X509Certificate> certificates(String text) {
        return Pem.certificates(
                CERTIFICATE.matcher(text).results().map(MatchResult::group).collect(Collectors.joining("\n")));
    }

    /** Also notices a file that was read between the renewals of the certificate and its key. */
    private static boolean match(PrivateKey key, X509Certificate certificate) {
        String kind = key.getAlgorithm();
        String algorithm = kind.equals("RSA") ? "SHA256withRSA" : kind.equals("EC") ? "SHA256withECDSA" : "Ed25519";
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(SAMPLE);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(SAMPLE);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Does not show the key. */
    @Override
    public String toString() {
        return "TlsIdentity"
                + chain.stream().map(X509Certificate::getSubjectX500Principal).toList();
    }
}
