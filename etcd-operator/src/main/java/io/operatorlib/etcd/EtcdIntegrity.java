package io.operatorlib.etcd;

import java.time.Duration;

/**
 * The calls with which the data of a voting member is compared with that of the others. They block, and throw {@link
 * EtcdException} if they are refused or get no answer.
 *
 * <pre>{@code
 * long revision = etcd.integrity(one).revision();
 * boolean same = etcd.integrity(one).hash(revision, atMost).value()
 *         == etcd.integrity(other).hash(revision, atMost).value();
 * }</pre>
 */
public interface EtcdIntegrity {
    /**
     * The hash of all keys with their history. Those of two members can be compared only if both revisions are the same.
     *
     * @param memberId of the member that has answered
     * @param revision the last one in the hash
     * @param compactRevision that of the member's last compaction
     */
    record Hash(long memberId, long revision, long compactRevision, int value) {}

    /** The revision of the member's keys, after it has applied everything that was committed before this call. */
    long revision();

    /**
     * Reads the member's whole database. It applies no writes meanwhile.
     *
     * @param revision 0 for the newest one
     */
    Hash hash(long revision, Duration atMost);

    /** Clears the alarms {@code CORRUPT} of the whole cluster, whichever members they name. */
    void disarm(Duration atMost);
}
