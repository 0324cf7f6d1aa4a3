package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.spi.Scheduler;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the Service through which the API server calls admission webhooks. That of conversions can include replicas that are not
 * ready, so a manifest has a second one, and names it in an annotation of the webhook configurations.
 *
 * <p><b>Guarantees.</b> The second Service is used only with that annotation, and with a certificate for its name. Webhooks that
 * are in use move to it after the other replicas have had time to load that certificate.
 */
public final class AdmissionService {
    /** Marks a configuration as part of a manifest, and names the Service for it. */
    public static final String ANNOTATION = "operatorlib.io/admission-service";

    /** The limit of Kubernetes for the name of a Service. */
    private static final int LONGEST_NAME = 63;

    private final ConversionServer server;
    private final Scheduler scheduler;
    private final Duration spreading;
    private @Nullable Long certifiedSince;

    /** @param spreading the time after which all replicas serve a new certificate */
    AdmissionService(ConversionServer server, Scheduler scheduler, Duration spreading) {
        this.server = server;
        this.scheduler = scheduler;
        this.spreading = spreading;
    }

    /** The name of the Service in a manifest. */
    public static String nameFor(ConversionServer server) {
        String suffix = "-admission";
        String service = server.service();
        return server.conversions().isEmpty()
                ? service
                : service.substring(0, Math.min(service.length(), LONGEST_NAME - suffix.length())) + suffix;
    }

    static String hostFor(ConversionServer server) {
        return nameFor(server) + "." + server.namespace() + ".svc";
    }

    void serve(X509Certificate certificate) {
        if (!Certificates.names(certificate).contains(hostFor(server))) {
            certifiedSince = null;
        } else if (certifiedSince == null) {
            certifiedSince = scheduler.nanoTime();
        }
    }

    String choose(JsonObject configuration) {
        String name = nameFor(server);
        Long since = certifiedSince;
        if (since == null
                || !Json.text(configuration, "metadata", "annotations", ANNOTATION)
                        .equals(name)) {
            return server.service();
        }
        boolean movesNothing = Json.objects(configuration, "webhooks").stream()
                .allMatch(entry ->
                        Json.text(entry, "clientConfig", "service", "name").equals(name));
        return movesNothing || scheduler.nanoTime() - since >= spreading.toNanos() ? name : server.service();
    }
}
