package io.operatorlib.quickstart;

import io.operatorlib.KubeApis;
import io.operatorlib.internal.Termination;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.local.ShellWords;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The program behind {@code ./quickstart}. It leaves no process and no file behind, however it ends. Only if the demo fails, the
 * log stays.
 */
public final class Quickstart {
    // held by a strong reference, because the JDK may collect a logger together with its level
    private static final Logger TRANSPORT = Logger.getLogger("io.grpc");

    /** Stopping all processes takes a second or two; after this limit, the program exits anyway. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(20);

    @Command(name = "quickstart")
    @SuppressWarnings("NullAway.Init") // picocli sets the required options
    static final class Options {
        @Option(names = "--etcd", required = true)
        Path etcd;

        @Option(names = "--other-etcd")
        @Nullable
        Path otherEtcd;

        @Option(names = "--operator", required = true)
        Path operator;

        @Option(names = "--pods")
        @Nullable
        String pods;

        @Option(names = "--keep")
        boolean keep;

        /** Skips the chapters after the installation. */
        @Option(names = "--install-only")
        boolean installOnly;

        @Option(names = "--live")
        boolean live;
    }

    private final LocalPrograms programs;
    private final Path folder;
    private final boolean keep;
    private final boolean installOnly;
    private final Optional<AddressPool.Range> pods;
    private final Teller teller;

    private Quickstart(LocalPrograms programs, Path folder, Options options, Teller teller) {
        this.programs = programs;
        this.folder = folder;
        this.keep = options.keep;
        this.installOnly = options.installOnly;
        this.pods = Optional.ofNullable(options.pods).map(AddressPool.Range::parse);
        this.teller = teller;
    }

    public static void main(String[] args) throws Exception {
        var options = CommandLines.parseOrExit(new Options(), args);
        Path folder = Files.createTempDirectory("operator-lib-");
        Path log = folder.resolve("cluster.log");
        System.setProperty("operatorlib.log", log.toString());
        TRANSPORT.setLevel(Level.WARNING); // the transport of the etcd client would write to the terminal
        var teller = new Teller(System.out, options.live);
        var programs = new LocalPrograms(
                options.etcd, options.operator, options.otherEtcd == null ? List.of() : List.of(options.otherEtcd));
        try (var termination = Termination.watch(SHUTDOWN_LIMIT)) {
            var listener = new Listener(termination, Thread.currentThread());
            try {
                new Quickstart(programs, folder, options, teller).run(log);
                Folders.delete(folder);
            } catch (Exception e) {
                if (!listener.interrupted()) {
                    teller.note("the logs of the local cluster are in " + log);
                    throw e;
                }
                Folders.delete(folder);
                teller.chapter("Ended early: everything was stopped");
            }
        }
    }

    /** Interrupts the demo when the program receives a signal to end. */
    private static final class Listener {
        private final Termination termination;
        private final Thread demo;
        private volatile boolean interrupted;

        Listener(Termination termination, Thread demo) {
            this.termination = termination;
            this.demo = demo;
            Thread.ofPlatform().name("listener").daemon().start(this::listen);
        }

        private void listen() {
            try {
                termination.await();
                interrupted = true;
                demo.interrupt();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        boolean interrupted() {
            return interrupted;
        }
    }

    private void run(Path log) throws Exception {
        long begin = System.nanoTime();
        teller.note("the logs of the local cluster go to " + log);
        try (var cluster = pods.isPresent() ? programs.cluster(folder, pods.get()) : programs.cluster(folder)) {
            teller.done("a local cluster is up", Duration.ofNanos(System.nanoTime() - begin));
            try {
                runDemo(cluster);
            } finally {
                boolean _ = Thread.interrupted(); // so that the cluster stops gracefully
            }
        }
        teller.chapter(
                "The end: everything was stopped, " + Teller.seconds(Duration.ofNanos(System.nanoTime() - begin)));
    }

    private void runDemo(LocalCluster cluster) throws Exception {
        look(cluster);
        var admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
        var demo = new Demo(admin, List.copyOf(programs.etcds().keySet()), programs.canRestore(), teller);
        String manifest = Files.readString(programs.operator().resolve("deploy/install.yaml"));
        if (installOnly) {
            demo.install(manifest);
        } else {
            demo.run(manifest);
        }
        if (keep) {
            demo.leave();
            teller.chapter("The cluster stays up; Ctrl-C ends it");
            look(cluster);
            teller.note("  kubectl scale etcd db --replicas=5");
            teller.note("  kubectl explain etcdcluster.spec");
            new CountDownLatch(1).await();
        }
    }

    private void look(LocalCluster cluster) {
        teller.note("look at it from another terminal:");
        teller.note(
                "  export KUBECONFIG=" + ShellWords.quote(cluster.kubeconfig().toString()));
        teller.note("  kubectl get pods -w");
        teller.note("  kubectl get etcdclusters -w");
        teller.note("  kubectl describe etcdcluster db");
        teller.note("  kubectl -n etcd-operator logs deployment/etcd-operator -f");
    }
}
