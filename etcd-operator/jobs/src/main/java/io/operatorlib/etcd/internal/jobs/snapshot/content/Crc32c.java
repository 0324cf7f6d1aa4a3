package io.operatorlib.etcd.internal.jobs.snapshot.content;

/**
 * Joins CRC-32C checksums: the checksum of {@code a + b} from those of {@code a} and {@code b}. So the pieces of a text can be
 * read in any order.
 *
 * <p>Appending {@code n} bytes multiplies a checksum by {@code x^(8n)} modulo the polynomial.
 */
final class Crc32c {
    /** Castagnoli's polynomial, with the lowest power in the highest bit. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int ONE = 1 << 31;

    /** {@code x^(2^k)} for each {@code k}; eight bits to a byte make the exponents of 64-bit lengths three larger. */
    private static final int[] POWERS = new int[Long.SIZE + 3];

    static {
        POWERS[0] = ONE >>> 1;
        for (int k = 1; k < POWERS.length; k++) {
            POWERS[k] = multiply(POWERS[k - 1], POWERS[k - 1]);
        }
    }

    private Crc32c() {}

    /** The checksum of two texts, one after the other. */
    static int join(int first, int second, long secondLength) {
        int shift = ONE;
        int k = 3;
        for (long rest = secondLength; rest != 0; rest >>>= 1) {
            if ((rest & 1) != 0) {
                shift = multiply(POWERS[k], shift);
            }
            k++;
        }
        return multiply(shift, first) ^ second;
    }

    private static int multiply(int a, int b) {
        int product = 0;
        int multiple = b;
        for (int bit = ONE; bit != 0; bit >>>= 1) {
            if ((a & bit) != 0) {
                product ^= multiple;
            }
            multiple = (multiple >>> 1) ^ ((multiple & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return product;
    }
}
