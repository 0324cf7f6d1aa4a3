package io.operatorlib.etcd.internal.jobs.snapshot.store;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A download that goes on where its connection broke off. Only attempts that bring no byte count as failed, so the deadline of the
 * command limits the others. The hash of a snapshot shows whether the parts fit together.
 */
final class ResumingDownload extends InputStream {

    private final LongFunction<InputStream> source;
    private InputStream part;
    private long position;

    /** @param source requests what follows a number of bytes */
    ResumingDownload(LongFunction<InputStream> source) {
        this.source = source;
        this.part = source.apply(0);
    }

    /** The header {@code Range} for the rest of an object; null at its beginning, because an empty object has no range. */
    static @Nullable String rangeAfter(long done) {
        return done == 0 ? null : "bytes=" + done + "-";
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        var attempts = new Attempts(Attempts.OF_STORE);
        while (true) {
            try {
                int read = part.read(bytes, offset, length);
                position += Math.max(read, 0);
                return read;
            } catch (IOException e) {
                if (!attempts.awaitNext()) {
                    throw e;
                }
                try {
                    part.close();
                } catch (IOException _) {
                    // the connection is broken already
                }
                part = source.apply(position);
            }
        }
    }

    @Override
    public void close() throws IOException {
        part.close();
    }
}
