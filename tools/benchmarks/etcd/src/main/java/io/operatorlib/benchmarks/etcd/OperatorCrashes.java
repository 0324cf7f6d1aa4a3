package io.operatorlib.benchmarks.etcd;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.quickstart.MemberList;
import io.operatorlib.testing.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Kills the operator with {@code kill -9} at random moments. Each cluster is created, loses a member's data, grows, shrinks and is
 * deleted, with one kill during each of these changes; every other cluster has its data on volumes. After each kill the cluster
 * must reach its desired state, as Kubernetes and etcd show it: exactly the desired pods, voting members and volume claims, with
 * the same cluster ID as at the beginning; after the deletion, nothing.
 */
final class OperatorCrashes {
    private static final String PERSISTENT = "  storage: {persistent: {size: 1Gi}}\n";

    private final EtcdAdmin admin;
    private final String etcdVersion;
    private final Random random;

    private String name = "";
    private boolean persistent;
    private long clusterId;

    OperatorCrashes(EtcdAdmin admin, String etcdVersion, long seed) {
        this.admin = admin;
        this.etcdVersion = etcdVersion;
        this.random = new Random(seed);
    }

    /**
     * A change during which the operator is killed.
     *
     * @param millis how long the change takes without a kill, which happens within that time
     * @param size the number of members after the change
     */
    private record Chapter(String title, int millis, int size, Runnable begin) {}

    void run(int kills) throws Exception {
        int killed = 0;
        for (int life = 0; killed < kills; life++) {
            name = "life-" + life;
            persistent = life % 2 == 1;
            clusterId = 0;
            for (Chapter chapter : chapters()) {
                killed++;
                survive(killed, chapter);
            }
        }
        System.out.println(
                killed
                        + " kills: each time converged, on one cluster ID in each life, without an orphaned pod, claim, member or process");
    }

    private List<Chapter> chapters() {
        String manifest = EtcdAdmin.cluster(name, 3, etcdVersion) + (persistent ? PERSISTENT : "");
        return List.of(
                new Chapter("create", 2_000, 3, () -> admin.apply(manifest)),
                new Chapter("replace", 3_000, 3, () -> admin.loseData(random(admin.healthyVoters(name)))),
                new Chapter("grow", 12_000, 5, () -> admin.resize(name, 5)),
                new Chapter("shrink", 4_000, 3, () -> admin.resize(name, 3)),
                new Chapter("delete", 2_000, 0, () -> admin.delete(name)));
    }

    private void survive(int number, Chapter chapter) throws Exception {
        Timing.until("the operator is ready", admin::operatorReady);
        var before = admin.members(name).stream().map(EtcdAdmin.Member::id).collect(Collectors.toSet());
        chapter.begin().run();
        int moment = random.nextInt(chapter.millis());
        Thread.sleep(moment);
        var victim = findOperator().orElseThrow();
        victim.destroyForcibly();
        long begin = System.nanoTime();
        boolean replaced = chapter.title().equals("replace");
        Timing.until(
                chapter.title() + " " + name,
                () -> back(victim)
                        && (chapter.size() == 0 ? gone() : converged(chapter.size()) && (!replaced || lost(before))));
        System.out.printf(
                Locale.ROOT,
                "kill %2d: %-7s %s%s, after %5d ms: converged %s later%n",
                number,
                chapter.title(),
                name,
                persistent ? " on volumes" : "",
                moment,
                Teller.seconds(Timing.since(begin)));
    }

    private boolean back(ProcessHandle killed) {
        return admin.operatorReady()
                && findOperator().filter(now -> !now.equals(killed)).isPresent();
    }

    private boolean gone() {
        return admin.cluster(name).isEmpty() && admin.remainingObjects(name) == 0 && EtcdAdmin.processes(name) == 0;
    }

    private boolean converged(int size) throws InterruptedException {
        var names = admin.members(name).stream().map(EtcdAdmin.Member::name).collect(Collectors.toSet());
        if (!admin.healthy(name, size)
                || admin.claims(name) != (persistent ? size : 0)
                || EtcdAdmin.processes(name) != size) {
            return false;
        }
        var list = MemberList.read(admin.endpoints(name));
        if (list.isEmpty() || list.get().learners() > 0 || !list.get().voters().equals(names)) {
            return false;
        }
        long id = list.get().clusterId();
        if (clusterId != 0 && clusterId != id) {
            throw new IllegalStateException(name + " has another cluster ID now: " + Long.toHexString(id) + ", and was "
                    + Long.toHexString(clusterId));
        }
        clusterId = id;
        return true;
    }

    private boolean lost(Set<String> before) {
        return admin.members(name).stream().anyMatch(member -> !before.contains(member.id()));
    }

    private String random(List<EtcdAdmin.Member> members) {
        return members.get(random.nextInt(members.size())).name();
    }

    /** The operator's process. */
    static Optional<ProcessHandle> findOperator() {
        return ProcessHandle.current()
                .descendants()
                .filter(OperatorCrashes::isOperator)
                .findFirst();
    }

    private static boolean isOperator(ProcessHandle process) {
        try {
            // ProcessHandle reports no arguments of a command line that is longer than 4 KB
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
            List<String> words = List.of(line.split("\0", -1));
            return words.get(0).endsWith("/java") && words.contains(LocalPrograms.OPERATOR);
        } catch (IOException ended) {
            return false;
        }
    }
}
