package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Programs;

/** Snapshots of real etcd in a folder. */
final class FolderSnapshotIT {
    @TempDir
    static Path work;

    private static EtcdServer etcd;

    @TempDir
    Path folder;

    @BeforeAll
    static void startEtcd() throws IOException {
        etcd = EtcdServer.start(work);
    }

    @AfterAll
    static void stopEtcd() {
        etcd.close();
    }

    private Run save(String... more) {
        return save(etcd, more);
    }

    private Run save(EtcdServer server, String... more) {
        var arguments = Stream.concat(
                Stream.of("save", "--cluster=shop/db", "--endpoints=" + server.url(), "--target=file://" + folder),
                Stream.of(more));
        return Run.snapshot(arguments.toArray(String[]::new));
    }

    private Run fetch(String url, String... more) {
        var arguments = Stream.concat(
                Stream.of("fetch", "--from=" + url, "--into=" + folder.resolve("fetched.db")), Stream.of(more));
        return Run.snapshot(arguments.toArray(String[]::new));
    }

    private Path file(Run saved) {
        return Path.of(saved.text("key"));
    }

    @Test
    void savesVerifiesListsAndFetches() throws IOException {
        long revision = etcd.put("a", "1");
        var resource = Files.writeString(folder.resolve("db.json"), "{\"kind\":\"EtcdCluster\",\"spec\":{\"size\":3}}");
        var saved = save("--resource", resource.toString());
        assertThat(saved.exitCode()).as(saved.result().toString()).isZero();
        assertThat(saved.verified()).as(saved.result().toString()).isTrue();
        assertThat(saved.number("revision")).isEqualTo(revision);
        assertThat(saved.number("sizeBytes")).isEqualTo(Files.size(file(saved)));

        var manifest = JsonParser.parseString(Files.readString(Path.of(Manifest.keyOf(saved.text("key")))))
                .getAsJsonObject();
        assertThat(manifest.getAsJsonObject("resource").get("kind").getAsString())
                .isEqualTo("EtcdCluster");

        var list = Run.snapshot("list", "--target=file://" + folder, "--cluster=shop/db");
        assertThat(list.result().getAsJsonArray("snapshots")).hasSize(1).first().isEqualTo(saved.result());

        var fetched = fetch(saved.text("url"));
        assertThat(fetched.result()).isEqualTo(saved.result());
        assertThat(folder.resolve("fetched.db")).hasSameBinaryContentAs(file(saved));
        assertThat(Files.getPosixFilePermissions(folder.resolve("fetched.db")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anEmptyOrRepeatedPathOfKeysStoresNothing() {
        assertThat(save("--keys", "").text("message")).startsWith("--keys is empty");
        assertThat(save("--keys=").text("message")).startsWith("--keys is empty");
        assertThat(save("--keys=a", "--keys=b").text("message")).startsWith("--keys is given more than once");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void refusesAFolderAsTheOutputFile() {
        assertThat(fetch(save().text("url"), "--into=" + folder).text("message"))
                .contains("is a folder");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void comparesOverwrittenDeletedCompactedAndLargeValuesOfEachMinorVersion(int minor) throws IOException {
        var random = new Random(7);
        try (var server = EtcdServer.start(Programs.etcd(minor), folder)) {
            for (int round = 0; round < 4; round++) {
                long revision = 0;
                for (int i = 0; i < 100; i++) {
                    revision = server.change(random, 500);
                }
                var large = new byte[300_000];
                random.nextBytes(large);
                server.put("large" + round % 2, ByteString.copyFrom(large));
                var saved = save(server);
                assertThat(saved.verified())
                        .as("round " + round + ": " + saved.result())
                        .isTrue();
                server.compact(revision - random.nextInt(50), round % 2 == 0);
            }
        }
    }

    @Test
    void refusesWhatIsNotTheWholeSnapshot() throws IOException {
        var saved = save();
        var file = file(saved);
        var good = Files.readAllBytes(file);
        var before = Files.writeString(folder.resolve("fetched.db"), "what was there before");

        Files.write(file, Arrays.copyOf(good, good.length - 1024));
        assertThat(fetch(saved.text("url")).reason()).isEqualTo("Damaged");
        assertThat(fetch(saved.text("url")).text("message")).contains(good.length - 1024 + " bytes", good.length + "");

        var flipped = good.clone();
        flipped[good.length / 2] ^= 1;
        Files.write(file, flipped);
        assertThat(fetch(saved.text("url")).reason()).isEqualTo("Damaged");

        Files.writeString(file, "some text");
        assertThat(fetch(saved.text("url"), "--without-manifest").reason()).isEqualTo("Damaged");

        Files.delete(file);
        assertThat(fetch(saved.text("url")).reason()).isEqualTo("SnapshotMissing");
        assertThat(before).hasContent("what was there before");
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void addsTheMissingHashOnlyToTheDatabaseOfAMember() throws IOException {
        byte[] snapshot = Files.readAllBytes(file(save()));
        var database = Files.createDirectories(folder.resolve("member/snap")).resolve("db");
        Files.write(database, Arrays.copyOf(snapshot, snapshot.length - 32));
        assertThat(fetch("file://" + database, "--without-manifest").exitCode()).isZero();
        assertThat(folder.resolve("fetched.db")).hasBinaryContent(snapshot);

        var elsewhere = Files.copy(database, folder.resolve("db"));
        assertThat(fetch("file://" + elsewhere, "--without-manifest").reason()).isEqualTo("Damaged");
        Files.write(database, Arrays.copyOf(snapshot, 8192));
        assertThat(fetch("file://" + database, "--without-manifest").reason()).isEqualTo("NotASnapshot");
        Files.writeString(database, "some text");
        assertThat(fetch("file://" + database, "--without-manifest").reason()).isEqualTo("NotASnapshot");
    }

    @Test
    void readsTheRevisionOfAMembersDatabaseFromItsNewerMetaPage() throws IOException {
        var saved = save();
        byte[] snapshot = Files.readAllBytes(file(saved));
        var bytes = ByteBuffer.wrap(Arrays.copyOf(snapshot, snapshot.length - 32));
        bytes.putLong(32, 0).putLong(64, 0); // the root and the transaction of the first page
        var database = Files.createDirectories(folder.resolve("member/snap")).resolve("db");
        Files.write(database, bytes.array());
        assertThat(fetch("file://" + database, "--without-manifest").text("revision"))
                .isNotEmpty()
                .isEqualTo(saved.text("revision"));
    }

    @Test
    void takesFilesOfOtherProgramsOnlyWhenAsked() throws IOException {
        var foreign = folder.resolve("backup_v12_2019-01-01");
        Files.copy(file(save()), foreign);
        assertThat(fetch("file://" + foreign).reason()).isEqualTo("SnapshotMissing");
        assertThat(fetch("file://" + foreign, "--without-manifest").exitCode()).isZero();
        assertThat(folder.resolve("fetched.db")).hasSameBinaryContentAs(foreign);

        Files.writeString(foreign, "some text");
        assertThat(fetch("file://" + foreign, "--without-manifest").reason()).isEqualTo("NotASnapshot");
        Files.write(foreign, new byte[8192 + 32]);
        assertThat(fetch("file://" + foreign, "--without-manifest").reason()).isEqualTo("NotASnapshot");
    }

    @Test
    void refusesSnapshotsOfAnotherClusterAndOfANewerVersion() {
        var saved = save();
        assertThat(fetch(saved.text("url"), "--cluster=shop/db").exitCode()).isZero();
        assertThat(fetch(saved.text("url"), "--cluster=shop/other").reason()).isEqualTo("AnotherCluster");
        assertThat(fetch(saved.text("url"), "--max-version=3.4").reason()).isEqualTo("NewerVersion");
        assertThat(fetch(saved.text("url"), "--max-version=" + saved.text("version"))
                        .exitCode())
                .isZero();
    }

    @Test
    void neverPassesOverANewerSnapshotThatIsNotVerified() throws IOException {
        var verified = save();
        assertThat(fetch("file://" + folder, "--cluster=shop/db").text("key")).isEqualTo(verified.text("key"));
        assertThat(fetch("file://" + folder, "--cluster=shop/d").reason()).isEqualTo("SnapshotMissing");

        var newer = save();
        unverify(newer);

        var refused = fetch("file://" + folder, "--cluster=shop/db");
        assertThat(refused.reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(refused.text("message")).contains(name(verified), name(newer));
        assertThat(fetch(newer.text("url")).exitCode()).as("it can be named").isZero();
    }

    private static String name(Run saved) {
        return ObjectKeys.name(saved.text("key"));
    }

    private static Path manifest(Run saved) {
        return Path.of(Manifest.keyOf(saved.text("key")));
    }

    @Test
    void listsTheCandidatesIfTheNewestSnapshotIsOfAnotherEtcd() throws IOException {
        var first = save();
        try (var server = EtcdServer.start(folder)) {
            var other = save(server);

            assertThat(fetch("file://" + folder, "--cluster=shop/db", "--or-empty")
                            .text("message"))
                    .contains(Stream.of(first, other)
                            .map(saved -> name(saved) + " (cluster ID " + saved.text("clusterId") + ", taken "
                                    + saved.text("takenAt") + ", revision " + saved.text("revision") + ", "
                                    + saved.text("sizeBytes") + " bytes")
                            .toList());
        }
    }

    @Test
    void retentionDeletesOnlyTheSnapshotsOfItsOwner() throws IOException {
        var nightly = save("--owner=nightly", "--keep=14");
        var ofEarlierRelease = save();
        var json = JsonParser.parseString(Files.readString(manifest(ofEarlierRelease)));
        json.getAsJsonObject().remove("owner");
        Files.writeString(manifest(ofEarlierRelease), json.toString());
        var hourly = Stream.generate(() -> save("--owner=hourly", "--keep=2"))
                .limit(3)
                .toList();
        save("--keep=1");

        assertThat(file(hourly.get(0))).doesNotExist();
        assertThat(Stream.of(nightly, ofEarlierRelease, hourly.get(1), hourly.get(2)))
                .allSatisfy(
                        kept -> assertThat(fetch(kept.text("url")).exitCode()).isZero());
    }

    @Test
    void anUnreadableSnapshotIsNamedAndPassedOverUnlessItIsTheNewest() throws IOException {
        var damaged = save();
        Files.writeString(manifest(damaged), "{\"format\": 1}");
        var old = save();

        var newest = save("--keep=1");

        assertThat(file(old)).doesNotExist();
        assertThat(newest.text("warning")).contains(name(damaged));
        assertThat(fetch("file://" + folder, "--cluster=shop/db").text("warning"))
                .contains(name(damaged));

        var later = save();
        Files.writeString(manifest(later), "{\"format\": 3}");
        var refused = fetch("file://" + folder, "--cluster=shop/db");
        assertThat(refused.reason()).isEqualTo("NewerVersion");
        assertThat(refused.text("message")).contains(name(later), name(newest));
    }

    @Test
    void aFolderWithoutSnapshotsIsReportedAsThatAndFilesWithoutManifestsPreventAnEmptyStart() throws IOException {
        var empty = fetch("file://" + folder, "--cluster=shop/db", "--or-file");
        assertThat(empty.reason()).isEqualTo("SnapshotMissing");
        assertThat(empty.text("message")).contains("there is no snapshot of shop/db");

        var saved = save();
        Files.delete(manifest(saved));
        assertThat(fetch("file://" + folder, "--cluster=shop/db", "--or-empty").text("message"))
                .contains("in the field file: shop/db/" + name(saved));
    }

    private static void unverify(Run saved) throws IOException {
        var manifest = Path.of(Manifest.keyOf(saved.text("key")));
        Files.writeString(manifest, Files.readString(manifest).replace("\"verified\": true", "\"verified\": false"));
    }

    @Test
    void keepsTheNewestVerifiedSnapshotAndThoseOfOtherClusters() throws IOException {
        Run former;
        try (var server = EtcdServer.start(folder)) {
            former = save(server);
        }
        var neighbour =
                Run.snapshot("save", "--cluster=shop/db2", "--endpoints=" + etcd.url(), "--target=file://" + folder);
        var oldest = save();
        var verified = save();
        var unverified = save();
        unverify(unverified);
        var newest = save();
        unverify(newest);

        var catalog = new Catalog(new FolderStore(folder), "shop/db");
        catalog.prune(catalog.list(), catalog.list().snapshots().get(0), 1);
        assertThat(file(oldest)).doesNotExist();
        assertThat(file(unverified)).doesNotExist();
        assertThat(Stream.of(former, neighbour, verified, newest)).allSatisfy(kept -> {
            assertThat(file(kept)).exists();
            assertThat(Path.of(Manifest.keyOf(kept.text("key")))).exists();
        });
    }

    @Test
    void deletesWhatKilledProcessesLeftBehind() throws IOException {
        var saved = save();
        var shop = Objects.requireNonNull(file(saved).getParent());
        var withoutManifest = Files.writeString(shop.resolve("20200101T000000.000Z.db"), "");
        var unfinished = Files.writeString(shop.resolve("20200101T000000.001Z.db.part"), "");
        var ofThisRelease = Files.writeString(folder.resolve(Catalog.newKey("shop/db", Instant.EPOCH)), "");
        var foreign = Files.writeString(shop.resolve("mine.db"), "");
        save();
        assertThat(withoutManifest).as("it may still be written").exists();
        for (Path file : List.of(withoutManifest, ofThisRelease, unfinished, foreign, file(saved))) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        }
        save();
        assertThat(withoutManifest).doesNotExist();
        assertThat(ofThisRelease).doesNotExist();
        assertThat(unfinished).doesNotExist();
        assertThat(foreign).exists();
        assertThat(file(saved)).exists();
    }

    @Test
    void stopsInAnOrderlyWayWhenTheProcessMustEnd() throws IOException {
        var progress = new Progress();
        progress.interrupt();
        var stopped = Run.snapshot(
                Map.of(),
                progress,
                "save",
                "--cluster=shop/db",
                "--endpoints=" + etcd.url(),
                "--target=file://" + folder);
        assertThat(stopped.reason()).isEqualTo("Interrupted");
        assertThat(folder.resolve("shop/db")).isEmptyDirectory();
    }

    @Test
    void explainsWrongArguments() {
        assertThat(Run.snapshot().reason()).isEqualTo("BadArgument");
        assertThat(Run.snapshot("safe").text("message")).contains("snapshot save");
        assertThat(Run.snapshot("save").text("message")).isEqualTo("snapshot save needs --cluster");
        assertThat(save("--keep=0").text("message")).isEqualTo("--keep is a whole number above 0, not \"0\"");
        assertThat(save("--cluster=db").text("message")).isEqualTo("--cluster is NAMESPACE/NAME, not \"db\"");
        assertThat(save("--target=/backup").text("message")).contains("file:///ABSOLUTE/PATH", "\"/backup\"");
        assertThat(save("--endpoints=db:2379").text("message")).contains("http://HOST:PORT");
        assertThat(save("--resource=nowhere.json").reason()).isEqualTo("BadArgument");
        assertThat(save("--keeep=1").text("message")).isEqualTo("snapshot save has no option --keeep");
    }

    @Test
    void reportsAClusterThatDoesNotAnswer() {
        var failed = save("--endpoints=http://127.0.0.1:1");
        assertThat(failed.reason()).isEqualTo("EtcdUnreachable");
        assertThat(save("--endpoints=http://127.0.0.1:1," + etcd.url()).exitCode())
                .as("one member is enough")
                .isZero();
    }
}
