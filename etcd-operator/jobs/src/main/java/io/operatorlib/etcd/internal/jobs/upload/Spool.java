package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Segments on the local disk that wait for the store, in their order. They are already encrypted, and their files vanish with the
 * process: the next one resumes from the store.
 */
final class Spool implements AutoCloseable {
    /** Ten minutes of 0.8 MiB a second. Beyond that, the changes wait in etcd's history. */
    static final long MAX_BYTES = 512L << 20;

    /** Each is an open file. They last for almost three hours of changes. */
    private static final int MAX_FILES = 2000;

    /** What a replay needs for an event besides its bytes: the key in the database, and the entry in the index. */
    private static final int EVENT_OVERHEAD = 200;

    private final Path folder;
    private final long maxBytes;
    private final Supplier<Encoding> encodings;
    private final Deque<Finished> waiting = new ArrayDeque<>();
    private long bytes;

    /** @param weight the room that a replay needs for it */
    record Finished(Segment segment, List<String> keys, long weight, long size, FileChannel file) {}

    /** @param encodings is asked for each segment, so that rotated keys apply */
    Spool(Path folder, long maxBytes, Supplier<Encoding> encodings) {
        this.folder = folder;
        this.maxBytes = maxBytes;
        this.encodings = encodings;
    }

    Draft begin() throws IOException {
        var encoding = encodings.get();
        var file = FileChannel.open(
                Files.createTempFile(folder, "segment", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            return new Draft(encoding, file);
        } catch (IOException e) {
            release(file);
            throw e;
        }
    }

    /** A segment that is being written. */
    final class Draft {
        private final Encoding encoding;
        private final FileChannel file;
        private final OutputStream encoded;
        private final SegmentWriter writer;
        private long weight;

        private Draft(Encoding encoding, FileChannel file) throws IOException {
            this.encoding = encoding;
            this.file = file;
            this.encoded = encoding.encode(new BufferedOutputStream(Channels.newOutputStream(file)) {
                @Override
                public void close() throws IOException {
                    flush(); // closing would delete the file
                }
            });
            this.writer = new SegmentWriter(encoded);
        }

        void write(LogEntry entry) throws IOException {
            writer.write(entry);
            if (entry instanceof LogEntry.Change change) {
                weight += change.event().getSerializedSize() + EVENT_OVERHEAD;
            }
        }

        long weight() {
            return weight;
        }

        String suffix() {
            return encoding.suffix();
        }

        void finish(Segment segment) throws IOException {
            writer.finish(segment);
            encoded.close();
            add(new Finished(segment, encoding.keys(), weight, file.size(), file));
        }

        void discard() {
            release(file);
        }
    }

    private synchronized void add(Finished finished) {
        waiting.add(finished);
        bytes += finished.size();
    }

    synchronized Optional<Finished> first() {
        return Optional.ofNullable(waiting.peek());
    }

    synchronized void remove(Finished finished) {
        if (waiting.remove(finished)) {
            bytes -= finished.size();
            release(finished.file());
        }
    }

    synchronized boolean isFull() {
        return bytes >= maxBytes || waiting.size() >= MAX_FILES;
    }

    SnapshotException explain(IOException error) {
        return new SnapshotException(
                Reason.StoreFull,
                "the folder " + folder + " must be writable, with room for " + (maxBytes >> 20) + " MiB of changes: "
                        + error,
                error);
    }

    private static void release(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(waiting).forEach(this::remove);
    }
}
