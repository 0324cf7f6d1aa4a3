package io.operatorlib.etcd.internal.jobs.replay;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.operatorlib.etcd.internal.jobs.snapshot.content.Page;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new snapshot from sorted entries, in the format that {@link Page} describes. Each tree is built from its leaves upwards,
 * with about a page of each level in memory. The file has no free pages.
 */
@SuppressWarnings("ByteBufferBackingArray") // all buffers are those of allocate
final class DatabaseWriter implements AutoCloseable {
    private static final int PAGE = 4096;
    private static final int ELEMENT = 16;
    private static final short META = 0x04;

    /** bbolt requires that of a branch, and gives it to a leaf. */
    private static final int FEWEST_ELEMENTS = 2;

    private final Path path;
    private final RandomAccessFile file;
    private final Level buckets = new Level(Page.LEAF, 1);
    private Level entries = new Level(Page.LEAF, 0);
    private long pages = 2;

    DatabaseWriter(Path path) throws IOException {
        this.path = path;
        file = new RandomAccessFile(path.toFile(), "rw");
        file.setLength(0); // an existing file keeps its permissions
    }

    /** Adds an entry, whose key is greater than the one before. */
    void add(byte[] key, byte[] value) throws IOException {
        entries.add(new Element(key, value, 0));
    }

    /** Makes a bucket of the entries since the last one, whose name was smaller. */
    void endBucket(String name) throws IOException {
        buckets.add(new Element(
                name.getBytes(StandardCharsets.UTF_8),
                allocate(16).putLong(entries.finish()).array(),
                0));
        entries = new Level(Page.LEAF, 0);
    }

    /** Writes the two first pages, and the hash with which a snapshot ends. */
    void finish() throws IOException {
        long root = buckets.finish();
        file.seek(0);
        for (int number = 0; number < 2; number++) {
            var meta = allocate(PAGE).putLong(number).putShort(META).position(Page.HEADER);
            meta.putInt(0xED0CDAED).putInt(2).putInt(PAGE).putInt(0); // magic, version, size of a page, flags
            meta.putLong(root).putLong(0);
            meta.putLong(-1).putLong(pages).putLong(number); // no list of free pages, as in etcd; size; transaction
            long checksum = 0xCBF29CE484222325L; // FNV-1a
            for (int i = Page.HEADER; i < meta.position(); i++) {
                checksum = (checksum ^ (meta.get(i) & 0xFF)) * 0x100000001B3L;
            }
            file.write(meta.putLong(checksum).array());
        }
        file.seek(pages * PAGE);
        file.write(MoreFiles.asByteSource(path).hash(Hashing.sha256()).asBytes());
        file.getFD().sync();
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** A key with its value in a leaf, or with its child's page in a branch. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Element(byte[] key, byte[] value, long child) {
        int size() {
            return ELEMENT + key.length + value.length;
        }
    }

    /** The elements of one level of a tree that are not yet in a page. */
    private final class Level {
        private final int type;
        private final int flags;
        private final List<Element> pending = new ArrayList<>();
        private int size = Page.HEADER;
        private @Nullable Level parent;

        Level(int type, int flags) {
            this.type = type;
            this.flags = flags;
        }

        void add(Element element) throws IOException {
            boolean overfull = size > PAGE;
            pending.add(element);
            size += element.size();
            if (overfull) {
                split();
            }
        }

        /** Returns the page of the root. */
        long finish() throws IOException {
            if (size > PAGE) {
                split();
            }
            if (parent == null) {
                return write(pending);
            }
            return writeChild(pending).finish();
        }

        /** Leaves enough for the last page. */
        private void split() throws IOException {
            if (pending.size() >= 2 * FEWEST_ELEMENTS) {
                writeChild(pending.subList(0, pending.size() - FEWEST_ELEMENTS));
            }
        }

        /** Returns the level above. */
        private Level writeChild(List<Element> elements) throws IOException {
            if (parent == null) {
                parent = new Level(Page.BRANCH, 0);
            }
            parent.add(new Element(elements.get(0).key(), new byte[0], write(elements)));
            return parent;
        }

        /** Moves elements to a new page, and returns its number. */
        private long write(List<Element> elements) throws IOException {
            int bytes = elements.stream().mapToInt(Element::size).sum();
            int further = (Page.HEADER + bytes - 1) / PAGE;
            long number = pages;
            var page = allocate((further + 1) * PAGE);
            page.putLong(number)
                    .putShort((short) type)
                    .putShort((short) elements.size())
                    .putInt(further);
            int data = Page.HEADER + elements.size() * ELEMENT;
            for (var element : elements) {
                int distance = data - page.position();
                if (type == Page.LEAF) {
                    page.putInt(flags)
                            .putInt(distance)
                            .putInt(element.key().length)
                            .putInt(element.value().length);
                } else {
                    page.putInt(distance).putInt(element.key().length).putLong(element.child());
                }
                page.put(data, element.key()).put(data + element.key().length, element.value());
                data += element.size() - ELEMENT;
            }
            file.seek(number * PAGE);
            file.write(page.array());
            pages += further + 1;
            size -= bytes;
            elements.clear();
            return number;
        }
    }
}
