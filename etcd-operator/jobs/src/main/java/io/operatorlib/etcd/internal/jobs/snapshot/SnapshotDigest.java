package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The SHA-256 of a snapshot file while it streams by, and whether the file is whole: its last 32 bytes are the SHA-256 of all
 * before them.
 */
public final class SnapshotDigest {
    private static final int TRAILER = 32;

    /** etcd looks at the size to tell a snapshot from a copied database, which has no trailer. */
    private static final int SECTOR = 512;

    /** The first bytes of gzip, zip, zstd and xz, with which other programs store snapshots. */
    private static final List<String> COMPRESSED = List.of("1f8b", "504b0304", "28b52ffd", "fd377a585a");

    private final MessageDigest digest = sha256();

    /** The last bytes so far, which may be the trailer. */
    private final byte[] held = new byte[TRAILER];

    /** The first bytes, which no other file has. */
    private final byte[] first = new byte[PageIndex.BEGINNING];

    private int holding;
    private long size;

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    public void update(byte[] bytes, int offset, int length) {
        if (size < first.length) {
            System.arraycopy(bytes, offset, first, (int) size, Math.min(length, first.length - (int) size));
        }
        size += length;
        if (length >= TRAILER) {
            digest.update(held, 0, holding);
            digest.update(bytes, offset, length - TRAILER);
            System.arraycopy(bytes, offset + length - TRAILER, held, 0, TRAILER);
            holding = TRAILER;
            return;
        }
        int surplus = Math.max(0, holding + length - TRAILER);
        digest.update(held, 0, surplus);
        System.arraycopy(held, surplus, held, 0, holding - surplus);
        System.arraycopy(bytes, offset, held, holding - surplus, length);
        holding += length - surplus;
    }

    public long size() {
        return size;
    }

    /**
     * Checks the end of the file. To be called once, after the last update.
     *
     * @param what the name of the file, for the message
     * @return the SHA-256 of the whole file, hexadecimal
     */
    public String finish(String what) {
        if (!PageIndex.isBeginning(first)
                && COMPRESSED.stream().anyMatch(HexFormat.of().formatHex(first)::startsWith)) {
            throw new SnapshotException(
                    Reason.NotASnapshot, what + " is compressed; unpack it, store the snapshot, and name that file");
        }
        if (!PageIndex.isBeginning(first)) {
            throw new SnapshotException(Reason.NotASnapshot, what + " is not a snapshot of etcd; choose another file");
        }
        if (size % SECTOR != TRAILER) {
            throw new SnapshotException(
                    Reason.Damaged,
                    what
                            + " is cut, or is a copied database without the hash at the end of a snapshot; choose another one."
                            + " Only if it is a member's own database file, store it under a path that ends with /member/snap/db,"
                            + " and name that file");
        }
        byte[] expected = copy().digest();
        if (!Arrays.equals(expected, held)) {
            throw new SnapshotException(
                    Reason.Damaged,
                    what + " is damaged: its content does not fit the hash at its end; choose another one");
        }
        digest.update(held);
        return HexFormat.of().formatHex(digest.digest());
    }

    private MessageDigest copy() {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 of the JDK can be cloned", e);
        }
    }
}
