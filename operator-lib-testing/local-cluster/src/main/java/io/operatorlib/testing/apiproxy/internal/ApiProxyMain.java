package io.operatorlib.testing.apiproxy.internal;

import static com.google.common.collect.Comparators.max;
import static com.google.common.collect.Comparators.min;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.apiserver.internal.http.HttpsEndpoint;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.local.RootLogLevel;
import io.operatorlib.testing.internal.local.ShellWords;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The fault-injecting proxy as a program. It writes a kubeconfig, and injects faults of every {@link ApiFaultKind}, one after
 * the other, into the requests of the programs that use it, until Ctrl-C or until its time is over.
 */
public final class ApiProxyMain {
    private ApiProxyMain() {}

    @Command(name = "ApiProxyMain", sortOptions = false, showDefaultValues = true, footer = "A duration is like PT10S.")
    @SuppressWarnings("NullAway.Init") // picocli sets the parameters
    static final class Settings {
        @Parameters(index = "0", paramLabel = "KUBECONFIG", description = "of the API server")
        Path kubeconfig;

        @Parameters(index = "1", paramLabel = "PROXIED", description = "the kubeconfig to write, for the proxy")
        Path proxied;

        @Option(names = "--seed", paramLabel = "NUMBER", description = "decides on the order and the times of faults")
        long seed = 1;

        @Option(
                names = "--every",
                paramLabel = "DURATION",
                description = "from the beginning of one fault to that of the next")
        Duration every = Duration.ofSeconds(10);

        @Option(names = "--longest", paramLabel = "DURATION", description = "maximum duration of a fault")
        Duration longest = Duration.ofSeconds(3);

        @Option(names = "--for", paramLabel = "DURATION", description = "duration of the run; until Ctrl-C by default")
        @Nullable
        Duration duration;

        @Option(
                names = "--namespace",
                paramLabel = "NAME",
                description = "limits faults to watches and to requests in this namespace")
        @Nullable
        String namespace;

        @Option(names = "--listen", paramLabel = "ADDRESS", description = "address to listen on")
        InetAddress address = InetAddress.getLoopbackAddress();

        @Option(
                names = "--pod-kubeconfig",
                paramLabel = "FILE",
                description = "also write one for pods, with their service account's token")
        @Nullable
        Path podKubeconfig;

        void checkFiles() throws IOException {
            if (!Files.isReadable(kubeconfig)) {
                throw new IllegalArgumentException("there is no file " + kubeconfig + " that can be read");
            }
            for (Path output : podKubeconfig == null ? List.of(proxied) : List.of(proxied, podKubeconfig)) {
                if (Files.exists(output) && Files.isSameFile(output, kubeconfig)) {
                    throw new IllegalArgumentException(
                            "the cluster's kubeconfig " + output + " would be overwritten: name another file to write");
                }
            }
            if (podKubeconfig != null
                    && podKubeconfig
                            .toAbsolutePath()
                            .normalize()
                            .equals(proxied.toAbsolutePath().normalize())) {
                throw new IllegalArgumentException("--pod-kubeconfig needs a file of its own, not " + proxied);
            }
            if (ProxyKubeconfigs.leadsThroughProxy(kubeconfig)
                    && proxied.toFile().length() > 0
                    && !ProxyKubeconfigs.leadsThroughProxy(proxied)) {
                throw new IllegalArgumentException(kubeconfig + " was written by a proxy, and " + proxied
                        + " would be overwritten: give the cluster's kubeconfig first");
            }
        }

        boolean concerns(Call call) {
            return call.verb().equals("watch") || namespace == null || namespace.equals(call.namespace());
        }
    }

    /** Injects faults until it is ended. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings;
        ApiProxy before;
        try {
            settings = CommandLines.parse(new Settings(), arguments);
            settings.checkFiles();
            before = ApiProxy.before(settings.kubeconfig, new ApiServerHttps.Listen(settings.address, 0, List.of()));
        } catch (IllegalArgumentException | IllegalStateException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        RootLogLevel.set("WARN"); // the terminal shows the program's own lines
        try (var proxy = before) {
            proxy.writeKubeconfig(settings.proxied);
            if (settings.podKubeconfig != null) {
                HttpsEndpoint.write(settings.podKubeconfig, proxy.kubeconfigOfPod());
            }
            System.out.println("KUBECONFIG="
                    + ShellWords.quote(settings.proxied.toAbsolutePath().toString()) + " leads through the proxy");
            injectFaults(
                    fault -> fault.begin(proxy, settings::concerns)::end, settings, new RealScheduler(), System.out);
        } catch (UncheckedIOException e) {
            System.err.println(e.getMessage() + ": " + e.getCause());
            System.exit(1);
        }
    }

    /** @param inject begins a fault, and returns what ends it */
    static void injectFaults(
            Function<ApiFaultKind, Runnable> inject, Settings settings, Scheduler scheduler, PrintStream out)
            throws InterruptedException {
        var random = new SplittableRandom(settings.seed);
        var all = List.of(ApiFaultKind.values());
        long begin = scheduler.nanoTime();
        Duration whole = settings.duration == null ? ChronoUnit.FOREVER.getDuration() : settings.duration;
        Supplier<Duration> left = () -> max(Duration.ZERO, whole.minusNanos(scheduler.nanoTime() - begin));
        scheduler.sleep(min(settings.every, left.get()));
        if (left.get().isZero()) {
            out.println("No fault was injected: make --for longer than --every, which is " + settings.every + ".");
        }
        while (!left.get().isZero()) {
            var fault = all.get(random.nextInt(all.size()));
            long millis = random.nextLong(settings.longest.toMillis() / 4, settings.longest.toMillis() + 1);
            Duration length = min(Duration.ofMillis(millis), left.get());
            out.printf(
                    Locale.ROOT,
                    "%6.1f s: for %.1f s %s%n",
                    (scheduler.nanoTime() - begin) / 1e9,
                    length.toMillis() / 1e3,
                    fault.description());
            Runnable end = inject.apply(fault);
            scheduler.sleep(length);
            end.run();
            scheduler.sleep(min(max(Duration.ZERO, settings.every.minus(length)), left.get()));
        }
    }
}
