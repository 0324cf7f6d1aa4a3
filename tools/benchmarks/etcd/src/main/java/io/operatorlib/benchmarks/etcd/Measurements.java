package io.operatorlib.benchmarks.etcd;

import static io.operatorlib.benchmarks.etcd.Timing.since;
import static io.operatorlib.benchmarks.etcd.Timing.until;

import io.operatorlib.KubeApis;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Measures how long the operator takes, and what it costs while nothing changes. It only prints the results. */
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
        STEADY(10);

        private final int rounds;

        Subject(int rounds) {
            this.rounds = rounds;
        }
    }

    /** How a member ends before its data is lost. */
    private enum Loss {
        KILLED,
        STOPPED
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
    }

    private final LocalPrograms programs;
    private final LocalCluster cluster;
    private final EtcdAdmin admin;

    private Measurements(LocalPrograms programs, LocalCluster cluster) {
        this.programs = programs;
        this.cluster = cluster;
        this.admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
    }

    public static void main(String[] args) throws Exception {
        var given = CommandLines.parseOrExit(new Arguments(), args);
        var programs =
                new LocalPrograms(given.etcds.get(0), given.operator, given.etcds.subList(1, given.etcds.size()));
        int rounds = given.rounds > 0 ? given.rounds : given.subject.rounds;
        Path folder = Files.createTempDirectory("operator-lib-");
        try (var cluster = LocalCluster.start(programs.options(folder))) {
            var measurements = new Measurements(programs, cluster);
            // with one replica, the process that reconciles is the one that is measured
            measurements.admin.apply(Files.readString(programs.operator().resolve("deploy/install.yaml"))
                    .replace("replicas: 2", "replicas: 1"));
            until("the operator is ready", measurements.admin::operatorReady);
            switch (given.subject) {
                case CREATE -> measurements.create(rounds);
                case REPLACE -> measurements.replace(rounds);
                case UPGRADE -> new UpgradeMeasurement(measurements.admin, programs.etcds()).run(rounds);
                case STEADY -> measurements.steady(rounds);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    /** The time until each of three voting members serves a linearizable read: with the defaults and without them, in turns. */
    private void create(int rounds) throws Exception {
        var safe = new ArrayList<Duration>();
        var plain = new ArrayList<Duration>();
        for (int round = 0; round <= rounds; round++) {
            safe.add(create("safe-" + round, EtcdAdmin.cluster("safe-" + round, 3, programs.etcdVersion())));
            plain.add(create("plain-" + round, EtcdAdmin.plainCluster("plain-" + round, 3, programs.etcdVersion())));
        }
        // the first round warms the JVMs up
        print(safe.subList(1, safe.size()), "three voters serve, with TLS and volumes");
        print(plain.subList(1, plain.size()), "three voters serve, without both");
    }

    private Duration create(String name, String manifest) throws Exception {
        long begin = System.nanoTime();
        admin.apply(manifest);
        until("three pods of " + name, () -> admin.endpoints(name).size() == 3);
        awaitReads(name);
        var time = since(begin);
        remove(name);
        return time;
    }

    /** The time from the loss of a member's data until three voting members serve again, for both kinds of loss. */
    private void replace(int rounds) throws Exception {
        admin.apply(EtcdAdmin.plainCluster("replace", 3, programs.etcdVersion()));
        until("three voters", () -> admin.healthy("replace", 3));
        var times = new EnumMap<Loss, List<Duration>>(Loss.class);
        for (int round = 0; round <= rounds; round++) {
            for (var loss : Loss.values()) {
                Thread.sleep(PEERS_CONNECTED.toMillis());
                Duration time = replaceMember(loss);
                System.out.println("round " + round + ", " + loss + ": " + Teller.seconds(time));
                if (round > 0) { // the first round warms the JVMs up
                    times.computeIfAbsent(loss, _ -> new ArrayList<>()).add(time);
                }
            }
        }
        times.forEach((loss, taken) -> print(
                taken,
                switch (loss) {
                    case KILLED -> "a member that was killed and lost its data (its pod evicted) is replaced";
                    case STOPPED -> "a member that was stopped and lost its data (its pod deleted) is replaced";
                }));
    }

    private Duration replaceMember(Loss loss) throws Exception {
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
        awaitReads("replace");
        return since(begin);
    }

    /** The writes and the CPU time of the operator while nothing changes. */
    private void steady(int clusters) throws Exception {
        for (int number = 0; number < clusters; number++) {
            String name = "steady-" + number;
            admin.apply(EtcdAdmin.plainCluster(name, 3, programs.etcdVersion()));
            until("three voters of " + name, () -> admin.healthy(name, 3));
        }
        Thread.sleep(WARM_UP.toMillis());
        long writes = writes();
        var process = findOperator().orElseThrow();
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
        admin.abandon(name); // members that stop together wait for each other
        admin.deleteClaims(name);
        until("nothing of " + name, () -> admin.cluster(name).isEmpty() && admin.remainingObjects(name) == 0);
    }

    private long writes() {
        return cluster.server().requests().stream()
                .filter(request -> request.caller().equals(OPERATOR)
                        && request.mutating()
                        && !request.resource().equals("leases"))
                .count();
    }

    private void awaitReads(String name) throws Exception {
        for (String url : admin.endpoints(name)) {
            until("a linearizable read at " + url, () -> MemberAccess.reads(url, admin.connect(name)));
        }
    }

    private static Optional<ProcessHandle> findOperator() {
        return ProcessHandle.current()
                .descendants()
                .filter(Measurements::isOperator)
                .findFirst();
    }

    private static boolean isOperator(ProcessHandle process) {
        try {
            // ProcessHandle reports no arguments of a command line that is longer than 4 KB
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
            List<String> words = List.of(line.split("\0", -1));
            return words.get(0).endsWith("/java") && words.contains(LocalPrograms.OPERATOR);
        } catch (IOException _) {
            return false;
        }
    }

    private static void print(List<Duration> times, String what) {
        var sorted = times.stream().sorted().toList();
        System.out.println(what + ": median " + Teller.seconds(sorted.get(sorted.size() / 2)) + " ("
                + Teller.seconds(sorted.get(0)) + " to " + Teller.seconds(sorted.getLast()) + ", "
                + sorted.size() + " runs)");
    }
}
