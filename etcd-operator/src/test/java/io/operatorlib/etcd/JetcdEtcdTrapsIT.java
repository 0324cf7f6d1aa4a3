package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.net.InetAddresses;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Servers;

/**
 * Pitfalls of jetcd with real etcd: endpoints that are dead or never answer. {@code EtcdContract} covers quorum reads, leadership
 * transfers and refusals.
 */
@Timeout(120) // without deadlines, calls to a silent endpoint never end
final class JetcdEtcdTrapsIT {
    /** Ends a wait for a reply that never comes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String NETWORK = Loopback.network();
    private static final Etcd.Endpoint LIVE =
            new Etcd.Endpoint("http://" + NETWORK + ".1:2380", "http://" + NETWORK + ".1:2379");
    private static final Etcd.Endpoint DEAD =
            new Etcd.Endpoint("http://" + NETWORK + ".2:2380", "http://" + NETWORK + ".2:2379");
    private static final long CLUSTER = MemberIds.cluster(List.of(MemberIds.member(LIVE.peerUrl(), "traps")));

    private final JetcdEtcd etcd = new JetcdEtcd();
    private final List<ChildProcess> processes = new ArrayList<>();

    private final Path folder;

    JetcdEtcdTrapsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void end() {
        etcd.close();
        processes.forEach(ChildProcess::close);
    }

    @Test
    void trap2ADeadEndpointNeitherBlocksNorLeaksConnections() throws Exception {
        start();
        awaitServing();
        etcd.addLearner(LIVE, DEAD.peerUrl(), Etcd.CHANGE_DEADLINE);
        for (int i = 0; i < 30; i++) {
            var seen = etcd.observe(CLUSTER, List.of(LIVE, DEAD));
            assertThat(seen.member(DEAD.peerUrl()).orElseThrow().serving()).isFalse();
        }
        assertThat(etcd.connections()).isEqualTo(2);
    }

    @Test
    void trap2ARestartedMemberIsSeenWithoutABackOffDelay() throws Exception {
        start();
        awaitServing();
        processes.get(0).close();
        for (int i = 0; i < 20; i++) {
            assertThat(catchThrowableOfType(EtcdException.class, this::observe).reason())
                    .isEqualTo(EtcdException.Reason.NO_QUORUM);
        }
        start();
        awaitServing();
        assertThat(etcd.connections()).isEqualTo(1);
    }

    @Test
    void trap4AnEndpointThatNeverAnswersIsSilentAfterTheDeadline() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getByName(NETWORK + ".3"))) {
            var endpoint = new Etcd.Endpoint(
                    "http://" + NETWORK + ".3:2380", "http://" + NETWORK + ".3:" + silent.getLocalPort());
            var error = catchThrowableOfType(EtcdException.class, () -> etcd.observe(CLUSTER, List.of(endpoint)));
            assertThat(error.reason()).isEqualTo(EtcdException.Reason.NO_QUORUM);
        }
    }

    @Test
    void aConnectionIsClosedAtOnceWhenAMemberSendsGoAway() throws Exception {
        byte[] settings = {0, 0, 0, 4, 0, 0, 0, 0, 0};
        byte[] goAway = {0, 0, 8, 7, 0, 0, 0, 0, 0, 0x7f, -1, -1, -1, 0, 0, 0, 0};
        try (var member = new ServerSocket(0, 5, InetAddress.getByName(NETWORK + ".4"))) {
            var endpoint = new Etcd.Endpoint(
                    "http://" + NETWORK + ".4:2380", "http://" + NETWORK + ".4:" + member.getLocalPort());
            var caller = new Thread(() -> assertThatThrownBy(() -> etcd.observe(CLUSTER, List.of(endpoint)))
                    .isInstanceOf(EtcdException.class));
            caller.start();
            try (var connection = member.accept()) {
                connection.setSoTimeout((int) Duration.ofSeconds(30).toMillis()); // a busy machine may be slow
                connection.getOutputStream().write(settings);
                connection.getOutputStream().write(goAway);
                connection.getInputStream().readAllBytes(); // ends when the other side closes
            }
            caller.join();
            assertThat(etcd.connections()).isZero();
        }
    }

    @Test
    void trap10RefusalsHaveDifferentReasons() throws Exception {
        start();
        awaitServing();
        assertThat(catchThrowableOfType(EtcdException.class, () -> etcd.remove(LIVE, 4711, Etcd.CHANGE_DEADLINE))
                        .reason())
                .isEqualTo(EtcdException.Reason.NOT_FOUND);
        assertThat(catchThrowableOfType(EtcdException.class, () -> etcd.remove(DEAD, 4711, Etcd.CHANGE_DEADLINE))
                        .reason())
                .isEqualTo(EtcdException.Reason.NO_ANSWER);
    }

    @Test
    void anExceededQuotaIsReportedByAServingMember() throws Exception {
        start("--quota-backend-bytes=1");
        awaitServing();
        try (var client = Client.builder().endpoints(LIVE.clientUrl()).build()) {
            var text = ByteSequence.from("text", StandardCharsets.UTF_8);
            assertThat(client.getKVClient().put(text, text))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("space exceeded");
        }
        var member = observe().member(LIVE.peerUrl()).orElseThrow();
        assertThat(member.serving()).isTrue();
        assertThat(member.reportedErrors())
                .hasValueSatisfying(words -> assertThat(words).contains("NOSPACE"));
    }

    /** As after a network failure: what was lost on a connection is repeated much later. */
    @Test
    void aMemberIsSeenAgainAtOnceAlthoughItsOldConnectionStaysDead() throws Exception {
        start();
        awaitServing();
        try (var network = new DeadConnection(NETWORK + ".5", NETWORK + ".1", 2379)) {
            var endpoint = new Etcd.Endpoint(LIVE.peerUrl(), "http://" + NETWORK + ".5:" + network.port());
            assertThat(etcd.observe(CLUSTER, List.of(endpoint)).voters().get(0).serving())
                    .isTrue();
            network.dropConnections();
            assertThat(catchThrowableOfType(EtcdException.class, () -> etcd.observe(CLUSTER, List.of(endpoint)))
                            .reason())
                    .isEqualTo(EtcdException.Reason.NO_QUORUM);
            assertThat(etcd.observe(CLUSTER, List.of(endpoint)).voters().get(0).serving())
                    .isTrue();
        }
    }

