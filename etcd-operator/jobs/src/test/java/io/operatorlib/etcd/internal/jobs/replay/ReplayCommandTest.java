package io.operatorlib.etcd.internal.jobs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.EmptySnapshot;
import io.operatorlib.etcd.internal.jobs.snapshot.Run;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores made by hand, in which revision N was seen at second N. */
final class ReplayCommandTest {
    @TempDir
    Path store;

    @TempDir
    Path output;

    @BeforeEach
    void storeFirstSnapshot() throws IOException {
        storeSnapshot("a");
    }

    private void storeSnapshot(String clusterId) throws IOException {
        storeSnapshot(clusterId, clusterId, 1, true, "hourly");
    }

    private void storeSnapshot(String name, String clusterId, long revision, boolean verified, String backup)
            throws IOException {
        storeSnapshot(name, clusterId, revision, verified, backup, Instant.ofEpochSecond(revision));
    }

    private void storeSnapshot(
            String name, String clusterId, long revision, boolean verified, String backup, Instant time)
            throws IOException {
        var file = Files.createDirectories(store.resolve("shop/db")).resolve(name + ".db");
        EmptySnapshot.write(file);
        Files.writeString(file.resolveSibling(name + ".json"), """
                {"format": 1, "cluster": "shop/db", "clusterId": "%s", "takenAt": "%s", "sizeBytes": %d, "sha256": "%s",
                 "revision": %d, "version": "3.5.0", "verified": %b, "verification": "verified", "owner": "shop/%s"}
                """.formatted(
                        clusterId,
                        time,
                        Files.size(file),
                        Hashing.sha256().hashBytes(Files.readAllBytes(file)),
                        revision,
                        verified,
                        backup));
    }

