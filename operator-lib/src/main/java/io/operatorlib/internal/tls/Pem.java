package io.operatorlib.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and writes certificates and private keys in PEM. */
public final class Pem {
    /** The only format of keys that the JDK reads. Our own keys have it, so they do not load {@link BouncyCastlePem}. */
    private static final Pattern PKCS8 =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END PRIVATE KEY-----");

    private Pem() {}

    /** Several certificates, one after the other. */
    public static String of(List<X509Certificate> certificates) {
        return String.join("", certificates.stream().map(Pem::of).toList());
    }

    static String of(X509Certificate certificate) {
        return BouncyCastlePem.written(certificate);
    }

    static String of(PrivateKey key, PublicKey publicKey) {
        return BouncyCastlePem.of(key, publicKey);
    }

    /** The certificates in a text; none if it contains anything else. */
    public static List<X509Certificate> certificates(String text) {
        try (var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))) {
            var certificates = new ArrayList<X509Certificate>();
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                certificates.add((X509Certificate) certificate);
            }
            return List.copyOf(certificates);
        } catch (CertificateException | IOException _) {
            return List.of();
        }
    }

    /** The private key in a text, in PKCS #8 or an older format of OpenSSL; empty if there is none. */
    public static Optional<PrivateKey> key(String text) {
        var block = PKCS8.matcher(text.strip());
        return (block.matches() ? decode(block.group(1)) : BouncyCastlePem.pkcs8(text)).flatMap(Pem::key);
    }

    private static Optional<byte[]> decode(String base64) {
        try {
            return Optional.of(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Optional<PrivateKey> key(byte[] pkcs8) {
        var spec = new PKCS8EncodedKeySpec(pkcs8);
        return Stream.of("EC", "RSA", "Ed25519")
                .flatMap(algorithm -> key(algorithm, spec).stream())
                .findFirst();
    }

    private static Optional<PrivateKey> key(String algorithm, PKCS8EncodedKeySpec spec) {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(spec));
        } catch (InvalidKeySpecException | NoSuchAlgorithmException _) {
            return Optional.empty(); // a key of another kind
        }
    }
}
