package io.operatorlib.etcd.internal.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.JetcdEtcd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Logins at a member that answers them only when the test says so. */
@Timeout(120)
final class UserTokensTest {
    private static final long CLUSTER = 7;

    private final BlockingQueue<StreamObserver<AuthenticateResponse>> logins = new LinkedBlockingQueue<>();
    private final BlockingQueue<Status> failures = new LinkedBlockingQueue<>();
    private final CountDownLatch disconnected = new CountDownLatch(1);
    private final JetcdEtcd etcd = new JetcdEtcd();
    private final Server member;

    UserTokensTest() throws IOException {
        member = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new AuthGrpc.AuthImplBase() {
                    @Override
                    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> reply) {
                        logins.add(reply);
                    }
                })
                .addService(new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<StatusResponse> reply) {
                        var failure = failures.poll();
                        if (failure != null) {
                            reply.onError(failure.asRuntimeException());
                            return;
                        }
                        var header = ResponseHeader.newBuilder().setClusterId(CLUSTER);
                        reply.onNext(
                                StatusResponse.newBuilder().setHeader(header).build());
                        reply.onCompleted();
                    }
                })
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public void transportTerminated(Attributes attributes) {
                        disconnected.countDown();
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        etcd.close();
        member.shutdownNow();
    }

    @Test
    void aLoginThatOutlastsItsCallServesTheNextCall() throws InterruptedException {
        askUntilALoginWaits();
        var login = logins.take();
        login.onNext(AuthenticateResponse.newBuilder().setToken("late").build());
        login.onCompleted();

        assertThat(answers()).isTrue();
        assertThat(logins).isEmpty();
    }

    @Test
    void aTokenOutlastsATimeOutAndItsConnectionButNotARejection() throws Exception {
        var target = target();
        try (var channels = new EtcdChannels()) {
            assertThat(logsIn(channels, target)).isTrue();
            failures.add(Status.DEADLINE_EXCEEDED);
            assertThat(logsIn(channels, target)).isFalse();
            assertThat(logsIn(channels, target)).as("after a time-out").isFalse();

            channels.abandon(target);
            disconnected.await();
            assertThat(logsIn(channels, target)).as("on a new connection").isFalse();

            failures.add(Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token"));
            assertThat(logsIn(channels, target)).isFalse();
            assertThat(logsIn(channels, target)).as("after a rejection").isTrue();
        }
    }

    /** Makes one call, and tells whether it needed a login. */
    private boolean logsIn(EtcdChannels channels, Target target) throws InterruptedException {
        var call = MaintenanceGrpc.newFutureStub(channels.of(target)).status(StatusRequest.getDefaultInstance());
        boolean needed = false;
        while (!call.isDone()) {
            var login = logins.poll(10, TimeUnit.MILLISECONDS);
            if (login != null) {
                needed = true;
                login.onNext(AuthenticateResponse.newBuilder().setToken("token").build());
                login.onCompleted();
            }
        }
        return needed;
    }

    @Test
    void aLostLoginEndsItsConnection() throws InterruptedException {
        askUntilALoginWaits();

        assertThat(disconnected.await(1, TimeUnit.MINUTES)).isTrue();
    }

    /** The call has no deadline: on a busy machine, the first connection can take longer than a read may. */
    @Test
    void aLearnerIsAskedWithoutAToken() throws Exception {
        try (var channels = new EtcdChannels()) {
            var answered =
                    MaintenanceGrpc.newFutureStub(channels.of(target())).status(StatusRequest.getDefaultInstance());
            while (!answered.isDone()) {
                var login = logins.poll(100, TimeUnit.MILLISECONDS);
                if (login != null) {
                    login.onError(Status.UNAVAILABLE
                            .withDescription("etcdserver: rpc not supported for learner")
                            .asRuntimeException());
                }
            }

            assertThat(answered.get().getHeader().getClusterId()).isEqualTo(CLUSTER);
        }
    }

    private Target target() {
        return new Target(
                new Etcd.Endpoint("http://member:2380", "http://127.0.0.1:" + member.getPort()),
                new Credentials("", "", "", "root", "secret"));
    }

    private void askUntilALoginWaits() {
        while (logins.isEmpty()) {
            assertThat(answers()).isFalse();
        }
    }

    private boolean answers() {
        var endpoint = new Etcd.Endpoint("http://member:2380", "http://127.0.0.1:" + member.getPort());
        return !etcd.with(new Credentials("", "", "", "root", "secret"))
                .survivors(CLUSTER, List.of(endpoint))
                .isEmpty();
    }
}
