package io.operatorlib.etcd.internal.jobs.segment;

import com.google.protobuf.InvalidProtocolBufferException;
import io.etcd.jetcd.api.Event;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads what {@link SegmentWriter} has written. */
public final class SegmentReader {
    private SegmentReader() {}

    /** The file is not the whole segment of its name. The message continues a sentence that begins with the file. */
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * The largest event that the caller has memory for.
     *
     * @param advice ends the message about a larger one
     */
    public record Limit(int eventBytes, String advice) {}

    /** Passes on the entries in their order. They can be trusted only when this method has returned. */
    public static void read(Segment segment, InputStream stream, Limit limit, Consumer<LogEntry> each)
            throws IOException {
        var checksum = new CRC32C();
        var in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(stream), checksum));
        try {
            require(in.readLong() == SegmentWriter.MAGIC, "is no segment that this release can read");
            long revision = segment.after();
            for (byte type = in.readByte(); type != 'E'; type = in.readByte()) {
                LogEntry entry = switch (type) {
                    case 'C' -> readChange(in, limit);
                    case 'L' -> new LogEntry.Lease(in.readLong(), in.readLong());
                    case 'H' -> new LogEntry.Hash(in.readLong(), in.readLong(), in.readInt());
                    default -> throw new DamagedException("has an entry of an unknown type", null);
                };
                if (entry instanceof LogEntry.Change change) {
                    long next = change.event().getKv().getModRevision();
                    require(next == revision + 1 || (next == revision && next > segment.after()), "lacks a revision");
                    revision = next;
                }
                each.accept(entry);
            }
            String name = in.readUTF();
            require((int) checksum.getValue() == in.readInt() && in.read() < 0, "does not match its checksum");
            require(name.equals(segment.name()) && revision == segment.last(), "does not match its name");
        } catch (EOFException | UTFDataFormatException | InvalidProtocolBufferException e) {
            throw new DamagedException("is truncated or changed", e);
        }
    }

    private static LogEntry readChange(DataInputStream in, Limit limit) throws IOException {
        var seenAt = Instant.ofEpochMilli(in.readLong());
        int length = in.readInt();
        if (length < 0 || length > limit.eventBytes()) {
            throw new DamagedException("has an event of " + length + " bytes. " + limit.advice(), null);
        }
        return new LogEntry.Change(seenAt, Event.parseFrom(in.readNBytes(length)));
    }

    private static void require(boolean condition, String otherwise) throws DamagedException {
        if (!condition) {
            throw new DamagedException(otherwise, null);
        }
    }
}
