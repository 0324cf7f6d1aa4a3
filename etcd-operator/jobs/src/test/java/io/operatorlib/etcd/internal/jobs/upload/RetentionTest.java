package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Slow;

/** Which segments an uploader deletes. Each test begins with snapshots at the revisions 1 and 23, and changes up to 41. */
final class RetentionTest {
    private UploaderRig rig;
    private List<Segment> before;

    @BeforeEach
    void start(@TempDir Path folder) {
        rig = new UploaderRig(folder);
        rig.idle(3);
        rig.write(22);
        rig.takeSnapshot();
        rig.write(18);
        before = rig.segments();
        rig.latency = Duration.ofMillis(100);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void theChainOfTheOldestKeptSnapshotStaysWhole() {
        rig.deleteSnapshot(0);
        rig.idle(20);

        assertThat(rig.segments().get(0).after()).isEqualTo(21);
        assertThat(rig.report().periods())
                .singleElement()
                .extracting(Period::fromRevision, Period::toRevision)
                .containsExactly(23L, 41L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged manifest", "lost manifest", "no listing", "no snapshots"})
    void nothingIsDeletedInDoubt(String doubt) {
        String manifest = Manifest.keyOf(rig.snapshots.get(0));
        switch (doubt) {
            case "damaged manifest" -> rig.store.objects.put(manifest, new byte[] {'{'});
            case "lost manifest" -> rig.store.delete(manifest);
            case "no listing" -> {
                rig.deleteSnapshot(0);
                rig.store.refusesListing = true;
            }
            default -> {
                rig.deleteSnapshot(0);
                rig.deleteSnapshot(1);
                rig.snapshotsFail = true;
            }
        }
        rig.idle(1000);

        assertThat(rig.segments()).containsAll(before);
    }

    @Slow
    @Test
    void aWeekOfSegmentsCausesASnapshotAndExpiresThoseBeforeItButNoSnapshot() {
        var last = before.get(before.size() - 1);
        for (int i = 1; i <= 125_000; i++) {
            var idle = new Segment(last.folder(), last.clusterId(), 41, 41, rig.now, rig.now.plusSeconds(5), "");
            rig.store.objects.put(idle.key(), new byte[0]);
            rig.now = idle.until();
        }
        rig.idle(3);

        assertThat(rig.snapshots).hasSize(3).allMatch(rig.store.objects::containsKey);
        assertThat(before).noneMatch(old -> rig.store.objects.containsKey(old.key()));
        assertThat(rig.report().storedRevision()).isEqualTo(41);
    }

    @Test
    void theSegmentsFromBeforeARestoreGoWithTheirLastSnapshot() {
        rig.etcd.clusterId = "b2";
        rig.write(30);
        assertThat(rig.segments()).containsAll(before);

        rig.deleteSnapshot(0);
        rig.deleteSnapshot(1);
        rig.idle(20);

        assertThat(rig.segments()).extracting(Segment::clusterId).containsOnly("b2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no doubt", "running uploader", "lost manifest"})
    void aJobDeletesTheSegmentsOfDeletedSnapshotsOnlyWithoutADoubt(String doubt) {
        rig.now = rig.now.plusSeconds(doubt.equals("running uploader") ? 60 : 3600);
        rig.takeSnapshot();
        rig.store.delete(Manifest.keyOf(rig.snapshots.get(0)));
        if (!doubt.equals("lost manifest")) {
            rig.deleteSnapshot(0);
        }

        Retention.deleteAbandoned(
                rig.store, new Catalog(rig.store, "shop/db").list().snapshots().get(0), "shop/hourly");

        assertThat(rig.segments().get(0).after()).isEqualTo(doubt.equals("no doubt") ? 21 : 1);
    }

    @Test
    void theEmptySegmentsOfAnIdleClusterExpireToo() {
        rig.idle(1200);
        keepOnlyANewSnapshot();

        assertThat(rig.segments()).hasSizeBetween(1, 3);
        assertThat(rig.report().periods()).hasSize(1);
    }

    @Test
    void aStoreThatRefusesDeletionsStillGetsChanges() {
        rig.store.refusesDeletion = true;
        rig.deleteSnapshot(0);
        rig.write(30);

        assertThat(rig.report().storedRevision()).isEqualTo(rig.etcd.revision);
        assertThat(rig.report().reason()).isNull();
    }

    @Test
    void aKeyIsNeededUntilItsSegmentsExpire(@TempDir Path secret) throws IOException {
        var old = TestKey.generate();
        var next = TestKey.generate();
        var oldKeys = useKeys(secret, old);
        useKeys(secret, old, next);
        assertThat(rig.report().neededKeys()).isEqualTo(oldKeys);

        rig.restart(Spool.MAX_BYTES);
        var nextKeys = useKeys(secret, next);
        assertThat(rig.report().missingKeys()).isEqualTo(oldKeys);

        keepOnlyANewSnapshot();
        assertThat(rig.report().neededKeys()).isEqualTo(nextKeys);
        assertThat(rig.store.objects.keySet())
                .filteredOn(key -> key.contains("/keys-"))
                .hasSize(1);
    }

    @Test
    void aReplacedKeyCausesASnapshotAndARotatedOneDoesNot(@TempDir Path secret) throws IOException {
        var old = TestKey.generate();
        useKeys(secret, old);
        useKeys(secret, old, TestKey.generate());
        assertThat(rig.snapshots).hasSize(2);

        useKeys(secret, TestKey.generate());
        rig.write(120);

        assertThat(rig.snapshots).hasSize(3);
    }

    private List<String> useKeys(Path secret, TestKey... keys) throws IOException {
        rig.encoding = Encoding.of(Optional.of(TestKey.mount(secret, keys)), Optional.of("gzip"));
        rig.write(10);
        return rig.encoding.keys();
    }

    private void keepOnlyANewSnapshot() {
        rig.takeSnapshot();
        rig.deleteSnapshot(0);
        rig.deleteSnapshot(1);
        rig.idle(20);
    }

    @Test
    void theSegmentsOfAnAbandonedHistoryGoWithItsLastSnapshot() {
        rig.etcd.goBackTo(5);
        rig.write(30);
        assertThat(rig.segments()).containsAll(before);

        rig.deleteSnapshot(0);
        rig.deleteSnapshot(1);
        rig.idle(20);

        assertThat(rig.segments()).doesNotContainAnyElementsOf(before);
        assertThat(rig.report().storedRevision()).isEqualTo(rig.etcd.revision);
    }
}
