package io.operatorlib.enginetests.engine.places;

import static io.operatorlib.enginetests.engine.places.Crowd.OTHER;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.places.Crowd.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.SimPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Requests to the API server are slow: those for the crowd because of a webhook, or all because the server is overloaded. */
@LargeOnly
class SlowApiServerTest {
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/apps";
    private static final String WEBHOOK_FAILED =
            "{\"kind\":\"Status\",\"code\":500,\"reason\":\"InternalError\",\"message\":\"failed calling webhook\"}";

    private static void elect(Crowd crowd) {
        crowd.extension =
                operator -> operator.leaderElection(LeaderElection.lease("apps").namespace("default"));
    }

    private static long countLeaders(Crowd crowd) {
        return Json.number(0, crowd.cluster.get(LEASE).orElseThrow(), "spec", "leaseTransitions");
    }

    /** Waits as a client does, which gives up at the request's deadline. */
    private static void await(Duration time, ApiRequest request, SimPorts ports) throws InterruptedException {
        boolean inTime = time.compareTo(request.deadline()) < 0;
        ports.scheduler().sleep(inTime ? time : request.deadline());
        if (!inTime) {
            throw new KubeApi.NoReplyException("no reply within " + request.deadline());
        }
    }

    private static void letWebhookWait(Crowd crowd, Duration time, boolean failsOpen) {
        crowd.network = (request, ports) -> {
            if (request.method().mutating() && request.path().matches(".*/configmaps/east-\\d+-settings")) {
                await(time, request, ports);
                if (!failsOpen) {
                    return ApiResponse.of(500, WEBHOOK_FAILED);
                }
            }
            return ports.kubeApi().send(request);
        };
    }

    @ParameterizedTest
    @CsvSource({"10, false, true", "30, false, true", "30, false, false", "9, true, true"})
    void anEditPassesAHundredResourcesThatWaitForAWebhook(int seconds, boolean failsOpen, boolean elected) {
        try (var crowd = new Crowd()) {
            if (elected) {
                elect(crowd);
            }
            crowd.start(_ -> Crowd.controller().reconcile(Crowd::planSettings));
            crowd.populate(100);
            long leaders = elected ? countLeaders(crowd) : 0;
            letWebhookWait(crowd, ofSeconds(seconds), failsOpen);
            crowd.editAll();
            crowd.pass(1);

            for (int round = 0; round < 5; round++) {
                assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(2));
                crowd.pass(20);
            }
            assertThat(elected ? countLeaders(crowd) : 0).isEqualTo(leaders);
        }
    }

    @Test
    void anEditPassesResourcesWhoseAppliesAreSentTogether() {
        try (var crowd = new Crowd()) {
            crowd.start(_ -> Crowd.controller()
                    .reconcile(seen -> Plan.of(new Status(0))
                            .and(Plan.<Status>withoutStatus()
                                    .apply(Crowd.settings(seen, "settings"))
                                    .apply(Crowd.settings(seen, "page"))
                                    .together())
                            .condition(Condition.ready(true, "Done", ""))));
            crowd.populate(100);
            letWebhookWait(crowd, ofSeconds(29), true);
            crowd.editAll();
            crowd.pass(1);
            assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(1));
            letWebhookWait(crowd, Duration.ZERO, true);
            crowd.awaitAllReconciled(ofMinutes(1));
        }
    }

    private record Burst(Duration took, Duration longestWaitOfNeighbour) {}

    /** A healthy webhook manages five reviews a second. A second user writes once a second, and would be refused after the timeout of three. */
    private static Burst editBehindLimitedWebhook(UnaryOperator<Controller<Crowd.Spec, Crowd.Status>> limit) {
        try (var crowd = new Crowd()) {
            crowd.start(_ -> limit.apply(Crowd.controller()).reconcile(Crowd::planSettings));
            crowd.populate(300);
            var webhook = new Server();
            webhook.fallSick(Server.Health.LIMITED, Duration.ofMillis(200));
            crowd.network = (request, ports) -> {
                if (request.method().mutating() && request.path().contains("/configmaps/")) {
                    await(webhook.enqueue(ports.scheduler()), request.within(ofSeconds(3)), ports);
                }
                return ports.kubeApi().send(request);
            };
            crowd.editAll();
            var waits = new ArrayList<Duration>();
            Duration took = crowd.time(() -> {
                waits.add(webhook.enqueue(crowd.scheduler()));
                return crowd.members.stream().allMatch(crowd::isReconciled);
            });
            return new Burst(took, Collections.max(waits));
        }
    }

    @Slow
    @Test
    void aBurstDoesNotOverrunAWebhookThatOthersNeed() {
        Burst limited = editBehindLimitedWebhook(controller -> controller.workers(4));
        Burst usual = editBehindLimitedWebhook(controller -> controller);

        assertThat(limited.took()).isLessThan(ofSeconds(90));
        assertThat(usual.longestWaitOfNeighbour()).isLessThan(ofSeconds(3));
        assertThat(usual.took())
                .isLessThanOrEqualTo(limited.took().multipliedBy(12).dividedBy(10));
    }

    private record Start(Duration took, long leaders) {}

    /** The server works on one request at a time, in the order of their arrival, also on those that their client has given up. */
    private static Start startOnOverloadedServer(
            UnaryOperator<Controller<Crowd.Spec, Crowd.Status>> limit, Duration perRequest) {
        try (var crowd = new Crowd()) {

            elect(crowd);
            crowd.start(_ -> limit.apply(Crowd.controller()).reconcile(Crowd::planSettings));
            long leaders = countLeaders(crowd);
            long[] busyUntil = {crowd.scheduler().nanoTime()};
            crowd.network = (request, ports) -> {
                long now = ports.scheduler().nanoTime();
                busyUntil[0] = Math.max(now, busyUntil[0]) + perRequest.toNanos();
                await(Duration.ofNanos(busyUntil[0] - now), request, ports);
                return ports.kubeApi().send(request);
            };
            crowd.create(200, "east");
            Duration took = crowd.time(() -> crowd.countReady() == 200);
            return new Start(took, countLeaders(crowd) - leaders);
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {30, 100, 200, 400})
    void anOverloadedServerIsNoWorseOffThanWithFourWorkers(int millisPerRequest) {
        Start limited =
                startOnOverloadedServer(controller -> controller.workers(4), Duration.ofMillis(millisPerRequest));
        Start usual = startOnOverloadedServer(controller -> controller, Duration.ofMillis(millisPerRequest));

        assertThat(limited.took()).isLessThan(ofMinutes(10));
        assertThat(usual.leaders()).isLessThanOrEqualTo(limited.leaders());

        assertThat(usual.took())
                .isLessThanOrEqualTo(limited.took().multipliedBy(105).dividedBy(100));
    }
}