    private Path storeSegment(String name, LogEntry... more) throws IOException {
        var segment = Segment.parse("shop/db/changes/hourly/" + name + ".seg").orElseThrow();
        Files.createDirectories(store.resolve(segment.folder()));
        try (var out = Files.newOutputStream(store.resolve(segment.key()))) {
            var writer = new SegmentWriter(out);
            for (long revision = segment.after() + 1; revision <= segment.last(); revision++) {
                var changed = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + revision))
                        .setModRevision(revision);
                writer.write(new LogEntry.Change(
                        Instant.ofEpochSecond(revision),
                        Event.newBuilder().setKv(changed).build()));
            }
            for (var entry : more) {
                writer.write(entry);
            }
            writer.finish(segment);
        }
        return store.resolve(segment.key());
    }

    private Run replay(String to, String... more) {
        var arguments = Stream.of(
                "replay",
                "--from=file://" + store,
                "--cluster=shop/db",
                "--to=" + to,
                "--into=" + output.resolve("db"));
        return Run.snapshot(Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }

    private List<String> readKeys() throws IOException {
        var keys = new ArrayList<String>();
        try (var in = new DatabaseReader(output.resolve("db"))) {
            in.read(
                    "key",
                    (_, value) -> keys.add(KeyValue.parseFrom(value).getKey().toStringUtf8()));
        }
        return keys;
    }

    @Test
    void aTimeGivesTheChangesUpToItAlsoFromOverlappingSegments() throws IOException {
        storeSegment("a-1-4-1000-4500");
        storeSegment("a-2-3-2500-3500");
        storeSegment("a-3-8-3500-8000");
        assertThat(replay("1970-01-01T01:00:05.999+01:00").number("revision")).isEqualTo(5);
        assertThat(readKeys()).containsExactly("k2", "k3", "k4", "k5");
        assertThat(replay("latest").number("revision")).isEqualTo(8);
        assertThat(replay("6").text("restoredTo")).isEqualTo("1970-01-01T00:00:06Z");
    }

    @Test
    void aTimeWithoutAnUploaderIsRestoredOnlyIfNothingChangedMeanwhile() throws IOException {
        storeSegment("a-1-3-1000-3100");
        storeSegment("a-3-3-3800-3900");
        storeSegment("a-3-7-untimed-7500");
        storeSegment("a-7-9-7500-9000");
        assertThat(replay("1970-01-01T00:00:03.5Z").number("revision")).isEqualTo(3);
        assertThat(replay("1970-01-01T00:00:05Z").text("message"))
                .contains("1970-01-01T00:00:03.900Z and 1970-01-01T00:00:07.500Z", "revisions 4 to 6");
        assertThat(replay("5").number("revision")).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "4", "7", "1970-01-01T00:00:07Z", "2999-01-01T00:00:00Z"})
    void aTargetInOrAfterAGapIsRefusedWithTheNearestOne(String to) throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSegment("a-5-9-5000-9000");
        var refused = replay(to);
        assertThat(refused.reason()).isEqualTo("TargetUnavailable");
        assertThat(refused.text("message")).matches(".* (3|1970-01-01T00:00:03Z)");
        assertThat(output).isEmptyDirectory();
    }

    @Test
    void aDamagedSegmentFailsOnlyTheTargetsThatNeedIt() throws IOException {
        storeSegment("a-1-3-1000-3000");
        var second = storeSegment("a-3-9-3000-9000");
        Files.write(second, Arrays.copyOf(Files.readAllBytes(second), 80));
        assertThat(replay("4").text("message")).endsWith("is truncated or changed; restore to revision 3 or earlier");
        assertThat(output).isEmptyDirectory();
        assertThat(replay("3").exitCode()).isZero();
        assertThat(readKeys()).containsExactly("k2", "k3");
    }

    @Test
    void aReplayIsNotProvenWithoutAHashAndFailsWithADifferentOne() throws IOException {
        storeSegment("a-1-5-1000-5000");
        assertThat(replay("5").verified()).isFalse();
        assertThat(replay("5").number("provenRevision")).isOne();
        storeSegment("a-5-5-5000-6000", new LogEntry.Hash(4, -1, 42));
        assertThat(replay("5").text("message")).contains("for revision 4", "restore to revision 1");
        assertThat(replay("3").reason()).isEqualTo("Damaged");
        assertThat(replay("1").verified()).isTrue();
    }

    @Test
    void aReplayThatAHashContradictsIsRestoredOnlyIfTheUserAcceptsThat() throws IOException {
        storeSegment("a-1-5-1000-5000", new LogEntry.Hash(4, -1, 42));
        assertThat(replay("latest").text("message")).contains("to.acceptUnproven");

        for (var accepted : List.of(replay("latest", "--accept-unproven"), fetch("--or-empty", "--accept-unproven"))) {
            assertThat(accepted.number("revision")).isEqualTo(5);
            assertThat(accepted.number("provenRevision")).isOne();
            assertThat(accepted.verified()).isFalse();
            assertThat(accepted.text("warning")).contains("for revision 4");
        }
        assertThat(readKeys()).containsExactly("k2", "k3", "k4", "k5");
    }

    @Test
    void aLaterHashSaysNothingOfATargetBeforeItsCompaction() throws IOException {
        storeSegment("a-1-9-1000-9000", new LogEntry.Hash(9, 6, 42));
        assertThat(replay("5").text("verification")).endsWith("no recorded hash covers the revisions after 1");
    }

    @Test
    void changesOfAnotherClusterOfTheSameNameAreTakenOnlyIfItsSnapshotIsNamed() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("b");
        storeSegment("b-1-9-1000-9000");
        assertThat(replay("2").reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(replay("2", "--own=a").text("clusterId")).isEqualTo("a");
        assertThat(replay("7", "--own=a").reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(replay("7", "--own=a", "--from=file://" + store + "/shop/db/b.db")
                        .text("clusterId"))
                .isEqualTo("b");
    }

    @Test
    void theStateBeforeARestoreIsNotTheLatestWhileTheRestoredClusterLacksASnapshot() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSegment("b-7-9-7000-9000");

        assertThat(replay("latest").exitCode()).isOne();
        assertThat(replay("latest").text("message")).contains("no snapshot").endsWith(" 3");
        assertThat(replay("latest", "--from=file://" + store + "/shop/db/a.db").number("revision"))
                .isEqualTo(3);
    }

    @Test
    void aSnapshotWithoutAQuorumDoesNotKeepTheLatestChangesFromBeingRestored() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "a", 4, false, "hourly");
        assertThat(replay("latest").text("warning")).contains("unproven");
        var manifest = store.resolve("shop/db/later.json");
        Files.writeString(
                manifest,
                Files.readString(manifest).replace(": \"verified\"", ": \"its keys are not those of 2 of 3 members\""));
        assertThat(replay("latest").reason()).isEqualTo("SnapshotAmbiguous");

        storeSegment("a-3-4-3000-4000");

        assertThat(replay("latest").exitCode()).isZero();
        assertThat(readKeys()).containsExactly("k2", "k3", "k4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "1970-01-01T00:00:02Z"})
    void aListedPeriodOfAFormerBackupIsRestoredThroughItsSuccessor(String to) throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "a", 9, true, "renamed");

        assertThat(replay(to, "--owner=shop/renamed").exitCode()).isZero();
        assertThat(readKeys()).containsExactly("k2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLatestStateIsALaterSnapshotOfAnotherBackupIfNoChangesLeadThere(boolean wasContinuous) throws IOException {
        if (wasContinuous) {
            storeSegment("a-1-3-1000-3000");
        }
        storeSnapshot("later", "a", 4, true, "manual");

        assertThat(replay("latest", "--owner=shop/hourly").text("key")).endsWith("later.db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --no-fallback"})
    void theUploaderOfAnotherClusterDoesNotBlockTheLatestStateOfTheNamedBackup(String option) throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "b", 1, true, "neighbour");
        moveTo("neighbour", storeSegment("b-1-9-3000-900000"));

        var restored = replay("latest", ("--owner=shop/hourly --own=a" + option).split(" "));

        assertThat(restored.text("clusterId")).isEqualTo("a");
        assertThat(readKeys()).containsExactly("k2", "k3");
    }

    private void moveTo(String backup, Path segment) throws IOException {
        var folder = Files.createDirectories(store.resolve("shop/db/changes/" + backup));
        Files.move(segment, folder.resolve(segment.getFileName()));
    }

    @Test
    void theLatestStateHasTheChangesOfAllBackupsInThePath() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "a", 1, true, "nightly");

        assertThat(replay("latest", "--owner=shop/nightly").number("revision")).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "4", "1970-01-01T00:00:04Z"})
    void segmentsWithAnotherKeyAreNotNeededIfOthersHaveTheirChanges(String to, @TempDir Path secret)
            throws IOException {
        var other = Encoding.of(Optional.of(TestKey.mount(secret, TestKey.generate())), Optional.empty());
        var plain = storeSegment("a-1-4-1000-4900");
        try (var out = other.encode(Files.newOutputStream(Path.of(plain + ".age")))) {
            Files.copy(plain, out);
        }
        Files.delete(plain);
        storeSegment("a-1-2-1000-2000");
        storeSegment("a-3-4-3000-4500");
        assertThat(replay(to).reason()).isEqualTo("KeyMissing");

        storeSegment("a-2-3-2000-3000");

        assertThat(replay(to).exitCode()).isZero();
        assertThat(readKeys()).containsExactly("k2", "k3", "k4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "lastest", "-1", "14:07:30", "2026-12-24T14:07:30", "99999999999999999999"})
    void aMistypedTargetIsRefused(String to) {
        assertThat(replay(to).reason()).isEqualTo("BadArgument");
    }

    private Run fetch(String... more) {
        var arguments =
                Stream.of("fetch", "--from=file://" + store, "--cluster=shop/db", "--into=" + output.resolve("db"));
        return Run.snapshot(Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void anOptionalRestoreHasTheStoredChanges() throws IOException {
        assertThat(fetch("--or-file", "--or-empty").number("revision")).isOne();
        storeSegment("a-1-3-1000-3000");

        assertThat(fetch("--or-file", "--or-empty", "--require-marker").number("revision"))
                .isEqualTo(3);
        assertThat(readKeys()).containsExactly("k2", "k3");
    }

    @Test
    void anOptionalRestoreIsRefusedIfTheLatestChangesFollowAGap() throws IOException {
        storeSegment("a-5-9-5000-9000");

        assertThat(fetch("--or-empty").reason()).isEqualTo("TargetUnavailable");
        assertThat(output).isEmptyDirectory();
    }

    @Test
    void theSnapshotOfAScheduleComesWithAWarningIfAnotherBackupHasLaterChanges() throws IOException {
        storeSnapshot("later", "a", 2, true, "nightly");
        storeSegment("a-1-3-1000-3000");

        var fetched = fetch("--owner=shop/nightly", "--scheduled");
        assertThat(fetched.number("revision")).isEqualTo(2);
        assertThat(fetched.text("warning")).contains("to: {latest: true}", "to: {revision: 3}");
        assertThat(fetch("--owner=shop/hourly", "--scheduled").reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(fetch("--owner=shop/nightly").number("revision")).isEqualTo(2);
    }

    @Test
    void theListingTellsWhetherARestoreMustNameItsState() throws IOException {
        String[] list = {"list", "--target=file://" + store, "--cluster=shop/db"};
        storeSegment("a-1-3-1000-3000");
        assertThat(Run.snapshot(list).result().get("choice").toString()).contains("SnapshotAmbiguous");
        assertThat(fetch().reason()).isEqualTo("SnapshotAmbiguous");

        storeSnapshot("later", "a", 9000, true, "hourly");
        assertThat(Run.snapshot(list).result().get("choice").toString()).contains("later.db");
        assertThat(fetch().number("revision")).isEqualTo(9000);
    }

    @Test
    void theLatestStateOfABackupThatHasStoppedHasTheChangesOfItsSuccessor() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "a", 1, true, "renamed");
        moveTo("renamed", storeSegment("a-3-4-3000-900000"));

        assertThat(replay("latest", "--owner=shop/hourly").number("revision")).isEqualTo(4);
    }

    @Test
    void theChangesOfAnAbandonedHistoryDoNotFollowALaterSnapshot() throws IOException {
        storeSegment("a-1-9-1000-9000");
        storeSnapshot("b", "a", 8, true, "hourly", Instant.ofEpochSecond(20));
        storeSnapshot("c", "a", 1, true, "hourly", Instant.ofEpochSecond(100));
        Files.writeString(store.resolve("shop/db/changes/hourly/history-a-9000-200000.json"), "[]");
        storeSegment("a-1-3-201000-203000");
        assertThat(replay("latest").reason()).isEqualTo("TargetUnavailable");

        storeSnapshot("d", "a", 1, true, "hourly", Instant.ofEpochSecond(201));
        assertThat(replay("latest").text("key")).endsWith("d.db");
        assertThat(readKeys()).containsExactly("k2", "k3");
        assertThat(replay("1970-01-01T00:00:09Z").text("key")).endsWith("a.db");
        assertThat(replay("2").text("message")).contains("a.db", "d.db");
        assertThat(replay("latest", "--from=file://" + store + "/shop/db/a.db").number("revision"))
                .isEqualTo(9);
    }

    @Test
    void noEarlierStateIsRestoredIfTheLatestIsDamaged() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("later", "a", 4, true, "manual");
        Files.writeString(store.resolve("shop/db/later.db"), "cut");

        var refused = replay("latest", "--owner=shop/hourly");

        assertThat(refused.text("message")).contains("later.db has 3 bytes").endsWith("to: {revision: 3}");
        assertThat(output).isEmptyDirectory();
        assertThat(replay("3", "--owner=shop/hourly").exitCode()).isZero();
    }

    @Test
    void theLatestStateHasTheHigherRevisionOfTwoSnapshotsThatBeganAtOnce() throws IOException {
        storeSnapshot("b", "a", 9, true, "hourly", Instant.ofEpochSecond(20));
        storeSnapshot("c", "a", 8, true, "nightly", Instant.ofEpochSecond(21));

        assertThat(replay("latest").number("revision")).isEqualTo(9);
    }

    /** A change of users or roles raises no revision. */
    @Test
    void theLatestStateIsTheLaterOfTwoSnapshotsWithTheSameRevision() throws IOException {
        storeSnapshot("b", "a", 9, true, "hourly", Instant.ofEpochSecond(20));
        storeSnapshot("c", "a", 9, true, "manual", Instant.ofEpochSecond(30));

        assertThat(replay("latest", "--owner=shop/hourly").text("key")).endsWith("/c.db");
    }

    @Test
    void anOptionalRestoreDoesNotOverlookChangesWhoseSnapshotsAreGone() throws IOException {
        storeSegment("a-5-9-5000-9000");
        Files.delete(store.resolve("shop/db/a.db"));
        Files.delete(store.resolve("shop/db/a.json"));
        Files.createFile(store.resolve("shop/db/start-empty"));

        assertThat(fetch("--or-file", "--or-empty", "--require-marker").text("message"))
                .contains("up to revision 9", "shop/db/changes");
        storeSnapshot("b", "a", 2, true, "nightly");
        assertThat(fetch("--or-empty").reason()).isEqualTo("TargetUnavailable");
        assertThat(output).isEmptyDirectory();

        storeSnapshot("c", "a", 5, true, "nightly");
        assertThat(fetch("--or-empty").number("revision")).isEqualTo(9);
    }

    @Test
    void aClusterThatStartedEmptyIsNotTheLatestStateBesideTheChangesOfItsPredecessor() throws IOException {
        storeSegment("a-1-3-1000-3000");
        storeSnapshot("empty", "b", 1, true, "nightly", Instant.ofEpochSecond(900));

        for (String owner : List.of("--owner=shop/nightly", "--owner=shop/hourly")) {
            assertThat(replay("latest", owner, "--own=b").text("message")).contains("different etcd clusters", "a.db");
        }
        assertThat(replay("3", "--owner=shop/hourly", "--own=b").exitCode()).isZero();
    }

    @Test
    void orphanedChangesOfAClusterThatRanAtTheSameTimeBlockOnlyThatCluster() throws IOException {
        storeSegment("a-1-3-1000-3000");
        moveTo("neighbour", storeSegment("b-1-5-2000-5000"));
        moveTo("neighbour", storeSegment("b-5-9-5000-900000"));

        assertThat(fetch("--or-empty").number("revision")).isEqualTo(3);
        assertThat(replay("latest").number("revision")).isEqualTo(3);
        assertThat(replay("latest", "--owner=shop/hourly").number("revision")).isEqualTo(3);
        assertThat(replay("latest", "--own=b").reason()).isEqualTo("TargetUnavailable");
    }

    @Test
    void orphanedChangesOfALaterClusterCountUnlessTheEarlierClusterStillExists() throws IOException {
        storeSegment("a-1-3-1000-3000");
        moveTo("other", storeSegment("b-5-9-5000-900000"));

        assertThat(fetch("--or-empty").reason()).isEqualTo("TargetUnavailable");
        assertThat(replay("latest", "--own=a").number("revision")).isEqualTo(3);
    }

    @Test
    void orphanedChangesAfterAGapBlockTheLatestStateAfterANamedSnapshot() throws IOException {
        String named = "--from=file://" + store + "/shop/db/a.db";
        storeSegment("a-1-3-1000-3000");
        moveTo("former", storeSegment("a-5-9-5000-9000"));

        assertThat(replay("latest", named).text("message"))
                .contains("changes/former", "The last revision that can be restored is 3");
        assertThat(output).isEmptyDirectory();
        assertThat(replay("3", named).exitCode()).isZero();
        assertThat(readKeys()).containsExactly("k2", "k3");

        storeSegment("a-5-9-5000-9000");
        assertThat(replay("latest", named).reason()).isEqualTo("TargetUnavailable");
    }
}
