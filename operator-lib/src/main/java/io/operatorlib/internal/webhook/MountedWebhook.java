package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * A webhook server that another program registers: see {@link ConversionServer#managedElsewhere}.
 *
 * <p><b>Guarantees.</b> It sends no write, not even as a dry run. If the files become unusable, it keeps the last good certificate.
 *
 * <p><b>Limits.</b> It is ready as soon as it has a certificate. It cannot wait for a call of the API server, because OLM's Service
 * leads only to replicas that are ready.
 */
final class MountedWebhook implements RunningWebhook {
    private static final Duration INTERVAL = ConversionWebhookManager.USUAL.look();
    private static final Logger LOG = Loggers.get(MountedWebhook.class);

    private final ConversionServer settings;
    private final KubeClient client;
    private final Scheduler scheduler;
    private final List<Crd> converted;
    private final UndeclaredFields undeclared;
    private final WebhookListener server;
    private final Scheduler.Gate loaded;
    private final Scheduler.Task task;
    private volatile List<X509Certificate> served = List.of();
    private volatile List<String> problems = List.of("the webhook server has no certificates yet");

    MountedWebhook(
            ConversionServer settings,
            AdmissionRules rules,
            KubeApi kube,
            Scheduler scheduler,
            List<Crd> crds,
            Function<Map<String, ReviewHandler>, WebhookListener> listen) {
        this.settings = settings;
        this.client = new KubeClient(kube);
        this.scheduler = scheduler;
        this.converted = crds.stream()
                .filter(crd -> ConversionWebhookManager.converts(settings, crd))
                .toList();
        this.undeclared = new UndeclaredFields(converted);
        this.loaded = scheduler.gate();
        this.server = listen.apply(ConversionWebhookManager.route(settings, rules, kube, undeclared));
        this.task = scheduler.fork("conversion", this::run);
    }

    private void run() {
        try {
            while (true) {
                load();
                converted.forEach(crd -> findInstalled(crd).ifPresent(live -> undeclared.update(crd, live)));
                scheduler.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void load() {
        try {
            WebhookCertificates found =
                    new CertificateFiles(settings.certificateFolder().orElseThrow()).read();
            problems = List.of();
            if (!found.chain().equals(served)) {
                server.serve(found.key(), found.chain());
                served = found.chain();
                loaded.open();
                LOG.info("certificate served certificates={}", found);
            }
        } catch (IOException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problems.contains(problem)) {
                LOG.warn("the certificate of the webhook server cannot be loaded problem=\"{}\"", problem);
                problems = List.of(problem);
            }
        }
    }

    private Optional<JsonObject> findInstalled(Crd crd) {
        try {
            return client.find(CrdManifest.KIND, new ResourceKey("", crd.name()));
        } catch (ApiException | KubeApi.NoReplyException _) {
            return Optional.empty(); // the registration reports a CRD that cannot be read
        }
    }

    @Override
    public Crd prepared(Crd crd) throws InterruptedException {
        for (long ticket = loaded.ticket(); !ready(); ticket = loaded.ticket()) {
            loaded.await(ticket, INTERVAL);
        }
        if (!ConversionWebhookManager.converts(settings, crd)) {
            return crd;
        }
        // OLM chooses the name of the Service, which is no difference to warn of
        return findInstalled(crd)
                .map(live -> Json.at(new CrdManifest(live).conversion(), "webhook", "clientConfig", "service"))
                .map(service -> crd.convertedBy(ConversionWebhook.service(
                        Json.text(service, "namespace"),
                        Json.text(service, "name"),
                        (int) Json.number(AdmissionSync.SERVICE_PORT, service, "port"),
                        ConversionServer.PATH)))
                .orElseGet(() -> ConversionWebhookManager.declared(settings, crd));
    }

    @Override
    public boolean ready() {
        return !served.isEmpty();
    }

    @Override
    public List<String> problems() {
        return problems;
    }

    @Override
    public void close() {
        task.interrupt();
        server.close();
    }
}
