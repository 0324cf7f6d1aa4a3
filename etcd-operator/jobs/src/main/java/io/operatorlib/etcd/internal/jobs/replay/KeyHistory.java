package io.operatorlib.etcd.internal.jobs.replay;

import com.google.common.hash.Hashing;
import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/**
 * The revisions of a snapshot, followed by later ones, as etcd would have stored them.
 *
 * <p>etcd's bucket {@code key} has one entry for each event. Its key is the revision (8 bytes), an underscore, the event's number
 * within the revision (8), and a {@code t} for a deletion. Its value is the event's {@code KeyValue}, or only the key of a deletion.
 * So a watch delivers all that the database has, and no etcd needs to run: no lease expires, and no request is too large.
 *
 * <p><b>Limits.</b> The events are on disk. In memory are a bit for each, the IDs of the leases in use, and a 128th of the keys.
 */
final class KeyHistory implements AutoCloseable {
    private static final String KEYS = "key";
    private static final String LEASES = "lease";
    private static final String META = "meta";
    private static final int REVISION_BYTES = 17;
    private static final int PARTITIONS = 128;

    /** For a lease that ended before the uploader could ask for its duration. */
    private static final long UNKNOWN_TTL_SECONDS = 60;

    private final Closer files = Closer.create();
    private final DatabaseReader snapshot;
    private final EntryFile events;
    private final EntryFile leases;

    /** The users' keys by their hashes, each with its revision and its entry's number, which is -1 for a deletion. */
    private final List<EntryFile> partitions = new ArrayList<>();

    private final SortedMap<String, byte[]> meta = new TreeMap<>();
    private int entries;
    private long revision;
    private long withinRevision;

    /** What a member's hash says of this history. */
    enum Comparison {
        EQUAL,
        DIFFERENT,
        UNKNOWN
    }

    @FunctionalInterface
    private interface NumberedEntries {
        void accept(int number, byte[] key, byte[] value) throws IOException;
    }

    KeyHistory(DatabaseReader snapshot, Path scratch) throws IOException {
        this.snapshot = snapshot;
        events = files.register(new EntryFile(scratch));
        leases = files.register(new EntryFile(scratch));
        for (int i = 0; i < PARTITIONS; i++) {
            partitions.add(files.register(new EntryFile(scratch)));
        }
        snapshot.read(KEYS, (key, value) -> index(key, KeyValue.parseFrom(value).getKey()));
        snapshot.read(LEASES, leases::add);
        snapshot.read(META, (key, value) -> meta.put(new String(key, StandardCharsets.UTF_8), value));
    }

    /** Appends the event that follows the last one. */
    void add(Event event) throws IOException {
        var changed = event.getKv();
        withinRevision = changed.getModRevision() == revision ? withinRevision + 1 : 0;
        revision = changed.getModRevision();
        boolean deletion = event.getType() == Event.EventType.DELETE;
        var key = encodeRevision(revision, withinRevision, deletion);
        events.add(
                key, (deletion ? KeyValue.newBuilder().setKey(changed.getKey()).build() : changed).toByteArray());
        index(key, changed.getKey());
    }

    void add(LogEntry.Lease lease) throws IOException {
        if (lease.ttlSeconds() > 0) {
            leases.add(encodeNumber(lease.id()), encodeLease(lease.id(), lease.ttlSeconds()));
        }
    }

    private void index(byte[] key, ByteString name) throws IOException {
        var place = ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(decodeNumber(key))
                .putInt(key.length > REVISION_BYTES ? -1 : entries);
        var bytes = name.toByteArray();
        partitions
                .get(Math.floorMod(Hashing.murmur3_32_fixed().hashBytes(bytes).asInt(), PARTITIONS))
                .add(bytes, place.array());
        entries = Math.incrementExact(entries);
    }

    /** The numbers of the entries that a read at a revision returns. */
    private BitSet findCurrent(long at) throws IOException {
        var current = new BitSet(entries);
        for (var partition : partitions) {
            var last = new HashMap<ByteBuffer, Integer>();
            partition.read((name, place) -> {
                if (decodeNumber(place) <= at) {
                    int number = ByteBuffer.wrap(place).getInt(Long.BYTES);
                    last.compute(ByteBuffer.wrap(name), (_, _) -> number < 0 ? null : number);
                }
            });
            last.values().forEach(current::set);
        }
        return current;
    }

