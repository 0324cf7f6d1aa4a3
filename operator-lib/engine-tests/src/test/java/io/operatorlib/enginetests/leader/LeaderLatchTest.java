package io.operatorlib.enginetests.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.LeaderLatch;
import io.operatorlib.leader.Leadership;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderLatchTest {
    private static final Duration DURATION = Duration.ofSeconds(20);
    private static final Duration SOON = DURATION.multipliedBy(2);

    private final Sim sim = Sim.seeded(1);
    private volatile boolean fit = true;
    private final AtomicInteger changes = new AtomicInteger();
    private LeaderLatch latch;
    private Elector elector;

    @BeforeEach
    void begin() {
        var server = ApiServer.create(sim.scheduler());
        latch = new LeaderLatch(sim.scheduler(), changes::incrementAndGet);
        var ports = OperatorEnvironment.of(server.as(Caller.ADMIN), sim.scheduler());
        var election = LeaderElection.lease("work").leaseDuration(DURATION).identity("one");
        elector = Elector.start(election, ports, latch, () -> fit);
        sim.eventually(SOON, "it leads", () -> latch.leadership().isPresent());
    }

    @AfterEach
    void end() {
        sim.close();
    }

    @Test
    void theLeaseIsRenewedUntilTheLatchIsReleased() {
        Leadership term = latch.leadership().orElseThrow();
        assertThat(latch.acquire(term)).isTrue();
        fit = false;
        sim.eventually(SOON, "it is to end", () -> latch.leadership().isEmpty());
        assertThat(latch.held()).contains(term);
        sim.pass(DURATION.multipliedBy(3));
        assertThat(term.leads()).as("renewed meanwhile").isTrue();
        latch.release();
        sim.eventually(SOON, "the Lease is given up", () -> !elector.status().leads());
        assertThat(changes).hasValue(2);
    }

    @Test
    void theLatchCannotBeAcquiredUnderALeadershipThatHasEnded() {
        Leadership first = latch.leadership().orElseThrow();
        fit = false;
        sim.eventually(SOON, "it is over", () -> !elector.status().leads());
        assertThat(latch.acquire(first)).isFalse();
        fit = true;
        sim.eventually(SOON, "there is another one", () -> latch.leadership().isPresent());
        assertThat(latch.acquire(first)).isFalse();
        assertThat(latch.acquire(latch.leadership().orElseThrow())).isTrue();
    }
}
