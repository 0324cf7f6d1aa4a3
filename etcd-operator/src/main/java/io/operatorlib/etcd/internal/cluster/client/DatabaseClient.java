package io.operatorlib.etcd.internal.cluster.client;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Reads the sizes of members' databases, and frees space in them. */
public final class DatabaseClient {
    private DatabaseClient() {}

    /** The databases of the members of this cluster that answer in time. All are asked at once. */
    public static List<Etcd.Database> sizes(long clusterId, List<Channel> members, Duration atMost) {
        var asked = members.stream()
                .map(channel -> MaintenanceGrpc.newFutureStub(channel)
                        .withDeadlineAfter(atMost)
                        .status(StatusRequest.getDefaultInstance()))
                .toList();
        return asked.stream()
                .flatMap(future -> answer(future).stream())
                .filter(status -> status.getHeader().getClusterId() == clusterId)
                .map(status -> new Etcd.Database(
                        status.getHeader().getMemberId(),
                        status.getDbSize(),
                        status.getDbSizeInUse(),
                        status.getHeader().getRevision(),
                        Alarms.in(status.getErrorsList()).contains(Alarms.Type.NOSPACE)))
                .toList();
    }

    private static Optional<StatusResponse> answer(Future<StatusResponse> future) {
        try {
            return Optional.of(future.get()); // the call has a deadline
        } catch (ExecutionException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, "interrupted", e);
        }
    }

    /** See {@link Etcd#defragment}. */
    public static void defragment(Channel member, Duration atMost) {
        try {
            var _ = MaintenanceGrpc.newBlockingStub(member)
                    .withDeadlineAfter(atMost)
                    .defragment(DefragmentRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            var status = e.getStatus();
            if (status.getCode() == Status.Code.UNKNOWN) { // an error of the disk, in the words of the operating system
                throw new EtcdException(EtcdException.Reason.REFUSED, EtcdErrors.quote(status), e);
            }
            if (status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                throw EtcdErrors.translate(e);
            }
        }
    }

    /** See {@link Etcd#compact}. */
    public static void compact(Channel ask, long revision, Duration atMost) {
        var keys = KVGrpc.newBlockingStub(ask).withDeadlineAfter(atMost);
        try {
            var _ = keys.compact(CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(true)
                    .build());
        } catch (StatusRuntimeException e) {
            var code = e.getStatus().getCode();
            // etcd has one code for a revision that is compacted already and for one that does not exist yet
            if (code != Status.Code.OUT_OF_RANGE && code != Status.Code.DEADLINE_EXCEEDED) {
                throw EtcdErrors.translate(e);
            }
            if (!isCompacted(ask, revision, atMost)) {
                throw EtcdErrors.translate(e);
            }
        }
    }

    /** Tells whether the revision before this one can no longer be read. */
    private static boolean isCompacted(Channel ask, long revision, Duration atMost) {
        try {
            var _ = KVGrpc.newBlockingStub(ask)
                    .withDeadlineAfter(atMost)
                    .range(RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("\0"))
                            .setRevision(revision - 1)
                            .setCountOnly(true)
                            .build());
            return revision <= 1; // there is no history before the first revision
        } catch (StatusRuntimeException e) {
            return EtcdErrors.Known.COMPACTED.matches(e.getStatus());
        }
    }
}
