package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Generated logs. {@link RestoredSnapshotIT} reads those of real etcd. */
final class WriteAheadLogTest {
    private static byte[] frame(int type, long index, byte[] request) throws IOException {
        var entry = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(entry);
        out.writeUInt64(3, index);
        out.writeByteArray(4, request);
        out.flush();
        var record = new ByteArrayOutputStream();
        out = CodedOutputStream.newInstance(record);
        out.writeInt64(1, type);
        out.writeByteArray(3, entry.toByteArray());
        out.flush();
        int padding = Math.floorMod(-record.size(), 8);
        return ByteBuffer.allocate(8 + record.size() + padding)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(record.size() | (padding == 0 ? 0 : (0x80L | padding) << 56))
                .put(record.toByteArray())
                .array();
    }

    @Test
    void theLastCompleteRequestIsFoundWhereverALogIsCut() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var file = new ByteArrayOutputStream();
            long expected = 0;
            long index = random.nextLong(1, 1L << 40);
            for (int left = random.nextInt(30); left > 0; left--, index++) {
                int type = random.nextInt(1, 5);
                var request = new byte[random.nextBoolean() ? 0 : random.nextInt(300)];
                random.nextBytes(request);
                file.write(frame(type, index, request));
                expected = type == 2 && request.length > 0 ? index : expected;
            }
            byte[] tail = random.nextBoolean() ? new byte[100] : frame(2, index, new byte[100]);
            file.write(tail, 0, random.nextInt(100));

            var log = new WriteAheadLog();
            log.read(new ByteArrayInputStream(file.toByteArray()));

            assertThat(log.lastRequest()).as("seed %d", seed).isEqualTo(expected);
        }
    }
}
