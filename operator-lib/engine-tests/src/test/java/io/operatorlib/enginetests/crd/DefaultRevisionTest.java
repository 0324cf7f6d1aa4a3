package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultRevisionTest {
    private static final Crd CRD = Crd.hub(Websites.V2);

    @Test
    void aCrdWithoutARevisionGetsTheFirst() {
        assertThat(Operator.named("websites").crd(CRD).crdManifests())
                .isEqualTo(
                        new CrdInternals(CRD.revision(1)).withoutDefaultStatus().yaml());
        assertThat(Operator.named("websites").crd(CRD.revision(4)).crdManifests())
                .isEqualTo(
                        new CrdInternals(CRD.revision(4)).withoutDefaultStatus().yaml());
    }

    @ParameterizedTest
    @CsvSource({"APPLY, 1", "CHECK, 0"})
    void anOperatorReconcilesUnderAnInstalledCrdWithoutARevision(CrdPolicy policy, int installedRevision)
            throws InterruptedException {
        Operator release = Operator.named("websites")
                .crd(CRD)
                .crdPolicy(policy)
                .controller(Controller.of(Websites.V2)
                        .reconcile(
                                seen -> Plan.of(new Websites.Status(seen.spec().replicas()))));
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            JsonObject installed = Json.parse(CRD.json());
            Json.object(installed, "metadata").remove("annotations"); // as release 0.2.0 has installed it
            cluster.create(installed);
            sim.pass(Duration.ofSeconds(5));
            cluster.create(Websites.V2, "a", new Websites.Site(0, List.of(), null));
            for (int replicas : List.of(1, 2)) {
                var running = release.start(
                        OperatorEnvironment.of(sim.client(cluster.server().as(SimCluster.OPERATOR)), sim.scheduler()));
                cluster.edit(Websites.V2, "a", _ -> new Websites.Site(replicas, List.of(), null));
                sim.pass(Duration.ofSeconds(30));

                assertThat(running.problems()).isEmpty();
                assertThat(cluster.get(Websites.V2, "a").orElseThrow().status())
                        .isEqualTo(new Websites.Status(replicas));
                assertThat(running.stop(Duration.ofMinutes(1))).isTrue();
            }
            String path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + CRD.name();
            assertThat(SchemaRevision.of(cluster.get(path).orElseThrow())).isEqualTo(installedRevision);
        }
    }
}
