package io.operatorlib.benchmarks.etcd;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.Upgrade;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Upgrades a cluster of three from the oldest to the newest version, by one edit of its spec, while a client writes.
 * The client knows all members, and goes to the next one when one fails.
 */
final class UpgradeMeasurement {
    /** So many writes are acknowledged before an upgrade begins. */
    private static final int WRITES = 500;

    private final EtcdAdmin admin;
    private final SortedMap<String, Path> etcds;

    /**
     * Creates the measurement.
     *
     * @param etcds the folder of each version, the oldest first
     */
    UpgradeMeasurement(EtcdAdmin admin, SortedMap<String, Path> etcds) {
        if (etcds.size() < 2) {
            throw new IllegalArgumentException("an upgrade needs two or more folders with different versions of etcd,"
                    + " separated by colons, and there is only " + etcds.keySet());
        }
        this.admin = admin;
        this.etcds = etcds;
    }

    private record Result(Duration time, long acknowledged, long lost, LoadWriter.Gap gap) {
        @Override
        public String toString() {
            return acknowledged + " writes acknowledged, " + lost + " lost, longest gap " + gap
                    + " with the failed tries " + gap.tries() + ", " + Teller.seconds(time);
        }
    }

    private interface Upgrading {
        void run() throws Exception;
    }

    void run(int rounds) throws Exception {
        var results = new ArrayList<Result>();
        for (int round = 1; round <= rounds; round++) {
            results.add(upgrade("upgrade-" + round));
            System.out.println("round " + round + ": " + results.get(round - 1));
        }
        System.out.println(String.join(" → ", etcds.keySet()) + ": " + row(results));
    }

    private Result upgrade(String name) throws Exception {
        var upgrade = new Upgrade(admin, name, List.copyOf(etcds.keySet()));
        admin.apply(EtcdAdmin.plainCluster(name, 3, etcds.firstKey()));
        Timing.until("three voters of " + name, () -> admin.healthy(name, 3));
        // the pods keep their addresses, because only their images change
        var result = measure(admin.endpoints(name), () -> {
            upgrade.begin();
            Timing.until("all members of " + name + " run " + etcds.lastKey(), upgrade::isComplete);
        });
        admin.delete(name);
        Timing.until("nothing of " + name, () -> admin.cluster(name).isEmpty() && admin.remainingObjects(name) == 0);
        return result;
    }

    private static Result measure(List<String> endpoints, Upgrading upgrade) throws Exception {
        try (var writer = LoadWriter.start("upgrade/", () -> endpoints)) {
            Timing.until(WRITES + " writes", () -> writer.acknowledged() >= WRITES);
            writer.forgetGaps();
            long begin = System.nanoTime();
            upgrade.run();
            var time = Timing.since(begin);
            var gap = writer.longestGap();
            long lost = writer.stopAndCountLost();
            return new Result(time, writer.acknowledged(), lost, gap);
        }
    }

    private static String row(List<Result> results) {
        var gaps =
                results.stream().map(result -> result.gap().length()).sorted().toList();
        return results.stream().mapToLong(Result::lost).sum() + " of "
                + results.stream().mapToLong(Result::acknowledged).sum() + " writes lost, longest gap: median "
                + gaps.get(gaps.size() / 2).toMillis() + " ms, maximum "
                + gaps.getLast().toMillis() + " ms, " + results.size() + " runs";
    }
}
