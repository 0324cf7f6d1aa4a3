package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * A page of a bbolt file, the format of etcd's database. All numbers are little-endian.
 *
 * <p>The header is the page's number (8 bytes), its type (2), its number of elements (2), and how many further pages it spans
 * (4). An element of a branch is position (4), size of the key (4), and the child's page (8); one of a leaf is flags (4),
 * position (4), size of the key (4), and size of the value (4). Positions are relative to the element.
 */
public final class Page {
    public static final int HEADER = 16;
    public static final int BRANCH = 0x01;
    public static final int LEAF = 0x02;

    private static final int ELEMENT = 16;
    private static final int BUCKET = 0x01;

    /** The header of a bucket in a leaf: the page of its root, zero if the bucket itself follows, and a sequence number. */
    private static final int BUCKET_HEADER = 16;

    private final byte[] bytes;
    private final int start;

    /** The page that begins somewhere in an array. */
    public Page(byte[] bytes, int start) {
        this.bytes = bytes;
        this.start = start;
    }

    /** The array with this page, not a copy. */
    public byte[] bytes() {
        return bytes;
    }

    private ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private int int32(int position) {
        return buffer().getInt(start + position);
    }

    public long number() {
        return buffer().getLong(start);
    }

    public int type() {
        return buffer().getShort(start + 8);
    }

    public int count() {
        return Short.toUnsignedInt(buffer().getShort(start + 10));
    }

    /** Where the number of elements is in {@link #bytes}. */
    public int countStart() {
        return start + 10;
    }

    public int furtherPages() {
        return int32(12);
    }

    /** The bytes of this page and its further ones. It throws if they do not fit into memory. */
    public int span(int pageSize) {
        long size = (furtherPages() + 1L) * pageSize;
        if (size < pageSize || size > ValueLimits.pageBytes()) {
            throw new ContentException(
                    "has a page " + number() + " that spans " + size + " bytes. " + ValueLimits.ADVICE);
        }
        return (int) size;
    }

    private static int element(int index) {
        return HEADER + index * ELEMENT;
    }

    /** The page of a branch's child. */
    public long childNumber(int index) {
        return buffer().getLong(start + element(index) + 8);
    }

    public boolean isBucket(int index) {
        return (int32(element(index)) & BUCKET) != 0;
    }

    /** Where the key of a leaf's element begins in {@link #bytes}. Its value follows it. */
    public int keyStart(int index) {
        return start + element(index) + int32(element(index) + 4);
    }

    public int keySize(int index) {
        return int32(element(index) + 8);
    }

    public int valueSize(int index) {
        return int32(element(index) + 12);
    }

    public String name(int index) {
        return new String(bytes, keyStart(index), keySize(index), StandardCharsets.UTF_8);
    }

    /** The root page of a bucket; zero if the bucket is {@linkplain #inlineBucket inside this page}. */
    public int bucketRoot(int index) {
        return Math.toIntExact(buffer().getLong(keyStart(index) + keySize(index)));
    }

    public Page inlineBucket(int index) {
        return new Page(bytes, keyStart(index) + keySize(index) + BUCKET_HEADER);
    }
}
