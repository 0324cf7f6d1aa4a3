package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.client.EtcdChannels;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.cluster.client.Target;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.secrets.Passwords;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.model.auth.ModelAuth;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/** The changes of users on real etcd, as an application sees them. After each edit, etcd has the same state as its model. */
final class UsersOnRealEtcdIT {
    private static final OperatorUser OWN = new OperatorUser("random");

    private final ModelAuth model = new ModelAuth();
    private final JetcdEtcd etcd = new JetcdEtcd();
    private Etcd.Endpoint member = new Etcd.Endpoint("", "");

    @AfterEach
    void close() {
        etcd.close();
    }

    private static ChildProcess launch(int minor, Path work, String host, String... options) {
        return Servers.etcd(Programs.etcd(minor).resolve("etcd"), "default", host, work.resolve(host))
                .with("--initial-cluster-token=" + host, options)
                .log(work.resolve(host + ".log"))
                .start();
    }

    private static String clientUrl(String host) {
        return "http://" + host + ":2379";
    }

    /** Waits until {@link #member} accepts a write. */
    private void awaitMember(ChildProcess process) {
        var address = URI.create(member.clientUrl());
        process.await(() -> Servers.listens(address.getHost(), address.getPort()));
        try (var channels = new EtcdChannels()) {
            KVGrpc.newBlockingStub(channels.of(new Target(member, new Credentials("", "", "", "", ""))))
                    .withWaitForReady()
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("first"))
                            .build());
        }
    }

    /** @param password of all users */
    private void declare(OperatorUser own, String password, String authentication) {
        var spec = new Gson().fromJson("{'userSecret':'s','authentication':" + authentication + "}", ClusterSpec.class);
        var passwords = new Passwords(Map.of("s", password), List.of());
        var client = etcd.with(new Credentials("", "", "", "root", password))
                .preferring(OperatorUser.NAME, own.password())
                .auth(member);
        var auth = Objects.requireNonNull(spec.authentication());
        for (var change : UserChanges.of(spec, passwords, own, UserChanges.read(client, auth))) {
            client.change(change, Etcd.CHANGE_DEADLINE);
            model.change(change, Etcd.CHANGE_DEADLINE);
        }
        assertThat(UserChanges.read(client, auth)).isEqualTo(UserChanges.read(model, auth));
        assertThat(UserChanges.of(spec, passwords, own, UserChanges.read(client, auth)))
                .isEmpty();
    }

    /** For each key, r if the user can read it and w if it can write it. */
    private List<String> access(String user, String password, String... keys) {
        try (var channels = new EtcdChannels()) {
            var stub = KVGrpc.newBlockingStub(
                    channels.of(new Target(member, new Credentials("", "", "", user, password))));
            return Stream.of(keys)
                    .map(ByteString::copyFromUtf8)
                    .map(key -> allowed(
                                    "r",
                                    () -> stub.range(RangeRequest.newBuilder()
                                            .setKey(key)
                                            .build()))
                            + allowed(
                                    "w",
                                    () -> stub.put(
                                            PutRequest.newBuilder().setKey(key).build())))
                    .toList();
        }
    }

    private static String allowed(String letter, Supplier<?> request) {
        try {
            EtcdErrors.call(request);
            return letter;
        } catch (EtcdException e) {
            assertThat(e.reason()).as(e.getMessage()).isEqualTo(EtcdException.Reason.AUTHENTICATION);
            return "";
        }
    }

    private static String shop(String permissions) {
        return "{'enabled':true,'users':[{'name':'shop','secret':'s','permissions':[" + permissions + "]}]}";
    }

    private static String tokensSignedWith(String key, Path work) throws IOException {
        return "--auth-token=jwt,sign-method=HS256,priv-key=" + Files.writeString(work.resolve(key), key);
    }

    /** Repeats a request until etcd gives the expected answer. */
    private static void await(BooleanSupplier request) throws InterruptedException {
        while (true) {
            try {
                if (request.getAsBoolean()) {
                    return;
                }
            } catch (EtcdException e) {
                assertThat(e.reason()).as(e.getMessage()).isNotEqualTo(EtcdException.Reason.AUTHENTICATION);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    @Timeout(180)
    void aLearnerThatAcceptsNoTokenOfTheVotersIsSeenToCatchUp(int minor, @TempDir Path work) throws Exception {
        String first = Loopback.host();
        String second = Loopback.host();
        try (var voter = launch(minor, work, first, "--bcrypt-cost=4", tokensSignedWith("old", work))) {
            member = new Etcd.Endpoint("http://" + first + ":2380", clientUrl(first));
            awaitMember(voter);
            long id = MemberIds.cluster(List.of(MemberIds.member(member.peerUrl(), first)));
            declare(OWN, "one", "{'enabled':true}");
            var client = etcd.with(new Credentials("", "", "", "root", "one"));
            String peerUrl = "http://" + second + ":2380";
            client.addLearner(member, peerUrl, Etcd.CHANGE_DEADLINE);
            try (var learner = launch(
                    minor,
                    work,
                    second,
                    "--name=learner",
                    "--initial-cluster-state=existing",
                    "--initial-cluster=default=" + member.peerUrl() + ",learner=" + peerUrl,
                    "--listen-metrics-urls=http://" + second + ":2381",
                    tokensSignedWith("renewed", work))) {
                var joined = new Etcd.Endpoint(peerUrl, clientUrl(second));
                learner.await(() -> Servers.listens(second, 2379));

                await(() -> {
                    var members = client.observe(id, List.of(member, joined)).members();
                    return members.stream().allMatch(Membership.Member::serving)
                            && members.get(0).health().equals(members.get(1).health());
                });

                assertThatExceptionOfType(EtcdException.class)
                        .as("its refusal does not mean that the operator's user is wrong")
                        .isThrownBy(() -> client.observe(id, List.of(joined)))
                        .matches(e -> e.reason() == EtcdException.Reason.NO_QUORUM);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void anApplicationHasExactlyTheDeclaredPasswordAndRights(int minor, @TempDir Path work) throws IOException {
        String host = Loopback.host();
        try (var server = launch(minor, work, host, "--bcrypt-cost=4")) {
            member = new Etcd.Endpoint(clientUrl(host), clientUrl(host));
            awaitMember(server);
            declare(OWN, "one", shop("{'prefix':'/a/','access':'ReadWrite'},{'prefix':'/ü','access':'Write'}"));
            assertThat(access("shop", "one", "/a/", "/a/x", "/a", "/a0", "/über"))
                    .containsExactly("rw", "rw", "", "", "w");
            assertThat(access("", "", "/a/x")).containsExactly("");

            String changed = shop(
                    "{'prefix':'/a/','access':'Read'},{'prefix':'/b','access':'Read'},{'prefix':'/b','access':'Write'}");
            declare(OWN, "two", changed);
            assertThat(access("shop", "two", "/a/x", "/b", "/über")).containsExactly("r", "rw", "");
            assertThat(access("shop", "one", "/b")).containsExactly("");
            assertThat(access("root", "one", "/b")).containsExactly("");

            var recreated = new OperatorUser("after its Secret was deleted");
            declare(recreated, "two", shop("{'prefix':'','access':'Read'}"));
            assertThat(access("shop", "two", "/b", "zebra")).containsExactly("r", "r");

            declare(recreated, "two", "{'enabled':true}");
            assertThat(access("shop", "two", "/b")).containsExactly("");
            declare(recreated, "two", "{'enabled':false}");
            assertThat(access("", "", "/b")).containsExactly("rw");
            declare(recreated, "two", changed);
            assertThat(access("shop", "two", "/b")).containsExactly("rw");
        }
    }
}
