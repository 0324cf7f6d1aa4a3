package io.operatorlib.docs.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Schedulers;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;

/** A sample application as a process, with a simulated API server of its own. */
final class RunningSample implements AutoCloseable {
    /** The longest wait: the start of a framework on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofMillis(100);

    private final Scheduler scheduler = Schedulers.system();
    private final ApiServer server = ApiServer.create(scheduler);
    private final ApiServerHttps https = ApiServerHttps.start(server, scheduler, ApiServerHttps.Listen.loopback());
    private final Path log;
    private final ChildProcess child;

    /** Runs {@code java} with these arguments in the folder into which the sample was built. */
    RunningSample(Path folder, String... arguments) throws IOException {
        log = folder.resolve("run.log");
        Path kubeconfig = folder.resolve("kubeconfig").toAbsolutePath();
        https.writeKubeconfig(kubeconfig);
        child = Command.of(Command.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", arguments)
                .in(folder)
                .log(log)
                .clearEnv()
                .env("KUBECONFIG", kubeconfig)
                .env("POD_IP", "127.0.0.1")
                .start();
    }

    /** Creates a resource as soon as its CRD is served, and returns its path. */
    String create(String apiVersion, String kind, String name, String spec) throws Exception {
        String path = "/apis/" + apiVersion + "/namespaces/default/" + kind.toLowerCase(Locale.ROOT) + "s";
        awaitObject(path, kind + "List");
        String object = "{'apiVersion':'%s','kind':'%s','metadata':{'name':'%s'},'spec':%s}"
                .formatted(apiVersion, kind, name, spec)
                .replace('\'', '"');
        assertThat(send(ApiRequest.of(Method.POST, path).withBody("application/json", object)))
                .contains("creationTimestamp");
        return path + "/" + name;
    }

    /** Waits until the JSON at a path of the API server contains a pattern. */
    MatchResult awaitObject(String path, String pattern) throws Exception {
        return await(() -> send(ApiRequest.of(Method.GET, path)), pattern);
    }

    MatchResult awaitLog(String pattern) throws Exception {
        return await(() -> Files.readString(log), pattern);
    }

    /** Waits until a page of the application's HTTP server contains a pattern. */
    void awaitPage(String port, String path, String pattern) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build();
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            await(() -> client.send(request, BodyHandlers.ofString()).body(), pattern);
        }
    }

    /** Sends SIGTERM, waits for the end, and returns the log. */
    String stop() throws Exception {
        assertThat(child.process().isAlive()).as("runs until it is stopped").isTrue();
        String printed = child.terminate().awaitExit(TIMEOUT).output();
        assertThat(printed).doesNotContain("NoSuchMethodError", "NoClassDefFoundError", "SLF4J(W)");
        return printed;
    }

    private String send(ApiRequest request) {
        try (var reply = server.as(Caller.ADMIN).send(request)) {
            return reply.text();
        }
    }

    private MatchResult await(Callable<String> source, String pattern) {
        var text = new AtomicReference<>("");
        Callable<String> output = () -> text + "\n" + log + ":\n" + Files.readString(log);
        return Await.within(TIMEOUT).every(POLL).showing(output).untilPresent(pattern, () -> {
            text.set(source.call());
            Optional<MatchResult> match =
                    Pattern.compile(pattern).matcher(text.get()).results().findFirst();
            if (match.isEmpty() && !child.process().isAlive()) {
                throw new AssertionError("the sample has ended without " + pattern + " in " + output.call());
            }
            return match;
        });
    }

    @Override
    public void close() {
        child.close();
        https.close();
    }
}
