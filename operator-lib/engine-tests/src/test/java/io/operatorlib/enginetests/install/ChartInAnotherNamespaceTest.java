package io.operatorlib.enginetests.install;

import static io.operatorlib.enginetests.install.Operators.FULL;
import static io.operatorlib.enginetests.install.Operators.objects;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Helm installs the CRDs of a chart as they are, whatever the namespace of the release is. */
class ChartInAnotherNamespaceTest {
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + Websites.CRD.name();

    private static final class WithoutSocket implements WebhookListener {
        @Override
        public InetSocketAddress address() {
            return InetSocketAddress.createUnresolved("web-hooks", ConversionServer.PORT);
        }

        @Override
        public void serve(PrivateKey key, List<X509Certificate> chain) {}

        @Override
        public void close() {}
    }

    private static JsonObject webhook(SimCluster cluster) {
        return Json.object(cluster.get(CRD).orElseThrow(), "spec", "conversion", "webhook", "clientConfig");
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECK", "PRINT"})
    void theWebhookCorrectsItsNamespaceWithTheGeneratedRoles(CrdPolicy policy, @TempDir Path chart) throws IOException {
        var operator = FULL.crdPolicy(policy);
        operator.run("chart", chart.toString());
        String crd = Files.readString(chart.resolve("crds/" + Websites.CRD.name() + ".yaml"));
        var account = Caller.serviceAccount("default", "web");
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, account);
            objects(crd).forEach(cluster::create);
            objects(operator.installManifest("--namespace=default", "--skip-crds"))
                    .forEach(cluster::create);
            assertThat(Json.text(webhook(cluster), "service", "namespace")).isEqualTo("web");

            var manager = new ConversionWebhookManager(
                    ConversionServer.behindService("web-hooks")
                            .namespace("default")
                            .converting(Websites.CONVERSION),
                    AdmissionRules.NONE,
                    cluster.server().as(account),
                    sim.scheduler(),
                    List.of(Websites.CRD),
                    _ -> new WithoutSocket(),
                    ConversionWebhookManager.USUAL);
            sim.pass(Duration.ofSeconds(1));
            manager.close();

            assertThat(Json.text(webhook(cluster), "service", "namespace")).isEqualTo("default");
            assertThat(Json.text(webhook(cluster), "caBundle")).isNotEmpty();
        }
    }
}
