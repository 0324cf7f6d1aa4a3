package io.operatorlib.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PemTest {
    private static final String PKCS8 = "PRIVATE KEY";
    private static final BouncyCastleProvider GENERATORS = new BouncyCastleProvider();

    @ParameterizedTest
    @CsvSource({"EC, 256", "EC, 384", "RSA, 2048"})
    void aKeyIsReadInPkcs8AndInTheOlderFormats(String algorithm, int bits) throws Exception {
        PrivateKeyInfo key = generate(algorithm, bits);
        PrivateKey expected =
                KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));

        for (String label : List.of(PKCS8, algorithm + " " + PKCS8)) {
            String text = pem(label, encode(label, key));
            assertThat(Pem.key(text)).contains(expected);
            assertThat(Pem.key(text.replace("\n", "\r\n"))).contains(expected);
            assertThat(Pem.key("Key Attributes: none\n" + text)).contains(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"EC, 256, EC PRIVATE KEY", "EC, 256, PRIVATE KEY", "RSA, 1024, RSA PRIVATE KEY"})
    void aTruncatedKeyIsNoKeyAndADamagedOneThrowsNothing(String algorithm, int bits, String label) throws Exception {
        byte[] key = encode(label, generate(algorithm, bits));
        var random = new SplittableRandom(1);
        for (int at = 1; at < key.length; at++) {
            assertThat(Pem.key(pem(label, Arrays.copyOf(key, at)))).isEmpty();
            byte[] damaged = key.clone();
            damaged[at] = (byte) random.nextInt();
            assertThatCode(() -> Pem.key(pem(label, damaged))).doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIVATE KEY", "EC PRIVATE KEY", "RSA PRIVATE KEY"})
    void aBlockThatIsEmptyOrNotBase64IsNoKey(String label) {
        for (String content : List.of("", "A", "A=A=", "not base64!")) {
            String text = "-----BEGIN " + label + "-----\n" + content + "\n-----END " + label + "-----\n";
            assertThat(Pem.key(text)).as(content).isEmpty();
        }
    }

    private static PrivateKeyInfo generate(String algorithm, int bits) throws GeneralSecurityException {
        var random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(1);
        var generator = KeyPairGenerator.getInstance(algorithm, GENERATORS);
        generator.initialize(bits, random);
        return PrivateKeyInfo.getInstance(
                generator.generateKeyPair().getPrivate().getEncoded());
    }

    /** The older formats, PKCS #1 and SEC 1, are what PKCS #8 has inside. */
    private static byte[] encode(String label, PrivateKeyInfo key) throws IOException {
        return label.equals(PKCS8)
                ? key.getEncoded()
                : key.parsePrivateKey().toASN1Primitive().getEncoded();
    }

    private static String pem(String label, byte[] key) {
        return BouncyCastlePem.written(new PemObject(label, key));
    }
}
