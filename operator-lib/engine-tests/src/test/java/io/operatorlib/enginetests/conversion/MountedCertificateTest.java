package io.operatorlib.enginetests.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.RunningWebhook;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A webhook server that takes its certificate from files, in virtual time. */
class MountedCertificateTest {
    private static final Duration RELOAD = Duration.ofSeconds(6);

    private record Listener(List<X509Certificate> served) implements WebhookListener {
        @Override
        public InetSocketAddress address() {
            return InetSocketAddress.createUnresolved("websites", ConversionServer.PORT);
        }

        @Override
        public void serve(PrivateKey key, List<X509Certificate> chain) {
            served.addAll(chain);
        }

        @Override
        public void close() {}
    }

    @Test
    void itWaitsForTheFilesAndServesOnlyCompletePairs(@TempDir Path parent) throws IOException {
        Path folder = Files.createDirectory(parent.resolve("serving certs"));
        Credential first = Certificates.authority("first", Instant.EPOCH, Duration.ofDays(1));
        Credential second = Certificates.authority("second", Instant.EPOCH, Duration.ofDays(1));
        var served = new ArrayList<X509Certificate>();
        var settings = ConversionServer.behindService("websites")
                .managedElsewhere(folder)
                .namespace("default")
                .converting(Websites.CONVERSION);
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.create(Json.parse(Websites.CRD.json()));
            var webhook = RunningWebhook.start(
                    settings,
                    AdmissionRules.NONE,
                    sim.client(cluster.server().as(SimCluster.OPERATOR)),
                    sim.scheduler(),
                    List.of(Websites.CRD),
                    _ -> new Listener(served));
            sim.pass(RELOAD);
            assertThat(webhook.ready()).isFalse();
            assertThat(webhook.problems()).singleElement().asString().contains("tls.crt does not exist");

            Files.writeString(
                    folder.resolve("tls.crt"), "\uFEFF" + first.certificatePem().replace("\n", "\r\n"));
            Files.writeString(folder.resolve("tls.key"), first.keyPem());
            sim.pass(RELOAD);
            Files.writeString(folder.resolve("tls.crt"), second.certificatePem());
            sim.pass(RELOAD);
            assertThat(webhook.ready()).isTrue();
            assertThat(webhook.problems()).singleElement().asString().contains("is not the key");
            assertThat(served).containsExactly(first.certificate());

            Files.writeString(folder.resolve("tls.key"), second.keyPem());
            sim.pass(RELOAD.multipliedBy(2));
            assertThat(served).containsExactly(first.certificate(), second.certificate());
            assertThat(webhook.problems()).isEmpty();
            assertThat(cluster.mutationsByOperator()).isEmpty();
        }
    }
}
