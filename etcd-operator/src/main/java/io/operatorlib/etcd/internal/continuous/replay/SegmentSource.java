package io.operatorlib.etcd.internal.continuous.replay;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.continuous.log.SegmentReader;
import io.operatorlib.etcd.internal.snapshot.Progress;
import io.operatorlib.etcd.internal.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.io.IOException;
import java.util.function.Consumer;

/** Reads segments. */
@FunctionalInterface
interface SegmentSource {
    /** Passes on the entries, and then throws a {@link SnapshotException} if they were not the whole segment. */
    void read(Segment segment, Consumer<LogEntry> each);

    static SegmentSource of(SnapshotStore store, Encoding encoding, Progress progress) {
        return (segment, each) -> {
            progress.check();
            String url = store.url(segment.key());
            try (var in = encoding.decode(url, store.open(segment.key()))) {
                SegmentReader.read(segment, in, each);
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
