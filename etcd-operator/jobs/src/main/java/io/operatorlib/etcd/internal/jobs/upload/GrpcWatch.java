package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.io.ByteStreams;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A watch that asks etcd for more only while its reader keeps up. jetcd's own watch buffers without a limit.
 *
 * <p>Parsed, small events take ten times their size. So responses wait as bytes, and a large one is passed on in pieces.
 */
final class GrpcWatch extends ClientCall.Listener<byte[]> implements Source.Changes {
    private static final int MAX_WAITING_BYTES = 2 << 20;
    private static final int PIECE_BYTES = 1 << 20;

    /** Collects responses, so that the reader does not wake for each write. */
    private static final Duration WAIT = Duration.ofMillis(20);

    // fields that jetcd's stubs lack
    private static final int ALLOW_FRAGMENTS = 8;
    private static final int IS_FRAGMENT = 7;

    private static final MethodDescriptor<WatchRequest, byte[]> METHOD = WatchGrpc.getWatchMethod().toBuilder(
                    WatchGrpc.getWatchMethod().getRequestMarshaller(), new Bytes())
            .build();

    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Response(Instant seenAt, byte[] bytes) {}

    private final ClientCall<WatchRequest, byte[]> call;
    private final String clusterId;
    private final Function<Status, SnapshotException> explain;
    private final InstantSource clock;
    private final Queue<Response> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private volatile @Nullable Status ended;
    private Source.WatchState state = Source.WatchState.OPEN;

    /** How much of the first waiting response was passed on. */
    private int offset;

    /** Whether that response is a fragment. */
    private boolean fragment;

    GrpcWatch(Channel channel, String clusterId, Function<Status, SnapshotException> explain, InstantSource clock) {
        this.call = channel.newCall(
                METHOD,
                CallOptions.DEFAULT
                        .withMaxInboundMessageSize(ValueLimits.responseBytes())
                        .withExecutor(MoreExecutors.directExecutor()));
        this.clusterId = clusterId;
        this.explain = explain;
        this.clock = clock;
    }

    GrpcWatch start(long revision, boolean inFragments) {
        var all = ByteString.copyFrom(new byte[1]);
        call.start(this, new Metadata());
        call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setStartRevision(revision)
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .mergeVarintField(ALLOW_FRAGMENTS, inFragments ? 1 : 0)
                                .build()))
                .build());
        call.request(1);
        return this;
    }

    @Override
    public void onMessage(byte[] response) {
        boolean room = waitingBytes.addAndGet(response.length) < MAX_WAITING_BYTES;
        waiting.add(new Response(clock.instant(), response));
        if (room) {
            call.request(1);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ended = status;
    }

    @Override
    public List<Source.Batch> take() {
        if (waitingBytes.get() < PIECE_BYTES) {
            Uninterruptibles.sleepUninterruptibly(WAIT);
        }
        var end = ended;
        if (end != null && waiting.isEmpty()) {
            if (end.getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                throw explain.apply(end);
            }
            state = Source.WatchState.TOO_LARGE;
        }
        var batches = new ArrayList<Source.Batch>();
        try {
            int taken = 0;
            while (taken < PIECE_BYTES && !waiting.isEmpty()) {
                taken += parsePiece(waiting.element(), batches);
            }
        } catch (IOException e) {
            throw explain.apply(Status.INTERNAL.withCause(e));
        }
        return batches;
    }

    /** Returns its length. Any run of whole fields is a message, and the events are the last fields. */
    private int parsePiece(Response response, List<Source.Batch> batches) throws IOException {
        var bytes = response.bytes();
        var fields = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        while (!fields.isAtEnd() && fields.getTotalBytesRead() < PIECE_BYTES) {
            fields.skipField(fields.readTag());
        }
        int length = fields.getTotalBytesRead();
        var piece = WatchResponse.parser().parseFrom(bytes, offset, length);
        if (offset == 0) {
            readHead(piece);
        }
        offset += length;
        if (piece.getEventsCount() > 0) {
            batches.add(new Source.Batch(response.seenAt(), piece.getEventsList(), fragment || offset < bytes.length));
        }
        if (offset == bytes.length) {
            offset = 0;
            waiting.remove();
            long before = waitingBytes.getAndAdd(-bytes.length);
            if (before >= MAX_WAITING_BYTES && before - bytes.length < MAX_WAITING_BYTES) {
                call.request(1);
            }
        }
        return length;
    }

    private void readHead(WatchResponse response) {
        fragment = response.getUnknownFields().hasField(IS_FRAGMENT);
        if (!MemberConnection.clusterOf(response.getHeader()).equals(clusterId)) {
            throw explain.apply(Status.UNAVAILABLE);
        }
        if (response.getCompactRevision() != 0) {
            state = Source.WatchState.COMPACTED;
        } else if (response.getCanceled()) {
            // etcd refuses to create a watch of all keys only if the user may not read them
            throw explain.apply((response.getCreated() ? Status.PERMISSION_DENIED : Status.CANCELLED)
                    .withDescription(response.getCancelReason()));
        }
    }

    @Override
    public Source.WatchState state() {
        return state;
    }

    @Override
    public void close() {
        call.cancel("closed", null);
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                if (!(message instanceof KnownLength)) {
                    return message.readAllBytes();
                }
                var bytes = new byte[message.available()];
                ByteStreams.readFully(message, bytes);
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
