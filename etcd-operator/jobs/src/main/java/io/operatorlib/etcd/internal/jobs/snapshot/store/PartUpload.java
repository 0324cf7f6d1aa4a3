package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** An object that is uploaded in parts: one part travels while the next one is filled, so two are in memory. */
final class PartUpload implements SnapshotStore.Upload {
    /** S3 permits 10,000 parts: enough for 80 GB, ten times what etcd advises at most. Google takes multiples of 256 KiB. */
    private static final int PART = 8 << 20;

    static final String TYPE = "application/octet-stream";

    /** The requests of a store for one object. They are made one after the other. */
    interface Parts {
        /**
         * @param number counted from 1
         * @param last whether the object becomes visible with this part
         */
        void send(int number, byte[] bytes, int size, boolean last);

        /** Removes the parts that were sent. */
        void abort();
    }

    private final Parts parts;
    private final ExecutorService sender = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("snapshot-upload").daemon().factory());

    private byte[] filling = new byte[PART];
    private byte[] travelling = new byte[0];
    private int filled;
    private int count;
    private @Nullable Future<?> sent;
    private boolean complete;

    PartUpload(Parts parts) {
        this.parts = parts;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int end = offset + length;
        while (from < end) {
            if (filled == PART) {
                send();
            }
            int taken = Math.min(PART - filled, end - from);
            System.arraycopy(bytes, from, filling, filled, taken);
            filled += taken;
            from += taken;
        }
    }

    private void send() {
        awaitSent();
        var part = filling;
        int number = ++count;
        sent = sender.submit(() -> parts.send(number, part, PART, false));
        filling = travelling.length == 0 ? new byte[PART] : travelling;
        travelling = part;
        filled = 0;
    }

    private void awaitSent() {
        if (sent == null) {
            return;
        }
        try {
            sent.get();
            sent = null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SnapshotException(Reason.Interrupted, "the upload was interrupted", e);
        } catch (ExecutionException e) {
            sent = null;
            if (e.getCause() instanceof SnapshotException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void complete() {
        awaitSent();
        parts.send(++count, filling, filled, true);
        complete = true;
    }

    @Override
    public void close() {
        try {
            if (!complete) {
                abort();
            }
        } finally {
            sender.shutdown();
        }
    }

    /** Waits for the part on its way first, because it would stay behind if it arrived after the end. */
    private void abort() {
        try {
            awaitSent();
        } catch (SnapshotException _) {
            // the upload failed already, and its own error is on its way to the user
        }
        parts.abort();
    }
}
