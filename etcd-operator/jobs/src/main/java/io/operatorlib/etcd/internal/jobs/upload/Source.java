package io.operatorlib.etcd.internal.jobs.upload;

import io.etcd.jetcd.api.Event;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** What the uploader reads from etcd, for one thread. Methods fail with a {@code SnapshotException}. */
interface Source {
    /** The revision of a cluster. */
    record Position(String clusterId, long revision) {}

    /** A response of the watch. After a fragment, the next response may have more events of the same revision. */
    record Batch(Instant seenAt, List<Event> events, boolean fragment) {}

    /** @param available whether it has just answered a quorum read, which it does not during a defragmentation */
    record Voter(long id, boolean available, boolean leader) {}

    /** @param users changes with each change of users or roles, and when authentication is turned on or off */
    record Settings(String clusterId, String users, boolean alarm, String version) {}

    /** A hash of a member of this cluster. */
    record Proof(String clusterId, LogEntry.Hash hash) {}

    enum WatchState {
        OPEN,
        /** etcd no longer has the next revision. */
        COMPACTED,
        /** The next response does not fit into memory. */
        TOO_LARGE
    }

    /** A watch of all keys. */
    interface Changes extends AutoCloseable {
        /** Returns what has arrived, after a short wait if nothing has. */
        List<Batch> take();

        WatchState state();

        @Override
        void close();
    }

    /** A quorum read: the answer includes every write that was acknowledged before the call. */
    Position readPosition();

    /**
     * Watches on the member that answered last, beginning with this revision.
     *
     * @param inFragments only where it is needed: etcd takes quadratic time to divide a response, a minute for 150,000 deletions
     */
    Changes watch(Position first, boolean inFragments);

    List<LogEntry.Lease> readLeases(Set<Long> ids);

    Settings readSettings();

    List<Voter> readVoters();

    /** The hash of an available voter, at its present revision. */
    Proof readHash(long member);

    /** Closes all connections. The next call goes to another member, and reads the certificates again. */
    void disconnect();

    /** Closes all connections. The next call goes to a given endpoint, and to no member of a replaced cluster. */
    void forgetMembers();
}
