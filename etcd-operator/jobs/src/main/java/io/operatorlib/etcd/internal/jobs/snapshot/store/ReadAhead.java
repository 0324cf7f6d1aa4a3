package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads many small objects for one thread. A request takes tens of milliseconds, so those for the next objects are made meanwhile. */
public final class ReadAhead implements AutoCloseable {
    /** So many objects are requested or held in memory. At 50 ms a request, they give 320 objects a second. */
    public static final int WINDOW = 16;

    private final SnapshotStore store;
    private final List<String> keys;
    private final Map<String, Integer> positions = new HashMap<>();
    private final NavigableMap<Integer, Future<Optional<byte[]>>> requests = new TreeMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(
            WINDOW, Thread.ofPlatform().name("read-ahead-", 0).daemon().factory());

    /** @param keys in the order in which the caller will ask for them. It may skip some. */
    public ReadAhead(SnapshotStore store, List<String> keys) {
        this.store = store;
        this.keys = keys;
        for (int i = 0; i < keys.size(); i++) {
            positions.put(keys.get(i), i);
        }
    }

    public boolean covers(String key) {
        return positions.containsKey(key);
    }

    /** Like {@link SnapshotStore#get}. */
    public Optional<byte[]> get(String key) {
        Integer position = positions.get(key);
        if (position == null) {
            return store.get(key);
        }
        var passed = requests.headMap(position);
        passed.values().forEach(request -> request.cancel(false));
        passed.clear();
        var wanted = request(position);
        for (int next = position + 1; next < Math.min(position + WINDOW, keys.size()); next++) {
            var _ = request(next);
        }
        try {
            return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(wanted));
        } catch (ExecutionException e) {
            Throwables.throwIfUnchecked(Optional.ofNullable(e.getCause()).orElse(e));
            throw new IllegalStateException(e);
        }
    }

    private Future<Optional<byte[]>> request(int position) {
        return requests.computeIfAbsent(position, _ -> threads.submit(() -> store.get(keys.get(position))));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
