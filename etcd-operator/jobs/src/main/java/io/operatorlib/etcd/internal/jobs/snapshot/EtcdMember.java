package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ChangeDigest;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A member of the cluster that answered, and what it said. */
public final class EtcdMember implements AutoCloseable {
    private static final Duration SMALL_HASH = Duration.ofMinutes(2);

    /** A member that had to read its database from disk was measured to hash 60 MB a second. */
    private static final long LEAST_HASHED_BYTES_PER_SECOND = 15_000_000;

    /** A member answers in milliseconds. The program itself takes seconds to start if it gets little of a busy processor. */
    private static final Duration STATUS = Duration.ofSeconds(30);

    /** A healthy member is behind by milliseconds. */
    private static final Duration CATCH_UP = Duration.ofSeconds(5);

    private final URI endpoint;
    private final ManagedChannel channel;
    private final EtcdAccess access;
    private final StatusResponse status;

    private EtcdMember(URI endpoint, ManagedChannel channel, EtcdAccess access, StatusResponse status) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.access = access;
        this.status = status;
    }

    /** Connects to a member, and asks it for its status. */
    public static EtcdMember open(URI endpoint, EtcdAccess access) {
        var channel = access.open(endpoint);
        try {
            var status = MaintenanceGrpc.newBlockingStub(access.authenticate(channel, STATUS))
                    .withDeadlineAfter(STATUS)
                    .status(StatusRequest.getDefaultInstance());
            return new EtcdMember(endpoint, channel, access, status);
        } catch (StatusRuntimeException e) {
            channel.shutdownNow();
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    public URI endpoint() {
        return endpoint;
    }

    public StatusResponse status() {
        return status;
    }

    /** Tells whether the same member has answered at another endpoint. */
    public boolean isSame(EtcdMember other) {
        return clusterId().equals(other.clusterId())
                && status.getHeader().getMemberId() == other.status.getHeader().getMemberId();
    }

    public String clusterId() {
        return Long.toHexString(status.getHeader().getClusterId());
    }

    /**
     * Streams a snapshot. etcd sends no more than the consumer takes.
     *
     * @param consumer gets pieces of 32 KiB
     */
    public void snapshot(Progress progress, Consumer<byte[]> consumer) {
        try {
            var pieces = MaintenanceGrpc.newBlockingStub(access.authenticate(channel, STATUS))
                    .withDeadlineAfter(progress.remaining())
                    .snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                progress.check();
                consumer.accept(pieces.next().getBlob().toByteArray());
            }
        } catch (StatusRuntimeException e) {
            progress.check();
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    /** The revision that the member has now. */
    long readRevision() {
        try {
            return MaintenanceGrpc.newBlockingStub(access.authenticate(channel, STATUS))
                    .withDeadlineAfter(STATUS)
                    .status(StatusRequest.getDefaultInstance())
                    .getHeader()
                    .getRevision();
        } catch (StatusRuntimeException e) {
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    /** Reads the changes after one revision, at least up to another. */
    ChangeDigest readChanges(long after, long last) {
        try {
            return after >= last
                    ? new ChangeDigest()
                    : RecentChanges.read(
                            WatchGrpc.newStub(access.authenticate(channel, STATUS))
                                    .withDeadlineAfter(STATUS),
                            after,
                            last);
        } catch (StatusRuntimeException e) {
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    /** The member list, as this member knows it. That needs no quorum. */
    public List<Member> members() {
        try {
            return ClusterGrpc.newBlockingStub(access.authenticate(channel, STATUS))
                    .withDeadlineAfter(STATUS)
                    .memberList(MemberListRequest.getDefaultInstance())
                    .getMembersList();
        } catch (StatusRuntimeException e) {
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    /**
     * The hash of all keys as of the revision of a snapshot.
     *
     * @param compacted the last compaction that the snapshot has
     */
    public HashKVResponse hash(long revision, long compacted, Progress progress) {
        try {
            var asked = access.authenticate(channel, STATUS);
            catchUp(asked);
            if (revision == compacted) {
                // for this revision etcd refuses, or repeats the hash from before the compaction
                var present = hash(asked, 0, progress);
                if (present.getHeader().getRevision() == revision) {
                    return present;
                }
            }
            return hash(asked, revision, progress);
        } catch (StatusRuntimeException e) {
            throw explain(endpoint, e.getStatus(), e);
        }
    }

    /** A quorum read returns when the member has applied all that is committed. */
    private void catchUp(Channel asked) {
        try {
            var _ = KVGrpc.newBlockingStub(asked)
                    .withDeadlineAfter(CATCH_UP)
                    .range(RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("health"))
                            .setCountOnly(true)
                            .build());
        } catch (StatusRuntimeException _) {
            // without a quorum, or with an alarm, the member may still have the revision
        }
    }

    /** How long a member may hash a database. etcd goes on when its client gives up, so a short limit would spare it nothing. */
    public static Duration limitHash(long databaseBytes) {
        return SMALL_HASH.plusSeconds(databaseBytes / LEAST_HASHED_BYTES_PER_SECOND);
    }

    private HashKVResponse hash(Channel asked, long revision, Progress progress) {
        return MaintenanceGrpc.newBlockingStub(asked)
                .withDeadlineAfter(Comparators.min(progress.remaining(), limitHash(status.getDbSize())))
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }

    private static SnapshotException explain(URI endpoint, Status status, StatusRuntimeException cause) {
        String said = endpoint + ": " + EtcdErrors.message(status);
        return EtcdErrors.reason(status) == EtcdException.Reason.AUTHENTICATION
                ? new SnapshotException(
                        Reason.EtcdCredentials,
                        said + "; name a user with the role root in ETCDCTL_USER and its password in"
                                + " ETCDCTL_PASSWORD, or its Secret in the EtcdBackup's spec.userSecret",
                        cause)
                : new SnapshotException(Reason.EtcdUnreachable, said, cause);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
