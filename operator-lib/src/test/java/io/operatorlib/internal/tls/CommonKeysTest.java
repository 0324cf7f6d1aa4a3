package io.operatorlib.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommonKeysTest {
    private static final BouncyCastleProvider GENERATORS = new BouncyCastleProvider();

    @ParameterizedTest
    @CsvSource({"EC, 256, 50", "RSA, 1024, 3", "RSA, 2048, 1"})
    void theEnvelopeIsThatOfBouncyCastle(String algorithm, int bits, int seeds) throws Exception {
        for (int seed = 1; seed <= seeds; seed++) {
            String text = pem(algorithm, key(algorithm, bits, seed));
            assertThat(CommonKeys.pkcs8(text).orElseThrow())
                    .as("seed %d", seed)
                    .isEqualTo(BouncyCastlePem.pkcs8(text).orElseThrow());
        }
    }

    @Test
    void anotherCurveIsLeftToBouncyCastle() throws Exception {
        String text = pem("EC", key("EC", 384, 1));
        assertThat(CommonKeys.pkcs8(text)).isEmpty();
        assertThat(Pem.key(text)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"EC, 256", "RSA, 1024"})
    void aTruncatedKeyIsNoKeyAndADamagedOneThrowsNothing(String algorithm, int bits) throws Exception {
        byte[] key = key(algorithm, bits, 1);
        var random = new SplittableRandom(1);
        for (int at = 1; at < key.length; at++) {
            assertThat(Pem.key(pem(algorithm, Arrays.copyOf(key, at)))).isEmpty();
            byte[] damaged = key.clone();
            damaged[at] = (byte) random.nextInt();
            assertThatCode(() -> Pem.key(pem(algorithm, damaged))).doesNotThrowAnyException();
        }
    }

    private static byte[] key(String algorithm, int bits, long seed) throws GeneralSecurityException, IOException {
        var random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(seed);
        var generator = KeyPairGenerator.getInstance(algorithm, GENERATORS);
        generator.initialize(bits, random);
        return PrivateKeyInfo.getInstance(
                        generator.generateKeyPair().getPrivate().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
    }

    private static String pem(String algorithm, byte[] key) {
        return BouncyCastlePem.written(new PemObject(algorithm + " PRIVATE KEY", key));
    }
}
