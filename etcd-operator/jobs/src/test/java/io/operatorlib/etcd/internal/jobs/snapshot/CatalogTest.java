package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogTest {
    @Test
    void aSnapshotWithoutManifestIsDeletedEvenIfUnfinishedUploadsMayNotBeListed(@TempDir Path folder) {
        var files = new FolderStore(folder);
        files.put("shop/db/20300101T000000.000Z" + Manifest.SNAPSHOT, new byte[1]);
        var later = files.list("shop/db").get(0).modified().plus(Duration.ofDays(2));
        var denied = new SnapshotException(SnapshotException.Reason.AccessDenied, "denied");
        var store = Reflection.newProxy(SnapshotStore.class, (_, method, arguments) -> {
            if (method.getName().equals("deleteUnfinished")) {
                throw denied;
            }
            return method.invoke(files, arguments);
        });

        assertThatThrownBy(() -> new Catalog(store, "shop/db").deleteAbandoned(later))
                .isSameAs(denied);
        assertThat(files.list("shop/db")).isEmpty();
    }

    @Test
    void anAbandonedEncodedFileIsDeletedAndTheCopyOfAUserIsNot(@TempDir Path folder) {
        var store = new FolderStore(folder);
        String copy = "shop/db/20300101T000000.000Z.db.gz";
        store.put(copy, new byte[1]);
        store.put("shop/db/20300102T000000.000Z.db", Catalog.PLACEHOLDER.getBytes(StandardCharsets.UTF_8));
        store.put("shop/db/20300102T000000.000Z.db.age", new byte[1]);
        var now = store.list("shop/db").get(0).modified();

        new Catalog(store, "shop/db").deleteAbandoned(now);
        assertThat(store.list("shop/db")).hasSize(3);
        new Catalog(store, "shop/db").deleteAbandoned(now.plus(Duration.ofDays(2)));
        assertThat(store.list("shop/db")).extracting(SnapshotStore.Item::key).containsExactly(copy);
    }

    /** The oldest first: S is scheduled, X is extra, and lower case is not verified. */
    @ParameterizedTest
    @CsvSource({"SSXXX,SSXXX", "XS,XS", "XSXS,SXS", "SXSXSX,SXSX", "SsssX,SssX", "XXss,Xss", "XXX,XXX"})
    void extraSnapshotsPushNoneOfTwoKeptOnesOut(String taken, String left, @TempDir Path folder) {
        var store = new FolderStore(folder);
        for (int i = 0; i < taken.length(); i++) {
            char kind = taken.charAt(i);
            var time = Instant.ofEpochSecond(i);
            var manifest = new Manifest(
                    1,
                    "shop/db",
                    "a",
                    time.toString(),
                    1,
                    "",
                    i,
                    "3.6.16",
                    kind != 's',
                    String.valueOf(kind),
                    null,
                    null,
                    null,
                    null,
                    kind == 'X');
            String key = Catalog.newKey("shop/db", time);
            store.put(key, new byte[1]);
            store.put(Manifest.keyOf(key), manifest.json());
        }
        var catalog = new Catalog(store, "shop/db");
        catalog.prune(catalog.list(), catalog.list().snapshots().get(0), 2);
        assertThat(catalog.list().snapshots().stream()
                        .map(any -> any.manifest().verification())
                        .reduce("", (newer, older) -> older + newer))
                .isEqualTo(left);
    }

    @Test
    void snapshotsOfOneMillisecondHaveDifferentNamesThatSortByTimeAndCanBeChosen() {
        var midnight = Instant.parse("2030-01-01T00:00:00Z");
        var keys = Stream.generate(() -> Catalog.newKey("shop/db", midnight)).limit(3);
        assertThat(keys).doesNotHaveDuplicates().allSatisfy(key -> {
            assertThat(key).isStrictlyBetween("shop/db/20291231T235959.999Z.db", "shop/db/20300101T000000.001Z");
            assertThat(ObjectKeys.name(key)).matches(RestoreSource.SNAPSHOT_PATTERN);
        });
    }
}
