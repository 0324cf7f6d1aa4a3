package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.internal.tls.Credential;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** Generates kubeconfig files. */
final class Kubeconfig {

    private Kubeconfig() {}

    /** For a client with a certificate. */
    static String of(String server, String caPem, String user, Credential credential) {
        return text(
                server,
                caPem,
                user,
                "    client-certificate-data: %s\n    client-key-data: %s\n"
                        .formatted(base64(credential.certificatePem()), base64(sec1(credential))));
    }

    /**
     * The elliptic-curve key in the format of RFC 5915, with its curve and its public half. The fabric8 client takes every
     * key in PKCS #8 for an RSA key, and clients in Rust need the public half.
     */
    private static String sec1(Credential credential) {
        var key = (java.security.interfaces.ECPrivateKey) credential.key();
        var publicHalf = SubjectPublicKeyInfo.getInstance(
                credential.certificate().getPublicKey().getEncoded());
        var whole = new ECPrivateKey(
                key.getParams().getOrder().bitLength(),
                key.getS(),
                publicHalf.getPublicKeyData(),
                publicHalf.getAlgorithm().getParameters());
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject("EC PRIVATE KEY", whole.getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** For a client with a bearer token. */
    static String of(String server, String caPem, String user, String token) {
        return text(server, caPem, user, "    token: %s\n".formatted(token));
    }

    /** For a client that reads its bearer token from a file. */
    static String ofTokenFile(String server, String caPem, String file) {
        return text(server, caPem, "token", "    tokenFile: %s\n".formatted(file));
    }

    private static String text(String server, String caPem, String user, String credentials) {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: local
                  cluster:
                    server: %s
                    certificate-authority-data: %s
                users:
                - name: "%s"
                  user:
                %s
                contexts:
                - name: local
                  context:
                    cluster: local
                    user: "%s"
                    namespace: default
                current-context: local
                """.formatted(server, base64(caPem), user, credentials.stripTrailing(), user);
    }

    /** Writes the file atomically, readable by its owner only. Without POSIX permissions, it inherits those of its folder. */
    static void write(Path file, String text) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            Path draft = file.getFileSystem().supportedFileAttributeViews().contains("posix")
                    ? Files.createTempFile(
                            folder,
                            ".kubeconfig",
                            "",
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                    : Files.createTempFile(folder, ".kubeconfig", "");
            Files.writeString(draft, text);
            Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
