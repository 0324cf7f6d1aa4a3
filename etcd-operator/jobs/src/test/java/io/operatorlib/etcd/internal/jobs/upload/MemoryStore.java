package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A store for small objects, which a test can make fail. Like a bucket with a retention policy, it overwrites nothing. It loses the
 * reply to every third upload, so the client repeats that upload and is refused.
 */
public final class MemoryStore implements SnapshotStore {
    private static final int PAGE = 1000;

    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    /** Listed instead of the true sizes. */
    final Map<String, Long> sizes = new HashMap<>();

    @Nullable
    Reason failure;

    boolean refusesListing;
    boolean refusesDeletion;

    /** Runs for each request, on the thread that makes it. */
    public Runnable onRequest = () -> {};

    private int uploads;

    private void answer(boolean refused) {
        onRequest.run();
        if (failure != null || refused) {
            throw new SnapshotException(Objects.requireNonNullElse(failure, Reason.AccessDenied), "the store fails");
        }
    }

    @Override
    public void put(String key, byte[] content) {
        answer(false);
        if (objects.putIfAbsent(key, content) != null || ++uploads % 3 == 0) {
            throw new SnapshotException(Reason.StoreRefused, "the object is locked");
        }
    }

    @Override
    public Optional<byte[]> get(String key) {
        answer(false);
        return Optional.ofNullable(objects.get(key));
    }

    @Override
    public InputStream open(String key) {
        return new ByteArrayInputStream(
                get(key).orElseThrow(() -> new SnapshotException(Reason.SnapshotMissing, "no such object")));
    }

    @Override
    public void scan(String folder, Consumer<SnapshotStore.Item> each) {
        answer(refusesListing);
        var items = objects.entrySet().stream()
                .filter(any -> any.getKey().startsWith(folder) && any.getKey().lastIndexOf('/') == folder.length())
                .map(any -> new SnapshotStore.Item(
                        any.getKey(), sizes.getOrDefault(any.getKey(), (long) any.getValue().length), Instant.EPOCH))
                .toList();
        for (int listed = PAGE; listed < items.size(); listed += PAGE) {
            answer(refusesListing);
        }
        items.forEach(each);
    }

    @Override
    public List<String> listFolders(String folder) {
        answer(refusesListing);
        int start = folder.length() + 1;
        return objects.keySet().stream()
                .filter(key -> key.startsWith(folder + "/") && key.indexOf('/', start) > 0)
                .map(key -> key.substring(0, key.indexOf('/', start)))
                .distinct()
                .toList();
    }

    @Override
    public void delete(String key) {
        answer(refusesDeletion);
        objects.remove(key);
    }

    @Override
    public SnapshotStore.Upload create(String key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void deleteUnfinished(String folder, Instant before) {}

    @Override
    public SnapshotException failed(IOException error) {
        throw new UncheckedIOException(error);
    }

    @Override
    public String url(String key) {
        return "s3://bucket/" + key;
    }

    @Override
    public void close() {}
}
