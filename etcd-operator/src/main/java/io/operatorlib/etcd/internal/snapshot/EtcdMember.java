package io.operatorlib.etcd.internal.snapshot;

import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;

/** A member of the cluster that answered, and what it said. */
final class EtcdMember implements AutoCloseable {
    /** A hash of a database of 8 GB takes half a minute. */
    private static final Duration HASH = Duration.ofMinutes(2);

    /** A member answers in milliseconds. The program itself takes seconds to start if it gets little of a busy processor. */
    private static final Duration STATUS = Duration.ofSeconds(30);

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
    static EtcdMember open(URI endpoint, EtcdAccess access) {
        var channel = access.open(endpoint);
        try {
            var status = MaintenanceGrpc.newBlockingStub(access.authenticated(channel, STATUS))
                    .withDeadlineAfter(STATUS)
                    .status(StatusRequest.getDefaultInstance());
            return new EtcdMember(endpoint, channel, access, status);
        } catch (StatusRuntimeException e) {
            channel.shutdownNow();
            throw failed(endpoint, e.getStatus(), e);
        }
    }

    URI endpoint() {
        return endpoint;
    }

    StatusResponse status() {
        return status;
    }

    /** Tells whether the same member has answered at another endpoint. */
    boolean isSame(EtcdMember other) {
        return clusterId().equals(other.clusterId())
                && status.getHeader().getMemberId() == other.status.getHeader().getMemberId();
    }

    String clusterId() {
        return Long.toHexString(status.getHeader().getClusterId());
    }

    /**
     * Streams a snapshot. etcd sends no more than the consumer takes.
     *
     * @param consumer gets pieces of 32 KiB
     */
    void snapshot(Progress progress, Consumer<byte[]> consumer) {
        try {
            var pieces = MaintenanceGrpc.newBlockingStub(access.authenticated(channel, STATUS))
                    .withDeadlineAfter(progress.remaining())
                    .snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                progress.check();
                consumer.accept(pieces.next().getBlob().toByteArray());
            }
        } catch (StatusRuntimeException e) {
            progress.check();
            throw failed(endpoint, e.getStatus(), e);
        }
    }

    /** The hash of all keys as of a revision. */
    HashKVResponse hash(long revision, Progress progress) {
        var left = progress.remaining();
        try {
            return MaintenanceGrpc.newBlockingStub(access.authenticated(channel, STATUS))
                    .withDeadlineAfter(left.compareTo(HASH) < 0 ? left : HASH)
                    .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
        } catch (StatusRuntimeException e) {
            throw failed(endpoint, e.getStatus(), e);
        }
    }

    private static SnapshotException failed(URI endpoint, Status status, StatusRuntimeException cause) {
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
