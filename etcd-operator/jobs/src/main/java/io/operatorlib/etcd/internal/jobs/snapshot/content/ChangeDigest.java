package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** A digest of some changes, which may be added in any order: from a watch, or from the pages of a snapshot. */
public final class ChangeDigest {

    private final NavigableMap<Long, Long> byRevision = new TreeMap<>();

    /** Adds a change as etcd stores it: a {@code KeyValue}, which for a deletion has only the key. */
    public void add(long revision, byte[] stored, int offset, int length) {
        var crc = new CRC32C();
        crc.update(stored, offset, length);
        byRevision.merge(revision, crc.getValue(), Long::sum);
    }

    /** A value that is equal for equal changes up to this revision. */
    public Map<Long, Long> upTo(long revision) {
        return byRevision.headMap(revision, true);
    }
}
