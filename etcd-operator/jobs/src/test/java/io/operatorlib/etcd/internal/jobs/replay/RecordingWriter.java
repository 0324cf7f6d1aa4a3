package io.operatorlib.etcd.internal.jobs.replay;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdServer;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A client that remembers what it has written, as an oracle that reads neither a watch nor a database. */
final class RecordingWriter implements AutoCloseable {
    private final ManagedChannel channel;
    private final KVGrpc.KVBlockingStub keys;
    private final LeaseGrpc.LeaseBlockingStub leases;
    private final Map<Long, Long> granted = new TreeMap<>();
    private final Map<String, Value> state = new HashMap<>();
    private final NavigableMap<Long, Map<String, Value>> states = new TreeMap<>();

    record Value(String text, long lease, long ttlSeconds, long createRevision, long modRevision, long version) {}

    RecordingWriter(EtcdServer server) {
        channel = ManagedChannelBuilder.forAddress(URI.create(server.url()).getHost(), 2379)
                .usePlaintext()
                .maxInboundMessageSize(64 << 20)
                .build();
        keys = KVGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(5, TimeUnit.MINUTES);
        leases = LeaseGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(5, TimeUnit.MINUTES);
    }

    NavigableMap<Long, Map<String, Value>> states() {
        return states;
    }

    long grant(long id, long ttlSeconds) {
        leases.leaseGrant(
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build());
        granted.put(id, ttlSeconds);
        return id;
    }

    void revoke(long lease) {
        var answer =
                leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
        state.values().removeIf(value -> value.lease() == lease);
        remember(answer.getHeader().getRevision());
    }

    /** Deletes a prefix and writes other keys, in one transaction. */
    long change(String deletedPrefix, List<String> written, String text, long lease) {
        var change = TxnRequest.newBuilder();
        change.addSuccessBuilder()
                .getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8(deletedPrefix))
                .setRangeEnd(ByteString.copyFromUtf8(deletedPrefix + "~"));
        written.forEach(key -> change.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(text))
                .setLease(lease));
        long revision = keys.txn(change.build()).getHeader().getRevision();
        state.keySet().removeIf(key -> key.startsWith(deletedPrefix));
        written.forEach(key -> state.compute(
                key,
                (_, old) -> new Value(
                        text,
                        lease,
                        granted.getOrDefault(lease, 0L),
                        old == null ? revision : old.createRevision(),
                        revision,
                        old == null ? 1 : old.version() + 1)));
        remember(revision);
        return revision;
    }

    private void remember(long revision) {
        states.put(revision, new HashMap<>(state));
    }

    LogEntry.Hash hash() {
        var answer = MaintenanceGrpc.newBlockingStub(channel)
                .hashKV(HashKVRequest.newBuilder().setRevision(states.lastKey()).build());
        return new LogEntry.Hash(states.lastKey(), answer.getCompactRevision(), answer.getHash());
    }

    /** What etcd has now. */
    Map<String, Value> read() {
        var all = ByteString.copyFrom(new byte[1]);
        var found = new HashMap<String, Value>();
        for (var entry : keys.range(
                        RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build())
                .getKvsList()) {
            long ttl = granted.computeIfAbsent(
                    entry.getLease(),
                    id -> leases.leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                    .setID(id)
                                    .build())
                            .getGrantedTTL());
            found.put(
                    entry.getKey().toStringUtf8(),
                    new Value(
                            entry.getValue().toStringUtf8(),
                            entry.getLease(),
                            ttl,
                            entry.getCreateRevision(),
                            entry.getModRevision(),
                            entry.getVersion()));
        }
        return found;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
