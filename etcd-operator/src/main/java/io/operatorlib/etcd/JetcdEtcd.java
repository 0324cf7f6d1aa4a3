package io.operatorlib.etcd;

import static io.operatorlib.etcd.internal.cluster.client.EtcdErrors.call;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.client.Answer;
import io.operatorlib.etcd.internal.cluster.client.AuthClient;
import io.operatorlib.etcd.internal.cluster.client.DatabaseClient;
import io.operatorlib.etcd.internal.cluster.client.EtcdChannels;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.cluster.client.EtcdVersions;
import io.operatorlib.etcd.internal.cluster.client.IntegrityClient;
import io.operatorlib.etcd.internal.cluster.client.LearnerMetrics;
import io.operatorlib.etcd.internal.cluster.client.Logins;
import io.operatorlib.etcd.internal.cluster.client.Target;
import io.operatorlib.etcd.internal.cluster.client.UpgradePreparation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client for real etcd. It uses the gRPC stubs of jetcd with one cached connection for each member and a deadline for
 * every call, and never waits for a connection to become ready.
 *
 * <p>It does not use jetcd's own client, which opens a new connection for each status request, reads the member list from an
 * arbitrary member and without a quorum, has no deadlines, and cannot send a request to a given member.
 */
public final class JetcdEtcd implements Etcd, AutoCloseable {
    /** Longer than an ordinary election, and shorter than an observation may take. */
    static final Duration READ_DEADLINE = Duration.ofMillis(1500);

    /** Lets gRPC report a passed deadline itself. */
    private static final Duration SLACK = Duration.ofMillis(500);

    /** An unused key: reading it only proves that there is a quorum. */
    private static final ByteString ANY_KEY = ByteString.copyFromUtf8("\0operatorlib");

    /** {@code MemberListRequest.linearizable}, which etcd 3.5 added and jetcd's types lack. */
    private static final int LINEARIZABLE_FIELD = 1;

    private final EtcdChannels channels;
    private final Logins logins;

    public JetcdEtcd() {
        this(new EtcdChannels(), Logins.of(Credentials.NONE));
    }

    private JetcdEtcd(EtcdChannels channels, Logins logins) {
        this.channels = channels;
        this.logins = logins;
    }

    @Override
    public Etcd with(Credentials other) {
        return new JetcdEtcd(channels, Logins.of(other));
    }

    @Override
    public Etcd preferring(String user, String password) {
        return new JetcdEtcd(channels, logins.preferring(user, password));
    }

    private Target target(Endpoint endpoint) {
        return new Target(endpoint, logins);
    }

    private record Question(
            Endpoint endpoint, ListenableFuture<RangeResponse> read, ListenableFuture<StatusResponse> status) {}

    @Override
    public Membership observe(long clusterId, List<Endpoint> endpoints) {
        var first = ask(clusterId, endpoints);
        // a token that has ended was forgotten with the refusal
        var answers = first.values().stream().anyMatch(Answer::needsUser) ? ask(clusterId, endpoints) : first;
        var able = endpoints.stream()
                .filter(endpoint -> answered(answers, endpoint).read() != null)
                .toList();
        if (able.isEmpty()) {
            throw unreadable(endpoints, answers);
        }
        long leader = leader(answers);
        long leadersIndex = indexOf(leader, answers);
        var lines = list(able.get(0)).getMembersList();
        for (Endpoint endpoint : endpoints) {
            boolean learner = lines.stream()
                    .anyMatch(line ->
                            line.getIsLearner() && line.getPeerURLsList().contains(endpoint.peerUrl()));
            if (learner && answered(answers, endpoint).withholdsStatus()) {
                answers.put(endpoint.peerUrl(), LearnerMetrics.read(target(endpoint), READ_DEADLINE));
            }
        }
        var members =
                lines.stream().map(line -> member(line, answers, leadersIndex)).toList();
        return new Membership(clusterId, leader, members);
    }

    @Override
    public List<Survivor> survivors(long clusterId, List<Endpoint> endpoints) {
        var survivors = new ArrayList<Survivor>();
        ask(clusterId, endpoints).forEach((peerUrl, answer) -> {
            var status = answer.status();
            if (status != null) {
                survivors.add(new Survivor(
                        peerUrl,
                        status.getRaftTerm(),
                        status.getRaftIndex(),
                        status.getHeader().getRevision()));
            }
        });
        return survivors;
    }

