package io.operatorlib.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.Command;

/** A thread of the simulation may stand at a breakpoint for any time. */
class DebuggerIT {
    private static final String SHORT_LIMIT = "-Doperatorlib.sim.stuckSeconds=1";

    @Test
    void aThreadThatStandsStillFailsTheRunOnlyWithoutADebugger() {
        String debugger = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

        assertThat(Command.java(Main.class, SHORT_LIMIT).run().successful()).contains("blocks outside the simulation");
        assertThat(Command.java(Main.class, SHORT_LIMIT, debugger).run().successful())
                .contains("the run went on");
    }

    static final class Main {
        private Main() {}

        public static void main(String[] args) {
            try (var sim = Sim.seeded(1)) {
                sim.scheduler().fork("breakpoint", () -> Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(5)));
                sim.pass(Duration.ofSeconds(1));
                System.out.println("the run went on");
            } catch (SimulationFailure e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
