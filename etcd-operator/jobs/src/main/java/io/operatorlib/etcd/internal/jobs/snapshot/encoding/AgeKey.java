package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/** A key pair of age. Only the library's reader holds the private key. */
record AgeKey(String publicKey, RecipientStanzaWriter writer, RecipientStanzaReader reader) {

    /** Empty if the text is not a private key. The library's exception is dropped, because it may quote the text. */
    static Optional<AgeKey> parse(String privateKey) {
        try {
            var secret = new SecretKeySpec(privateKey.getBytes(StandardCharsets.US_ASCII), "X25519");
            var publicKey =
                    new String(new X25519KeyFactory().translateKey(secret).getEncoded(), StandardCharsets.US_ASCII);
            return Optional.of(new AgeKey(
                    publicKey,
                    X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(publicKey),
                    X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(privateKey)));
        } catch (InvalidKeyException | IllegalArgumentException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks an algorithm of age", e);
        }
    }
}
