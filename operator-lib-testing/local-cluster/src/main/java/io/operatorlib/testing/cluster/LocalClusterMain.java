package io.operatorlib.testing.cluster;

import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.local.RootLogLevel;
import io.operatorlib.testing.internal.local.ShellWords;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The local cluster as a program. It prints how kubectl reaches it, runs until Ctrl-C or SIGTERM, and
 * leaves neither a process nor a file behind. Besides the images in its arguments it has {@code busybox}.
 *
 * <p>On a machine that cannot isolate pods, it says so and simulates that image. Containers of the programs in its
 * arguments do not start there.
 */
public final class LocalClusterMain {
    @Command(name = "LocalClusterMain", footer = "The first matching image counts, so give '*' last.")
    static final class Arguments {
        private final List<LocalImage> images = new ArrayList<>();
        private int port;
        private Duration[] backoff = {};
        private Duration readyAfter = Duration.ZERO;

        @Option(names = "--folder", paramLabel = "PATH", description = "for its files; a temporary one by default")
        @Nullable
        Path folder;

        @Option(names = "--log", paramLabel = "LEVEL", description = "of the cluster's log; WARN by default")
        void setLogLevel(String level) {
            RootLogLevel.set(level);
        }

        @Option(names = "--port", paramLabel = "NUMBER", description = "of the API server; any free one by default")
        void setPort(String value) {
            if (!value.matches("[0-9]{1,5}") || Integer.parseInt(value) > 65_535) {
                throw new IllegalArgumentException("--port " + value + ": a port is a number up to 65535");
            }
            port = Integer.parseInt(value);
        }

        @Option(names = "--image", paramLabel = "PATTERN=FILE[,FILE...]", description = "programs in /usr/local/bin")
        void addPrograms(String value) {
            String[] parts = split(value, "=");
            Path[] programs =
                    List.of(parts[1].split(",", -1)).stream().map(Path::of).toArray(Path[]::new);
            for (Path program : programs) {
                if (!Files.isExecutable(program)) {
                    throw new IllegalArgumentException("--image " + value + ": there is no program " + program);
                }
            }
            images.add(LocalImage.programs(parts[0], programs));
        }

        @Option(
                names = "--java-image",
                paramLabel = "PATTERN=MAIN[@CLASSPATH]",
                description = "a Java program; by default on the class path of this program")
        void addJava(String value) throws IOException {
            String[] parts = split(value, "=");
            String[] program = parts[1].split("@", 2);
            String classPath = program.length == 2 ? program[1] : ownClassPath();
            // pods share this machine, and operators wait too much for the optimizing compiler to pay off
            images.add(LocalImage.java(parts[0], classPath, program[0], "-XX:TieredStopAtLevel=1"));
        }

        @Option(names = "--machine-image", paramLabel = "PATTERN", description = "only this machine's own programs")
        void addMachine(String pattern) {
            images.add(LocalImage.machine(pattern));
        }

        @Option(names = "--simulated-image", paramLabel = "PATTERN", description = "its containers run nothing")
        void addSimulated(String pattern) {
            images.add(LocalImage.simulated(pattern));
        }

        @Option(names = "--ready-after", paramLabel = "DURATION", description = "of simulated containers, as PT2S")
        void setReadyAfter(String value) {
            readyAfter = SimulatedContainers.parseDelay("--ready-after", value);
        }

        @Option(names = "--backoff", paramLabel = "FIRST,LONGEST", description = "of restarts, as PT10S,PT5M")
        void setBackoff(String value) {
            String[] parts = split(value, ",");
            try {
                backoff = new Duration[] {Duration.parse(parts[0]), Duration.parse(parts[1])};
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException("--backoff " + value + ": two durations are like PT10S,PT5M", e);
            }
        }

        LocalClusterOptions toOptions() throws IOException {
            Path place = (folder != null ? folder : fresh()).toAbsolutePath();
            var options = LocalClusterOptions.in(place).port(port).images(new ImageCatalog(images));
            return backoff.length == 2 ? options.backoff(backoff[0], backoff[1]) : options;
        }
    }

    private LocalClusterMain() {}

    /** Starts a cluster and waits for a signal. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrintStream out = System.out;
        var given = new Arguments();
        LocalClusterOptions options;
        RootLogLevel.set("WARN"); // the terminal shows how to reach the cluster, and nothing else
        try {
            options = CommandLines.parse(given, arguments).toOptions();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        ClusterFolder folder;
        try {
            folder = ClusterFolder.lock(options.folder());
        } catch (IllegalStateException e) {
            System.err.println(e.getMessage());
            System.exit(1);
            return;
        }
        var ended = new CountDownLatch(1);
        LocalCluster cluster;
        try {
            cluster = start(options, folder);
            cluster.node().simulatedContainers().readyAfter(given.readyAfter);
        } catch (UncheckedIOException e) {
            folder.close();
            System.err.println(e.getMessage() + ": " + e.getCause());
            System.exit(1);
            return;
        } catch (IOException | RuntimeException e) {
            folder.close();
            throw e;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            cluster.close();
            folder.close();
            ended.countDown();
        }));
        cluster.node()
                .runtime()
                .missingIsolation()
                .ifPresent(reason -> out.println("Containers are simulated, because " + reason + "."));
        out.println("A local cluster is up. In other terminals:");
        out.println(
                "  export KUBECONFIG=" + ShellWords.quote(cluster.kubeconfig().toString()));
        out.println("  kubectl get nodes");
        out.println("Ctrl-C ends it, with all that runs in it.");
        out.flush();
        ended.await();
    }

    private static LocalCluster start(LocalClusterOptions options, ClusterFolder folder) throws IOException {
        ImageCatalog given = options.images();
        // an image of real programs needs namespaces, so add it only if it can be used
        if (given.find("busybox").filter(LocalImage::isSimulated).isPresent()) {
            return LocalCluster.startWithFallback(options, given);
        }
        LocalImage busybox = Busybox.in(folder.images());
        return LocalCluster.startWithFallback(
                options.images(given.with(busybox)), given.with(LocalImage.simulated(busybox.pattern())));
    }

    private static Path fresh() throws IOException {
        Path folder = Files.createTempDirectory("local-cluster-");
        Files.delete(folder); // the name is taken from here, and what the program makes it deletes
        return folder;
    }

    /**
     * The class path of this program, also where Maven runs it by exec:java, which gives it a class loader instead. The
     * classes of tests are left out: an image has none, and their configuration can turn the log off.
     */
    private static String ownClassPath() throws IOException {
        if (!(LocalClusterMain.class.getClassLoader() instanceof URLClassLoader loader)) {
            return System.getProperty("java.class.path");
        }
        var entries = new ArrayList<String>();
        for (URL url : loader.getURLs()) {
            Path entry = Path.of(URI.create(url.toString()));
            if (entry.endsWith("test-classes")) {
                continue;
            }
            if (!entry.toString().endsWith(".jar")) {
                Files.createDirectories(entry); // a project may be compiled after the cluster has started
            }
            entries.add(entry.toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    private static String[] split(String value, String by) {
        String[] parts = value.split(by, 2);
        if (parts.length != 2) {
            throw new IllegalArgumentException("a " + by + " is missing in " + value);
        }
        return parts;
    }
}
