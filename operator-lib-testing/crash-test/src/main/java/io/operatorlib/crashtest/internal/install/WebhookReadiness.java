package io.operatorlib.crashtest.internal.install;

import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.process.OperatorPod;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.ServingCertificate;
import io.operatorlib.crashtest.internal.scenario.Webhook;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.tls.ClientSslContext;
import io.operatorlib.internal.tls.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * Tells whether the API server can call the operator's webhooks: each must complete a TLS handshake that its CA bundle
 * verifies, once after each start. Used by one thread.
 */
public final class WebhookReadiness {
    /** An operator that has its certificate and is idle for this many ticks, eight seconds, will not serve. */
    private static final int MAX_IDLE_TICKS = 80;

    private static final Duration HANDSHAKE = Duration.ofSeconds(5);

    private record Endpoint(int port, String authorities) {}

    private final ClusterClient cluster;
    private final Installation installation;
    private final WebhookRoutes routes;
    private final OperatorPod pod;
    private final Map<Endpoint, Webhook> endpoints = new LinkedHashMap<>();
    private final Set<Endpoint> answered = new HashSet<>();
    private List<Webhook> conversions;
    private boolean everListened;
    private boolean givenUp;
    private int idleTicks;
    private String problem = "";

    public WebhookReadiness(ClusterClient cluster, Installation installation, WebhookRoutes routes, OperatorPod pod) {
        this.cluster = cluster;
        this.installation = installation;
        this.routes = routes;
        this.pod = pod;
        this.conversions =
                installation.webhooks().stream().filter(Webhook::converts).toList();
    }

    public void operatorRestarted() {
        answered.clear();
        idleTicks = 0;
    }

    /** Reads the webhooks again, because operators write their own CA bundles and configurations. */
    public void clusterChanged() {
        if (answered.isEmpty() || !problem.isEmpty()) { // CRDs are too large to read at each change
            conversions = conversions.stream()
                    .flatMap(webhook -> Webhook.in(
                            cluster.definition(Json.key(webhook.owner()).name())))
                    .toList();
        }
        Stream<Webhook> admissions = Stream.of("mutating", "validating")
                .map(type -> cluster.get("/apis/admissionregistration.k8s.io/v1/" + type + "webhookconfigurations"))
                .flatMap(list -> Json.objects(list, "items").stream())
                .flatMap(Webhook::in);
        endpoints.clear();
        Stream.concat(admissions, conversions.stream())
                .forEach(webhook -> routes.operatorPort(webhook)
                        .ifPresent(port -> endpoints.merge(
                                new Endpoint(port, webhook.authorities()),
                                webhook,
                                (first, next) -> required(first) ? first : next)));
    }

    /**
     * Probes the webhooks that have not answered yet.
     *
     * @param idle whether the operator has begun its work and does nothing now
     * @throws CannotTestException if waiting is pointless
     */
    public boolean ready(BooleanSupplier idle) {
        problem = "";
        for (var entry : endpoints.entrySet()) {
            Endpoint endpoint = entry.getKey();
            if (givenUp || answered.contains(endpoint)) {
                continue;
            }
            Optional<String> failure = probe(endpoint);
            if (failure.isPresent()) {
                problem = "its " + entry.getValue() + " " + failure.get();
                countIdleTick(endpoint, idle);
                return false;
            }
            answered.add(endpoint);
        }
        return true;
    }

    /** Why {@link #ready} was false. */
    public String problem() {
        return problem;
    }

    /** An operator that makes its own certificate may back off for long, so only the timeout ends that wait. */
    private void countIdleTick(Endpoint endpoint, BooleanSupplier idle) {
        ServingCertificate certificate = installation.certificate();
        boolean hasCertificate = certificate != null && certificate.authority().equals(endpoint.authorities());
        if (everListened || !hasCertificate || !idle.getAsBoolean() || ++idleTicks < MAX_IDLE_TICKS) {
            return;
        }
        if (endpoints.values().stream().anyMatch(this::required)) {
            throw new CannotTestException("the operator runs, but " + problem
                    + ". Let it serve the webhook, name its port with --webhook-port, or leave the webhook's configuration out."
                    + (installation.operator() == null
                            ? " Its tls.crt and tls.key are in " + OperatorPod.DEFAULT_CERTIFICATES + "."
                            : ""));
        }
        givenUp = true;
    }

    private boolean required(Webhook webhook) {
        return installation.operator() != null || !webhook.optional();
    }

    private Optional<String> probe(Endpoint endpoint) {
        if (endpoint.authorities().isEmpty()) {
            return Optional.of("has no CA bundle: the manifest has no Certificate, and the operator has written none");
        }
        try {
            pod.connect(endpoint.port()).close();
        } catch (IOException _) {
            return Optional.of("does not answer: nothing listens on port " + endpoint.port());
        }
        everListened = true;
        try (var socket = (SSLSocket) ClientSslContext.trusted(Pem.certificates(endpoint.authorities()))
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), routes.localPort(endpoint.port()))) {
            socket.setSoTimeout((int) HANDSHAKE.toMillis());
            socket.startHandshake();
            return Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(
                    "on port " + endpoint.port() + " has no certificate of its CA bundle: " + e.getMessage());
        }
    }
}
