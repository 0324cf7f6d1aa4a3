package io.operatorlib.etcd.internal.cluster.client;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Prepares the data of members that began with etcd 3.4 for later versions.
 *
 * <p><b>Index.</b> 3.4 stores up to which entry of its log it has changed its database only when a key changes. After a start,
 * 3.5 repeats all later entries: if they have changed the members, it marks present members as removed. 3.6 believes that, and
 * the cluster dies. So a key is changed right before a member leaves 3.4.
 *
 * <p><b>Snapshots.</b> 3.4 writes an entry to the log for each request of {@code /health}, at which 3.6 panics when it reads its
 * log again. It reads only what is later than its last snapshot. etcd has no call to save one: it does so after a number of
 * entries, which {@code --snapshot-count} sets. So entries without any effect are written until the metrics of all members show
 * another snapshot.
 */
public final class UpgradePreparation {
    /** The minor version that needs {@link #saveSnapshots}. */
    public static final int NEEDS_SNAPSHOTS = 6;

    private static final String METRIC = "etcd_debugging_snap_save_total_duration_seconds_count";

    /** The requests that are under way together. More would delay those of other clients. */
    private static final int GROUP = 100;

    /** The groups between two looks at the metrics. */
    private static final int GROUPS = 10;

    /** More than etcd needs with its highest default, 100,000. */
    private static final int MAX_ENTRIES = 1_000_000;

    /** Clears an alarm of a member that cannot exist: an entry of the log without any effect. */
    private static final AlarmRequest NOTHING = AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setMemberID(1)
            .setAlarm(AlarmType.NOSPACE)
            .build();

    private final Channel channel;
    private final Supplier<Duration> timeout;

    /**
     * Creates a preparation.
     *
     * @param channel to a voting member
     * @param timeout is asked before each group of writes how long that may take
     */
    public UpgradePreparation(Channel channel, Supplier<Duration> timeout) {
        this.channel = channel;
        this.timeout = timeout;
    }

    /** Creates a key and deletes it. */
    public void saveIndex(ByteString key) {
        stub().put(PutRequest.newBuilder().setKey(key).build());
        stub().deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
    }

    private KVGrpc.KVBlockingStub stub() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.get().toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Writes entries until every member has saved a snapshot. */
    public void saveSnapshots(List<Target> members, Duration readDeadline) {
        var before = counts(members, readDeadline);
        for (int written = 0; written < MAX_ENTRIES; written += GROUP * GROUPS) {
            for (int i = 0; i < GROUPS; i++) {
                write();
            }
            var now = counts(members, readDeadline);
            boolean all = true;
            for (int i = 0; i < now.size(); i++) {
                all &= now.get(i) > before.get(i);
            }
            if (all) {
                return;
            }
        }
        throw Status.UNAVAILABLE
                .withDescription("not all members saved a snapshot")
                .asRuntimeException();
    }

    private void write() {
        var stub = MaintenanceGrpc.newFutureStub(channel)
                .withDeadlineAfter(timeout.get().toMillis(), TimeUnit.MILLISECONDS);
        var answers = new ArrayList<ListenableFuture<AlarmResponse>>();
        for (int i = 0; i < GROUP; i++) {
            answers.add(stub.alarm(NOTHING));
        }
        for (var answer : answers) {
            try {
                answer.get();
            } catch (ExecutionException e) {
                throw Status.fromThrowable(e).asRuntimeException();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw Status.CANCELLED.withCause(e).asRuntimeException();
            }
        }
    }

    /** How many snapshots each member has saved since it started. */
    private static List<Long> counts(List<Target> members, Duration readDeadline) {
        return members.stream()
                .map(member -> MemberHttp.get(member, "/metrics", readDeadline)
                        .lines()
                        .filter(line -> line.startsWith(METRIC + " "))
                        .map(line -> (long) Double.parseDouble(line.substring(METRIC.length() + 1)))
                        .findFirst()
                        .orElse(0L))
                .toList();
    }
}
