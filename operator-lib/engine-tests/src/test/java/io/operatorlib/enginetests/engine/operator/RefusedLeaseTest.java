package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator that cannot get its Lease is not ready, and says why. */
class RefusedLeaseTest {
    private static final Predicate<ApiRequest> LEASES =
            request -> request.path().contains("/leases");
    private static final Predicate<ApiRequest> WRITES =
            LEASES.and(request -> request.method().mutating());

    private final World world = new World();

    @AfterEach
    void end() {
        world.close();
    }

    private RunningOperator start(String namespace) {
        world.greet("hello", "a");
        world.start(Operator.named("greeter")
                .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.of(new GreetingStatus(1))))
                .leaderElection(LeaderElection.lease("greeter").namespace(namespace)));
        world.sim.eventually(World.SOON, "it has started", () -> !world.running.isEmpty());
        return world.running.get(0);
    }

    private void assertUnready(RunningOperator operator, String lease, String why) {
        for (int i = 0; i < 100; i++) {
            world.sim.pass(Duration.ofMillis(300));
            assertThat(operator.ready()).isFalse();
        }
        assertThat(operator.problems()).singleElement().asString().contains(lease, why);
        assertThat(operator.healthy()).as("a restart would not help").isTrue();
    }

    static Stream<ApiFault.Refuse> refusals() {
        return Stream.of(
                new ApiFault.Refuse(LEASES, 403, "Forbidden", Duration.ZERO),
                new ApiFault.Refuse(WRITES, 403, "Forbidden", Duration.ZERO),
                new ApiFault.Refuse(WRITES, 422, "Invalid", Duration.ZERO),
                new ApiFault.Refuse(WRITES, 500, "InternalError", Duration.ZERO),
                new ApiFault.Refuse(WRITES, 409, "Conflict", Duration.ZERO));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void itIsNeverReadyBeforeTheRefusalsEnd(ApiFault.Refuse refusal) {
        world.sim.begin(refusal);
        var operator = start("default");

        assertUnready(operator, "default/greeter", refusal.reason());

        world.sim.end(refusal);
        world.settle("hello");
        assertThat(operator.ready()).isTrue();
        assertThat(operator.problems()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aLeaderStaysReadyDuringShortRefusalsOnly(ApiFault.Refuse refusal) {
        var operator = start("default");
        world.settle("hello");

        world.sim.begin(refusal);
        world.sim.pass(Duration.ofSeconds(5));
        assertThat(operator.ready()).isTrue();
        world.sim.pass(World.SOON);

        assertUnready(operator, "default/greeter", refusal.reason());
    }

    @Test
    void theNamespaceOfTheLeaseIsMissing() {
        var operator = start("missing");

        assertUnready(operator, "missing/greeter", "not found");

        world.post("/api/v1/namespaces", "{'metadata':{'name':'missing'}}");
        world.settle("hello");
        assertThat(operator.ready()).isTrue();
    }
}