    private Map<String, Answer> ask(long clusterId, List<Endpoint> endpoints) {
        var questions = new ArrayList<Question>();
        for (Endpoint endpoint : endpoints) {
            var channel = channels.of(target(endpoint));
            var read = KVGrpc.newFutureStub(channel)
                    .withDeadlineAfter(READ_DEADLINE)
                    .range(RangeRequest.newBuilder()
                            .setKey(ANY_KEY)
                            .setCountOnly(true)
                            .build());
            var status = MaintenanceGrpc.newFutureStub(channel)
                    .withDeadlineAfter(READ_DEADLINE)
                    .status(StatusRequest.getDefaultInstance());
            questions.add(new Question(endpoint, read, status));
        }
        var answers = new HashMap<String, Answer>();
        for (Question question : questions) {
            var answer = answer(clusterId, question);
            answers.put(question.endpoint().peerUrl(), answer);
            if (answer.lost()) {
                channels.abandon(target(question.endpoint()));
            }
        }
        return answers;
    }

    private static Answer answer(long clusterId, Question question) {
        var errors = new ArrayList<Status>();
        var read = await(question.read(), errors);
        var status = await(question.status(), errors);
        var answer = new Answer(
                read, status, errors.isEmpty() ? "" : EtcdErrors.message(errors.get(0)), List.copyOf(errors));
        boolean foreign = answer.header()
                .filter(header -> header.getClusterId() != clusterId)
                .isPresent();
        return foreign ? Answer.none("another cluster answers at its address") : answer;
    }

    private static <R> @Nullable R await(ListenableFuture<R> future, List<Status> errors) {
        try {
            return future.get(READ_DEADLINE.plus(SLACK).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            errors.add(Status.fromThrowable(e));
        } catch (TimeoutException _) {
            errors.add(Status.DEADLINE_EXCEEDED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, "interrupted", e);
        }
        future.cancel(true);
        return null;
    }

    private MemberListResponse list(Endpoint endpoint) {
        var linearizable = UnknownFieldSet.newBuilder()
                .addField(
                        LINEARIZABLE_FIELD,
                        UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        return call(() -> ClusterGrpc.newBlockingStub(channels.of(target(endpoint)))
                .withDeadlineAfter(READ_DEADLINE)
                .memberList(MemberListRequest.newBuilder()
                        .setUnknownFields(linearizable)
                        .build()));
    }

    private static Membership.Member member(
            io.etcd.jetcd.api.Member line, Map<String, Answer> answers, long leadersIndex) {
        String url = line.getPeerURLsCount() == 0 ? "" : line.getPeerURLs(0);
        return new Membership.Member(
                line.getID(),
                line.getName(),
                url,
                line.getClientURLsCount() > 0,
                line.getIsLearner(),
                health(line, answers.getOrDefault(url, Answer.none("it has no address")), leadersIndex));
    }

    private static Membership.Health health(io.etcd.jetcd.api.Member line, Answer answer, long leadersIndex) {
        var other = answer.header().filter(header -> header.getMemberId() != line.getID());
        if (other.isPresent()) {
            return new Membership.Silent("another member answers at its address");
        }
        var status = answer.status();
        if (line.getIsLearner() && status != null && !Membership.caughtUp(status.getRaftIndex(), leadersIndex)) {
            return new Membership.Silent("it has not caught up with the leader");
        }
        boolean able = line.getIsLearner() || answer.read() != null;
        return able && status != null
                ? new Membership.Serving(
                        status.getVersion(),
                        status.getErrorsList().stream().sorted().toList())
                : new Membership.Silent(answer.why());
    }

    private static long leader(Map<String, Answer> answers) {
        long term = 0;
        long leader = 0;
        for (Answer answer : answers.values()) {
            var status = answer.status();
            if (status != null && status.getLeader() != 0 && Long.compareUnsigned(status.getRaftTerm(), term) >= 0) {
                term = status.getRaftTerm();
                leader = status.getLeader();
            }
        }
        return leader;
    }

    /** The length of a member's log; 0 if it did not answer. */
    private static long indexOf(long member, Map<String, Answer> answers) {
        for (Answer answer : answers.values()) {
            var status = answer.status();
            if (status != null && status.getHeader().getMemberId() == member) {
                return status.getRaftIndex();
            }
        }
        return 0;
    }

    private static Answer answered(Map<String, Answer> answers, Endpoint endpoint) {
        return answers.getOrDefault(endpoint.peerUrl(), Answer.none("was not asked"));
    }

    /** Why no member served a quorum read. */
    private static EtcdException unreadable(List<Endpoint> endpoints, Map<String, Answer> answers) {
        if (answers.values().stream().anyMatch(Answer::needsUser)) {
            return new EtcdException(EtcdException.Reason.AUTHENTICATION, EtcdException.AUTHENTICATION);
        }
        long alive = answers.values().stream()
                .filter(answer -> answer.status() != null)
                .count();
        return alive > endpoints.size() / 2
                ? new EtcdException(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER)
                : new EtcdException(EtcdException.Reason.NO_QUORUM, noQuorumMessage(endpoints, answers));
    }

    // sorted, so that the same state always gives the same text: it appears in a condition
    private static String noQuorumMessage(List<Endpoint> endpoints, Map<String, Answer> answers) {
        var texts = endpoints.stream()
                .map(endpoint -> answered(answers, endpoint).why())
                .distinct()
                .sorted()
                .toList();
        return "no member answers a quorum read (" + String.join("; ", texts) + ")";
    }

    @Override
    public void addLearner(Endpoint ask, String peerUrl, Duration atMost) {
        call(() -> cluster(ask, atMost)
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(peerUrl)
                        .setIsLearner(true)
                        .build()));
    }

    @Override
    public void promote(Endpoint ask, long memberId, Duration atMost) {
        call(() -> cluster(ask, atMost)
                .memberPromote(MemberPromoteRequest.newBuilder().setID(memberId).build()));
    }

    @Override
    public void updatePeerUrl(Endpoint ask, long memberId, String peerUrl, Duration atMost) {
        call(() -> cluster(ask, atMost)
                .memberUpdate(MemberUpdateRequest.newBuilder()
                        .setID(memberId)
                        .addPeerURLs(peerUrl)
                        .build()));
    }

    @Override
    public void remove(Endpoint ask, long memberId, Duration atMost) {
        call(() -> cluster(ask, atMost)
                .memberRemove(MemberRemoveRequest.newBuilder().setID(memberId).build()));
    }

    @Override
    public void moveLeader(Endpoint leader, long memberId, Duration atMost) {
        call(() -> MaintenanceGrpc.newBlockingStub(channels.of(target(leader)))
                .withDeadlineAfter(atMost)
                .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(memberId).build()));
    }

