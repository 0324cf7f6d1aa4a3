package io.operatorlib.benchmarks.etcd;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.cluster.Member;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.testing.cluster.process.Folders;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import testsupport.ChildProcess;
import testsupport.Command;

/**
 * A three-member etcd cluster without an operator, as the baseline for measurements: the processes are started directly, and each
 * step follows the previous one at once.
 */
final class ManualCluster implements AutoCloseable {
    /** Loopback addresses that the pods of the local cluster do not use. */
    private static final String NETWORK = "127.77.0.";

    private static final String TOKEN = "by-hand";

    private static final int TRY_MILLIS = 400;

    private final Path folder;
    private Path etcd;
    private final Map<Integer, ChildProcess> processes = new HashMap<>();

    private ManualCluster(Path etcd, Path folder) {
        this.etcd = etcd;
        this.folder = folder;
    }

    /** Starts members 1 to 3 as a new cluster and waits until each serves a linearizable read. */
    static ManualCluster create(Path etcdFolder, Path folder) throws IOException, InterruptedException {
        var cluster = new ManualCluster(etcdFolder.resolve("etcd"), folder);
        var initial = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> "m" + number + "=" + peer(number))
                .collect(Collectors.joining(","));
        for (int number = 1; number <= 3; number++) {
            cluster.start(number, initial, "new");
        }
        awaitReads(clientUrls());
        return cluster;
    }

    /** The client URLs of members 1 to 3. */
    static List<String> clientUrls() {
        return List.of(client(1), client(2), client(3));
    }

    /**
     * Restarts members 1 to 3 with another version, one at a time: first the followers, and then, after a transfer of leadership,
     * the former leader. Waits until they have agreed on the version.
     */
    void upgrade(Path etcdFolder, int minor) throws IOException, InterruptedException {
        etcd = etcdFolder.resolve("etcd");
        var endpoints = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Etcd.Endpoint(peer(number), client(number)))
                .toList();
        long clusterId =
                MemberIds.cluster(endpoints.stream().map(ManualCluster::id).toList());
        try (var admin = new JetcdEtcd()) {
            long leader = admin.observe(clusterId, endpoints).leader();
            var last = endpoints.stream()
                    .filter(endpoint -> id(endpoint) == leader)
                    .findFirst()
                    .orElseThrow();
            for (var endpoint : endpoints) {
                if (!endpoint.equals(last)) {
                    restart(endpoints.indexOf(endpoint) + 1);
                }
            }
            long successor = id(endpoints.get(last.equals(endpoints.get(0)) ? 1 : 0));
            admin.moveLeader(last, successor, Etcd.CHANGE_DEADLINE);
            restart(endpoints.indexOf(last) + 1);
            while (!agreed(admin, clusterId, endpoints, minor)) {
                Thread.sleep(20);
            }
        }
    }

    private static long id(Etcd.Endpoint member) {
        return MemberIds.member(member.peerUrl(), TOKEN);
    }

    static long idOf(int number) {
        return MemberIds.member(peer(number), TOKEN);
    }

    static String host(int number) {
        return NETWORK + number;
    }

    /** Stops a member, and starts it with options that replace or add to the usual ones. */
    void restartWith(int number, List<String> options) throws IOException {
        end(number, Loss.STOPPED);
        start(number, "m" + number + "=" + peer(number), "existing", options.toArray(String[]::new));
    }

    private void restart(int number) throws IOException, InterruptedException {
        restartWith(number, List.of());
        awaitReads(List.of(client(number)));
    }

    private static boolean agreed(Etcd admin, long clusterId, List<Etcd.Endpoint> endpoints, int minor) {
        try {
            return admin.version(clusterId, endpoints).minor() == minor;
        } catch (EtcdException e) {
            return false; // the version is about to change
        }
    }

    /** How a member ends before its data is lost. */
    enum Loss {
        /** Its process is killed. */
        KILLED,
        /** Its process ends gracefully, which takes etcd a second. */
        STOPPED
    }

    /** Ends member 3, deletes its data, and replaces it with member 4: remove, add as learner, start, promote. */
    void replaceLost(Loss loss) throws IOException, InterruptedException {
        end(3, loss);
        Folders.delete(folder.resolve("m3"));
        try (var admin =
                Client.builder().endpoints(client(1)).waitForReady(false).build()) {
            var cluster = admin.getClusterClient();
            untilDone(() -> {
                for (Member member : cluster.listMember()
                        .get(TRY_MILLIS, TimeUnit.MILLISECONDS)
                        .getMembers()) {
                    if (member.getPeerURIs().contains(URI.create(peer(3)))) {
                        cluster.removeMember(member.getId()).get(TRY_MILLIS, TimeUnit.MILLISECONDS);
                    }
                }
            });
            var id = new long[1];
            untilDone(() -> id[0] = cluster.addMember(List.of(URI.create(peer(4))), true)
                    .get(TRY_MILLIS, TimeUnit.MILLISECONDS)
                    .getMember()
                    .getId());
            start(
                    4,
                    Stream.of(1, 2, 4)
                            .map(number -> "m" + number + "=" + peer(number))
                            .collect(Collectors.joining(",")),
                    "existing");
            untilDone(() -> cluster.promoteMember(id[0]).get(TRY_MILLIS, TimeUnit.MILLISECONDS));
        }
        awaitReads(List.of(client(1), client(2), client(4)));
    }

    /** Waits until each of the members serves a linearizable read. */
    static void awaitReads(List<String> clientUrls) throws InterruptedException {
        var waiting = new ArrayList<>(clientUrls);
        while (!waiting.isEmpty()) {
            waiting.removeIf(MemberAccess::reads);
        }
    }

    @Override
    public void close() throws IOException {
        for (int number : List.copyOf(processes.keySet())) {
            end(number, Loss.KILLED);
        }
        Folders.delete(folder);
    }

    private void start(int number, String initialCluster, String state, String... options) throws IOException {
        String name = "m" + number;
        Files.createDirectories(folder);
        // not Servers.etcd: the baseline has the timing and the fsync of the operator's members
        var process = Command.of(etcd, "--name=" + name, "--data-dir=" + folder.resolve(name))
                .with("--listen-client-urls=" + client(number), "--advertise-client-urls=" + client(number))
                .with("--listen-peer-urls=" + peer(number), "--initial-advertise-peer-urls=" + peer(number))
                .with("--initial-cluster=" + initialCluster, "--initial-cluster-token=" + TOKEN)
                .with("--initial-cluster-state=" + state, options)
                .log(folder.resolve(name + ".log"))
                .start();
        processes.put(number, process);
    }

    private void end(int number, Loss how) {
        var process = processes.remove(number);
        switch (how) {
            case KILLED -> process.close();
            case STOPPED -> process.terminate().awaitExit();
        }
    }

    /** A request that etcd may refuse for a while. */
    private interface Attempt {
        void run() throws ExecutionException, TimeoutException, InterruptedException;
    }

    private static void untilDone(Attempt attempt) throws InterruptedException {
        while (true) {
            try {
                attempt.run();
                return;
            } catch (ExecutionException | TimeoutException e) {
                Thread.sleep(20);
            }
        }
    }

    private static String client(int number) {
        return "http://" + NETWORK + number + ":2379";
    }

    private static String peer(int number) {
        return "http://" + NETWORK + number + ":2380";
    }
}
