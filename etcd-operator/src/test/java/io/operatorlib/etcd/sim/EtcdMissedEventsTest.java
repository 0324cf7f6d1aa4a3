package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.internal.injection.MissedEvents;
import io.operatorlib.testing.internal.injection.Scenario;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Samples;
import testsupport.Slow;

/**
 * The operator on the model of etcd misses a sample of watch events, in alternating ways. {@code -Doperatorlib.blind.whole=true}
 * covers every event in every way, in all scenarios.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class EtcdMissedEventsTest {
    private static final boolean ALL = Boolean.getBoolean("operatorlib.blind.whole");

    /** One event in so many; coprime to the number of ways to miss an event, so that all of them occur. */
    private static final int SAMPLE = Samples.size(23, 5);

    /** Longer than any event is delayed. */
    private static final Duration AFTER_THE_FAULT = Duration.ofMinutes(1);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    static Collection<String> scenarios() {
        return ALL
                ? EtcdSimulationTest.scenarios().keySet()
                : List.of("create 3", "shrink 5 to 3", "replace", "delete while it grows");
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theClusterConvergesWhicheverWatchEventIsMissed(String name) {
        var steps = Objects.requireNonNull(EtcdSimulationTest.scenarios().get(name));
        Scenario scenario = sim -> {
            var cluster = new TestCluster(sim, role);
            steps.accept(cluster);
            sim.pass(AFTER_THE_FAULT);
            cluster.isStable();
        };
        var table = ALL ? MissedEvents.of(name, 1, scenario) : MissedEvents.sample(name, 1, SAMPLE, scenario);
        System.out.println(table.line());
        assertThat(table.orThrow().moments()).isNotEmpty();
    }
}
