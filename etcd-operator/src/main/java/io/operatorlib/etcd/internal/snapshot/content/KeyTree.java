package io.operatorlib.etcd.internal.snapshot.content;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * The pages with etcd's keys, in the order of their revisions, and the revision of the snapshot, which stands nowhere but in
 * the last of its keys.
 */
public final class KeyTree {
    /** The bucket with all revisions of all keys. */
    static final String BUCKET = "key";

    /** Larger than two values of the largest size that etcd can be told to accept in practice. */
    static final int MAX_LEAF_BYTES = 64 << 20;

    /** Of a database without any key. */
    private static final long FIRST_REVISION = 1;

    private final PageIndex index;
    private final Source file;
    private int[] leaves = new int[64];
    private int count;
    private boolean inline;
    private long revision = FIRST_REVISION;

    /** Reads parts of the snapshot. */
    @FunctionalInterface
    public interface Source {
        /** Exactly that many bytes from an offset. */
        byte[] read(long offset, int length);
    }

    private KeyTree(PageIndex index, Source file) {
        this.index = index;
        this.file = file;
    }

    /**
     * Reads the few pages that the index does not have: those with the names of the buckets, and the last one with keys.
     *
     * @param index filled with the whole snapshot
     */
    public static KeyTree read(PageIndex index, Source file) {
        try {
            var tree = new KeyTree(index, file);
            tree.find();
            return tree;
        } catch (IndexOutOfBoundsException | ArithmeticException e) {
            throw new ContentException("its pages point outside the file");
        }
    }

    private void find() {
        collect(index.root(), 0);
        var names = Arrays.copyOf(leaves, count);
        count = 0;
        for (int leaf : names) {
            var page = load(leaf);
            for (int i = 0; i < page.count(); i++) {
                if (page.isBucket(i) && page.name(i).equals(BUCKET)) {
                    findKeys(page, leaf, i);
                    return;
                }
            }
        }
        throw new ContentException("it has no bucket for keys");
    }

    private void findKeys(Page page, int leaf, int element) {
        int root = page.bucketRoot(element);
        inline = root == 0;
        collect(inline ? leaf : root, 0);
        var last = inline ? page.inlineBucket(element) : load(leaves[count - 1]);
        if (last.count() > 0) {
            revision = ByteBuffer.wrap(last.bytes()).getLong(last.keyStart(last.count() - 1));
        }
    }

    /** Adds the leaves below a page. */
    private void collect(int page, int depth) {
        if (depth > Long.SIZE || count > index.pages()) {
            throw new ContentException("its pages point in circles");
        }
        Objects.checkIndex(page, index.pages());
        var children = index.children(page);
        for (int child : children) {
            collect(child, depth + 1);
        }
        if (children.length == 0) {
            if (count == leaves.length) {
                leaves = Arrays.copyOf(leaves, count + count / 2);
            }
            leaves[count++] = page;
        }
    }

    private Page load(int number) {
        int size = index.pageSize();
        var first = new Page(file.read((long) number * size, size), 0);
        check(first, number);
        return first.furtherPages() == 0 ? first : new Page(file.read((long) number * size, leafBytes(first, size)), 0);
    }

    static void check(Page page, int number) {
        if (page.type() != Page.LEAF || page.number() != number) {
            throw new ContentException("page " + number + " is not what others say it is");
        }
    }

    static int leafBytes(Page first, int pageSize) {
        long size = (first.furtherPages() + 1L) * pageSize;
        if (size < pageSize || size > MAX_LEAF_BYTES) {
            throw new ContentException("page " + first.number() + " spans " + size + " bytes");
        }
        return (int) size;
    }

    /** The revision of the last change in the snapshot. */
    public long revision() {
        return revision;
    }

    int pageSize() {
        return index.pageSize();
    }

    int leaves() {
        return count;
    }

    /** The number of a leaf's page, by its place in the order of revisions. */
    int leaf(int place) {
        return leaves[place];
    }

    /** Tells whether the keys are so few that they are inside the page with the names of the buckets. */
    boolean isInline() {
        return inline;
    }
}