    @Test
    void enabledAuthenticationHasAReasonOfItsOwn() throws Exception {
        start();
        awaitServing();
        try (var client = Client.builder().endpoints(LIVE.clientUrl()).build()) {
            var root = ByteSequence.from("root", StandardCharsets.UTF_8);
            var users = client.getAuthClient();
            users.userAdd(root, root).get();
            users.roleAdd(root).get();
            users.userGrantRole(root, root).get();
            users.authEnable().get();
        }
        var error = catchThrowableOfType(EtcdException.class, this::observe);
        assertThat(error.reason()).isEqualTo(EtcdException.Reason.AUTHENTICATION);
        assertThat(error).hasMessage(EtcdException.AUTHENTICATION);
    }

    @Test
    void aMemberWithoutALeaderIsNotUnreachable() throws Exception {
        var both = "--initial-cluster=m1=" + LIVE.peerUrl() + ",m2=" + DEAD.peerUrl();
        start("m1", LIVE, both);
        start("m2", DEAD, both);
        long cluster = MemberIds.cluster(
                List.of(MemberIds.member(LIVE.peerUrl(), "traps"), MemberIds.member(DEAD.peerUrl(), "traps")));
        awaitServing(cluster, LIVE);
        processes.get(1).close();
        var error = catchThrowableOfType(EtcdException.class, () -> etcd.observe(cluster, List.of(LIVE)));
        assertThat(error.reason()).isEqualTo(EtcdException.Reason.NO_LEADER);
        assertThat(error).hasMessage(EtcdException.NO_LEADER);
    }

    @Test
    void aMemberIsReachedAtAnIpv6Address() throws Exception {
        Prerequisites.require(Files.exists(Path.of("/proc/net/if_inet6")), "IPv6");
        int port;
        try (var free = new ServerSocket(0, 1, InetAddresses.forString("::1"))) {
            port = free.getLocalPort();
        }
        var endpoint = new Etcd.Endpoint(LIVE.peerUrl(), "http://[::1]:" + port);
        start("m1", endpoint, "--listen-client-urls=" + endpoint.clientUrl());
        awaitServing(CLUSTER, endpoint);
        assertThat(etcd.observe(CLUSTER, List.of(endpoint)).voters()).hasSize(1);
    }

    private Membership observe() {
        return etcd.observe(CLUSTER, List.of(LIVE));
    }

    private void awaitServing() throws InterruptedException {
        awaitServing(CLUSTER, LIVE);
    }

    private void awaitServing(long cluster, Etcd.Endpoint at) {
        var address = URI.create(at.clientUrl());
        // on a busy machine the start can take long; if it fails, this shows etcd's log
        processes.get(processes.size() - 1).await(() -> Servers.listens(address.getHost(), address.getPort()));
        Await.within(Duration.ofSeconds(20))
                .untilAsserted(
                        EtcdException.class,
                        () -> assertThat(etcd.observe(cluster, List.of(at)).voters())
                                .allMatch(Membership.Member::started));
    }

    private void start(String... flags) throws IOException {
        start("m1", LIVE, flags);
    }

    private void start(String name, Etcd.Endpoint at, String... flags) {
        String host = URI.create(at.peerUrl()).getHost();
        processes.add(Servers.etcd(Programs.etcd().resolve("etcd"), name, host, folder.resolve(name))
                .with("--initial-cluster-token=traps", flags)
                .start());
    }
}
