package io.operatorlib.internal.cache;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** A text that is compressed if it is long: Kubernetes objects are repetitive. Immutable. */
final class CompressedText {
    /** Compressing a shorter text saves less than decompressing it costs. Most custom resources are shorter. */
    private static final int SHORTEST_DEFLATED = 2_048;

    private final byte[] bytes;
    private final int length;
    private final boolean deflated;

    private CompressedText(byte[] bytes, int length, boolean deflated) {
        this.bytes = bytes;
        this.length = length;
        this.deflated = deflated;
    }

    static CompressedText of(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return plain.length < SHORTEST_DEFLATED ? new CompressedText(plain, plain.length, false) : deflated(plain);
    }

    static CompressedText plain(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return new CompressedText(plain, plain.length, false);
    }

    private static CompressedText deflated(byte[] plain) {
        var deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(plain);
            deflater.finish();
            byte[] room = new byte[plain.length];
            int length = deflater.deflate(room);
            return deflater.finished()
                    ? new CompressedText(Arrays.copyOf(room, length), plain.length, true)
                    : new CompressedText(plain, plain.length, false);
        } finally {
            deflater.end();
        }
    }

    /** The size in memory, in bytes. */
    int size() {
        return bytes.length;
    }

    /** The length of the text in UTF-8, in bytes. */
    int length() {
        return length;
    }

    String text() {
        return new String(deflated ? inflated() : bytes, StandardCharsets.UTF_8);
    }

    private byte[] inflated() {
        var inflater = new Inflater(true);
        try {
            inflater.setInput(bytes);
            byte[] plain = new byte[length];
            int unused = inflater.inflate(plain);
            return plain;
        } catch (DataFormatException e) {
            throw new IllegalStateException("the stored text cannot be decompressed", e);
        } finally {
            inflater.end();
        }
    }
}
