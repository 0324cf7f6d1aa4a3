package io.operatorlib.benchmarks;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.cluster.internal.process.Folders;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Starts an operator with {@code -Dresources=100000} resources, starts it again, and hands it over to a standby. Fails unless the
 * restart and the hand-over write nothing.
 */
public final class ManyResources {
    private static final int RESOURCES = Integer.getInteger("resources", 100_000);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration LOOK = Duration.ofMillis(50);

    private final Server server;
    private final Path folder;
    private long began;
    private long before;

    private ManyResources(Server server, Path folder) {
        this.server = server;
        this.folder = folder;
    }

    /** The operator of pages with leader election. It tells its progress by files. */
    public static final class Replica {
        private Replica() {}

        public static void main(String[] args) {
            var reconciles = new AtomicLong();
            Path folder = Path.of(System.getProperty("folder", "."));
            Operator.named("ours")
                    .leaderElection(LeaderElection.lease("ours"))
                    .controller(Controller.of(Ours.PAGE)
                            .owns(V1ConfigMap.class)
                            .workers(Work.WORKERS)
                            .reconcile(seen -> {
                                long number = reconciles.incrementAndGet();
                                if (number == 1 || number == RESOURCES) {
                                    boolean _ = folder.resolve(number == 1 ? "first" : "all")
                                            .toFile()
                                            .mkdir();
                                }
                                return Ours.reconcile(seen);
                            }))
                    .httpPort(Integer.getInteger("port", 0))
                    .run();
        }
    }

    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("benchmark");
        try (var server = new Server()) {
            new CrdRegistrar(server.api(), new RealScheduler(), "benchmark").register(Crd.hub(Ours.PAGE));
            var client = new KubeClient(server.api());
            for (int i = 0; i < RESOURCES; i++) {
                String page = "{\"metadata\":{\"name\":\"p" + i + "\"},\"spec\":{\"text\":\"v1\"}}";
                client.create(KindRef.of(Ours.PAGE), "default", Json.parse(page), "user");
            }
            new ManyResources(server, folder).run();
        } finally {
            Folders.delete(folder);
        }
    }

    private void run() throws Exception {
        System.out.println(
                "| " + RESOURCES + " resources | first reconcile | all reconciled | writes | CPU | resident | peak |");
        System.out.println("|" + "---|".repeat(7));
        begin();
        try (var first = start("first", 0)) {
            // a ConfigMap and a status for each
            report("first start", "first", first, Duration.ZERO, () -> server.writes() >= 2L * RESOURCES);
            first.end();
        }
        begin();
        try (var second = start("second", 0)) {
            report("restart", "second", second, Duration.ZERO, () -> reached("second", "all"));
            requireNoWrites();
            int port = freePort();
            try (var standby = start("standby", port)) {
                await(standby, () -> ready(port));
                Duration cpu = standby.cpu();
                System.out.printf(
                        Locale.ROOT,
                        "| a standby fills its caches | | | | %.0f s | %d MiB | %d MiB |%n",
                        cpu.toMillis() / 1e3,
                        standby.residentMegabytes(),
                        standby.peakMegabytes());
                begin();
                second.end();
                report("hand-over", "standby", standby, cpu, () -> reached("standby", "all"));
                standby.end();
                requireNoWrites();
            }
        }
    }

    private void begin() {
        began = System.nanoTime();
        before = server.writes();
    }

    private OperatorProcess start(String name, int port) throws IOException {
        Path own = Files.createDirectory(folder.resolve(name));
        var options = new ArrayList<>(Work.OPTIONS);
        options.add("-Dresources=" + RESOURCES);
        options.add("-Dport=" + port);
        options.add("-Dfolder=" + own);
        return new OperatorProcess(
                Replica.class, options, Files.writeString(own.resolve("kubeconfig"), server.kubeconfig()), own);
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static boolean ready(int port) {
        try {
            URI.create("http://127.0.0.1:" + port + "/readyz")
                    .toURL()
                    .openStream()
                    .close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean reached(String name, String mark) {
        return Files.exists(folder.resolve(name).resolve(mark));
    }

    private void report(String phase, String name, OperatorProcess process, Duration cpu, Callable<Boolean> done)
            throws Exception {
        double first = await(process, () -> reached(name, "first"));
        double all = await(process, done);
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f s | %.1f s | %d | %.0f s | %d MiB | %d MiB |%n",
                phase,
                first,
                all,
                server.writes() - before,
                process.cpu().minus(cpu).toMillis() / 1e3,
                process.residentMegabytes(),
                process.peakMegabytes());
    }

    /** Returns the seconds since the phase began. */
    private double await(OperatorProcess process, Callable<Boolean> reached) throws Exception {
        while (!reached.call()) {
            if (!process.alive() || System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new IllegalStateException("the operator does not get there:\n" + process.log());
            }
            Thread.sleep(LOOK.toMillis());
        }
        return (System.nanoTime() - began) / 1e9;
    }

    private void requireNoWrites() {
        if (server.writes() > before) {
            throw new IllegalStateException("converged resources were written: " + (server.writes() - before));
        }
    }
}
