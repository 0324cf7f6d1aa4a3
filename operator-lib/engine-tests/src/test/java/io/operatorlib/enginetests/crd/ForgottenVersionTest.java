package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The API server forgets the version of a CRD that has not changed for a long time, as each one does. */
class ForgottenVersionTest {
    private static final Duration HOUR = Duration.ofHours(1);

    /** A few for each look, one of which follows after five minutes without a change. */
    private static final int MOST_REQUESTS = 60;

    @Test
    void theCrdIsNotReadWithoutAPause() {
        try (var world = new World()) {
            world.start(Operator.named("greeter")
                    .crd(Crd.hub(World.GREETING))
                    .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.of(new GreetingStatus(1)))));
            world.greet("hello", "one");
            world.settle("hello");
            world.server.compact();
            long before = reads(world);
            world.sim.pass(HOUR);
            assertThat(reads(world) - before).isLessThan(MOST_REQUESTS);
        }
    }

    private static long reads(World world) {
        return world.server.requests().stream()
                .filter(request -> request.toString().contains("customresourcedefinitions"))
                .count();
    }
}
