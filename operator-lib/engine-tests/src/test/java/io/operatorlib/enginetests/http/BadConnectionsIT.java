package io.operatorlib.enginetests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/** An operator behind a load balancer that fails over, or that is slow, on a real kube-apiserver. */
class BadConnectionsIT {
    private static final Operator UNELECTED = PageOperator.plain().crd(Crd.hub(PageOperator.PAGE));
    private static final Operator ELECTED = UNELECTED.leaderElection(LeaderElection.lease(PageOperator.NAME));

    /** So many fill the pool of idle connections. */
    private static final int PAGES = 40;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final AtomicInteger watches = new AtomicInteger();
    private KubeApi admin;
    private Balancer balancer;
    private KubeApi balanced;

    @BeforeEach
    void startServer(@TempDir Path folder) throws Exception {
        var server = new KubeApiServerProcess(Programs.kubernetes());
        started.push(server);
        admin = server.api();
        balancer = new Balancer(server.port());
        started.push(balancer);
        balanced = KubeApis.fromKubeconfig(balancer.writeKubeconfig(server.kubeconfig(), folder));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void aLeaderWhoseConnectionsAreDroppedAfterWorkKeepsItsLeaseAndServesAnEdit() {
        assertLeaderSurvivesDropAfter(Duration.ofSeconds(3));
    }

    @Test
    @Slow
    void aLeaderWhoseConnectionsAreDroppedAtRestKeepsItsLeaseAndServesAnEdit() {
        assertLeaderSurvivesDropAfter(Duration.ofMinutes(1));
    }

    private void assertLeaderSurvivesDropAfter(Duration rest) {
        RunningOperator running = startAndWork(ELECTED);
        Await.pause(rest);

        balancer.dropOpenConnections();
        edit("b", Duration.ofSeconds(20));

        assertThat(running.election().orElseThrow().leads()).isTrue();
        assertThat(running.election().orElseThrow().transitions()).isEqualTo(1);
    }

    @Test
    @Slow
    void anOperatorWithoutAnElectionNoticesDroppedConnectionsAtRestAlsoASecondTime() {
        startAndWork(UNELECTED);
        Await.pause(Duration.ofSeconds(20));

        for (String text : new String[] {"b", "c"}) {
            balancer.dropOpenConnections();
            edit(text, Duration.ofSeconds(45));
        }
    }

    /** A watch ends by itself after five minutes at the earliest. */
    @Test
    @Slow
    void aServerThatIsMerelySlowGetsNoNewWatches() {
        startAndWork(ELECTED);
        int opened = watches.get();

        balancer.delayReplies(Duration.ofSeconds(4));
        for (int round = 0; round < 8; round++) {
            edit("round " + round, Duration.ofMinutes(1));
            Await.pause(Duration.ofSeconds(5));
        }

        assertThat(watches).hasValue(opened);
    }

    private RunningOperator startAndWork(Operator operator) {
        RunningOperator running = operator.start(OperatorEnvironment.of(new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return balanced.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                watches.incrementAndGet();
                return balanced.watch(request);
            }
        }));
        started.push(() -> running.stop(Duration.ZERO));
        Await.until("the operator is ready", running::ready, running::problems);
        for (int i = 1; i < PAGES; i++) {
            send(PageClients.apply(PageOperator.PAGE, "page-" + i, "a"));
        }
        edit("a", Duration.ofMinutes(2));
        return running;
    }

    private void edit(String text, Duration servedWithin) {
        send(PageClients.apply(PageOperator.PAGE, "edited", text));
        var child = ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default/configmaps/edited-text");
        Await.within(servedWithin)
                .until(
                        "the edit is served",
                        () -> Json.text(send(child), "data", "text").equals(text));
    }

    private JsonObject send(ApiRequest request) {
        try (ApiResponse response = admin.send(request)) {
            return Json.parse(response.text());
        }
    }
}
