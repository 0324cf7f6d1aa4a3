package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.OperatorInternals;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.Webhooks;
import java.net.InetSocketAddress;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs the operator in virtual time. Its webhook is the real one without the socket, so it also decides which versions are served. */
final class SimulatedSite implements Site, AutoCloseable {
    /** Nothing verifies it. Issuing and checking its own certificates would take half of the operator's processor time. */
    private static final Credential CERTIFICATE =
            Certificates.authority("simulated", Instant.EPOCH, Duration.ofDays(1));

    private final Sim sim = Sim.seeded(1);
    private final ApiServer server = ApiServer.create(sim.scheduler());
    private final UnaryOperator<KubeApi> connection;
    private volatile @Nullable RunningOperator running;
    private volatile Optional<ConversionWebhookManager> webhook = Optional.empty();
    private int starts;

    /** @param connection changes the requests of the operator */
    SimulatedSite(UnaryOperator<KubeApi> connection) {
        this.connection = connection;
        sim.allowRepeatedEffects();
    }

    @Override
    public KubeApi api() {
        return server.as(Caller.ADMIN);
    }

    @Override
    public boolean convertsManagedFields() {
        return false;
    }

    @Override
    public void pass(Duration time) {
        sim.changed();
        sim.pass(time);
    }

    @Override
    public void start(Project project, Release release) {
        if (starts == 0) {
            String secret =
                    "{metadata: {name: issued}, stringData: {'ca.crt': '%1$s', 'tls.crt': '%1$s', 'tls.key': '%2$s'}}"
                            .formatted(CERTIFICATE.certificatePem(), CERTIFICATE.keyPem());
            new Cluster(api(), project.id())
                    .write(Method.POST, "/api/v1/namespaces/" + project.id() + "/secrets", Cluster.parse(secret));
        }
        Operator operator = project.operator(release);
        sim.process("operator-" + ++starts, () -> connection.apply(api()), ports -> {
            webhook = project.webhook(release)
                    .map(settings -> new ConversionWebhookManager(
                            settings.certificatesFrom("issued"),
                            AdmissionRules.NONE,
                            ports.kubeApi(),
                            ports.scheduler(),
                            new OperatorInternals(operator).crds(),
                            answers -> listen(Objects.requireNonNull(answers.get(ConversionServer.PATH))::answer),
                            ConversionWebhookManager.USUAL));
            running = operator.start(ports.environment());
        });
        sim.eventually(PATIENCE, "the process runs", () -> running != null);
    }

    private WebhookListener listen(UnaryOperator<String> answer) {
        return new WebhookListener() {
            @Override
            public InetSocketAddress address() {
                return InetSocketAddress.createUnresolved("simulated", 1);
            }

            @Override
            public void serve(PrivateKey key, List<X509Certificate> chain) {
                server.webhooks((_, review) -> answer.apply(review));
            }

            @Override
            public void close() {
                server.webhooks(Webhooks.NONE);
            }
        };
    }

    @Override
    public Optional<String> findProblem() {
        RunningOperator operator = Objects.requireNonNull(running);
        return operator.ready()
                ? webhook.filter(manager -> !manager.ready())
                        .map(manager -> manager.problems().toString())
                : Optional.of(operator.problems().toString());
    }

    @Override
    public String dryRun(Operator operator) throws InterruptedException {
        return operator.dryRun(OperatorEnvironment.of(sim.client(api()), sim.scheduler()), PATIENCE);
    }

    @Override
    public void stop() throws InterruptedException {
        RunningOperator operator = running;
        if (operator != null && !operator.stop(PATIENCE)) {
            throw new Violation("the operator does not stop", "within " + PATIENCE);
        }
        webhook.ifPresent(ConversionWebhookManager::close);
        running = null;
    }

    @Override
    public void close() {
        sim.close();
    }
}
