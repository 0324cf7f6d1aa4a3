package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Room for the hashes of keys: on the heap at first, and then in a temporary file that is mapped into memory. The kernel writes its
 * pages out when the container is short of memory, so the number of keys is limited by the disk only.
 */
public final class ScratchMemory implements KeyHash.Memory, AutoCloseable {
    /** The rest of the heap is for the connections and the index of the pages. */
    private static final int SHARE_OF_HEAP = 8;

    private long onHeap = Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP;
    private @Nullable FileChannel file;

    @Override
    public LongBuffer allocate(int numbers) {
        int bytes = numbers * Long.BYTES;
        onHeap -= bytes;
        if (onHeap >= 0) {
            return LongBuffer.allocate(numbers);
        }
        try {
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile("snapshot-keys", null),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            long start = file.size();
            var zeros = ByteBuffer.allocate(bytes); // written, because a full disk under a mapping ends the process
            while (zeros.hasRemaining()) {
                file.write(zeros, start + zeros.position());
            }
            return file.map(FileChannel.MapMode.READ_WRITE, start, bytes).asLongBuffer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
