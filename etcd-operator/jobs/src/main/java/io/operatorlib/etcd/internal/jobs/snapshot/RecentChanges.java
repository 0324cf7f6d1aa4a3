package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ChangeDigest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Reads a few revisions from a member's history, with a watch of all keys. */
final class RecentChanges implements StreamObserver<WatchResponse> {

    /** As the key and the end of a range, it stands for all keys. */
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final long last;
    private final ChangeDigest digest = new ChangeDigest();
    private final CompletableFuture<ChangeDigest> result = new CompletableFuture<>();

    private RecentChanges(long last) {
        this.last = last;
    }

    /** @param member with a deadline */
    static ChangeDigest read(WatchGrpc.WatchStub member, long after, long last) {
        var changes = new RecentChanges(last);
        var requests = member.watch(changes);
        try {
            requests.onNext(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ALL)
                            .setRangeEnd(ALL)
                            .setStartRevision(after + 1))
                    .build());
            return changes.result.join();
        } catch (CompletionException e) {
            throw Status.fromThrowable(e).withCause(e).asRuntimeException();
        } finally {
            requests.onError(Status.CANCELLED.asException());
        }
    }

    /** A response has whole revisions. */
    @Override
    public void onNext(WatchResponse response) {
        if (result.isDone()) {
            return;
        }
        long reached = 0;
        for (Event event : response.getEventsList()) {
            var changed = event.getKv();
            var stored = (event.getType() == Event.EventType.DELETE
                            ? KeyValue.newBuilder().setKey(changed.getKey()).build()
                            : changed)
                    .toByteArray();
            reached = changed.getModRevision();
            digest.add(reached, stored, 0, stored.length);
        }
        if (reached >= last) {
            result.complete(digest);
        } else if (response.getCanceled()) {
            onCompleted();
        }
    }

    @Override
    public void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
        onError(Status.ABORTED.asException());
    }
}
