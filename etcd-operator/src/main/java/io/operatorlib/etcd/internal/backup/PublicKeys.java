package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Secret;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreement;

/**
 * The public keys that belong to the private keys of age in a Secret. Both kinds of key are 32 bytes in Bech32: a prefix, 52 digits of
 * five bits, and a checksum of six digits.
 *
 * @param withoutChecksums the keys as {@code age-keygen -y} prints them, without their last six characters
 */
record PublicKeys(List<String> withoutChecksums) {
    private static final String BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int DIGITS = 52;

    /** The digits have 260 bits. */
    private static final int PADDING_BITS = 4;

    /** A public key is the product of the private key and this point of the curve (RFC 7748, section 6.1). */
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "^AGE-SECRET-KEY-1([%1$s]{%2$d})[%1$s]{6}$".formatted(BECH32.toUpperCase(Locale.ROOT), DIGITS),
            Pattern.MULTILINE);

    /** A Job also accepts files with spaces and byte order marks, and in UTF-16, where each second byte is zero. */
    private static final Pattern INVISIBLE = Pattern.compile("[^!-~\r\n]");

    static PublicKeys of(V1Secret secret) {
        return new PublicKeys(Objects.requireNonNullElse(secret.getData(), Map.<String, byte[]>of()).values().stream()
                .map(file -> INVISIBLE
                        .matcher(new String(file, StandardCharsets.ISO_8859_1))
                        .replaceAll(""))
                .flatMap(text -> PRIVATE_KEY.matcher(text).results())
                .map(key -> "age1" + encode(derive(decode(key.group(1)))))
                .toList());
    }

    boolean isEmpty() {
        return withoutChecksums.isEmpty();
    }

    boolean contains(String publicKey) {
        return withoutChecksums.stream().anyMatch(publicKey::startsWith);
    }

    private static byte[] derive(byte[] privateKey) {
        try {
            var keys = KeyFactory.getInstance("X25519");
            var product = KeyAgreement.getInstance("X25519");
            product.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, privateKey)));
            product.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            return product.generateSecret();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks an algorithm of age", e);
        }
    }

    private static byte[] decode(String digits) {
        var number = BigInteger.ZERO;
        for (int i = 0; i < DIGITS; i++) {
            number =
                    number.shiftLeft(5).or(BigInteger.valueOf(BECH32.indexOf(Character.toLowerCase(digits.charAt(i)))));
        }
        return HexFormat.of().parseHex("%064x".formatted(number.shiftRight(PADDING_BITS)));
    }

    private static String encode(byte[] key) {
        var number = new BigInteger(1, key).shiftLeft(PADDING_BITS);
        var digits = new StringBuilder();
        for (int i = DIGITS - 1; i >= 0; i--) {
            digits.append(BECH32.charAt(number.shiftRight(5 * i).intValue() & 31));
        }
        return digits.toString();
    }
}
