package io.operatorlib.testing.startup;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.http.WebhookClient;
import io.operatorlib.internal.install.InstallOptions;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ClusterName;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.process.Subprocess;
import io.operatorlib.testing.internal.story.Manifests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs an operator's process against a throwaway API server, until it has reconciled some resources. */
final class TrainingRun {
    /** For a JVM that starts on a busy build machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** An operator that has not written for so long is done. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** An operator that writes all the time has loaded its classes by then. */
    private static final Duration LONGEST_WORK = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final String LOOPBACK = "127.0.0.1";
    private static final Caller USER = new Caller("training", List.of(Caller.MASTERS));

    private final Scheduler scheduler;
    private final ApiServer server;
    private final Process operator;
    private final Path output;
    private final long deadline;

    private TrainingRun(Scheduler scheduler, ApiServer server, Process operator, Path output) {
        this.scheduler = scheduler;
        this.server = server;
        this.operator = operator;
        this.output = output;
        this.deadline = scheduler.nanoTime() + TIMEOUT.toNanos();
    }

    /** @param webhookPort 0 for a free one */
    static void run(Subprocess program, List<Path> manifests, int webhookPort)
            throws IOException, InterruptedException {
        var scheduler = new RealScheduler();
        var server = ApiServer.create(scheduler);
        Path scratch = Files.createTempDirectory("training-");
        Path kubeconfig = scratch.resolve("kubeconfig");
        Path output = scratch.resolve("output");
        List.of(scratch, kubeconfig, output).forEach(file -> file.toFile().deleteOnExit()); // after a signal
        try (var https = ApiServerHttps.start(server, scheduler, ApiServerHttps.Listen.loopback())) {
            https.writeKubeconfig(kubeconfig);
            Map<String, String> variables = program.environment();
            // as in a pod: elsewhere an operator refuses to serve webhooks behind a Service
            variables.put("KUBERNETES_SERVICE_HOST", LOOPBACK);
            variables.put("KUBERNETES_SERVICE_PORT", String.valueOf(https.port()));
            variables.putAll(
                    Map.of("KUBECONFIG", kubeconfig.toString(), "POD_IP", LOOPBACK, "POD_NAMESPACE", "default"));
            variables.putIfAbsent(ClusterName.VARIABLE, "training");
            variables.remove(InstallOptions.WEBHOOK_URL);
            // another build, or the operator itself, may run on this machine
            try (var probes = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    var webhooks = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                int port = webhookPort == 0 ? webhooks.getLocalPort() : webhookPort;
                server.webhooks(onLoopback(port));
                variables.put(InstallOptions.WEBHOOK_PORT, String.valueOf(port));
                variables.put(InstallOptions.PROBE_PORT, String.valueOf(probes.getLocalPort()));
            }
            Process operator = program.log(output).start();
            Subprocess.killAtShutdown(operator);
            try {
                new TrainingRun(scheduler, server, operator, output).train(manifests);
            } finally {
                Subprocess.kill(operator);
            }
        } finally {
            Folders.delete(scratch);
        }
    }

    /** No Service leads to the operator, and its URL is not of this machine. */
    private static Webhooks onLoopback(int port) {
        var client = new WebhookClient(TIMEOUT);
        return (config, review) -> {
            var service = Json.object(config, "service");
            URI named = URI.create(
                    config.has("url")
                            ? Json.text(config, "url")
                            : "https://%s.%s.svc%s"
                                    .formatted(
                                            Json.text(service, "name"),
                                            Json.text(service, "namespace"),
                                            Json.text(service, "path")));
            var authorities =
                    new String(Base64.getDecoder().decode(Json.text(config, "caBundle")), StandardCharsets.UTF_8);
            return client.post(
                    "https://" + LOOPBACK + ":" + port + named.getPath(), named.getHost(), authorities, review);
        };
    }

    private void train(List<Path> manifests) throws IOException, InterruptedException {
        for (Path manifest : manifests) {
            apply(manifest);
        }
        long applied = server.requests().stream()
                .filter(request -> request.caller().equals(USER.name()))
                .filter(LoggedRequest::changed)
                .mapToLong(LoggedRequest::seq)
                .min()
                .orElseThrow(() -> new IllegalArgumentException("there is no resource in " + manifests));
        while (lastWrite() < applied) {
            pause("the operator has written nothing for " + manifests);
        }
        long end = scheduler.nanoTime() + LONGEST_WORK.toNanos();
        for (long seen = 0; seen != lastWrite() && scheduler.nanoTime() < end; scheduler.sleep(QUIET)) {
            seen = lastWrite();
        }
        operator.destroy();
        if (!operator.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw failure("the operator does not end on SIGTERM");
        }
    }

    /** Tries again until the operator has registered its CRDs and its webhooks answer. */
    private void apply(Path manifest) throws IOException, InterruptedException {
        String yaml = Files.readString(manifest);
        while (true) {
            try {
                new Manifests(new KubeClient(server.as(USER)), "default").apply(yaml);
                return;
            } catch (ApiException e) {
                if (!e.kindNotServed() && e.code() < 500) {
                    throw new IllegalArgumentException(manifest + " is refused: " + e.getMessage(), e);
                }
                pause(manifest + " cannot be applied: " + e.getMessage());
            } catch (IllegalStateException notServed) {
                pause(manifest + " cannot be applied: " + notServed.getMessage());
            }
        }
    }

    private long lastWrite() {
        return server.requests().stream()
                .filter(request -> request.changed() && !request.caller().equals(USER.name()))
                .filter(request ->
                        !List.of("leases", "customresourcedefinitions").contains(request.resource()))
                .mapToLong(LoggedRequest::seq)
                .max()
                .orElse(0);
    }

    private void pause(String problem) throws IOException, InterruptedException {
        if (!operator.isAlive()) {
            throw failure("the operator ended with exit code " + operator.exitValue());
        }
        if (scheduler.nanoTime() > deadline) {
            throw failure(problem);
        }
        scheduler.sleep(POLL);
    }

    private IllegalStateException failure(String problem) throws IOException {
        return new IllegalStateException(problem + ". Its output:\n" + Subprocess.readLog(output));
    }
}