    @Override
    public ClusterVersion version(long clusterId, List<Endpoint> endpoints) {
        var voter = observe(clusterId, endpoints).voters().stream()
                .filter(Membership.Member::serving)
                .flatMap(member ->
                        endpoints.stream().filter(endpoint -> endpoint.peerUrl().equals(member.peerUrl())))
                .findFirst()
                .orElseThrow(() -> new EtcdException(EtcdException.Reason.NO_ANSWER, "no voting member serves"));
        return call(() -> EtcdVersions.read(
                endpoints.stream().map(this::target).toList(), channels.of(target(voter)), READ_DEADLINE));
    }

    @Override
    public void enableDowngrade(Endpoint ask, String version, Duration atMost) {
        call(() -> downgrade(ask, EtcdVersions.Action.ENABLE, version, atMost));
    }

    @Override
    public void prepareUpgrade(int minor, Endpoint ask, List<Endpoint> members, Supplier<Duration> timeout) {
        var preparation = new UpgradePreparation(channels.of(target(ask)), timeout);
        call(() -> {
            if (minor < UpgradePreparation.NEEDS_SNAPSHOTS) {
                preparation.saveIndex(ANY_KEY);
            } else {
                preparation.saveSnapshots(members.stream().map(this::target).toList(), READ_DEADLINE);
            }
            return true;
        });
    }

    @Override
    public void clearAlarms(Endpoint ask, Duration atMost) {
        call(() -> Alarms.clear(channels.of(target(ask)), atMost));
    }

    @Override
    public List<Database> databases(long clusterId, List<Endpoint> endpoints) {
        return DatabaseClient.sizes(
                clusterId,
                endpoints.stream().map(this::target).map(channels::of).toList(),
                READ_DEADLINE);
    }

    @Override
    public void defragment(Endpoint member, Duration atMost) {
        DatabaseClient.defragment(channels.of(target(member)), atMost);
    }

    @Override
    public void compact(Endpoint ask, long revision, Duration atMost) {
        DatabaseClient.compact(channels.of(target(ask)), revision, atMost);
    }

    @Override
    public void clearNoSpaceAlarms(Endpoint ask, Duration atMost) {
        call(() -> Alarms.clearNoSpace(channels.of(target(ask)), atMost));
    }

    @Override
    public void cancelDowngrade(Endpoint ask, Duration atMost) {
        call(() -> downgrade(ask, EtcdVersions.Action.CANCEL, "", atMost));
    }

    private boolean downgrade(Endpoint ask, EtcdVersions.Action action, String version, Duration atMost) {
        EtcdVersions.downgrade(channels.of(target(ask)), action, version, atMost);
        return true;
    }

    private ClusterGrpc.ClusterBlockingStub cluster(Endpoint ask, Duration atMost) {
        return ClusterGrpc.newBlockingStub(channels.of(target(ask))).withDeadlineAfter(atMost);
    }

    @Override
    public EtcdAuth auth(Endpoint ask) {
        return new AuthClient(channels.of(target(ask)), READ_DEADLINE);
    }

    @Override
    public EtcdIntegrity integrity(Endpoint member) {
        return new IntegrityClient(channels.of(target(member)), READ_DEADLINE);
    }

    /** The number of cached connections. */
    int connections() {
        return channels.size();
    }

    @Override
    public void close() {
        channels.close();
    }
}
