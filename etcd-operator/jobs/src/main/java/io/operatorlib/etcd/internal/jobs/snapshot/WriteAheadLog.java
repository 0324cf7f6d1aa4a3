package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Finds the last request in etcd's write-ahead log. etcd acknowledges a write when it is in the log, and saves the database up to
 * 100 ms later.
 *
 * <p>A file is a sequence of frames: eight bytes with the length, a {@code walpb.Record}, and padding to a multiple of eight.
 */
final class WriteAheadLog {
    /** The highest byte of the length describes the padding. */
    private static final long LENGTH_BITS = -1L >>> Byte.SIZE;

    /** Twice the largest request that a cluster may accept. */
    private static final long LARGEST_RECORD = 256 << 20;

    private static final int RECORD_TYPE = 1;
    private static final int RECORD_DATA = 3;
    private static final int TYPE_ENTRY = 2;
    private static final int ENTRY_INDEX = 3;
    private static final int ENTRY_DATA = 4;

    private long lastRequest;

    /** Reads the next file, up to its unused space or to a record that was not written completely. */
    void read(InputStream file) throws IOException {
        for (var head = file.readNBytes(Long.BYTES); head.length == Long.BYTES; head = file.readNBytes(Long.BYTES)) {
            long length = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong() & LENGTH_BITS;
            if (length == 0 || length > LARGEST_RECORD) {
                return;
            }
            try {
                add(UnknownFieldSet.parseFrom(file.readNBytes((int) length)));
            } catch (InvalidProtocolBufferException _) {
                return;
            }
            file.readNBytes(Math.floorMod(-length, Long.BYTES));
        }
    }

    private void add(UnknownFieldSet record) throws InvalidProtocolBufferException {
        if (number(record, RECORD_TYPE) != TYPE_ENTRY) {
            return;
        }
        for (var data : record.getField(RECORD_DATA).getLengthDelimitedList()) {
            var entry = UnknownFieldSet.parseFrom(data);
            long index = number(entry, ENTRY_INDEX);
            boolean request =
                    entry.getField(ENTRY_DATA).getLengthDelimitedList().stream().anyMatch(any -> !any.isEmpty());
            // a new leader appends an empty entry, which replaces those from its index on
            lastRequest = request ? index : Math.min(lastRequest, index - 1);
        }
    }

    private static long number(UnknownFieldSet message, int field) {
        return message.getField(field).getVarintList().stream().findFirst().orElse(0L);
    }

    /** The Raft index after which the log has no request. */
    long lastRequest() {
        return lastRequest;
    }
}
