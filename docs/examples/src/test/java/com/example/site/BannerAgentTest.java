package com.example.site;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.site.BannerAgent.Banner;
import com.example.site.BannerAgent.State;
import com.example.site.BannerExamples.Banners;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.ValueInternals;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.agent.Agents;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BannerAgentTest {
    private static final Duration SOON = Duration.ofSeconds(10);

    private static V1ConfigMap planned() {
        var seen = Observed.of(SiteOperator.SITE, "default", "hello", new SiteSpec("pages", "www.example.com", 1))
                .build();
        var plan = BannerExamples.configure(seen, Plan.of(new SiteStatus(0)));
        return PlannedSteps.of(plan).objects(V1ConfigMap.class).getFirst();
    }

    @Test
    void theOperatorWritesTheConfiguration() {
        assertThat(AgentConfig.read(planned(), Banner.class)).isEqualTo(new Banner(1, "Welcome to www.example.com"));
    }

    @Test
    void theAgentWritesTheBannerAndReportsItsRevision(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("banner.txt");
        var agent = new CompletableFuture<BannerAgent>();
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, Caller.ADMIN);
            sim.process("agent", () -> cluster.server().as(Caller.ADMIN), ports -> {
                agent.complete(new BannerAgent(ports.environment(), new ResourceKey("default", "hello-banner"), file));
                ports.scheduler().fork("banner", () -> run(agent.join()));
            });
            sim.pass(SOON);
            assertThat(agent.join().ready()).isFalse();
            String data = requireNonNull(planned().getData().get("notice")).replace("\"", "\\\"");
            cluster.create(
                    "/api/v1/namespaces/default/configmaps",
                    "{\"metadata\": {\"name\": \"hello-banner\"}, \"data\": {\"notice\": \"" + data + "\"}}");
            sim.eventually(SOON, "it is ready", () -> agent.join().ready());
            assertThat(agent.join().state(1)).isEqualTo(Optional.of(new State(1)));
            assertThat(file).hasContent("Welcome to www.example.com");
        }
        assertThat(Files.exists(file)).isTrue();
    }

    private static void run(BannerAgent agent) {
        try {
            agent.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void theControllerAsksTheAgentsOfTheSite() throws Exception {
        var controller = BannerExamples.withAgents(Controller.of(SiteOperator.SITE), new Agents(BannerAgent.PORT))
                .reconcile(_ -> Plan.withoutStatus());
        var seen = Observed.of(SiteOperator.SITE, "default", "hello", new SiteSpec("pages", "www.example.com", 1))
                .build();
        var source = (DeclaredPoll.State<SiteSpec, SiteStatus>)
                ValueInternals.declarationsOf(controller).polls().getFirst().source();
        var banners = (Banners) source.function().poll(seen);
        assertThat(banners.states()).isEmpty();
    }
}
