package io.operatorlib.etcd.internal.jobs.replay;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentReader;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads segments. */
@FunctionalInterface
interface SegmentSource {
    /** Passes on the entries, and then throws a {@link SnapshotException} if they were not the whole segment. */
    void read(Segment segment, Consumer<LogEntry> each);

    /** @param inMemory the content for a key; empty to stream it from the store */
    static SegmentSource of(
            SnapshotStore store, Encoding encoding, Progress progress, Function<String, Optional<byte[]>> inMemory) {
        return (segment, each) -> {
            progress.check();
            String url = store.url(segment.key());
            var stored = inMemory.apply(segment.key())
                    .<InputStream>map(ByteArrayInputStream::new)
                    .orElseGet(() -> store.open(segment.key()));
            try (var in = encoding.decode(url, stored)) {
                SegmentReader.read(
                        segment, in, new SegmentReader.Limit(ValueLimits.responseBytes(), ValueLimits.ADVICE), each);
            } catch (SegmentReader.DamagedException e) {
                throw new SnapshotException(
                        Reason.Damaged,
                        url + " " + e.getMessage() + "; restore to revision " + segment.after() + " or earlier",
                        e);
            } catch (IOException e) {
                throw store.failed(e);
            }
        };
    }
}
