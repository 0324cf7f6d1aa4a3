package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.operatorlib.etcd.internal.cluster.client.AuthClient;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdAccess;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdMember;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdSource;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Real etcd. Calls go to one member, until the caller disconnects. */
final class GrpcSource implements Source {
    /** A follower opens a connection to the leader for each question that is under way. */
    private static final int LEASES_AT_ONCE = 16;

    private final List<URI> given;
    private final EtcdAccess access;
    private final InstantSource clock;
    private final Map<URI, MemberConnection> connections = new HashMap<>();
    private final Map<Long, MemberConnection> available = new HashMap<>();

    /** The given endpoints and those of the member list. The first is in use, and the last has failed last. */
    private final List<URI> endpoints;

    private String clusterId = "";

    GrpcSource(List<URI> given, EtcdAccess access, InstantSource clock) {
        this.given = given;
        this.endpoints = new ArrayList<>(new LinkedHashSet<>(given));
        this.access = access;
        this.clock = clock;
    }

    private MemberConnection connect(URI endpoint) {
        return connections.computeIfAbsent(endpoint, url -> new MemberConnection(url, access));
    }

    private MemberConnection member() {
        return connect(endpoints.get(0));
    }

    @Override
    public Source.Position readPosition() {
        boolean first = connections.isEmpty();
        var header = member().readWithQuorum();
        if (!MemberConnection.clusterOf(header).equals(clusterId) && !given.contains(member().endpoint())) {
            throw new SnapshotException(
                    Reason.EtcdUnreachable, member().endpoint() + " now belongs to another cluster");
        }
        clusterId = MemberConnection.clusterOf(header);
        if (first) {
            discoverVoters();
        }
        return new Source.Position(clusterId, header.getRevision());
    }

    /** Returns their IDs and learns their addresses, because a given endpoint may be a Service. */
    private List<Long> discoverVoters() {
        var voters = member()
                .call(channel -> ClusterGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(MemberConnection.ANSWER)
                        .memberList(MemberListRequest.getDefaultInstance()))
                .getMembersList()
                .stream()
                .filter(line -> !line.getIsLearner())
                .toList();
        var known = new LinkedHashSet<>(given);
        known.add(member().endpoint());
        voters.forEach(voter -> known.addAll(EtcdSource.urls(voter, member().endpoint())));
        endpoints.stream().filter(url -> !known.contains(url)).forEach(this::close);
        endpoints.retainAll(known);
        endpoints.forEach(known::remove);
        endpoints.addAll(1, known);
        return voters.stream().map(voter -> voter.getID()).sorted().toList();
    }

    @Override
    public Source.Changes watch(Source.Position first, boolean inFragments) {
        var member = member();
        return member.call(channel ->
                new GrpcWatch(channel, first.clusterId(), member::explain, clock).start(first.revision(), inFragments));
    }

    @Override
    public List<LogEntry.Lease> readLeases(Set<Long> ids) {
        var leases = new ArrayList<LogEntry.Lease>();
        for (var some : Iterables.partition(ids, LEASES_AT_ONCE)) {
            leases.addAll(member().call(channel -> askForLeases(channel, some)));
        }
        return leases;
    }

    private static List<LogEntry.Lease> askForLeases(Channel channel, List<Long> ids) {
        var stub = LeaseGrpc.newFutureStub(channel).withDeadlineAfter(MemberConnection.ANSWER);
        var answers = Futures.allAsList(ids.stream()
                .map(id -> stub.leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(id).build()))
                .toList());
        try {
            return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(answers)).stream()
                    .map(answer -> new LogEntry.Lease(answer.getID(), answer.getGrantedTTL()))
                    .toList();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    private StatusResponse readStatus() {
        return member().call(channel -> MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(MemberConnection.ANSWER)
                .status(StatusRequest.getDefaultInstance()));
    }

    @Override
    public Source.Settings readSettings() {
        var status = readStatus();
        String users = member().call(channel -> new AuthClient(channel, MemberConnection.ANSWER).readVersion());
        return new Source.Settings(
                MemberConnection.clusterOf(status.getHeader()),
                users,
                status.getErrorsCount() > 0,
                status.getVersion());
    }

    @Override
    public List<Source.Voter> readVoters() {
        var voters = discoverVoters();
        available.clear();
        for (URI endpoint : endpoints) {
            if (available.keySet().containsAll(voters)) {
                break;
            }
            try {
                var header = connect(endpoint).readWithQuorum();
                if (MemberConnection.clusterOf(header).equals(clusterId)) {
                    available.putIfAbsent(header.getMemberId(), connect(endpoint));
                }
            } catch (SnapshotException _) {
                close(endpoint);
            }
        }
        long leader = readStatus().getLeader();
        return voters.stream()
                .map(id -> new Source.Voter(id, available.containsKey(id), id == leader))
                .toList();
    }

    @Override
    public Source.Proof readHash(long member) {
        var limit = EtcdMember.limitHash(readStatus().getDbSize());
        var answer = Objects.requireNonNull(available.get(member))
                .call(channel -> MaintenanceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(limit)
                        .hashKV(HashKVRequest.getDefaultInstance()));
        var header = answer.getHeader();
        return new Source.Proof(
                MemberConnection.clusterOf(header),
                new LogEntry.Hash(header.getRevision(), answer.getCompactRevision(), answer.getHash()));
    }

    private void close(URI endpoint) {
        Optional.ofNullable(connections.remove(endpoint)).ifPresent(MemberConnection::close);
    }

    @Override
    public void disconnect() {
        endpoints.forEach(this::close);
        boolean wasGiven = given.contains(endpoints.get(0));
        Collections.rotate(endpoints, -1);
        if (!wasGiven) {
            // after a restore all known members are gone, and each would cost a timeout
            int next = Iterables.indexOf(endpoints, given::contains);
            endpoints.add(0, endpoints.remove(next));
        }
    }

    @Override
    public void forgetMembers() {
        endpoints.forEach(this::close);
        endpoints.retainAll(given);
    }
}
