package io.operatorlib.enginetests.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.SimPorts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the condition says about a leader's write that gets no reply. */
class LeaseLimitTest {
    private enum Ending {
        CLIENT_TIMEOUT,
        SERVER_TIMEOUT,
        RESET
    }

    @Test
    void aWriteThatUsesUpTheRestOfTheLeaseNamesItWhicheverSideGivesUpFirst() {
        assertThat(readFailure(15, Ending.CLIENT_TIMEOUT))
                .startsWith("NoReply")
                .contains("left of the operator's Lease", "slow admission webhook")
                .isEqualTo(readFailure(15, Ending.SERVER_TIMEOUT));
    }

    @Test
    void aBrokenConnectionAndATimeoutWithinALongLeaseDoNotNameIt() {
        assertThat(readFailure(15, Ending.RESET))
                .endsWith("the API server did not answer")
                .isEqualTo(readFailure(60, Ending.CLIENT_TIMEOUT));
    }

    @Test
    void aLongLeaseDoesNotDelayTheFirstLeader() {
        try (var world = new World()) {
            world.start(Operator.named("greeter")
                    .leaderElection(LeaderElection.lease("greeter").leaseDuration(Duration.ofMinutes(10)))
                    .crd(Crd.hub(Kind.of("example.com", "v1", "Page", GreetingStatus.class, GreetingStatus.class)))
                    .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.of(new GreetingStatus(1)))));
            world.greet("hello", "a");

            world.sim.pass(Duration.ofSeconds(10));

            assertThat(world.conditionObject("hello", "Reconciled")).isPresent();
        }
    }

    private static String readFailure(int leaseSeconds, Ending ending) {
        try (var world = new World()) {
            world.start(
                    Operator.named("greeter")
                            .leaderElection(
                                    LeaderElection.lease("greeter").leaseDuration(Duration.ofSeconds(leaseSeconds)))
                            .controller(Controller.of(World.GREETING)
                                    .owns(V1ConfigMap.class)
                                    .reconcile(seen -> Plan.of(new GreetingStatus(1))
                                            .apply(new V1ConfigMap().metadata(seen.childMeta("page"))))),
                    ports -> OperatorEnvironment.of(failConfigMaps(ports, ending), ports.scheduler()));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(2));
            var condition = world.conditionObject("hello", "Reconciled").orElseThrow();
            return Json.text(condition, "reason") + ": " + Json.text(condition, "message");
        }
    }

    private static KubeApi failConfigMaps(SimPorts ports, Ending ending) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (!request.method().mutating() || !request.path().contains("/configmaps")) {
                    return ports.kubeApi().send(request);
                }
                try {
                    ports.scheduler().sleep(ending == Ending.RESET ? Duration.ofSeconds(1) : request.deadline());
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                if (ending == Ending.SERVER_TIMEOUT) {
                    return ApiResponse.of(504, "{\"kind\":\"Status\",\"reason\":\"Timeout\",\"code\":504}");
                }
                throw new NoReplyException("no reply");
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return ports.kubeApi().watch(request);
            }
        };
    }
}
