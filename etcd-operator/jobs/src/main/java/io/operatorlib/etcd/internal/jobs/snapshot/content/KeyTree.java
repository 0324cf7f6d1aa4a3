package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The pages with etcd's keys, in the order of their revisions, and the revision of the snapshot, which is that of its last
 * key or of its last compaction.
 */
public final class KeyTree {
    /** The bucket with all revisions of all keys. */
    static final String BUCKET = "key";

    /** Of a database without any key. */
    private static final long FIRST_REVISION = 1;

    private final PageIndex index;
    private final Source file;
    private int[] leaves = {};
    private int visited;
    private boolean inline;
    private long revision = FIRST_REVISION;
    private long compactRevision;
    private int[] names = {};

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
        } catch (IndexOutOfBoundsException | ArithmeticException _) {
            throw new ContentException("has pages that point outside the file");
        }
    }

    /**
     * A leaf and its place.
     *
     * @param offset where the bytes of the page begin in the file
     */
    record Leaf(Page page, long offset) {}

    /** An element of a leaf. */
    record Entry(Leaf leaf, int element) {
        Page page() {
            return leaf.page();
        }

        int valueStart() {
            return page().keyStart(element) + page().keySize(element);
        }
    }

    private void find() {
        names = leavesBelow(index.root());
        var keys = bucket(BUCKET).orElseThrow(() -> new ContentException("has no bucket for keys"));
        int root = keys.page().bucketRoot(keys.element());
        inline = root == 0;
        leaves = inline ? new int[] {(int) keys.page().number()} : leavesBelow(root);
        lastKey().ifPresent(last -> revision = number(last.page(), last.page().keyStart(last.element())));
        compaction().ifPresent(entry -> compactRevision = number(entry.page(), entry.valueStart()));
    }

    private static long number(Page page, int position) {
        return ByteBuffer.wrap(page.bytes()).getLong(position);
    }

    private Optional<Entry> bucket(String name) {
        return entry(Arrays.stream(names).mapToObj(this::leafAt).toList(), name)
                .filter(entry -> entry.page().isBucket(entry.element()));
    }

    private static Optional<Entry> entry(List<Leaf> leaves, String name) {
        for (var leaf : leaves) {
            for (int i = 0; i < leaf.page().count(); i++) {
                if (leaf.page().name(i).equals(name)) {
                    return Optional.of(new Entry(leaf, i));
                }
            }
        }
        return Optional.empty();
    }

    private Leaf leafAt(int number) {
        return new Leaf(load(number), (long) number * index.pageSize());
    }

    /** The leaves of a small bucket; none if there is no such bucket. */
    List<Leaf> leavesOf(String name) {
        return bucket(name).stream()
                .flatMap(bucket -> {
                    int root = bucket.page().bucketRoot(bucket.element());
                    return root == 0
                            ? Stream.of(new Leaf(
                                    bucket.page().inlineBucket(bucket.element()),
                                    bucket.leaf().offset()))
                            : Arrays.stream(leavesBelow(root)).mapToObj(this::leafAt);
                })
                .toList();
    }

    /** The entry of the last revision; empty if there are no keys. */
    Optional<Entry> lastKey() {
        var last = inline ? leavesOf(BUCKET).get(0) : leafAt(leaves[leaves.length - 1]);
        return last.page().count() == 0
                ? Optional.empty()
                : Optional.of(new Entry(last, last.page().count() - 1));
    }

    /** The entry whose value is the revision of the last compaction that has begun. */
    Optional<Entry> compaction() {
        return entry(leavesOf("meta"), "scheduledCompactRev");
    }

    private int[] leavesBelow(int root) {
        var found = IntStream.builder();
        visited = 0;
        collect(root, 0, found);
        return found.build().toArray();
    }

    /** Adds the leaves below a page. */
    private void collect(int page, int depth, IntStream.Builder found) {
        if (depth > Long.SIZE || visited++ > index.pages()) {
            throw new ContentException("has pages that point in circles");
        }
        Objects.checkIndex(page, index.pages());
        var children = index.children(page);
        for (int child : children) {
            collect(child, depth + 1, found);
        }
        if (children.length == 0) {
            found.add(page);
        }
    }

    private Page load(int number) {
        int size = index.pageSize();
        var first = new Page(file.read((long) number * size, size), 0);
        check(first, number);
        return first.furtherPages() == 0 ? first : new Page(file.read((long) number * size, first.span(size)), 0);
    }

    static void check(Page page, int number) {
        if (page.type() != Page.LEAF || page.number() != number) {
            throw new ContentException("has a page " + number + " that is not what others say it is");
        }
    }

    /** The revision of the last change in the snapshot. */
    public long revision() {
        return Math.max(revision, compactRevision); // some releases compact a deletion that is the last change
    }

    /** The revision of the last compaction; 0 if there was none. */
    public long compactRevision() {
        return compactRevision;
    }

    /** The Raft index of the last entry that the database has; 0 if it does not tell. */
    public long appliedIndex() {
        return entry(leavesOf("meta"), "consistent_index")
                .map(entry -> number(entry.page(), entry.valueStart()))
                .orElse(0L);
    }

    int pageSize() {
        return index.pageSize();
    }

    int leaves() {
        return leaves.length;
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
