package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's real HTTP client under fault injection. */
class HttpDnsChaosTest {
    /** Makes the requests of a real client through the simulation. */
    record InjectedDns(Dns client, SimPorts ports) implements Dns {
        // region real-call
        @Override
        public DnsRecord get(String host) {
            return ports.call("dns get " + host, () -> unchecked(() -> client.get(host)));
        }
        // endregion

        @Override
        public void put(String host, String address, Duration timeout) {
            change("dns put " + host, () -> {
                client.put(host, address, timeout);
                return host;
            });
        }

        @Override
        public void delete(String host, Duration timeout) {
            change("dns delete " + host, () -> {
                client.delete(host, timeout);
                return host;
            });
        }

        private void change(String what, Callable<String> request) {
            var _ = ports.effect(
                    what, () -> unchecked(request), () -> new UncheckedIOException(new IOException("no reply")));
        }

        private static <R> R unchecked(Callable<R> request) {
            try {
                return request.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    record World(SimCluster cluster, DnsServer server) {
        static World in(Sim sim) {
            var world = new World(SimCluster.in(sim, SimCluster.OPERATOR), new DnsServer());
            var client = new HttpDns(world.server.url());
            world.cluster.operator(ports ->
                    SiteOperator.operator(new InjectedDns(client, ports)).start(ports.environment()));
            return world;
        }
    }

    private static <W> ChaosScenario<W> withSite(ChaosScenario<W> scenario) {
        return scenario.given("""
                        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "empty", "namespace": "default"}}""").given("""
                        {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "shop",
                         "namespace": "default"}, "spec": {"files": "empty", "host": "shop.example.com"}}""");
    }

    @Test
    void theRequestsOfARealClientAreCrashPoints() {
        // region real-server
        var scenario = ChaosScenario.ofFixture("site over HTTP", World::in, World::cluster)
                .cleanup(world -> world.server().close())
                .eventually(
                        "the host is registered",
                        world -> !world.server().records.isEmpty());
        // endregion
        assertThat(Chaos.of(1)
                        .every(4)
                        .crashPoints(withSite(scenario))
                        .orThrow()
                        .moments())
                .contains("dns put shop.example.com");
    }

    @Test
    void aClientThatBypassesTheSimulationGetsAdvice(@TempDir Path folder) throws IOException {
        try (var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var client = new HttpDns(URI.create("http://127.0.0.1:" + notListening.getLocalPort()));
            var scenario = ChaosScenario.of(
                            "bypass", ports -> SiteOperator.operator(client).start(ports.environment()))
                    .convergesWithin(Duration.ofMinutes(3))
                    .eventually(
                            "the Site is ready",
                            cluster -> cluster.list("/apis/example.com/v1/sites").stream()
                                    .anyMatch(site -> SimCluster.holds(site, "Ready")));
            assertThatThrownBy(() -> Chaos.of(1).faults(0).into(folder).play(withSite(scenario)))
                    .hasMessageContaining("the operator uses a real network client");
        }
    }
}
