package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The hash that etcd's {@code HashKV} gives of the keys in a snapshot, computed while the file streams by.
 *
 * <p><b>Flow.</b> etcd hashes all revisions of all keys in their order. The file has them in pages of any order, so each
 * page gets a hash of its own, and they are joined at the end.
 *
 * <p>Of the revisions up to the last compaction, etcd hashes only those that are still the current one of a key: the others
 * are deleted sooner or later. Whether one is current is known only when all pages are read. So these revisions are kept
 * until then, with a hash of the key, and a hash, of each.
 *
 * <p><b>Limits.</b> This takes 16 bytes for each revision up to the compaction and 8 for each later one, which the caller
 * provides, and about 12 MB of the heap.
 */
public final class KeyHash {
    /** So many revisions are compared with each other at a time, in a set of 8 MB. */
    private static final int REVISIONS_PER_PASS = 500_000;

    /** A revision is eight bytes, an underscore, and eight bytes; a deletion has one more. */
    private static final int DELETION_SIZE = 18;

    /** The tag of the first field in a stored value, the key. */
    private static final int KEY_TAG = 0x0A;

    // flags beside the length of a kept revision, which is below 2^28
    private static final int DELETION = 1 << 30;
    private static final int AFTER_COMPACTION = 1 << 29;
    private static final int CURRENT = 1 << 28;
    private static final int LENGTH = CURRENT - 1;

    private final KeyTree tree;
    private final long compactRevision;
    private final long hashedRevision;
    private final ChangeDigest laterChanges = new ChangeDigest();

    /** The leaves in the order of the file: page in the upper half, place in the order of revisions in the lower one. */
    private final long[] inFile;

    private int next;
    private long position;
    private byte[] page;
    private int filled;
    private int needed;

    // of each leaf by its place: hash and length, or the range of its revisions in kept
    private final int[] first;
    private final int[] second;
    private final boolean[] isKept;

    /** In pairs: the hash of the key; the hash of the revision, and its length with flags. */
    private final Longs kept;

    /** The hashes of the keys in the leaves that are not kept. */
    private final Longs later;

    private final CRC32C crc = new CRC32C();

    /** Room for numbers, which need not be on the heap. */
    @FunctionalInterface
    public interface Memory {
        LongBuffer allocate(int numbers);
    }

    /**
     * Prepares the computation.
     *
     * @param hashedRevision that of the hash. The revisions after it go into {@link #laterChanges}
     * @param compactRevision that of the living cluster's answer, which may be newer than the snapshot's
     */
    public KeyHash(KeyTree tree, long hashedRevision, long compactRevision, Memory memory) {
        this.hashedRevision = hashedRevision;
        this.tree = tree;
        this.compactRevision = compactRevision;
        this.kept = new Longs(memory);
        this.later = new Longs(memory);
        int leaves = tree.leaves();
        first = new int[leaves];
        second = new int[leaves];
        isKept = new boolean[leaves];
        inFile = new long[leaves];
        for (int place = 0; place < leaves; place++) {
            inFile[place] = (long) tree.leaf(place) << Integer.SIZE | place;
        }
        Arrays.sort(inFile);
        page = new byte[tree.pageSize()];
        needed = page.length;
    }

    /** Takes the next bytes of the file. */
    public void update(byte[] bytes, int offset, int length) {
        int from = offset;
        int end = offset + length;
        while (from < end && next < inFile.length) {
            long start = (inFile[next] >>> Integer.SIZE) * tree.pageSize() + filled;
            int taken = (int) Math.min(end - from, position < start ? start - position : needed - filled);
            if (position >= start) {
                System.arraycopy(bytes, from, page, filled, taken);
                filled += taken;
            }
            from += taken;
            position += taken;
            if (filled == needed) {
                endLeaf();
            }
        }
        position += end - from;
    }

    private void endLeaf() {
        var leaf = new Page(page, 0);
        if (filled == tree.pageSize()) {
            KeyTree.check(leaf, (int) (inFile[next] >>> Integer.SIZE));
            needed = leaf.span(tree.pageSize());
            if (needed > filled) {
                page = page.length < needed ? Arrays.copyOf(page, needed) : page;
                return;
            }
        }
        try {
            add((int) inFile[next], tree.isInline() ? inline(leaf) : leaf);
        } catch (IndexOutOfBoundsException _) {
            throw new ContentException("has a page " + leaf.number() + " that is damaged");
        }
        next++;
        filled = 0;
        needed = tree.pageSize();
    }

    private static Page inline(Page names) {
        int i = 0;
        while (!names.name(i).equals(KeyTree.BUCKET)) {
            i++;
        }
        return names.inlineBucket(i);
    }

    private void add(int place, Page leaf) {
        int count = leaf.count();
        while (count > 0 && revision(leaf, count - 1) > hashedRevision) {
            count--;
            laterChanges.add(
                    revision(leaf, count),
                    leaf.bytes(),
                    leaf.keyStart(count) + leaf.keySize(count),
                    leaf.valueSize(count));
        }
        isKept[place] = count > 0 && revision(leaf, 0) <= compactRevision;
        if (isKept[place]) {
            first[place] = kept.size();
            for (int i = 0; i < count; i++) {
                keep(leaf, i);
            }
            second[place] = kept.size();
            return;
        }
        crc.reset();
        for (int i = 0; i < count; i++) {
            int size = leaf.keySize(i) + leaf.valueSize(i);
            crc.update(leaf.bytes(), leaf.keyStart(i), size);
            second[place] += size;
            if (compactRevision > 0) {
                later.add(keyHash(leaf, i));
            }
        }
        first[place] = (int) crc.getValue();
    }

