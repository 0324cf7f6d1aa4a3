package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Collectors;

/**
 * The leaves that may have the last revision of a snapshot, kept while the snapshot streams by. Which leaf is the last one is known
 * only at the end, and to read it from an encrypted or compressed file means to decode the whole file once more.
 *
 * <p>The last leaf ends with the revision that the member had before the snapshot, or with one soon after. Leaves with much later
 * revisions are free pages that etcd has used meanwhile, so they are dropped first. This is only a cache: if it lacks the last leaf,
 * that leaf is read from the store.
 */
public final class LastLeaves {
    /** A leaf can have four values, each of up to 1.5 MiB by default. */
    private static final int MOST_BYTES = 8 << 20;

    /** A key of the bucket {@code key} is a revision, an underscore and a number, and one byte more for a deletion. */
    private static final int KEY_BYTES = 17;

    private record Leaf(long revision, long offset, ByteBuffer bytes) {}

    private final long revisionBefore;
    private final PriorityQueue<Leaf> kept =
            new PriorityQueue<>(Comparator.comparingLong(Leaf::revision).reversed());
    private ByteBuffer reading = ByteBuffer.allocate(0);
    private int keptBytes;

    /** @param revisionBefore a revision that the member had shortly before it began the snapshot */
    public LastLeaves(long revisionBefore) {
        this.revisionBefore = revisionBefore;
    }

    /** Takes the next page of the file. */
    void add(byte[] bytes, int number) {
        var page = new Page(bytes, 0);
        if (page.type() == Page.LEAF && page.number() == number) {
            long size = (page.furtherPages() + 1L) * bytes.length;
            int wanted = size > 0 && size <= MOST_BYTES ? (int) size : 0;
            if (wanted > reading.capacity()) {
                reading = ByteBuffer.allocate(wanted);
            }
            reading.clear().limit(wanted);
        }
        if (reading.hasRemaining() && !reading.put(bytes).hasRemaining()) {
            long revision = readLastRevision();
            if (revision >= revisionBefore) {
                keep(revision, (number + 1L) * bytes.length - reading.limit());
            }
        }
    }

    /** The leaves by their offsets in the file. */
    public Map<Long, byte[]> byOffset() {
        return kept.stream()
                .collect(Collectors.toMap(Leaf::offset, leaf -> leaf.bytes().array()));
    }

    /** Negative for a leaf of another bucket, and for what only looks like a leaf. */
    private long readLastRevision() {
        var leaf = new Page(reading.array(), 0);
        int last = leaf.count() - 1;
        boolean fits = last >= 0 && Page.HEADER * (leaf.count() + 1) <= reading.limit();
        if (!fits || (leaf.keySize(last) != KEY_BYTES && leaf.keySize(last) != KEY_BYTES + 1)) {
            return -1;
        }
        int key = leaf.keyStart(last);
        return key >= 0 && key <= reading.limit() - KEY_BYTES ? reading.getLong(key) : -1;
    }

    private void keep(long revision, long offset) {
        kept.add(new Leaf(revision, offset, ByteBuffer.allocate(reading.limit()).put(reading.flip())));
        keptBytes += reading.limit();
        while (keptBytes > MOST_BYTES) {
            keptBytes -= kept.remove().bytes().capacity();
        }
    }
}
