// region operator-test
package com.example.site;

import static com.example.site.SiteOperator.SITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SiteOperatorTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @Test
    void registersASiteAndUnregistersItWhenItIsDeleted() {
        try (var sim = Sim.seeded(1)) {
            Map<String, String> records = new TreeMap<>();
            var cluster = SimCluster.running(sim, ports -> SiteOperator.operator(new SimulatedDns(records, ports)));

            cluster.create("/api/v1/namespaces/default/configmaps", """
                    {"metadata": {"name": "pages"}, "data": {"index.html": "Hello"}}""");
            cluster.create(SITE, "hello", new SiteOperator.SiteSpec("pages", "www.example.com", 1));
            sim.eventually(SOON, "it is registered", () -> records.containsKey("www.example.com"));

            cluster.delete(SITE, "hello");
            sim.eventually(SOON, "it is gone", () -> cluster.get(SITE, "hello").isEmpty());
            assertThat(records).isEmpty();
        }
    }
}
// endregion
