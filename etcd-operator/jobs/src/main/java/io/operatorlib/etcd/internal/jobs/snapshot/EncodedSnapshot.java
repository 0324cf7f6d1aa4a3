package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads single pages of a stored snapshot that can be decoded only from its beginning. A page before the present position starts
 * the download again. That is rare: a {@link KeyTree} usually needs only the root and the last leaf, which the upload has kept.
 */
final class EncodedSnapshot implements KeyTree.Source, AutoCloseable {
    private static final int BUFFER = 1 << 16;

    private final SnapshotStore store;
    private final String key;
    private final Encoding encoding;
    private final Progress progress;
    private final Map<Long, byte[]> pages = new HashMap<>();
    private InputStream in = InputStream.nullInputStream();
    private long position = Long.MAX_VALUE;

    EncodedSnapshot(SnapshotStore store, String key, Encoding encoding, Progress progress) {
        this.store = store;
        this.key = key;
        this.encoding = encoding;
        this.progress = progress;
    }

    /** @param known pages by their offsets, which need no download */
    KeyTree readTree(PageIndex index, Map<Long, byte[]> known) {
        pages.putAll(known);
        pages.put(index.rootOffset(), index.rootPage());
        return KeyTree.read(index, this);
    }

    @Override
    public byte[] read(long offset, int length) {
        byte[] known = pages.getOrDefault(offset, new byte[0]);
        byte[] page = Arrays.copyOf(known, length);
        if (known.length < length) {
            seek(offset + known.length);
            fill(page, known.length, length - known.length);
            pages.put(offset, page);
        }
        return page;
    }

    private void seek(long offset) {
        if (offset < position) {
            close();
            in = encoding.decode(store.url(key), store.open(key));
            position = 0;
        }
        var skipped = new byte[BUFFER];
        while (position < offset) {
            fill(skipped, 0, (int) Math.min(BUFFER, offset - position));
        }
    }

    private void fill(byte[] bytes, int offset, int length) {
        progress.check();
        try {
            if (in.readNBytes(bytes, offset, length) < length) {
                throw new SnapshotException(Reason.Damaged, store.url(key) + " ends within a page; check the store");
            }
            position += length;
        } catch (IOException e) {
            throw store.failed(e);
        }
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw store.failed(e);
        }
    }
}
