package io.operatorlib.internal;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.operatorlib.Kind;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.CleanupAccess;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.monitor.ThreadDeaths;
import io.operatorlib.internal.http.HealthServer;
import io.operatorlib.internal.http.WebhookServer;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.RunningWebhook;
import io.operatorlib.internal.webhook.UnreadyAddresses;
import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.spi.Scheduler;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A running operator with all that surrounds its engine: the webhook server, the check of its permissions, and the
 * HTTP server for probes and metrics. It is ready only if each of them is.
 */
public final class ServedOperator implements RunningOperator {
    private static final Logger LOG = Loggers.get(ServedOperator.class);

    private final RunningOperator engine;
    private final AccessCheck access;
    private final ThreadDeaths threads;
    private final Scheduler.Task checking;
    private final Optional<Scheduler.Task> cleanup;
    private final Optional<RunningWebhook> webhook;
    private Optional<Scheduler.Task> publishing = Optional.empty();
    private @Nullable HealthServer http;

    /**
     * What surrounds the engine.
     *
     * @param address the address of the webhook, and of the HTTP server
     * @param http whether there is an HTTP server for probes and metrics
     * @param permissions the permissions to check at the start
     * @param namespaces the namespaces that the operator watches; none means all
     * @param conversion the webhook server, if there is one
     * @param admission the admission webhooks on that server
     * @param crds the CRDs of the operator
     * @param cleanup what has to be cleaned up when a watched namespace is deleted
     */
    public record Settings(
            InetSocketAddress address,
            boolean http,
            RequiredPermissions permissions,
            List<String> namespaces,
            Optional<ConversionServer> conversion,
            AdmissionRules admission,
            List<Crd> crds,
            CleanupAccess.Settings cleanup) {}

    /** Starts the engine. */
    @FunctionalInterface
    public interface Start {
        RunningOperator on(OperatorEnvironment environment, CrdRegistration.Preparation preparation);
    }

    private ServedOperator(
            RunningOperator engine,
            AccessCheck access,
            ThreadDeaths threads,
            Scheduler.Task checking,
            Optional<Scheduler.Task> cleanup,
            Optional<RunningWebhook> webhook) {
        this.engine = engine;
        this.access = access;
        this.threads = threads;
        this.checking = checking;
        this.cleanup = cleanup;
        this.webhook = webhook;
    }

    /**
     * Starts an operator in threads of its own.
     *
     * @throws UncheckedIOException if an address cannot be listened on; nothing runs then
     */
    public static ServedOperator start(Start engine, Settings settings, OperatorEnvironment environment) {
        var kube = environment.kubeApi();
        var scheduler = environment.scheduler();
        var threads = new ThreadDeaths(scheduler);
        var host = settings.address().getAddress();
        var webhook = settings.conversion()
                .map(conversion -> RunningWebhook.start(
                        conversion,
                        settings.admission(),
                        kube,
                        threads,
                        settings.crds(),
                        answers -> WebhookServer.start(new InetSocketAddress(host, conversion.port()), answers, true)));
        var access = new AccessCheck(kube, scheduler, settings.permissions(), settings.namespaces());
        var served = new ServedOperator(
                webhook.map(server -> engine.on(environment, server::prepared))
                        .orElseGet(() -> engine.on(environment, crd -> crd)),
                access,
                threads,
                access.start(),
                CleanupAccess.start(kube, threads, settings.cleanup()),
                webhook);
        served.publishing = settings.conversion()
                .filter(UnreadyAddresses::areNeededBy)
                .map(server -> new UnreadyAddresses(kube, threads, server, served::ready).start());
        if (settings.http()) {
            try {
                served.http = served.listen(settings.address(), environment.meterRegistry());
            } catch (UncheckedIOException e) {
                served.abort();
                throw e;
            }
        }
        return served;
    }

    private HealthServer listen(InetSocketAddress address, MeterRegistry registry) {
        try {
            return HealthServer.start(address, this, () -> scrape(registry));
        } catch (UncheckedIOException e) {
            if (System.getenv("KUBERNETES_SERVICE_HOST") != null) {
                throw e;
            }
            // outside a cluster there are no probes, and another process may use the port
            LOG.warn("the HTTP port is in use and another one is chosen problem={}", e.getMessage());
            return HealthServer.start(new InetSocketAddress(address.getAddress(), 0), this, () -> scrape(registry));
        }
    }

    private static String scrape(MeterRegistry registry) {
        return registry instanceof PrometheusMeterRegistry prometheus
                ? prometheus.scrape()
                : "# this program has its metrics in a " + registry.getClass().getSimpleName() + "\n";
    }

    private void abort() {
        try {
            boolean _ = stop(Duration.ZERO);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean stop(Duration atMost) throws InterruptedException {
        HealthServer server = http;
        if (server != null) {
            server.close();
        }
        checking.interrupt();
        publishing.ifPresent(Scheduler.Task::interrupt);
        try {
            return engine.stop(atMost);
        } finally {
            cleanup.ifPresent(Scheduler.Task::interrupt);
            webhook.ifPresent(RunningWebhook::close);
        }
    }

    @Override
    public boolean healthy() {
        return engine.healthy() && threads.deaths().isEmpty();
    }

    @Override
    public boolean ready() {
        return webhook.map(RunningWebhook::ready).orElse(true)
                && engine.ready()
                && access.missing().isEmpty();
    }

    @Override
    public List<String> problems() {
        var problems = new ArrayList<>(engine.problems());
        problems.addAll(threads.deaths());
        webhook.ifPresent(server -> problems.addAll(server.problems()));
        access.missing().forEach(permission -> problems.add("permission is missing: " + permission));
        return problems;
    }

    @Override
    public boolean trigger(Kind<?, ?> kind, ResourceKey key) {
        return engine.trigger(kind, key);
    }

    @Override
    public Optional<String> explain(String plural, ResourceKey key) {
        return engine.explain(plural, key);
    }

    @Override
    public List<String> waitingCalls() {
        return engine.waitingCalls();
    }

    @Override
    public Optional<ElectionStatus> election() {
        return engine.election();
    }

    @Override
    public Optional<InetSocketAddress> httpAddress() {
        return Optional.ofNullable(http).map(HealthServer::address);
    }
}
