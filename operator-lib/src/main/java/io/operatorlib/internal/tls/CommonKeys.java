package io.operatorlib.internal.tls;

import com.google.common.primitives.Bytes;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts the private keys that kubeconfigs usually hold to PKCS #8, the only format that the JDK reads. The envelope is written by
 * hand because loading {@link BouncyCastlePem} takes a fifth of an operator's startup. The JDK parses and checks the key in it.
 */
final class CommonKeys {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (|RSA |EC )PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END \\1PRIVATE KEY-----");

    /** Six times a key of RSA 16384, and short enough for lengths of two bytes. */
    private static final int LONGEST_TEXT = 80_000;

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;

    /** The version of the envelope, INTEGER 0 (RFC 5208, section 5). */
    private static final byte[] VERSION = HexFormat.of().parseHex("020100");

    /** rsaEncryption, with NULL as its parameters (RFC 8017, appendix A.1). */
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");

    /** id-ecPublicKey, whose parameter is the curve (RFC 5480, section 2.1.1). */
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    /** secp256r1. A key in SEC 1 names its curve with the same bytes (RFC 5915, section 3). */
    private static final byte[] P256 = HexFormat.of().parseHex("06082a8648ce3d030107");

    private CommonKeys() {}

    /** The key, if the text is one block of PKCS #8, of PKCS #1, or of SEC 1 with the curve P-256. */
    static Optional<byte[]> pkcs8(String text) {
        var block = KEY.matcher(text.strip());
        if (text.length() > LONGEST_TEXT || !block.matches()) {
            return Optional.empty();
        }
        byte[] key;
        try {
            key = Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // not Base64
        }
        return switch (block.group(1)) {
            case "RSA " -> Optional.of(envelope(RSA, key));
            case "EC " ->
                Bytes.indexOf(key, P256) < 0 ? Optional.empty() : Optional.of(envelope(Bytes.concat(EC, P256), key));
            default -> Optional.of(key);
        };
    }

    private static byte[] envelope(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, Bytes.concat(VERSION, der(SEQUENCE, algorithm), der(OCTET_STRING, key)));
    }

    /** DER demands the shortest form of a length (X.690, section 10.1). */
    private static byte[] der(int tag, byte[] content) {
        int size = content.length;
        if (size < 0x80) {
            return Bytes.concat(new byte[] {(byte) tag, (byte) size}, content);
        }
        return size < 0x100
                ? Bytes.concat(new byte[] {(byte) tag, (byte) 0x81, (byte) size}, content)
                : Bytes.concat(new byte[] {(byte) tag, (byte) 0x82, (byte) (size >> 8), (byte) size}, content);
    }
}
