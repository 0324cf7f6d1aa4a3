package io.operatorlib.etcd.internal.jobs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.choice.RestoreChoice;
import io.operatorlib.etcd.internal.continuous.choice.StateRequest;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.EmptySnapshot;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.ReadAhead;
import io.operatorlib.etcd.internal.jobs.upload.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

/** A replay from a store in which each request takes time. */
@LargeOnly
final class SlowStoreReplayTest {
    private static final int SEGMENTS_OF_A_DAY = 17_280;

    private final MemoryStore store = new MemoryStore();

    /** The store answers in rounds of a whole window of requests, and each round stands for 50 ms. A replay that makes fewer at once fails. */
    @Test
    void theSegmentsOfADayAreReplayedWithinTwoMinutes(@TempDir Path folder) throws IOException {
        store.putOnce("shop/db/a.db", new byte[1]);
        store.putOnce("shop/db/a.json", """
            {"format": 1, "cluster": "shop/db", "clusterId": "a", "takenAt": "1970-01-01T00:00:00Z", "sha256": "",
             "revision": 1, "version": "3.5.0", "verified": true, "verification": "verified", "owner": "shop/hourly"}
            """.getBytes(StandardCharsets.UTF_8));
        for (int after = 1; after <= SEGMENTS_OF_A_DAY; after++) {
            storeSegment(after);
        }
        var stored = ChangeListing.read(store, "shop/db", new Catalog(store, "shop/db").list());
        var latest =
                new StateRequest(StateRequest.Relative.LATEST, Optional.empty(), Optional.empty(), List.of(), false);
        var point = RestoreChoice.of(stored, latest, (_, _) -> {})
                .orElseThrow()
                .replay()
                .orElseThrow();
        var rounds = new AtomicInteger();
        var round = new CyclicBarrier(ReadAhead.WINDOW, rounds::incrementAndGet);
        store.onRequest = () -> await(round);
        var progress = new Progress();
        progress.limit(Duration.ofHours(1));
        EmptySnapshot.write(folder.resolve("base.db"));

        try (var snapshot = new DatabaseReader(folder.resolve("base.db"));
                var history = new KeyHistory(snapshot, folder)) {
            Replay.run(point, history, store, Encoding.of(Optional.empty(), Optional.empty()), progress);
        }

        assertThat(point.revision()).isEqualTo(1 + SEGMENTS_OF_A_DAY);
        assertThat(Duration.ofMillis(50).multipliedBy(rounds.get()))
                .isPositive()
                .isLessThan(Duration.ofMinutes(2));
    }

    @Test
    void onlyAFewObjectsAreReadAhead() {
        var requests = new AtomicInteger();
        var window = new CyclicBarrier(ReadAhead.WINDOW);
        store.onRequest = () -> {
            requests.incrementAndGet();
            await(window);
        };

        try (var ahead = new ReadAhead(
                store, IntStream.range(0, 1000).mapToObj(String::valueOf).toList())) {
            assertThat(ahead.get("0")).isEmpty();
            assertThat(ahead.get("500")).isEmpty();
        }

        assertThat(requests).hasValue(2 * ReadAhead.WINDOW);
    }

    private static void await(CyclicBarrier round) {
        try {
            round.await(1, TimeUnit.MINUTES);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new IllegalStateException("too few requests are made at once", e);
        }
    }

    private void storeSegment(long after) throws IOException {
        var time = Instant.ofEpochSecond(5 * after);
        var segment = new Segment("shop/db/changes/hourly", "a", after, after + 1, time, time.plusSeconds(5), "");
        var bytes = new ByteArrayOutputStream();
        var writer = new SegmentWriter(bytes);
        var changed = KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("k")).setModRevision(after + 1);
        writer.write(new LogEntry.Change(time, Event.newBuilder().setKv(changed).build()));
        writer.finish(segment);
        store.objects.put(segment.key(), bytes.toByteArray());
    }
}
