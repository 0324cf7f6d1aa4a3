package io.operatorlib.etcd.internal.continuous.upload;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A watch that asks etcd for more only while its reader keeps up. jetcd's own watch buffers without a limit. */
final class GrpcWatch extends ClientCall.Listener<WatchResponse> implements Source.Changes {
    /** Parsed, small events take several times their size. */
    private static final int MAX_WAITING_BYTES = 2 << 20;

    /** A fragment is as large as the largest request that etcd accepts. A segment holds no larger event. */
    private static final int MAX_RESPONSE_BYTES = 32 << 20;

    /** Collects responses, so that the reader does not wake for each write. */
    private static final Duration WAIT = Duration.ofMillis(20);

    // fields that jetcd's stubs lack
    private static final int ALLOW_FRAGMENTS = 8;
    private static final int IS_FRAGMENT = 7;

    private final ClientCall<WatchRequest, WatchResponse> call;
    private final String clusterId;
    private final Function<Status, SnapshotException> explain;
    private final InstantSource clock;
    private final List<Source.Batch> waiting = new ArrayList<>();
    private long waitingBytes;
    private boolean compacted;
    private @Nullable Status ended;

    private GrpcWatch(
            Channel channel, String clusterId, Function<Status, SnapshotException> explain, InstantSource clock) {
        this.call = channel.newCall(
                WatchGrpc.getWatchMethod(),
                CallOptions.DEFAULT
                        .withMaxInboundMessageSize(MAX_RESPONSE_BYTES)
                        .withExecutor(MoreExecutors.directExecutor()));
        this.clusterId = clusterId;
        this.explain = explain;
        this.clock = clock;
    }

    static GrpcWatch start(
            Channel channel, Source.Position first, Function<Status, SnapshotException> explain, InstantSource clock) {
        var watch = new GrpcWatch(channel, first.clusterId(), explain, clock);
        var all = ByteString.copyFrom(new byte[1]);
        watch.call.start(watch, new Metadata());
        watch.call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setStartRevision(first.revision())
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .mergeVarintField(ALLOW_FRAGMENTS, 1)
                                .build()))
                .build());
        watch.call.request(1);
        return watch;
    }

    @Override
    public void onMessage(WatchResponse response) {
        if (accept(response)) {
            call.request(1);
        }
    }

    /** Returns whether there is room for the next response. */
    private synchronized boolean accept(WatchResponse response) {
        if (!GrpcSource.clusterOf(response.getHeader()).equals(clusterId)) {
            ended = Status.UNAVAILABLE;
        } else if (response.getCompactRevision() != 0) {
            compacted = true;
        } else if (response.getCanceled()) {
            // etcd refuses to create a watch of all keys only for the user's sake
            ended = (response.getCreated() ? Status.PERMISSION_DENIED : Status.CANCELLED)
                    .withDescription(response.getCancelReason());
        } else {
            if (response.getEventsCount() > 0) {
                waiting.add(new Source.Batch(
                        clock.instant(),
                        response.getEventsList(),
                        response.getUnknownFields().hasField(IS_FRAGMENT)));
                waitingBytes += response.getSerializedSize();
            }
            return waitingBytes < MAX_WAITING_BYTES;
        }
        return false;
    }

    @Override
    public synchronized void onClose(Status status, Metadata trailers) {
        if (ended == null) {
            ended = status;
        }
    }

    @Override
    public List<Source.Batch> take() {
        if (!isFull()) {
            Uninterruptibles.sleepUninterruptibly(WAIT);
        }
        List<Source.Batch> batches;
        boolean paused;
        synchronized (this) {
            if (waiting.isEmpty() && ended != null) {
                throw explain.apply(ended);
            }
            batches = List.copyOf(waiting);
            paused = isFull();
            waiting.clear();
            waitingBytes = 0;
        }
        if (paused) {
            call.request(1);
        }
        return batches;
    }

    private synchronized boolean isFull() {
        return waitingBytes >= MAX_WAITING_BYTES;
    }

    @Override
    public synchronized boolean isCompacted() {
        return compacted && waiting.isEmpty();
    }

    @Override
    public void close() {
        call.cancel("closed", null);
    }
}
