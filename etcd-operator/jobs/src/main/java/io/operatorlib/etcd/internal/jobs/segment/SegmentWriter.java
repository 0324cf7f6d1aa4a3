package io.operatorlib.etcd.internal.jobs.segment;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Writes a segment as a stream. Later releases read this format; numbers are big-endian.
 *
 * <pre>
 * "etcdseg1"
 * 'C' milliseconds since 1970 (8 bytes), length (4), mvccpb.Event
 * 'L' ID (8), seconds (8)
 * 'H' revision (8), revision of the compaction (8), hash (4)
 * 'E' length (2), name of the segment, CRC-32C of all before it (4)
 * </pre>
 */
public final class SegmentWriter {
    static final long MAGIC = 0x6574636473656731L;

    private final CRC32C checksum = new CRC32C();
    private final DataOutputStream out;

    /** The caller closes the stream after {@link #finish}. */
    public SegmentWriter(OutputStream stream) throws IOException {
        out = new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(stream), checksum));
        out.writeLong(MAGIC);
    }

    public void write(LogEntry entry) throws IOException {
        switch (entry) {
            case LogEntry.Change(var seenAt, var event) -> {
                out.write('C');
                out.writeLong(seenAt.toEpochMilli());
                out.writeInt(event.getSerializedSize());
                event.writeTo(out);
            }
            case LogEntry.Lease(var id, var ttlSeconds) -> {
                out.write('L');
                out.writeLong(id);
                out.writeLong(ttlSeconds);
            }
            case LogEntry.Hash(var revision, var compactRevision, var value) -> {
                out.write('H');
                out.writeLong(revision);
                out.writeLong(compactRevision);
                out.writeInt(value);
            }
        }
    }

    /** Ends the segment with the name under which it will be stored. */
    public void finish(Segment segment) throws IOException {
        out.write('E');
        out.writeUTF(segment.name());
        out.writeInt((int) checksum.getValue());
        out.flush();
    }
}
