package com.example.cache;

import static com.example.cache.CacheOperator.KIND;

import io.kubernetes.client.custom.Quantity;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class CacheChaosTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofOperator("cache", CacheOperator::operator)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(
                        KIND,
                        "sessions",
                        ImmutableCacheSpec.builder()
                                .servers(1)
                                .memory(new Quantity("128Mi"))
                                .build())
                .edit(
                        "scale",
                        KIND,
                        "sessions",
                        spec -> ImmutableCacheSpec.copyOf(spec).withServers(2))
                .eventually(
                        "all servers are ready",
                        cluster -> cluster.get(KIND, "sessions")
                                .filter(cache -> ImmutableCacheStatus.builder()
                                        .ready(cache.spec().servers())
                                        .build()
                                        .equals(cache.status()))
                                .isPresent());
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
