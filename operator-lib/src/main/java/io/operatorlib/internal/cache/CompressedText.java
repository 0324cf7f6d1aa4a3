package io.operatorlib.internal.cache;

import com.google.common.primitives.Ints;
import io.operatorlib.internal.json.TreeSize;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** A text that is compressed if it is long: Kubernetes objects are repetitive. Immutable. */
final class CompressedText {
    /** Compressing a shorter text saves less than decompressing it costs. Most custom resources are shorter. */
    private static final int SHORTEST_DEFLATED = 2_048;

    /** The tree of a usual object, for each byte of its text. Only a text that is long enough to be compressed is measured. */
    private static final int TREE_PER_BYTE = 10;

    private final byte[] bytes;
    private final int length;
    private final int treeSize;

    private CompressedText(byte[] bytes, byte[] plain) {
        this.bytes = bytes;
        this.length = plain.length;
        this.treeSize =
                length < SHORTEST_DEFLATED ? TREE_PER_BYTE * length : Ints.saturatedCast(TreeSize.estimate(plain));
    }

    static CompressedText of(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return plain.length < SHORTEST_DEFLATED ? new CompressedText(plain, plain) : deflated(plain);
    }

    static CompressedText plain(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return new CompressedText(plain, plain);
    }

    private static CompressedText deflated(byte[] plain) {
        var deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(plain);
            deflater.finish();
            byte[] room = new byte[plain.length];
            int length = deflater.deflate(room);
            return deflater.finished() && length < plain.length
                    ? new CompressedText(Arrays.copyOf(room, length), plain)
                    : new CompressedText(plain, plain);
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

    /** An estimate of the memory that the parsed text takes, in bytes. */
    int treeSize() {
        return treeSize;
    }

    String text() {
        return new String(bytes.length < length ? inflated() : bytes, StandardCharsets.UTF_8);
    }

    private byte[] inflated() {
        var inflater = new Inflater(true);
        try {
            inflater.setInput(bytes);
            byte[] plain = new byte[length];
            int _ = inflater.inflate(plain);
            return plain;
        } catch (DataFormatException e) {
            throw new IllegalStateException("the stored text cannot be decompressed", e);
        } finally {
            inflater.end();
        }
    }
}
