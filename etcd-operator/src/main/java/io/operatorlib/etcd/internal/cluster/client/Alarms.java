package io.operatorlib.etcd.internal.cluster.client;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.Channel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The alarms of a cluster. A snapshot has those of its members, which later belong to members that do not exist. */
public final class Alarms {
    private Alarms() {}

    /**
     * Clears each alarm by the ID of the member that raised it: another ID would have no effect.
     *
     * @return how many there were
     */
    public static int clear(Channel channel, Duration atMost) {
        var stub = MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS);
        var alarms = stub.alarm(AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.GET)
                        .setAlarm(AlarmType.NONE)
                        .build())
                .getAlarmsList();
        for (var alarm : alarms) {
            // the number rather than the constant, which this client lacks for CORRUPT
            var unused = stub.alarm(AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarmValue(alarm.getAlarmValue())
                    .build());
        }
        return alarms.size();
    }
}