    private void read(long upTo, NumberedEntries each) throws IOException {
        var number = new AtomicInteger();
        DatabaseReader.Entries numbered = (key, value) -> {
            if (decodeNumber(key) <= upTo) {
                each.accept(number.getAndIncrement(), key, value);
            }
        };
        snapshot.read(KEYS, numbered);
        events.read(numbered);
    }

    /** etcd hashes the entries after the last compaction, and the earlier ones that are still current. */
    Comparison compare(LogEntry.Hash hash) throws IOException {
        var compaction = meta.get("scheduledCompactRev");
        if (compaction != null && decodeNumber(compaction) > Math.max(0, hash.compactRevision())) {
            return Comparison.UNKNOWN; // the member had entries that the snapshot no longer has
        }
        var current = findCurrent(hash.revision());
        var crc = new CRC32C();
        crc.update(KEYS.getBytes(StandardCharsets.UTF_8));
        read(hash.revision(), (number, key, value) -> {
            if (decodeNumber(key) > hash.compactRevision() || current.get(number)) {
                crc.update(key);
                crc.update(value);
            }
        });
        if ((int) crc.getValue() == hash.value()) {
            return Comparison.EQUAL;
        }
        // a cluster without any key also hashes what a compaction has left
        return current.isEmpty() && hash.compactRevision() > 0 ? Comparison.UNKNOWN : Comparison.DIFFERENT;
    }

    /** Writes the snapshot of a revision, without earlier ones, so that it fits the quota. It has the leases of its keys. */
    void writeSnapshot(long at, Path file) throws IOException {
        var used = new TreeMap<Long, byte[]>(Long::compareUnsigned);
        try (var out = new DatabaseWriter(file)) {
            for (String bucket : snapshot.listBuckets()) { // sorted, so the keys come before the leases
                switch (bucket) {
                    case KEYS -> writeKeys(at, used, out);
                    case LEASES -> writeLeases(used, out);
                    case META -> writeMeta(at, out);
                    default -> snapshot.read(bucket, out::add);
                }
                out.endBucket(bucket);
            }
            out.finish();
        }
    }

    private void writeKeys(long at, Map<Long, byte[]> usedLeases, DatabaseWriter out) throws IOException {
        var current = findCurrent(at);
        read(at, (number, key, value) -> {
            // etcdutl takes the revision from the last entry, which may be a deletion
            if (current.get(number) || decodeNumber(key) == at) {
                out.add(key, value);
                long lease = KeyValue.parseFrom(value).getLease();
                if (lease != 0 && !usedLeases.containsKey(lease)) {
                    usedLeases.put(lease, encodeLease(lease, UNKNOWN_TTL_SECONDS));
                }
            }
        });
    }

    private void writeLeases(SortedMap<Long, byte[]> used, DatabaseWriter out) throws IOException {
        leases.read((id, lease) -> used.replace(decodeNumber(id), lease));
        for (var lease : used.entrySet()) {
            out.add(encodeNumber(lease.getKey()), lease.getValue());
        }
    }

    private void writeMeta(long at, DatabaseWriter out) throws IOException {
        var compacted = new TreeMap<>(meta);
        compacted.put("scheduledCompactRev", encodeRevision(at, 0, false));
        compacted.put("finishedCompactRev", encodeRevision(at, 0, false));
        for (var entry : compacted.entrySet()) {
            out.add(entry.getKey().getBytes(StandardCharsets.UTF_8), entry.getValue());
        }
    }

    private static byte[] encodeRevision(long revision, long within, boolean deletion) {
        var key = ByteBuffer.allocate(REVISION_BYTES + (deletion ? 1 : 0))
                .putLong(revision)
                .put((byte) '_')
                .putLong(within);
        return (deletion ? key.put((byte) 't') : key).array();
    }

    /** As etcd's {@code leasepb.Lease}. */
    private static byte[] encodeLease(long id, long ttlSeconds) throws IOException {
        var bytes =
                new byte[CodedOutputStream.computeInt64Size(1, id) + CodedOutputStream.computeInt64Size(2, ttlSeconds)];
        var out = CodedOutputStream.newInstance(bytes);
        out.writeInt64(1, id);
        out.writeInt64(2, ttlSeconds);
        return bytes;
    }

    private static byte[] encodeNumber(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static long decodeNumber(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
