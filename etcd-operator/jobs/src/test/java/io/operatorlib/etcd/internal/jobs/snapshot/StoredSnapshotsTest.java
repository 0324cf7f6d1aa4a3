package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.jobs.upload.Retention;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which snapshots of a folder expire, which ones an owner gets, and what a folder without any gives. */
final class StoredSnapshotsTest {
    private final Path folder;
    private final FolderStore store;
    private long revision;
    private @Nullable String uid;

    StoredSnapshotsTest(@TempDir Path folder) {
        this.folder = folder;
        this.store = new FolderStore(folder);
    }

    private static Instant day(int number) {
        return Instant.parse("2027-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }

    private Snapshot put(String cluster, @Nullable String owner, String id, int day, boolean verified)
            throws IOException {
        var manifest = new Manifest(
                1,
                cluster,
                id,
                day(day).toString(),
                1,
                "",
                revision + day,
                "3.6.16",
                verified,
                "",
                null,
                owner,
                uid,
                null,
                null);
        String key = Catalog.newKey(cluster, day(day));
        store.put(key, new byte[1]);
        store.put(Manifest.keyOf(key), manifest.json());
        Files.setLastModifiedTime(folder.resolve(key), FileTime.from(day(day)));
        return new Snapshot(key, manifest);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            counted by keep,        db,                shop/nightly,         new, 1,  true
            before a restore,       db,                shop/nightly,         old, 1,  false
            young,                  db,                shop/nightly,         old, 71, true
            before an upgrade,      db,                shop/nightly/upgrade, new, 1,  false
            of another backup,      db,                shop/monthly,         old, 1,  true
            of its upgrade,         db,                shop/monthly/upgrade, old, 1,  true
            of a deleted backup,    db,                shop/monthly2,        new, 1,  false
            without an owner,       db,                ,                     new, 1,  false
            taken with the command, db,                snapshot save,        new, 1,  true
            for an undo,            db.before-restore, snapshot save,        old, 1,  false
            of another cluster,     db2,               shop/nightly,         old, 1,  true
            """)
    void onlyOldSnapshotsThatNothingCountsExpire(
            String what, String cluster, @Nullable String owner, String id, int day, boolean stays) throws IOException {
        var old = put("shop/" + cluster, owner, id, day, true);
        revision = Revisions.at(day(2), 0);

        new Expiry(Duration.ofDays(30), true, List.of("shop/monthly"), Optional.empty())
                .run(store, put("shop/db", "shop/nightly", "new", 100, true));

        assertThat(store.get(old.key()).isPresent()).as(what).isEqualTo(stays);
    }

    @Test
    void nothingExpiresAfterAnUnverifiedSnapshotOrByAWrongClock() throws IOException {
        var expiry = new Expiry(Duration.ofDays(30), false, List.of(), Optional.empty());
        var old = put("shop/db", "shop/nightly", "a", 1, true);
        var ahead = put("shop/db", "shop/nightly", "a", 100, true);
        Files.setLastModifiedTime(folder.resolve(ahead.key()), FileTime.from(day(2)));

        expiry.run(store, ahead);
        expiry.run(store, put("shop/db", "shop/nightly", "a", 100, false));
        assertThat(store.get(old.key())).isPresent();

        expiry.run(store, put("shop/db", "shop/nightly", "a", 100, true));
        assertThat(store.get(old.key())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastDataOfAnEarlierClusterOutlivesAnEmptyStartOrARecentRestore(boolean restored) throws IOException {
        var older = put("shop/db", "shop/nightly", "lost", 1, true);
        var last = put("shop/db", "shop/nightly", "lost", 2, true);
        put("shop/db", "shop/nightly", "lost", 3, false);
        put("shop/db", "shop/nightly", "empty", 99, true);
        revision = restored ? Revisions.at(day(99), 0) : 0;

        new Expiry(Duration.ofDays(30), true, List.of(), Optional.empty())
                .run(store, put("shop/db", "shop/nightly", "new", 100, true));

        assertThat(store.get(older.key())).isEmpty();
        assertThat(store.get(last.key())).isPresent();
    }

    @Test
    void theLastChangesOfAnEarlierClusterKeepTheirSnapshotBesideALaterOneOfAnotherBackup() throws IOException {
        var older = put("shop/db", "shop/hourly", "a", 1, true);
        var withoutChanges = put("shop/db", "shop/hourly2", "a", 2, true);
        var base = put("shop/db", "shop/hourly", "a", 3, true);
        put("shop/db", "shop/once", "a", 4, true);
        String early = putChanges(1, 2);
        String last = putChanges(2, 9);
        var saved = put("shop/db", "shop/nightly", "b", 100, true);

        assertThat(new Expiry(Duration.ofDays(30), true, List.of(), Optional.empty()).run(store, saved))
                .containsExactlyInAnyOrder(older, withoutChanges);
        Retention.deleteAbandoned(store, saved, "shop/hourly");

        assertThat(store.get(early)).isEmpty();
        assertThat(List.of(base.key(), last)).allMatch(key -> store.get(key).isPresent());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a namesake that runs,                  other, 99, 50, true
            one that has ended since,              other, 60, 50, true
            one without a snapshot since,          other, 98, 99, true
            one without a UID,                     ,      60, 50, true
            the deleted cluster,                   other, 40, 50, false
            the deleted cluster without a UID,     ,      40, 50, false
            this cluster before its restore,       own,   99, 0,  false
            """)
    void onlyTheSnapshotsAndChangesOfPredecessorsExpire(
            String what, @Nullable String otherUid, int lastDay, int created, boolean stay) throws IOException {
        uid = otherUid;
        var old = put("shop/db", "shop/hourly", "a", 1, true);
        var forUndo = put("shop/db.before-restore", "snapshot save", "a", 2, true);
        put("shop/db", "shop/hourly", "a", lastDay, true);
        String changes = putChanges(1, 9);
        uid = "own";
        if (otherUid == null) {
            put("shop/db", "shop/nightly", "b", created, true);
        }
        var saved = put("shop/db", "shop/nightly", "b", 100, true);

        new Expiry(Duration.ofDays(30), true, List.of(), Optional.of(day(created))).run(store, saved);
        Retention.deleteAbandoned(store, saved, "shop/hourly");

        assertThat(List.of(old.key(), forUndo.key(), changes))
                .as(what)
                .allMatch(key -> store.get(key).isPresent() == stay);
    }

    @Test
    void theSnapshotsOfAClusterThatWasTakenBackExpireAsItsOwn() throws IOException {
        uid = "deleted";
        var old = put("shop/db", "shop/nightly", "a", 1, true);
        put("shop/db", "shop/nightly", "a", 98, true);
        uid = "own";

        assertThat(new Expiry(Duration.ofDays(30), false, List.of(), Optional.of(day(99)))
                        .run(store, put("shop/db", "shop/nightly", "a", 100, true)))
                .containsExactly(old);
    }

    private String putChanges(int after, int last) {
        String key = new Segment("shop/db/changes/hourly", "a", after, last, null, day(last), "").key();
        store.put(key, new byte[1]);
        return key;
    }

    @Test
    void theNewestSnapshotOfAContinuousBackupIsFetchedOnlyByName() throws IOException {
        var continuous = put("shop/db", "shop/hourly", "a", 1, true);
        var once = put("shop/db", "shop/once", "a", 2, true);
        putChanges(1, 9);

        assertThat(fetchFrom("").reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(fetchFrom("", "--owner=shop/hourly").text("message"))
                .contains("to: {latest: true}", ObjectKeys.name(continuous.key()));

        // these get as far as the file, which is no database
        assertThat(fetchFrom("/" + continuous.key()).text("message")).contains(continuous.key());
        assertThat(fetchFrom("", "--owner=shop/once").text("message")).contains(once.key());
    }

    private Run fetchFrom(String path, String... options) {
        var arguments = new ArrayList<>(List.of(
                "fetch", "--from=file://" + folder + path, "--cluster=shop/db", "--into=" + folder.resolve("out")));
        arguments.addAll(List.of(options));
        return Run.snapshot(arguments.toArray(String[]::new));
    }

    private Run fetch(String option) {
        return fetchFrom("", "--or-empty", option);
    }

    @Test
    void anOwnerGetsNoLaterSnapshotOfAnother() throws IOException {
        var own = put("shop/db", "shop/before-migration", "a", 1, true);
        put("shop/db", "shop/nightly", "a", 2, true);

        assertThat(fetch("--owner=shop/before-migration").result().toString()).contains(own.key());
        assertThat(fetch("--owner=shop/new").reason()).isEqualTo("SnapshotAmbiguous");
    }

    @Test
    void onlyARecentMarkerOfTheClusterConfirmsAnEmptyStart() throws IOException {
        store.put("shop/other/start-empty", new byte[0]);
        assertThat(fetch("--require-marker").text("message")).contains("correct the path", "shop/db/start-empty");

        store.put("shop/db/start-empty", new byte[0]);
        assertThat(fetch("--require-marker").text("key")).startsWith("an empty database");

        Files.setLastModifiedTime(folder.resolve("shop/db/start-empty"), FileTime.from(Instant.EPOCH));
        assertThat(fetch("--require-marker").reason()).isEqualTo("SnapshotMissing");
    }
}
