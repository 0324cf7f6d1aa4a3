package io.operatorlib.etcd.internal.jobs.replay;

import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.Page;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads all entries of a snapshot in their order, one page at a time. */
final class DatabaseReader implements AutoCloseable {
    private final RandomAccessFile file;
    private final int size;
    private final int buckets;

    /** Takes the entries of a bucket. */
    @FunctionalInterface
    interface Entries {
        void accept(byte[] key, byte[] value) throws IOException;
    }

    @FunctionalInterface
    private interface Elements {
        void accept(Page leaf, int element) throws IOException;
    }

    DatabaseReader(Path database) throws IOException {
        try (var in = Files.newInputStream(database)) {
            var meta = ByteBuffer.wrap(in.readNBytes(64)).order(ByteOrder.LITTLE_ENDIAN);
            size = meta.getInt(Page.HEADER + 8);
            buckets = Math.toIntExact(meta.getLong(Page.HEADER + 16)); // in a snapshot, both first pages have this root
        }
        file = new RandomAccessFile(database.toFile(), "r");
    }

    List<String> listBuckets() throws IOException {
        var names = new ArrayList<String>();
        visit(load(buckets), 0, (leaf, element) -> names.add(leaf.name(element)));
        return names;
    }

    /** Passes on the entries of a bucket; none if there is no such bucket. */
    void read(String bucket, Entries each) throws IOException {
        visit(load(buckets), 0, (names, at) -> {
            if (names.name(at).equals(bucket)) {
                var root = names.bucketRoot(at) == 0 ? names.inlineBucket(at) : load(names.bucketRoot(at));
                visit(root, 0, (leaf, element) -> copy(leaf, element, each));
            }
        });
    }

    private static void copy(Page leaf, int element, Entries to) throws IOException {
        if (leaf.isBucket(element)) {
            throw new ContentException("has a bucket within a bucket");
        }
        int value = leaf.keyStart(element) + leaf.keySize(element);
        to.accept(
                Arrays.copyOfRange(leaf.bytes(), leaf.keyStart(element), value),
                Arrays.copyOfRange(leaf.bytes(), value, value + leaf.valueSize(element)));
    }

    private void visit(Page page, int depth, Elements each) throws IOException {
        if (depth > Long.SIZE) {
            throw new ContentException("has pages that point in circles");
        }
        for (int i = 0; i < page.count(); i++) {
            if (page.type() == Page.BRANCH) {
                visit(load(Math.toIntExact(page.childNumber(i))), depth + 1, each);
            } else {
                each.accept(page, i);
            }
        }
    }

    private Page load(int number) throws IOException {

        var first = new Page(new byte[size], 0);
        file.seek((long) number * size);
        file.readFully(first.bytes());
        if ((first.type() != Page.BRANCH && first.type() != Page.LEAF) || first.number() != number) {
            throw new ContentException("has a page " + number + " that is damaged");
        }
        var whole = Arrays.copyOf(first.bytes(), first.span(size));
        file.readFully(whole, size, whole.length - size);
        return new Page(whole, 0);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
