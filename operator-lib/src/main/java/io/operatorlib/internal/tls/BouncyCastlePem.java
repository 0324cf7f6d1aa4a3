package io.operatorlib.internal.tls;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * The parts of PEM for which the JDK has no API. They have a class of their own because the jars of Bouncy Castle are
 * signed: the JVM verifies a jar when it loads its first class, and keeps such classes out of class archives.
 */
final class BouncyCastlePem {
    private BouncyCastlePem() {}

    /**
     * A private key as PKCS #8. Java leaves the public key out of an elliptic-curve key (RFC 5915 makes it optional);
     * OpenSSL writes it, and clients in Rust (ring) need it.
     */
    static String of(PrivateKey key, PublicKey publicKey) {
        try {
            if (!(key instanceof ECPrivateKey curve)) {
                return written(new JcaPKCS8Generator(key, null));
            }
            var algorithm = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm();
            var point = SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getPublicKeyData();
            int bits = curve.getParams().getOrder().bitLength();
            var whole = new org.bouncycastle.asn1.sec.ECPrivateKey(bits, curve.getS(), point, null);
            return written(new PemObject("PRIVATE KEY", new PrivateKeyInfo(algorithm, whole).getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String written(Object thing) {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(thing);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** The first private key in a text, in any format of OpenSSL, converted to PKCS #8. */
    static Optional<byte[]> pkcs8(String text) {
        try (var parser = new PEMParser(new StringReader(text))) {
            for (Object found = parser.readObject(); found != null; found = parser.readObject()) {
                if (found instanceof PrivateKeyInfo info) {
                    return Optional.of(info.getEncoded());
                }
                if (found instanceof PEMKeyPair pair) {
                    return Optional.of(pair.getPrivateKeyInfo().getEncoded());
                }
            }
            return Optional.empty();
        } catch (IOException | DecoderException _) {
            return Optional.empty();
        }
    }
}
