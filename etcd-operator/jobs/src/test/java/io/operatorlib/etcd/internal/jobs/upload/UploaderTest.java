package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.internal.jobs.replay.ChangeListing;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** What an uploader stores and reports, in fake time. */
final class UploaderTest {
    private UploaderRig rig;
    private FakeEtcd etcd;

    @BeforeEach
    void start(@TempDir Path folder) {
        rig = new UploaderRig(folder);
        etcd = rig.etcd;
        rig.idle(3);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void storesEveryFiveSecondsWithChangesAndEachMinuteWithout() throws IOException {
        rig.idle(180);
        assertThat(rig.segments()).hasSize(1 + 3);

        rig.run(60, () -> {
            assertThat(rig.report().lagSeconds()).isLessThanOrEqualTo(5);
            etcd.write();
        });

        assertThat(rig.segments()).hasSize(4 + 12);
        rig.idle(50);
        assertThat(rig.report().lagSeconds()).isZero();
        rig.assertEachEventIsStoredOnce();
    }

    @Test
    void tenMinutesWithoutTheStoreLoseNeitherChangesNorTheirTimes() throws IOException {
        rig.store.failure = Reason.StoreUnavailable;
        rig.run(600, () -> {
            etcd.compacted = etcd.revision;
            etcd.write();
        });

        assertThat(rig.report())
                .extracting(
                        UploaderReport::reason,
                        UploaderReport::storedRevision,
                        UploaderReport::receivedRevision,
                        UploaderReport::lagSeconds)
                .containsExactly("StoreUnavailable", 1L, 601L, 600L);
        assertThat(rig.uploader.findLastingRefusal()).isEmpty();
        rig.store.failure = null;
        rig.idle(6);
        rig.assertEachEventIsStoredOnce();
        assertThat(rig.segments()).allMatch(segment -> segment.from() != null);
    }

    @Test
    void aFullSpoolEndsTheWatchUntilTheStoreIsBack() throws IOException {
        rig.restart(2000);
        rig.idle(3);
        rig.store.failure = Reason.StoreUnavailable;
        rig.write(600);

        assertThat(rig.report().receivedRevision()).isBetween(20L, 100L);
        assertThat(etcd.openWatches).isZero();
        rig.store.failure = null;
        rig.idle(10);
        rig.assertEachEventIsStoredOnce();
    }

    @Test
    void aSuccessorResumesAndClaimsNoTimesForWhatItCaughtUp() throws IOException {
        rig.write(5);
        rig.restart(Spool.MAX_BYTES);
        etcd.write();
        etcd.write();
        rig.now = rig.now.plusSeconds(300);
        var resumed = rig.now;
        rig.idle(8);

        rig.assertEachEventIsStoredOnce();
        assertThat(rig.report().periods())
                .satisfiesExactly(
                        before -> assertThat(Instant.parse(before.until())).isEqualTo(resumed.minusSeconds(300)),
                        caughtUp -> assertThat(caughtUp).isEqualTo(new Period("a1", 7, 7, null, null)),
                        after -> assertThat(Instant.parse(after.from())).isAfter(resumed));
    }

    @Test
    void theOpenSegmentIsStoredWhenEtcdGoesAway() {
        rig.write(1);
        etcd.down = true;
        rig.idle(1);

        assertThat(rig.report().storedRevision()).isEqualTo(2);
        rig.idle(29);
        assertThat(rig.report().reason()).isEqualTo("EtcdUnreachable");
        assertThat(rig.report().lagSeconds()).isEqualTo(30);
    }

    @Test
    void fragmentsAreUsedOnlyUntilALargeRevisionHasPassed() throws IOException {
        etcd.largeRevision = 2;
        rig.write(1);
        rig.idle(5);
        assertThat(etcd.sendsFragments).isTrue();

        rig.write(1);
        rig.idle(6);

        assertThat(etcd.sendsFragments).isFalse();
        rig.assertEachEventIsStoredOnce();
    }

    @Test
    void halfARevisionIsNeverStored() throws IOException {
        rig.write(1);
        etcd.write(2, 0);
        etcd.breaksInFragment = true;
        rig.idle(10);

        assertThat(rig.report().storedRevision()).isEqualTo(2);
        etcd.down = false;
        rig.idle(6);
        rig.assertEachEventIsStoredOnce();
    }

    @LargeOnly
    @Test
    void underRandomFaultsAllEventsAreStoredAndNoTimeIsWrong() throws IOException {
        rig.latency = Duration.ofMillis(100);
        var random = new Random(1);
        var written = new HashMap<Long, Instant>();
        rig.run(3000, () -> {
            switch (random.nextInt(40)) {
                case 0 -> etcd.down = true;
                case 1 -> etcd.watchIsSilent = true;
                case 2 -> etcd.breaksInFragment = true;
                case 3 -> rig.store.failure = Reason.StoreUnavailable;
                case 4 -> rig.restart(random.nextInt(1000, 5000));
                case 5, 6, 7, 8, 9 -> heal();
                default -> {
                    etcd.write(random.nextInt(1, 4), random.nextInt(3));
                    written.put(etcd.revision, rig.now);
                }
            }
        });
        rig.run(10, this::heal);

        rig.assertEachEventIsStoredOnce();
        var timed = rig.segments().stream().filter(any -> any.from() != null).toList();
        assertThat(timed).hasSizeBetween(100, rig.segments().size() - 50);
        for (var segment : timed) {
            for (var change : rig.entries(LogEntry.Change.class, List.of(segment))) {
                assertThat(change.seenAt()).isBetween(segment.from(), segment.until());
                assertThat(written.get(change.event().getKv().getModRevision()))
                        .isBetween(change.seenAt().minus(Recording.PRECISION), change.seenAt());
            }
            assertThat(written.getOrDefault(segment.last() + 1, Instant.MAX))
                    .isAfterOrEqualTo(segment.until().minus(Recording.PRECISION));
        }
    }

    private void heal() {
        etcd.down = false;
        etcd.watchIsSilent = false;
        etcd.breaksInFragment = false;
        rig.store.failure = null;
    }

    @Test
    void aClockThatIsSetBackStopsNoUploadAndClaimsNoTimeTwice() {
        rig.write(10);
        var before = rig.segments();
        rig.now = rig.now.minusSeconds(3600);
        rig.write(11);

        assertThat(rig.report().storedRevision()).isGreaterThanOrEqualTo(etcd.revision - 5);
        assertThat(rig.segments()).filteredOn(any -> any.from() != null).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction", "hole", "silence", "backlog", "restore", "lost segment"})
    void aGapCausesOneSnapshotAndANewPeriod(String cause) {
        rig.write(20);
        switch (cause) {
            case "compaction" -> {
                etcd.write();
                etcd.write();
                etcd.compacted = etcd.revision;
            }
            case "hole" -> etcd.revision++;
            case "silence" -> {
                etcd.watchIsSilent = true;
                rig.write(130);
                heal();
            }
            case "backlog" -> {
                rig.restart(Spool.MAX_BYTES);
                etcd.revision += Follower.MAX_BACKLOG + 1;
                etcd.watchIsSilent = true;
                rig.idle(3);
                assertThat(rig.report().storedRevision()).isEqualTo(etcd.revision);
                heal();
            }
            case "restore" -> etcd.clusterId = "b2";
            default -> {
                rig.store.delete(rig.segments().get(2).key());
                rig.idle(900);
            }
        }
        rig.write(20);
        rig.idle(6);

        assertThat(rig.snapshots).hasSize(2);
        assertThat(rig.report().storedRevision()).isEqualTo(etcd.revision);
        assertThat(rig.report().periods()).filteredOn(any -> any.from() != null).hasSize(2);
    }

    @Test
    void aRestoredClusterGetsItsSnapshotWithoutWaitingForTheNextInspection() {
        etcd.clusterId = "b2";
        rig.idle(1);

        assertThat(rig.snapshots).hasSize(2);
    }

    @Test
    void aDowngradeCausesOneSnapshotAndAnUpgradeNone() {
        etcd.version = "3.7.0";
        rig.write(60);
        assertThat(rig.snapshots).hasSize(1);

        etcd.version = "3.5.21";
        rig.write(60);
        assertThat(rig.snapshots).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 8", "false, 20", "true, 0", "true, 8", "true, 20"})
    void volumesThatWereSetBackBeginANewChain(boolean restarted, int unseenWrites) {
        rig.latency = Duration.ofMillis(100);
        rig.write(10);
        etcd.down = true;
        rig.idle(5);
        etcd.goBackTo(3);
        IntStream.range(0, unseenWrites).forEach(_ -> etcd.write());
        if (restarted) {
            rig.restart(Spool.MAX_BYTES);
        }
        heal();
        rig.idle(10);
        rig.write(30);
        rig.restart(Spool.MAX_BYTES);
        rig.write(1);
        rig.idle(10);

        assertThat(rig.report().reason()).isNull();
        assertThat(rig.report().storedRevision()).isEqualTo(etcd.revision);
        assertThat(rig.snapshots).hasSize(2);
        var periods = ChangeListing.read(rig.store, "shop/db", new Catalog(rig.store, "shop/db").list())
                .periods();
        assertThat(periods).isEqualTo(rig.report().periods());
        assertThat(periods.get(0))
                .extracting(Period::fromRevision, Period::toRevision)
                .containsExactly(1L, 11L);
        assertThat(periods.get(1).fromRevision()).isEqualTo(3 + unseenWrites);
    }

    @Test
    void aSuccessorThatCannotCompareTheHistoryTakesASnapshot() {
        rig.write(10);
        rig.restart(Spool.MAX_BYTES);
        rig.segments().forEach(segment -> rig.store.objects.put(segment.key(), new byte[1]));
        etcd.write();
        rig.write(60);

        assertThat(rig.snapshots).hasSize(2);
        assertThat(rig.report().reason()).isNull();
    }

    @Test
    void usersThatChangedWhileNoUploaderRanCauseASnapshot() {
        rig.restart(Spool.MAX_BYTES);
        etcd.users = "on";
        rig.idle(60);

        assertThat(rig.snapshots).hasSize(2);
    }

    @Test
    void anUnverifiedSnapshotIsTakenAgainButNotForEver() {
        rig.snapshotsAreVerified = false;
        etcd.clusterId = "b2";

        rig.idle(600);

        assertThat(rig.snapshots).hasSize(1 + 4);
        assertThat(rig.report().lastVerified()).isEqualTo("2027-01-01T00:00:02Z");
    }

    @Test
    void usersThatChangeAllTheTimeCauseFewSnapshots() {
        rig.run(3600, () -> etcd.users = rig.now.toString());

        assertThat(rig.snapshots).hasSizeBetween(10, 13);
    }

    @Test
    void aGibibyteOfChangesCausesASnapshot() {
        rig.write(10);
        rig.store.sizes.put(rig.segments().get(1).key(), Keeper.MAX_REPLAY_BYTES - 10_000);
        rig.restart(Spool.MAX_BYTES);
        rig.write(10);
        assertThat(rig.snapshots).hasSize(1);

        rig.write(100);

        assertThat(rig.snapshots).hasSize(2);
    }

    @Test
    void withoutASnapshotNothingCountsAsStored() {
        rig.snapshotsFail = true;
        etcd.clusterId = "b2";
        rig.write(100);

        assertThat(rig.report())
                .extracting(UploaderReport::reason, UploaderReport::storedRevision, UploaderReport::lagSeconds)
                .containsExactly("StoreFull", 0L, 100L);
    }

    @Test
    void aLongSnapshotThatARestartInterruptsIsRepeatedSoonButOnlyOnce() {
        var attempts = new AtomicInteger();
        rig.duringSnapshot = () -> {
            attempts.incrementAndGet();
            rig.now = rig.now.plusSeconds(75);
            throw new SnapshotException(SnapshotException.Reason.EtcdUnreachable, "the member has stopped");
        };
        etcd.clusterId = "b2";

        rig.write(20);
        assertThat(attempts).hasValue(2);

        rig.write(250);
        assertThat(attempts).hasValue(2);
    }

    @Test
    void anAlarmDefersHashesAndSnapshotsButNoChanges() {
        etcd.alarm = true;
        etcd.users = "on";
        rig.write(100);

        assertThat(etcd.hashed).isEmpty();
        assertThat(rig.snapshots).hasSize(1);
        assertThat(rig.report().storedRevision()).isEqualTo(etcd.revision);
        assertThat(rig.report().message()).contains("alarm");
        etcd.alarm = false;
        rig.idle(6);
        assertThat(rig.snapshots).hasSize(2);
    }

    @Test
    void followersTakeTurnsToHashAndAnUnchangedClusterIsNotHashedAgain() throws IOException {
        rig.write(80);
        rig.idle(300);

        assertThat(etcd.hashed).containsExactly(3L, 2L, 3L, 2L);
        assertThat(rig.entries(LogEntry.Hash.class, rig.segments())).hasSize(4).endsWith(new LogEntry.Hash(81, 0, 7));
    }

    @Test
    void hashesTakeAHundredthOfTheTime() {
        etcd.whileHashing = () -> rig.now = rig.now.plusSeconds(2);
        rig.write(600);

        assertThat(etcd.hashed).hasSize(3);
    }

    @Test
    void noMemberIsHashedWhileAnotherIsUnavailable() {
        etcd.voters = List.of(etcd.voters.get(0), etcd.voters.get(1), new Source.Voter(3, false, false));
        rig.write(100);

        assertThat(etcd.hashed).isEmpty();
    }

    @Test
    void aLeaseIsAskedForOnceAndStandsInEachSegmentThatUsesIt() throws IOException {
        rig.run(10, () -> etcd.write(3, 6));

        assertThat(etcd.leaseQuestions).isOne();
        assertThat(rig.entries(LogEntry.Lease.class, rig.segments()))
                .hasSize(2)
                .containsOnly(new LogEntry.Lease(6, 60));
    }

    @Test
    void refusedCredentialsEndTheProgramAfterTwoMinutes() {
        rig.store.failure = Reason.StoreUnavailable;
        rig.write(200);
        rig.store.failure = Reason.WrongCredentials;
        rig.write(100);
        assertThat(rig.uploader.findLastingRefusal()).isEmpty();

        rig.write(30);

        assertThat(rig.uploader.findLastingRefusal()).isPresent();
    }

    @Test
    void eachChangeOfUsersCausesOneSnapshotInAStoreThatNeitherOverwritesNorDeletes() {
        rig.store.refusesDeletion = true;
        rig.latency = Duration.ofMillis(100);
        for (String users : List.of("on 1", "on 2", "on 3")) {
            etcd.users = users;
            rig.write(60);
            rig.restart(Spool.MAX_BYTES);
        }
        rig.write(60);

        assertThat(rig.snapshots).hasSize(1 + 3);
        assertThat(rig.report().reason()).isNull();
    }

    @Test
    void onlyTheLastNoteOfUsersIsKept() {
        rig.run(20, () -> etcd.users = rig.now.toString());
        rig.idle(60);

        assertThat(rig.store.objects.keySet())
                .filteredOn(key -> key.contains("/users"))
                .hasSize(1);
    }

    @Slow
    @Test
    void aNewUploaderRecordsWithinHalfAMinuteBesideTenThousandSnapshotsAndReadsEachManifestOnce() {
        for (int hour = 0; hour < 10_000; hour++) {
            rig.now = rig.now.plusSeconds(3600);
            rig.takeSnapshot();
        }
        rig.restart(Spool.MAX_BYTES);
        rig.latency = Duration.ofMillis(50);
        var started = rig.now;

        etcd.write();
        List.of(Uploader.Task.KEEP, Uploader.Task.FOLLOW, Uploader.Task.FOLLOW, Uploader.Task.SHIP)
                .forEach(rig::step);
        rig.now = rig.now.plusSeconds(5);
        List.of(Uploader.Task.FOLLOW, Uploader.Task.SHIP).forEach(rig::step);

        assertThat(rig.report().storedRevision()).isEqualTo(2);
        assertThat(rig.now).isBefore(started.plusSeconds(30));

        rig.idle(6);
        rig.takeSnapshot();
        rig.now = rig.now.plusSeconds(15);
        rig.step(Uploader.Task.KEEP);
        assertThat(rig.requests).hasValueBetween(1, 50);
    }

    @Test
    void aSnapshotThatBrokeOffIsNotReportedWhileTheNextIsTaken() {
        var reasons = new ArrayList<String>();
        rig.duringSnapshot = () -> {
            rig.now = rig.now.plusSeconds(10);
            reasons.add(rig.uploader.report().reason());
            throw new SnapshotException(SnapshotException.Reason.EtcdUnreachable, "the member was restarted");
        };
        etcd.clusterId = "b2";

        rig.idle(60);

        assertThat(reasons).hasSizeGreaterThan(1).containsOnlyNulls();
        assertThat(rig.report().reason()).isEqualTo("EtcdUnreachable");
    }
}
