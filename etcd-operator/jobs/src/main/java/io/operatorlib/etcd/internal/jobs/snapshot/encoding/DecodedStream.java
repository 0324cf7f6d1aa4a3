package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/** Reads through a decoder, and tells a damaged file from a store that fails: for both, a decoder throws an IOException. */
final class DecodedStream extends InputStream {
    interface Decoder {
        InputStream open(InputStream source) throws IOException;
    }

    private final String name;
    private final String format;
    private final InputStream stored;
    private final Decoder decoder;
    private final Source source = new Source();
    private @Nullable InputStream decoded;

    DecodedStream(String name, String format, InputStream stored, Decoder decoder) {
        this.name = name;
        this.format = format;
        this.stored = stored;
        this.decoder = decoder;
    }

    @Override
    public int read() throws IOException {
        return readByte(this);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            if (decoded == null) {
                decoded = decoder.open(source);
            }
            int read = decoded.read(bytes, offset, length);
            if (read < 0) { // gzip stops at its own end, and the decoder below it has an end to check, too
                source.transferTo(OutputStream.nullOutputStream());
            }
            return read;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (ClosedChannelException e) {
            throw e; // the thread was interrupted
        } catch (IOException | BufferUnderflowException | IllegalArgumentException e) {
            throw new SnapshotException(
                    Reason.Damaged,
                    name + " is cut or changed, or is not a binary file of " + format + "; choose another one",
                    e);
        }
    }

    private static int readByte(InputStream in) throws IOException {
        var one = new byte[1];
        return in.readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public void close() throws IOException {
        try (stored) {
            if (decoded != null) {
                decoded.close();
            }
        }
    }

    /** The stored bytes, with failures that no decoder catches. */
    private final class Source extends InputStream {
        @Override
        public int read() throws IOException {
            return readByte(this);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            try {
                return stored.read(bytes, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
