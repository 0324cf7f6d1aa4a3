package io.operatorlib.etcd.internal.jobs.upload;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A cluster in memory, whose state and faults a test sets. */
final class FakeEtcd implements Source {
    String clusterId = "a1";
    long revision = 1;
    long compacted;
    long largeRevision;
    boolean sendsFragments;
    String value = "";
    String users = "off";
    String version = "3.6.0";
    boolean alarm;
    boolean down;
    boolean watchIsSilent;

    /** The watch delivers half a revision as a fragment, and the cluster goes down. */
    boolean breaksInFragment;

    List<Source.Voter> voters = List.of(
            new Source.Voter(1, true, true), new Source.Voter(2, true, false), new Source.Voter(3, true, false));
    Runnable whileHashing = () -> {};
    int openWatches;
    int leaseQuestions;
    final List<Long> hashed = new ArrayList<>();
    final NavigableMap<Long, List<Event>> history = new TreeMap<>();
    private final InstantSource clock;

    FakeEtcd(InstantSource clock) {
        this.clock = clock;
    }

    void write() {
        write(1, 0);
    }

    void write(int keys, long lease) {
        revision++;
        history.put(
                revision,
                IntStream.range(0, keys)
                        .mapToObj(key -> Event.newBuilder()
                                .setKv(KeyValue.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("key" + key))
                                        .setValue(ByteString.copyFromUtf8(value))
                                        .setModRevision(revision)
                                        .setLease(lease))
                                .build())
                        .toList());
    }

    /** As with an earlier copy of the volumes. Later writes have other values. */
    void goBackTo(long earlier) {
        revision = earlier;
        history.tailMap(earlier, false).clear();
        value += "again";
    }

    private void answer() {
        if (down) {
            throw new SnapshotException(Reason.EtcdUnreachable, "unreachable");
        }
    }

    @Override
    public Source.Position readPosition() {
        answer();
        return new Source.Position(clusterId, revision);
    }

    @Override
    public Source.Changes watch(Source.Position first, boolean inFragments) {
        openWatches++;
        sendsFragments = inFragments;
        return new Source.Changes() {
            private long next = first.revision();
            private boolean broken;

            @Override
            public List<Source.Batch> take() {
                down |= broken;
                answer();
                var events = history.tailMap(next).values().stream()
                        .flatMap(List::stream)
                        .toList();
                if (watchIsSilent || state() != Source.WatchState.OPEN || events.isEmpty()) {
                    return List.of();
                }
                next = revision + 1;
                broken = breaksInFragment;
                breaksInFragment = false;
                return List.of(new Source.Batch(
                        clock.instant(), broken ? events.subList(0, events.size() - 1) : events, broken));
            }

            @Override
            public Source.WatchState state() {
                if (next <= largeRevision && !inFragments) {
                    return Source.WatchState.TOO_LARGE;
                }
                return next < compacted ? Source.WatchState.COMPACTED : Source.WatchState.OPEN;
            }

            @Override
            public void close() {
                openWatches--;
            }
        };
    }

    @Override
    public List<LogEntry.Lease> readLeases(Set<Long> ids) {
        leaseQuestions += ids.size();
        return ids.stream().map(id -> new LogEntry.Lease(id, id * 10)).toList();
    }

    @Override
    public Source.Settings readSettings() {
        return new Source.Settings(clusterId, users, alarm, version);
    }

    @Override
    public List<Source.Voter> readVoters() {
        return voters;
    }

    @Override
    public Source.Proof readHash(long member) {
        hashed.add(member);
        whileHashing.run();
        return new Source.Proof(clusterId, new LogEntry.Hash(revision, compacted, 7));
    }

    @Override
    public void disconnect() {}

    @Override
    public void forgetMembers() {}
}
