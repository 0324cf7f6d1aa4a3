package io.operatorlib.enginetests.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** The events of a plan's writes cause another reconcile. */
class OwnWritesTest {
    @Test
    void aReconcilerThatReadsOnlyMetadataSeesTheVersionOfItsStatusWrite() {
        var versions = new ArrayList<String>();
        try (var world = new World()) {
            world.start(Operator.named("greeter")
                    .controller(Controller.of(World.GREETING).reconcile(seen -> {
                        versions.add(seen.meta().resourceVersion());
                        return Plan.of(new GreetingStatus(1));
                    })));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(1));

            assertThat(versions).hasSize(2).doesNotHaveDuplicates();
        }
    }
}
