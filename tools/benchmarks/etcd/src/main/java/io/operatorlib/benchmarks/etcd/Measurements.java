package io.operatorlib.benchmarks.etcd;

import static io.operatorlib.benchmarks.etcd.Timing.since;
import static io.operatorlib.benchmarks.etcd.Timing.until;

import io.operatorlib.KubeApis;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.process.Folders;
import io.operatorlib.testing.internal.CommandLines;
import io.operatorlib.testing.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Measures how long the operator takes, compared with the same changes by hand, and what it costs while nothing changes. It only
 * prints the results.
 */
public final class Measurements {

    /** etcd changes its members only after its peers were connected for five seconds. */
    private static final Duration PEERS_CONNECTED = Duration.ofSeconds(6);

    /** After this time the JIT compiler has compiled the operator's code. */
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    private static final Duration STEADY = Duration.ofSeconds(60);
    private static final String OPERATOR = "system:serviceaccount:etcd-operator:etcd-operator";

    enum Subject {
        CREATE(9),
        REPLACE(9),
        UPGRADE(5),
        TLS(3),
        STEADY(10),
        KILL(50);

        private final int rounds;

        Subject(int rounds) {
            this.rounds = rounds;
        }
    }

    @Command(name = "Measurements")
    @SuppressWarnings("NullAway.Init") // picocli sets the parameters
    static final class Arguments {
        @Parameters(index = "0", arity = "1", split = ":", description = "folders; upgrade needs consecutive versions")
        List<Path> etcds;

        @Parameters(index = "1", description = "the folder of its module")
        Path operator;

        @Parameters(index = "2", description = "${COMPLETION-CANDIDATES}")
        Subject subject;

        @Parameters(index = "3", arity = "0..1", description = "for steady, the number of clusters")
        int rounds;

        @Parameters(index = "4", arity = "0..1")
        long seed = 1;
    }

    private final LocalPrograms programs;
    private final Path folder;
    private final LocalCluster cluster;
    private final EtcdAdmin admin;

    private Measurements(LocalPrograms programs, Path folder, LocalCluster cluster) {
        this.programs = programs;
        this.folder = folder;
        this.cluster = cluster;
        this.admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
    }

