package com.example.site;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

@Slow
// region site-chaos-test
class SiteChaosTest {
    private static final String FILES = "/api/v1/namespaces/default/configmaps/pages";
    private static final String HOST = "www.example.com";

    /** An API server and DNS records, and the operator that uses both. */
    record World(SimCluster cluster, Map<String, String> records) {
        static World in(Sim sim) {
            var records = new TreeMap<String, String>();
            var cluster = SimCluster.running(sim, ports -> SiteOperator.operator(new SimulatedDns(records, ports)));
            return new World(cluster, records);
        }

        boolean isRegisteredWhileItExists() {
            return cluster.get(SiteOperator.SITE, "hello").isPresent() == records.containsKey(HOST);
        }
    }

    @TestFactory
    Stream<DynamicTest> aHostNameIsRegisteredWhileItsSiteExists() {
        var scenario = ChaosScenario.ofFixture("site", World::in, World::cluster)
                .given("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: pages}
                        data: {index.html: Hello}
                        ---
                        apiVersion: example.com/v1
                        kind: Site
                        metadata: {name: hello}
                        spec: {files: pages, host: www.example.com}
                        """)
                .patch("change the files", FILES, "{\"data\": {\"index.html\": \"Good morning\"}}")
                .eventually("a host name is registered while its Site exists", World::isRegisteredWhileItExists);
        return Checks.tests(scenario);
    }
}
// endregion
