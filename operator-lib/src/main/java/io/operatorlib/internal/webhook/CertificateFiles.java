package io.operatorlib.internal.webhook;

import io.operatorlib.internal.tls.Pem;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The certificate chain and the key in a mounted Secret of the type {@code kubernetes.io/tls}. */
record CertificateFiles(Path folder) {
    /** @throws IOException with what is wrong, for people */
    WebhookCertificates read() throws IOException {
        List<X509Certificate> chain = Pem.certificates(readText("tls.crt"));
        if (chain.isEmpty()) {
            throw new IOException(folder.resolve("tls.crt") + " has no certificate in PEM");
        }
        PrivateKey key = Pem.key(readText("tls.key"))
                .orElseThrow(
                        () -> new IOException(folder.resolve("tls.key") + " has no unencrypted private key in PEM"));
        // a renewal can happen between the two reads
        if (!belongsTo(key, chain.get(0))) {
            throw new IOException(folder.resolve("tls.key") + " is not the key of the first certificate in tls.crt");
        }
        return new WebhookCertificates(List.of(), Optional.empty(), key, chain);
    }

    private String readText(String name) throws IOException {
        try {
            return YamlReader.text(folder.resolve(name));
        } catch (NoSuchFileException e) {
            throw new IOException(folder.resolve(name) + " does not exist: mount the webhook's certificate there", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("cannot read " + folder.resolve(name) + ": " + e, e);
        }
    }

    private static boolean belongsTo(PrivateKey key, X509Certificate certificate) {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(certificate.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