    public static void main(String[] args) throws Exception {
        var given = CommandLines.parseOrExit(new Arguments(), args);
        var programs =
                new LocalPrograms(given.etcds.get(0), given.operator, given.etcds.subList(1, given.etcds.size()));
        int rounds = given.rounds > 0 ? given.rounds : given.subject.rounds;
        Path folder = Files.createTempDirectory("operator-lib-");
        var options = programs.options(folder);
        try (var cluster =
                LocalCluster.start(given.subject == Subject.KILL ? LocalPrograms.withShortBackoff(options) : options)) {
            var measurements = new Measurements(programs, folder, cluster);
            // with one replica, the process that reconciles is the one that is measured or killed
            measurements.admin.apply(Files.readString(programs.operator().resolve("deploy/install.yaml"))
                    .replace("replicas: 2", "replicas: 1"));
            until("the operator is ready", measurements.admin::operatorReady);
            switch (given.subject) {
                case CREATE -> measurements.create(rounds);
                case REPLACE -> measurements.replace(rounds);
                case UPGRADE ->
                    new UpgradeMeasurement(measurements.admin, programs.etcds(), folder.resolve("by-hand")).run(rounds);
                case TLS ->
                    new TlsMeasurement(measurements.admin, programs.etcds(), folder.resolve("by-hand")).run(rounds);
                case STEADY -> measurements.steady(rounds);
                case KILL -> new OperatorCrashes(measurements.admin, programs.etcdVersion(), given.seed).run(rounds);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    /** The time until each of three voting members serves a linearizable read. */
    private void create(int rounds) throws Exception {
        var times = new Times();
        for (int round = 0; round <= rounds; round++) {
            long begin = System.nanoTime();
            var three = ManualCluster.create(programs.etcd(), folder.resolve("by-hand"));
            var byHand = since(begin);
            three.close();
            String name = "create-" + round;
            begin = System.nanoTime();
            admin.apply(EtcdAdmin.cluster(name, 3, programs.etcdVersion()));
            until("three pods of " + name, () -> admin.endpoints(name).size() == 3);
            ManualCluster.awaitReads(admin.endpoints(name));
            var operator = since(begin);
            remove(name);
            if (round > 0) { // the first round warms both up
                times.add(operator, byHand);
            }
        }
        times.print("three voters serve");
    }

    /** The time from the loss of a member's data until three voting members serve again, for both kinds of loss. */
    private void replace(int rounds) throws Exception {
        admin.apply(EtcdAdmin.cluster("replace", 3, programs.etcdVersion()));
        until("three voters", () -> admin.healthy("replace", 3));
        var times = new EnumMap<ManualCluster.Loss, Times>(ManualCluster.Loss.class);
        for (int round = 0; round <= rounds; round++) {
            for (var loss : ManualCluster.Loss.values()) {
                Duration operator;
                Duration byHand;
                try (var three = ManualCluster.create(programs.etcd(), folder.resolve("by-hand"))) {
                    long connectedAt = System.nanoTime() + PEERS_CONNECTED.toNanos();
                    operator = replaceByOperator(loss);
                    Thread.sleep(Math.max(0, (connectedAt - System.nanoTime()) / 1_000_000));
                    long begin = System.nanoTime();
                    three.replaceLost(loss);
                    byHand = since(begin);
                }
                System.out.println("round " + round + ", " + loss + ": operator " + Teller.seconds(operator)
                        + ", by hand " + Teller.seconds(byHand));
                if (round > 0) { // the first round warms both up
                    times.computeIfAbsent(loss, any -> new Times()).add(operator, byHand);
                }
            }
        }
        times.forEach((loss, taken) -> taken.print(
                switch (loss) {
                    case KILLED -> "a member that was killed and lost its data (its pod evicted) is replaced";
                    case STOPPED -> "a member that was stopped and lost its data (its pod deleted) is replaced";
                }));
    }

    private Duration replaceByOperator(ManualCluster.Loss loss) throws Exception {
        var lost = admin.members("replace").get(0);
        long begin = System.nanoTime();
        switch (loss) {
            case KILLED -> cluster.evict("default", lost.name(), "measured");
            case STOPPED -> admin.deletePod(lost.name());
        }
        until(
                "another member in the place of " + lost.name(),
                () -> admin.healthy("replace", 3)
                        && admin.members("replace").stream()
                                .noneMatch(member -> member.id().equals(lost.id())));
        ManualCluster.awaitReads(admin.endpoints("replace"));
        return since(begin);
    }

    /** The writes and the CPU time of the operator while nothing changes. */
    private void steady(int clusters) throws Exception {
        for (int number = 0; number < clusters; number++) {
            String name = "steady-" + number;
            admin.apply(EtcdAdmin.cluster(name, 3, programs.etcdVersion()));
            until("three voters of " + name, () -> admin.healthy(name, 3));
        }
        Thread.sleep(WARM_UP.toMillis());
        long writes = writes();
        var process = OperatorCrashes.findOperator().orElseThrow();
        var cpu = process.info().totalCpuDuration().orElse(Duration.ZERO);
        Thread.sleep(STEADY.toMillis());
        var used = process.info().totalCpuDuration().orElse(Duration.ZERO).minus(cpu);
        System.out.printf(
                Locale.ROOT,
                "%d clusters, %d s at rest: %d writes by the operator, CPU %.2f %% of a core%n",
                clusters,
                STEADY.toSeconds(),
                writes() - writes,
                100.0 * used.toMillis() / STEADY.toMillis());
    }

    private void remove(String name) throws Exception {
        admin.delete(name);
        until("nothing of " + name, () -> admin.cluster(name).isEmpty() && admin.remainingObjects(name) == 0);
    }

    private long writes() {
        return cluster.server().requests().stream()
                .filter(request -> request.caller().equals(OPERATOR)
                        && request.mutating()
                        && !request.resource().equals("leases"))
                .count();
    }

    /** The times of the operator, and those by hand. */
    private static final class Times {
        private final List<Duration> ours = new ArrayList<>();
        private final List<Duration> hands = new ArrayList<>();

        void add(Duration operator, Duration byHand) {
            ours.add(operator);
            hands.add(byHand);
        }

        void print(String what) {
            System.out.println(what + ": operator " + row(ours) + ", by hand " + row(hands));
        }

        private static String row(List<Duration> times) {
            var sorted = times.stream().sorted().toList();
            return "median " + Teller.seconds(sorted.get(sorted.size() / 2)) + " (" + Teller.seconds(sorted.get(0))
                    + " to " + Teller.seconds(sorted.get(sorted.size() - 1)) + ", " + sorted.size() + " runs)";
        }
    }
}
