package io.operatorlib.postgres.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.internal.story.Teller;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import testsupport.Slow;

/**
 * What {@code ./quickstart postgres} tells; half of it, where the property {@code operatorlib.postgres.whole} is not set.
 * Then what only a test does: faults that come by seed.
 */
@Timeout(3600) // it takes about a minute where nothing else runs; fifty episodes take a quarter of an hour
@Slow
class DemoE2E {
    /** What the simulation cannot show: the clock of a process that stands still, and the gate in front of real PostgreSQL. */
    private static final List<Fault> USUAL = List.of(Fault.FROZEN);

    @Test
    void noAcknowledgedWriteIsLostOrTakenByTwoInTheLifeOfACluster() throws Exception {
        var machine = Machine.needed();
        long seed = Long.getLong("operatorlib.seed", 1);
        int episodes = Integer.getInteger("operatorlib.postgres.episodes", 0);
        var teller = new Teller(System.out, false);
        DemoCluster.tell(machine, OperatorByName.class, seed, teller, (admin, demo, network) -> {
            demo.create();
            assertThat(demo.live(Boolean.getBoolean("operatorlib.postgres.whole")))
                    .isEmpty();
            new Episodes(machine, admin, new FaultInjector(admin, network, seed, teller), teller, true)
                    .run(episodes == 0 ? USUAL : Episodes.faults(episodes, seed));
            demo.delete();
        });
    }

    @Test
    void aFailoverToReplicasWhoseReplayIsPausedEndsAndLosesNoWrite() throws Exception {
        var teller = new Teller(System.out, false);
        DemoCluster.tell(Machine.needed(), OperatorByName.class, 1, teller, (_, demo, _) -> {
            demo.create();
            demo.pauseReplicas();
            try (var writer = demo.writer()) {
                teller.step(
                        "paused replicas confirm commits",
                        Demo.PATIENCE,
                        () -> writer.count() + " writes",
                        () -> writer.count() > 0);
                demo.loseData(writer);
                assertThat(writer.stopAndFindLost()).isEmpty();
            }
        });
    }
}
