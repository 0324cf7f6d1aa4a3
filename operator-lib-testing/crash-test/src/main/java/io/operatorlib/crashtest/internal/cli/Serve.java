package io.operatorlib.crashtest.internal.cli;

import io.operatorlib.crashtest.internal.report.Escape;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code crash-test api-server}. */
@Command(
        name = "crash-test api-server",
        sortOptions = false,
        description = "Starts an empty Kubernetes API server on the loopback interface, without controllers or nodes,"
                + " and prints the kubeconfig of an administrator. Ctrl-C ends it.")
final class Serve {
    private static final int CANNOT_START = 2;
    private static final int MAX_PORT = 65_535;
    private static final Duration POLL = Duration.ofMillis(100);

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Write the kubeconfig to this new file instead. It exists while the server answers.")
    @Nullable
    Path kubeconfig;

    @Option(names = "--port", paramLabel = "N", description = "Listen on this port. Default: a free one.")
    int port;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private Serve() {}

    /** Serves until {@code cancelled} is true, and returns the exit code. */
    static int run(List<String> arguments, PrintWriter out, PrintWriter err, BooleanSupplier cancelled) {
        var command = new Serve();
        var parser = new CommandLine(command).setExpandAtFiles(false);
        try {
            parser.parseArgs(arguments.toArray(String[]::new));
            if (command.help) {
                parser.setSeparator(" ").usage(out);
                return 0;
            }
            return command.serve(out, err, cancelled);
        } catch (CommandLine.ParameterException e) {
            return fail(err, e.getMessage() + "\nSee crash-test api-server --help.");
        } catch (UncheckedIOException e) {
            return fail(err, e.getMessage() + ": " + e.getCause());
        } catch (IOException e) {
            return fail(err, "cannot delete " + command.kubeconfig + ": " + e);
        }
    }

    private int serve(PrintWriter out, PrintWriter err, BooleanSupplier cancelled) throws IOException {
        if (port < 0 || port > MAX_PORT) {
            return fail(err, "--port must be a number from 0 to " + MAX_PORT + ", but is " + port);
        }
        if (kubeconfig != null && Files.exists(kubeconfig, LinkOption.NOFOLLOW_LINKS)) {
            return fail(err, kubeconfig + " exists already; give --kubeconfig the name of a new file");
        }
        var scheduler = new RealScheduler();
        var listen = new ApiServerHttps.Listen(InetAddress.getLoopbackAddress(), port, List.of());
        try (var https = ApiServerHttps.start(ApiServer.create(scheduler), scheduler, listen)) {
            if (kubeconfig == null) {
                out.print(https.kubeconfig());
                out.flush();
            } else {
                https.writeKubeconfig(kubeconfig);
            }
            err.println("The API server listens on " + https.url() + ". Ctrl-C ends it.");
            while (!cancelled.getAsBoolean()) {
                scheduler.sleep(POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (kubeconfig != null) {
            Files.deleteIfExists(kubeconfig);
        }
        return 0;
    }

    private static int fail(PrintWriter err, String message) {
        err.println("crash-test: " + Escape.terminal(message));
        return CANNOT_START;
    }
}