    private void keep(Page leaf, int element) {
        long revision = revision(leaf, element);
        boolean deletion = leaf.keySize(element) == DELETION_SIZE;
        // older releases delete a deletion at the very revision of the compaction, newer ones leave it out of the hash
        boolean gone = deletion && revision == compactRevision;
        int size = gone ? 0 : leaf.keySize(element) + leaf.valueSize(element);
        crc.reset();
        crc.update(leaf.bytes(), leaf.keyStart(element), size);
        int flags = (deletion ? DELETION : 0) | (revision > compactRevision ? AFTER_COMPACTION : 0);
        kept.add(keyHash(leaf, element));
        kept.add(crc.getValue() << Integer.SIZE | size | flags);
    }

    private static long revision(Page leaf, int element) {
        return ByteBuffer.wrap(leaf.bytes()).getLong(leaf.keyStart(element));
    }

    /** A 64-bit hash (FNV-1a, with its bits mixed) of the user's key. Two keys with one hash spoil the result; they do not forge it. */
    private static long keyHash(Page leaf, int element) {
        var bytes = leaf.bytes();
        int at = leaf.keyStart(element) + leaf.keySize(element);
        if (leaf.valueSize(element) == 0 || bytes[at++] != KEY_TAG) {
            return 0; // etcdutl marks the revision of a restore with an empty value, which etcd takes for the empty key
        }
        int size = 0;
        int shift = 0;
        byte next;
        do {
            next = bytes[at++];
            size |= (next & 0x7F) << shift;
            shift += 7;
        } while (next < 0);
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < size; i++) {
            hash = (hash ^ (bytes[at + i] & 0xFF)) * 0x100000001B3L;
        }
        hash = (hash ^ (hash >>> 32)) * 0x9E3779B97F4A7C15L;
        return hash ^ (hash >>> 29);
    }

    public ChangeDigest laterChanges() {
        return laterChanges;
    }

    /** Tells whether the living cluster's hash is that of the snapshot. To be called once, at the end. */
    public boolean matches(int clusterHash) {
        if (next < inFile.length) {
            throw new ContentException("ends before its last key");
        }
        boolean any = markCurrent(/* atCompaction= */ false);
        if (join(CURRENT | AFTER_COMPACTION, false) == clusterHash) {
            return true;
        }
        if (any) {
            return false;
        }
        // A cluster without any key hashes all that its database still has. It may have completed the compaction since
        // the snapshot.
        markCurrent(/* atCompaction= */ true);
        return join(0, true) == clusterHash || join(CURRENT | AFTER_COMPACTION, false) == clusterHash;
    }

    /**
     * Marks the kept revisions that are the last of their keys, and tells whether there are any.
     *
     * @param atCompaction whether to disregard the revisions after the compaction
     */
    private boolean markCurrent(boolean atCompaction) {
        int passes = kept.size() == 0 ? 0 : 1 + (kept.size() / 2 + later.size()) / REVISIONS_PER_PASS;
        boolean any = false;
        for (int pass = 0; pass < passes; pass++) {
            any |= markCurrent(pass, passes, atCompaction);
        }
        return any;
    }

    /** Looks at a share of the keys, from the last revision to the first. */
    private boolean markCurrent(int pass, int passes, boolean atCompaction) {
        var seen = new HashSet64();
        for (int i = 0; !atCompaction && i < later.size(); i++) {
            if (pass(later.get(i), passes) == pass) {
                seen.add(later.get(i));
            }
        }
        boolean any = false;
        for (int place = first.length - 1; place >= 0; place--) {
            for (int i = second[place] - 2; isKept[place] && i >= first[place]; i -= 2) {
                long key = kept.get(i);
                boolean counts = !atCompaction || (kept.get(i + 1) & AFTER_COMPACTION) == 0;
                if (counts && pass(key, passes) == pass && seen.add(key) && (kept.get(i + 1) & DELETION) == 0) {
                    kept.set(i + 1, kept.get(i + 1) | CURRENT);
                    any = true;
                }
            }
        }
        return any;
    }

    /** By the upper half of a hash, because the set uses the lower one. */
    private static int pass(long key, int passes) {
        return (int) (((key >>> Integer.SIZE) * passes) >>> Integer.SIZE);
    }

    /** Joins the hashes of the leaves, and of all kept revisions or those with one of the flags. */
    private int join(int flags, boolean all) {
        crc.reset();
        crc.update(KeyTree.BUCKET.getBytes(StandardCharsets.UTF_8));
        int hash = (int) crc.getValue();
        for (int place = 0; place < first.length; place++) {
            if (!isKept[place]) {
                hash = Crc32c.join(hash, first[place], second[place]);
                continue;
            }
            for (int i = first[place]; i < second[place]; i += 2) {
                long revision = kept.get(i + 1);
                if (all || (revision & flags) != 0) {
                    hash = Crc32c.join(hash, (int) (revision >>> Integer.SIZE), revision & LENGTH);
                }
            }
        }
        return hash;
    }
}
