package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.internal.jobs.segment.SegmentReader;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** An uploader between a {@link FakeEtcd} and a {@link MemoryStore}, in one thread and in fake time. */
final class UploaderRig implements AutoCloseable {
    private static final String CLUSTER = "shop/db";
    private static final String OWNER = "shop/hourly";

    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;
    final FakeEtcd etcd = new FakeEtcd(clock);
    final MemoryStore store = new MemoryStore();
    final List<String> snapshots = new ArrayList<>();
    Encoding encoding = Encoding.of(Optional.empty(), Optional.empty());
    boolean snapshotsFail;
    Runnable duringSnapshot = () -> {};
    boolean snapshotsAreVerified = true;
    Uploader uploader;
    private final Path folder;
    private Spool spool;

    /** The requests to the store that the clock has not counted yet. */
    final AtomicInteger requests = new AtomicInteger();

    /** For which each request holds up all tasks. */
    Duration latency = Duration.ZERO;

    UploaderRig(Path folder) {
        this.folder = folder;
        store.onRequest = requests::incrementAndGet;
        start(Spool.MAX_BYTES);
    }

    private void start(long spoolBytes) {
        var inventory = new Inventory(ObjectKeys.locateChanges(CLUSTER, OWNER));
        var session = new StoreSession(_ -> store);
        spool = new Spool(folder, spoolBytes, () -> encoding);
        uploader = new Uploader(
                new Follower(etcd, new StoredHistory(session, inventory, () -> encoding), spool, clock),
                new Inspector(etcd, clock),
                new Shipper(spool, session, inventory),
                new Keeper(CLUSTER, OWNER, session, inventory, this::takeSnapshot, clock),
                () -> encoding,
                clock);
    }

    /** As after SIGKILL. */
    void restart(long spoolBytes) {
        close();
        etcd.openWatches = 0;
        start(spoolBytes);
    }

    void takeSnapshot() {
        duringSnapshot.run();
        if (snapshotsFail) {
            throw new SnapshotException(Reason.StoreFull, "no room");
        }
        String key = Catalog.newKey(CLUSTER, now);
        var manifest = Map.of(
                "format",
                1,
                "cluster",
                CLUSTER,
                "clusterId",
                etcd.clusterId,
                "takenAt",
                now.toString(),
                "sha256",
                "",
                "revision",
                etcd.revision,
                "version",
                etcd.version,
                "verified",
                snapshotsAreVerified,
                "owner",
                OWNER);
        store.objects.put(key, new byte[0]);
        store.objects.put(Manifest.keyOf(key), new Gson().toJson(manifest).getBytes(StandardCharsets.UTF_8));
        snapshots.add(key);
    }

    void deleteSnapshot(int index) {
        store.objects.remove(snapshots.get(index));
        store.objects.remove(Manifest.keyOf(snapshots.get(index)));
    }

    void idle(int seconds) {
        run(seconds, () -> {});
    }

    void write(int seconds) {
        run(seconds, etcd::write);
    }

    void run(int seconds, Runnable eachSecond) {
        for (int second = 0; second < seconds; second++) {
            eachSecond.run();
            now = now.plusSeconds(1);
            List.of(Uploader.Task.FOLLOW, Uploader.Task.INSPECT, Uploader.Task.KEEP)
                    .forEach(this::step);
            while (step(Uploader.Task.SHIP).isZero()) {
                // until the spool is empty, or the store fails
            }
        }
    }

    Duration step(Uploader.Task task) {
        requests.set(0);
        var pause = uploader.step(task);
        now = now.plus(latency.multipliedBy(requests.get()));
        return pause;
    }

    UploaderReport report() {
        return uploader.report();
    }

    List<Segment> segments() {
        return store.objects.keySet().stream()
                .flatMap(key -> Segment.parse(key).stream())
                .sorted(Comparator.comparing(Segment::until).thenComparing(Segment::after))
                .toList();
    }

    <E extends LogEntry> List<E> entries(Class<E> type, List<Segment> segments) throws IOException {
        var entries = new ArrayList<LogEntry>();
        for (var segment : segments) {
            SegmentReader.read(
                    segment,
                    encoding.decode(segment.key(), store.open(segment.key())),
                    new SegmentReader.Limit(ValueLimits.responseBytes(), ValueLimits.ADVICE),
                    entries::add);
        }
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    void assertEachEventIsStoredOnce() throws IOException {
        assertThat(entries(LogEntry.Change.class, segments()).stream()
                        .map(LogEntry.Change::event)
                        .toList())
                .isEqualTo(etcd.history.values().stream().flatMap(List::stream).toList());
        assertThat(report().storedRevision()).isEqualTo(etcd.revision);
        assertThat(report().reason()).isNull();
        assertThat(snapshots).hasSize(1);
    }

    @Override
    public void close() {
        spool.close();
    }
}
