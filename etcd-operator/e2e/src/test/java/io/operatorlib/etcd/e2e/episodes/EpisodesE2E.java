package io.operatorlib.etcd.e2e.episodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/** Seeded faults on real etcd processes: {@code -Doperatorlib.episodes=200} for a longer run. */
@Isolated("several clusters under load starve other tests")
@Slow
class EpisodesE2E {
    private static final int EPISODES = Integer.getInteger("operatorlib.episodes", 10);
    private static final long FIRST = Long.getLong("operatorlib.episodes.first", 1);

    /** Episodes run concurrently, because each mostly waits for elections, connections and pods. */
    private static final int CONCURRENT = Integer.getInteger("operatorlib.episodes.atonce", 5);

    /** One episode in so many uses a real kube-apiserver. */
    private static final int REAL_SERVER_EVERY = 5;

    @Test
    @Timeout(3600)
    void noFaultOfMembersOrOperatorLosesAnAcknowledgedWrite() throws Exception {
        long begin = System.nanoTime();
        var players = Executors.newFixedThreadPool(CONCURRENT);
        var clusters = new ArrayList<ChaosCluster>();
        try {
            begin(clusters);
            var playing = new ArrayList<Future<Episode.Outcome>>();
            for (long seed = FIRST; seed < FIRST + EPISODES; seed++) {
                long drawn = seed;
                var cluster = clusters.get(seed % REAL_SERVER_EVERY == 0 ? clusters.size() - 1 : 0);
                playing.add(players.submit(() -> new Episode(cluster, drawn).play()));
            }
            var played = new ArrayList<Episode.Outcome>();
            var failures = new ArrayList<String>();
            for (var episode : playing) {
                try {
                    var outcome = episode.get();
                    System.out.println(outcome.line());
                    played.add(outcome);
                } catch (ExecutionException e) {
                    String failure = String.valueOf(e.getCause());
                    System.out.println(failure);
                    failures.add(failure);
                }
            }
            System.out.printf(
                    "%d episodes on real etcd %s, %d failed: %d operations, all linearizable; %d writes acknowledged,"
                            + " 0 lost; one cluster ID each; %.1f s%n%s",
                    EPISODES,
                    String.join(" and ", clusters.get(0).etcdVersions()),
                    failures.size(),
                    played.stream().mapToInt(Episode.Outcome::operations).sum(),
                    played.stream().mapToInt(Episode.Outcome::acknowledged).sum(),
                    (System.nanoTime() - begin) / 1e9,
                    table(played));
            assertThat(failures).isEmpty();
            assertThat(played).hasSize(EPISODES);
        } finally {
            players.shutdownNow();
            for (var cluster : clusters) {
                cluster.close();
            }
        }
    }

    /** Starts a cluster with our own API server, and one with kube-apiserver. */
    private static void begin(List<ChaosCluster> clusters) throws Exception {
        var local = ChaosCluster.local(FIRST);
        clusters.add(local);
        Prerequisites.require(local.disksAreSized(), "root, to mount the disks that it fills");
        clusters.add(ChaosCluster.beforeKubeApiServer(Programs.kubernetes(), FIRST));
    }

    /** How often each fault occurred during each change. */
    private static String table(List<Episode.Outcome> played) {
        var cells = new TreeMap<String, Map<String, Integer>>();
        for (Fault fault : Fault.all(true)) {
            cells.put(fault.description(), new TreeMap<>());
        }
        var changes = new TreeMap<String, Integer>();
        for (var outcome : played) {
            changes.merge(outcome.change(), 1, Integer::sum);
            outcome.done()
                    .forEach(fault ->
                            cells.getOrDefault(fault, new TreeMap<>()).merge(outcome.change(), 1, Integer::sum));
        }
        var text = new StringBuilder();
        changes.forEach((change, times) -> text.append(String.format("  %s: %d%n", change, times)));
        cells.forEach((fault, times) -> text.append(String.format(
                "  %-42s %s%n",
                fault,
                changes.keySet().stream()
                        .map(change -> String.format("%4d", times.getOrDefault(change, 0)))
                        .collect(Collectors.joining()))));
        return text.toString();
    }
}
