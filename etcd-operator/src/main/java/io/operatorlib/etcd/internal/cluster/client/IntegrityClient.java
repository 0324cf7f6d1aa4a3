package io.operatorlib.etcd.internal.cluster.client;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Channel;
import io.operatorlib.etcd.EtcdIntegrity;
import java.time.Duration;

/** {@link EtcdIntegrity} of a real member. */
public record IntegrityClient(Channel channel, Duration readDeadline) implements EtcdIntegrity {
    /** {@code AlarmType.CORRUPT}, which jetcd's types lack. */
    private static final int CORRUPT = 2;

    @Override
    public long revision() {
        var anyKey =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("\0")).setCountOnly(true);
        return EtcdErrors.call(() -> KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(readDeadline)
                .range(anyKey.build())
                .getHeader()
                .getRevision());
    }

    @Override
    public Hash hash(long revision, Duration atMost) {
        var answer = EtcdErrors.call(() -> MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(atMost)
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build()));
        return new Hash(
                answer.getHeader().getMemberId(),
                revision == 0 ? answer.getHeader().getRevision() : revision,
                answer.getCompactRevision(),
                answer.getHash());
    }

    @Override
    public void disarm(Duration atMost) {
        var stub = MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(atMost);
        for (var alarm : EtcdErrors.call(() -> stub.alarm(AlarmRequest.getDefaultInstance()))
                .getAlarmsList()) {
            if (alarm.getAlarmValue() == CORRUPT) {
                var _ = EtcdErrors.call(() -> stub.alarm(AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarmValue(CORRUPT)
                        .build()));
            }
        }
    }
}
