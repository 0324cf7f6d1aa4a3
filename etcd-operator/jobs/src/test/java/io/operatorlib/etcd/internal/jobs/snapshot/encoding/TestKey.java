package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;

/** A new key of age. */
public record TestKey(String publicKey, String privateKey) {
    public static TestKey generate() {
        try {
            var pair = new X25519KeyPairGenerator().generateKeyPair();
            return new TestKey(
                    new String(pair.getPublic().getEncoded(), US_ASCII),
                    new String(pair.getPrivate().getEncoded(), US_ASCII));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** As {@code age-keygen} writes it. */
    public String text() {
        return "# created: 2030-12-24T12:00:00Z\n# public key: " + publicKey + "\n" + privateKey + "\n";
    }

    /** Creates a folder like that of a mounted Secret. */
    public static Path mount(Path parent, TestKey... keys) throws IOException {
        var folder = Files.createTempDirectory(parent, "keys");
        Files.createDirectory(folder.resolve("..data"));
        for (int i = 0; i < keys.length; i++) {
            Files.writeString(folder.resolve("key" + i), keys[i].text());
        }
        return folder;
    }
}
