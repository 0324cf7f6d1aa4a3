package io.operatorlib.etcd.internal.jobs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.RestoreCommand;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdServer;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Await;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Samples;
import testsupport.Slow;

/** From a writer through the uploader, the replay and etcdutl to a new etcd. */
@Execution(ExecutionMode.CONCURRENT)
final class ReplayOnRealEtcdIT {
    /** For each version of etcd. */
    private static final int RANDOM_TARGETS = Integer.getInteger("operatorlib.targets", 7);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void randomTargetsAreProvenAndEqualTheRecordOfTheWriter(int minor) throws Exception {
        var random = new Random(Samples.firstSeed(0) + minor);
        try (var server = EtcdServer.launch(Programs.etcd(minor), folder, Loopback.host());
                var writer = new RecordingWriter(server)) {
            long lease = writer.grant(7, 900);
            long first = writer.change("none", List.of("lock"), "held", lease);
            var targets = new ArrayList<Long>();
            var uploader = follow(server);
            try {
                awaitStored(first);
                for (int phase = 0; phase < 3; phase++) {
                    long former = lease;
                    lease = writer.grant(random.nextLong(), 1000L + phase);
                    writeRandomly(writer, random, lease);
                    writer.revoke(former); // at first, one that the snapshot has
                    if (phase == 1) {
                        targets.add(writeAndDelete5000Keys(writer));
                        targets.add(targets.get(0) - 1);
                    }
                    storeHash(writer);
                    server.compact(writer.states().lastKey(), phase == 0);
                }
            } finally {
                uploader.close();
            }
            random.longs(RANDOM_TARGETS, first, writer.states().lastKey() + 1).forEach(targets::add);
            for (long target : targets) {
                assertThat(replay(target).number("provenRevision")).isEqualTo(target);
                try (var restored = restore(minor, target);
                        var reader = new RecordingWriter(restored)) {
                    assertThat(reader.read())
                            .as("revision %d", target)
                            .isEqualTo(writer.states().get(target));
                    // removes most pages of the written tree
                    restored.compact(reader.change("a", List.of("new"), "", 0), true);
                    assertThat(restored.get("new").getCount()).isOne();
                }
            }
        }
    }

    @Test
    @Slow
    void changesLargerThanTheQuotaAreRestoredWithinItAndAgainAfterARestore() throws Exception {
        var server = EtcdServer.launch(Programs.etcd(6), folder, Loopback.host());
        try {
            for (int restores = 0; restores < 2; restores++) {
                long last;
                try (var writer = new RecordingWriter(server)) {
                    var uploader = follow(server);
                    try {
                        awaitStored(server.revision());
                        for (int i = 0; i < (restores == 0 ? 20 : 1); i++) {
                            writer.change("none", List.of("large"), "x".repeat(500_000), 0);
                        }
                        last = storeHash(writer);
                    } finally {
                        uploader.close();
                    }
                }
                assertThat(replay(last).verified()).isTrue();
                server.close();
                server = restore(6, last, "--quota-backend-bytes=6000000");
                assertThat(server.put("accepted", "yes")).isGreaterThan(last);
                assertThat(server.get("large").getKvs(0).getModRevision()).isEqualTo(last);
            }
        } finally {
            server.close();
        }
    }

    private static void writeRandomly(RecordingWriter writer, Random random, long lease) {
        for (int i = 0; i < 60; i++) {
            int group = random.nextInt(9);
            var keys = random.ints(1 + random.nextInt(20), 0, 50)
                    .distinct()
                    .mapToObj(n -> "a" + group + "/" + n)
                    .toList();
            writer.change(
                    "a" + (group + 1) + "/" + random.nextInt(9),
                    keys,
                    "v".repeat(random.nextInt(i % 9 == 0 ? 9000 : 90)),
                    random.nextBoolean() ? lease : 0);
        }
    }

    private static long writeAndDelete5000Keys(RecordingWriter writer) {
        for (int from = 0; from < 5000; from += 125) {
            writer.change(
                    "none",
                    IntStream.range(from, from + 125).mapToObj(n -> "all/" + n).toList(),
                    "v".repeat(200),
                    0);
        }
        return writer.change("all/", List.of(), "", 0);
    }

    private AutoCloseable follow(EtcdServer server) {
        var progress = new Progress();
        var running = new FutureTask<>(() -> Run.snapshot(
                Map.of(),
                progress,
                "follow",
                "--cluster=shop/db",
                "--owner=shop/hourly",
                "--endpoints=" + server.url(),
                "--target=file://" + folder,
                "--compression=gzip"));
        new Thread(running).start();
        return () -> {
            progress.interrupt();
            running.get(1, TimeUnit.MINUTES);
        };
    }

    /** Returns the ID of the cluster. */
    private String awaitStored(long revision) {
        return Await.within(Duration.ofMinutes(2))
                .every(Duration.ofMillis(250))
                .untilPresent("revision " + revision + " is stored", () -> {
                    for (var period : Run.snapshot("list", "--cluster=shop/db", "--target=file://" + folder)
                            .result()
                            .getAsJsonArray("periods")) {
                        if (period.getAsJsonObject().get("toRevision").getAsLong() >= revision) {
                            return Optional.of(
                                    period.getAsJsonObject().get("clusterId").getAsString());
                        }
                    }
                    return Optional.empty();
                });
    }

    /** The uploader asks for hashes too seldom for a test. Returns the revision. */
    private long storeHash(RecordingWriter writer) throws Exception {
        var hash = writer.hash();
        var segment = new Segment(
                "shop/db/changes/hourly",
                awaitStored(hash.revision()),
                hash.revision(),
                hash.revision(),
                null,
                Instant.now(),
                "");
        try (var file = Files.newOutputStream(folder.resolve(segment.key()))) {
            var out = new SegmentWriter(file);
            out.write(hash);
            out.finish(segment);
        }
        return hash.revision();
    }

    private Run replay(long target) {
        var run = Run.snapshot(
                "replay",
                "--from=file://" + folder,
                "--cluster=shop/db",
                "--to=" + target,
                "--into=" + folder.resolve("scratch/snapshot.db"));
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run;
    }

    /** Starts etcd on the last replay, with the steps of a restored member. */
    private EtcdServer restore(int minor, long target, String... options) throws IOException {
        String host = Loopback.host();
        String peer = "http://" + host + ":2380";
        var scratch = folder.resolve("scratch");
        assertThat(Files.getPosixFilePermissions(scratch.resolve("snapshot.db")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        var etcdutl = Programs.etcd(minor).resolve("etcdutl");
        // status also checks the consistency of all pages
        var status = Command.of(etcdutl, "snapshot", "status", scratch.resolve("snapshot.db"), "--write-out=json");
        assertThat(status.run().successful()).contains("\"revision\":" + target + ",");
        Command.of(
                        etcdutl,
                        "snapshot",
                        "restore",
                        scratch.resolve("snapshot.db"),
                        "--data-dir=" + scratch.resolve("data"),
                        "--initial-cluster=default=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--bump-revision=1",
                        "--mark-compacted")
                .run()
                .successful();
        var finish = List.of(
                "finish",
                "--data-dir=" + folder.resolve(host),
                "--scratch=" + scratch,
                "--revision=" + (target + 100_000));
        assertThat(RestoreCommand.run(finish, System.err)).isZero();
        return EtcdServer.launch(Programs.etcd(minor), folder, host, options);
    }
}
