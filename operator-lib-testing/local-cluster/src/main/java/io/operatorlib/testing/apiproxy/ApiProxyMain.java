package io.operatorlib.testing.apiproxy;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.http.ApiServerHttps;
import io.operatorlib.testing.apiserver.http.HttpsEndpoint;
import io.operatorlib.testing.internal.RootLogLevel;
import io.operatorlib.testing.internal.ShellWords;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The fault-injecting proxy as a program. It writes a kubeconfig, and injects faults of every {@link ApiFaultKind}, one after
 * the other, into the requests of the programs that use it, until Ctrl-C or until its time is over.
 */
public final class ApiProxyMain {
    private static final String USAGE = """
            usage: ApiProxyMain KUBECONFIG PROXIED [option ...]
              KUBECONFIG                 of the API server
              PROXIED                    the kubeconfig to write, which leads through the proxy
              --seed NUMBER              decides on the order and the times of faults; 1 by default
              --every DURATION           from the beginning of one fault to that of the next; PT10S by default
              --longest DURATION         maximum duration of a fault; PT3S by default
              --for DURATION             duration of the run; until Ctrl-C by default
              --namespace NAME           injects faults into requests in this namespace and into watches only
              --listen ADDRESS           address to listen on; the loopback interface by default
              --pod-kubeconfig FILE      also write a kubeconfig for programs in pods, which use their service account's token
            """;

    private ApiProxyMain() {}

    /** The arguments. */
    private record Settings(
            Path kubeconfig,
            Path proxied,
            long seed,
            Duration every,
            Duration longest,
            Optional<Duration> whole,
            Optional<String> namespace,
            InetAddress listen,
            Optional<Path> pods) {

        static Settings of(List<String> arguments) {
            if (arguments.size() < 2 || arguments.size() % 2 != 0) {
                throw new IllegalArgumentException("two files, and a value for each option");
            }
            var settings = new Settings(
                    Path.of(arguments.get(0)),
                    Path.of(arguments.get(1)),
                    1,
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(3),
                    Optional.empty(),
                    Optional.empty(),
                    InetAddress.getLoopbackAddress(),
                    Optional.empty());
            if (!Files.isReadable(settings.kubeconfig)) {
                throw new IllegalArgumentException("there is no file " + settings.kubeconfig + " that can be read");
            }
            for (int i = 2; i < arguments.size(); i += 2) {
                settings = settings.with(arguments.get(i), arguments.get(i + 1));
            }
            return settings;
        }

        private Settings with(String option, String value) {
            boolean known = List.of(
                            "--seed", "--every", "--longest", "--for", "--namespace", "--listen", "--pod-kubeconfig")
                    .contains(option);
            if (!known) {
                throw new IllegalArgumentException("no such option: " + option);
            }
            try {
                return set(option, value);
            } catch (NumberFormatException | DateTimeParseException | UnknownHostException e) {
                throw new IllegalArgumentException(
                        option + " " + value + ": a number is like 7, a duration like PT10S, an address like 127.0.0.1",
                        e);
            }
        }

        private Settings set(String option, String value) throws UnknownHostException {
            return new Settings(
                    kubeconfig,
                    proxied,
                    option.equals("--seed") ? Long.parseLong(value) : seed,
                    option.equals("--every") ? Duration.parse(value) : every,
                    option.equals("--longest") ? Duration.parse(value) : longest,
                    option.equals("--for") ? Optional.of(Duration.parse(value)) : whole,
                    option.equals("--namespace") ? Optional.of(value) : namespace,
                    option.equals("--listen") ? InetAddress.getByName(value) : listen,
                    option.equals("--pod-kubeconfig") ? Optional.of(Path.of(value)) : pods);
        }

        boolean concerns(Call call) {
            return call.verb().equals("watch")
                    || namespace.map(call.namespace()::equals).orElse(true);
        }
    }

    /** Injects faults until it is ended. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings;
        ApiProxy before;
        try {
            settings = Settings.of(List.of(arguments));
            before = ApiProxy.before(settings.kubeconfig(), new ApiServerHttps.Listen(settings.listen(), 0, List.of()));
        } catch (IllegalArgumentException | IllegalStateException e) {
            System.err.println(e.getMessage() + System.lineSeparator() + USAGE);
            System.exit(2);
            return;
        }
        RootLogLevel.set("WARN"); // the terminal shows the program's own lines
        try (var proxy = before) {
            proxy.writeKubeconfig(settings.proxied());
            settings.pods().ifPresent(file -> HttpsEndpoint.write(file, proxy.kubeconfigOfPod()));
            System.out.println("KUBECONFIG="
                    + ShellWords.quote(settings.proxied().toAbsolutePath().toString()) + " leads through the proxy");
            injectFaults(proxy, settings, new RealScheduler(), System.out);
        }
    }

    private static void injectFaults(ApiProxy proxy, Settings settings, Scheduler scheduler, PrintStream out)
            throws InterruptedException {
        var random = new SplittableRandom(settings.seed());
        var all = List.of(ApiFaultKind.values());
        long begin = scheduler.nanoTime();
        long whole = settings.whole().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        scheduler.sleep(settings.every());
        while (scheduler.nanoTime() - begin < whole) {
            var fault = all.get(random.nextInt(all.size()));
            long millis = random.nextLong(
                    settings.longest().toMillis() / 4, settings.longest().toMillis() + 1);
            out.printf(
                    Locale.ROOT,
                    "%6.1f s: for %.1f s %s%n",
                    (scheduler.nanoTime() - begin) / 1e9,
                    millis / 1e3,
                    fault.description());
            var rule = fault.begin(proxy, settings::concerns);
            scheduler.sleep(Duration.ofMillis(millis));
            rule.end();
            scheduler.sleep(settings.every()
                    .minusMillis(Math.min(millis, settings.every().toMillis())));
        }
    }
}
