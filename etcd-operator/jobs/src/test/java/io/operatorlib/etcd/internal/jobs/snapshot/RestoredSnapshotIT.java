package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.operatorlib.etcd.internal.jobs.RestoreCommand;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Slow;

/** Snapshots of real etcd that was itself restored, compacted, alarmed, or is large. */
final class RestoredSnapshotIT {
    private static final Instant MONDAY = Instant.parse("2026-06-01T00:00:00Z");

    @TempDir
    Path folder;

    private Run save(EtcdServer server) {
        return Run.snapshot("save", "--cluster=shop/db", "--endpoints=" + server.url(), "--target=file://" + folder);
    }

    private Run verified(EtcdServer server) {
        var saved = save(server);
        assertThat(saved.result().toString()).contains("\"verified\":true");
        assertThat(saved.number("revision")).isEqualTo(server.revision());
        return saved;
    }

    private EtcdServer restored(int minor, Instant time, String... source) throws Exception {
        var server = launchRestored(minor, Revisions.at(time, 0), source);
        server.revision(); // waits until it serves
        return server;
    }

    /** Runs the three steps of a restore, and starts etcd on the result. */
    private EtcdServer launchRestored(int minor, long revision, String... source) throws Exception {
        String host = Loopback.host();
        var scratch = folder.resolve("scratch");
        var folders = List.of("--data-dir", folder.resolve(host).toString(), "--scratch", scratch.toString());
        step("fetch", folders, source);
        String peer = "http://" + host + ":2380";
        Command.of(Programs.etcd(minor).resolve("etcdutl"), "snapshot", "restore", scratch.resolve("snapshot.db"))
                .with("--data-dir=" + scratch.resolve("data"), "--initial-cluster=default=" + peer)
                .with("--initial-advertise-peer-urls=" + peer, "--bump-revision=1", "--mark-compacted")
                .run()
                .successful();
        step("finish", folders, "--revision", String.valueOf(revision));
        return EtcdServer.launch(Programs.etcd(minor), folder, host);
    }

    private static void step(String name, List<String> folders, String... more) {
        var arguments = new ArrayList<>(List.of(name));
        arguments.addAll(folders);
        arguments.addAll(List.of(more));
        assertThat(RestoreCommand.run(arguments, System.err)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void eachGenerationOfRestoresIsVerifiedAndHasHigherRevisions(int minor) throws Exception {
        var random = new Random(minor);
        Run first;
        try (var server = EtcdServer.start(Programs.etcd(minor), folder)) {
            first = verified(server);
        }
        Run last = first;
        for (int day = 0; day < 3; day++) {
            // the last restore goes back to the oldest snapshot
            var source = day == 2 ? first : last;
            try (var server = restored(minor, MONDAY.plus(Duration.ofDays(day)), "--from", source.text("url"))) {
                assertThat(server.revision()).isGreaterThan(last.number("revision"));
                assertThat(server.get("first").getCount()).isOne();
                verified(server);
                for (int i = 0; i < 50; i++) {
                    server.change(random, 300);
                }
                last = verified(server);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void aClusterThatIsCompactedUpToItsLastChangeIsVerified(int minor) throws IOException {
        try (var server = EtcdServer.start(Programs.etcd(minor), folder)) {
            server.put("a", "1");
            server.compact(server.put("a", "2"), true);
            verified(server);

            server.compact(server.delete("a"), true);
            verified(server);

            server.compact(server.delete("first"), true);
            verified(server);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void theAlarmsOfASnapshotDoNotStopTheRestoredCluster(int minor) throws Exception {
        Run saved;
        try (var server = EtcdServer.start(Programs.etcd(minor), folder)) {
            server.raiseAlarm(1);
            server.raiseAlarm(2);
            saved = save(server);
        }
        try (var server = restored(minor, MONDAY, "--from", saved.text("url"))) {
            server.put("after", "the restore");
            server.raiseAlarm(1); // the emptied bucket can be written
            verified(server);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 7})
    void aClusterStartsEmptyOnlyWhileThereIsNoSnapshot(int minor) throws Exception {
        String[] source = {"--from", "file://" + folder, "--cluster", "shop/db", "--or-file", "--or-empty"};
        try (var server = restored(minor, MONDAY, source)) {
            assertThat(server.revision()).isLessThan(10);
            server.put("order", "42");
            verified(server);
        }
        for (int again = 0; again < 2; again++) {
            try (var server = restored(minor, Instant.now(), source)) {
                assertThat(server.get("order").getCount()).isOne();
                verified(server);
            }
        }
    }

    /** The files are from {@code snapshot save} of that release, before and after a restore as it carried them out. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void snapshotsOfTheReleaseBeforeAreRestoredAlsoIfItCouldNotVerifyThem(int minor) throws Exception {
        String monday = "20261226T190803.903Z";
        String tuesday = "20261226T190807.210Z";
        var store = folder.resolve("old");
        var own = Files.createDirectories(store.resolve("shop/db"));
        var time = Instant.parse("2030-01-01T00:00:00Z");
        unpack("765abb2c", monday, own);
        try (var server = restored(minor, time, "--from", "file://" + store, "--cluster", "shop/db")) {
            assertThat(server.get("monday").getCount()).isOne();
            assertThat(server.get("tuesday").getCount()).isZero();
        }
        unpack("765abb2c", tuesday, own);
        var newest = Run.snapshot("fetch", "--from=file://" + store, "--cluster=shop/db", "--into=" + own + "/new");
        assertThat(newest.reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(newest.text("message")).contains("is not verified", monday, tuesday);
        try (var server = restored(minor, time, "--from", "file://" + own + "/" + tuesday + ".db")) {
            assertThat(server.get("monday").getCount()).isOne();
            assertThat(server.get("tuesday").getCount()).isOne();
            assertThat(server.revision()).isGreaterThan(1_000_000_003);
            verified(server);
        }
    }

    /** The files are from backup Jobs in real clusters. {@code keys} has prefixes, each with the number of its keys. */
    @ParameterizedTest
    @CsvSource({
        "765abb2c, 20261226T105210.528Z, shop, /shop/=20",
        "765abb2c, 20261226T104548.349Z, '', /a/=100 /wednesday/=40 x=1",
        "f42bc985, 20261227T235118.059Z-4f2779d6, shop, /shop/=20",
        "f42bc985, 20261227T235308.258Z-9d2fd22c, '', /a/=100 /later/=20 /w/=520"
    })
    void backupsOfEarlierReleasesAreRestoredWithTheirKeysAndUsers(String release, String name, String user, String keys)
            throws Exception {
        var store = Files.createDirectories(folder.resolve("old"));
        unpack(release, name, store);
        try (var server = launchRestored(
                6,
                Revisions.at(Instant.parse("2030-01-01T00:00:00Z"), 0),
                "--from",
                "file://" + store + "/" + name + ".db")) {
            for (String expected : keys.split(" ", -1)) {
                String prefix = expected.substring(0, expected.indexOf('='));
                assertThat(prefix + "=" + server.count(prefix, user, "test-only"))
                        .isEqualTo(expected);
            }
            var saved = Run.snapshot(
                    user.isEmpty() ? Map.of() : Map.of("ETCDCTL_USER", "root:test-only"),
                    "save",
                    "--cluster=shop/db",
                    "--endpoints=" + server.url(),
                    "--target=file://" + folder);
            assertThat(saved.result().toString()).contains("\"verified\":true");
        }
    }

    /** The hashes are the first digits of SHA-256 over the keys and values that the original cluster had at these points. */
    @ParameterizedTest
    @CsvSource({
        "0.2.0, shop/db, 1000, 1000, 1197, 100,",
        "0.2.0, shop/db, 2026-12-30T02:15:01Z, 1225, 1451, 100, 3f7c4ff537681560",
        "0.2.0, shop/db, 2026-12-30T02:15:11Z, 1226, 1351, 0, 8a3ef0b0e7593df5",
        "0.2.0, shop/db, latest, 1227, 1371, 0, bd09a8cb05f79c7d",
        "0.3.0, fmt5/db, 1000, 1000, 1197, 100,",
        "0.3.0, fmt5/db, 2027-01-01T06:29:46Z, 1474, 1700, 100, b3f3e0a45a035dad",
        "0.3.0, fmt5/db, 2027-01-01T06:30:14Z, 1475, 1600, 0, 8fb44f4f3b663cf8",
        "0.3.0, fmt5/db, 1476, 1476, 1620, 0, 5afb8ab8cc2a7667",
        "0.3.0, fmt5/db, latest, 1577989057600, 1700, 100, b3f3e0a45a035dad",
        "0.4.0, fmt6/db, 2027-01-03T01:31:57Z, 676, 902, 100, 4a4b812b8c6b2a93",
        "0.4.0, fmt6/db, 2027-01-03T01:32:08Z, 677, 802, 0, c7ef753053efd3bb",
        "0.4.0, fmt6/db, 678, 678, 822, 0, 5b6b6c67420bfff6",
        "0.4.0, fmt6/db, latest, 1585752316150, 902, 100, 4a4b812b8c6b2a93",
        "0.5.0, fmt7/db, 2027-01-04T16:50:53Z, 753, 979, 100, 272a1b097ea1f82f",
        "0.5.0, fmt7/db, 2027-01-04T16:51:04Z, 754, 879, 0, da5c8e67b128868a",
        "0.5.0, fmt7/db, 755, 755, 899, 0, 1792302b057b831a",
        "0.5.0, fmt7/db, latest, 1592798635550, 979, 100, 272a1b097ea1f82f",
        "0.6.0, fmt8/db, 2027-01-05T11:56:43Z, 1422, 1648, 100, b457af47be8811fe",
        "0.6.0, fmt8/db, 2027-01-05T11:57:16Z, 1423, 1548, 0, dab5f29c6c033203",
        "0.6.0, fmt8/db, 1424, 1424, 1568, 0, 140432e8cd30eae7",
        "0.6.0, fmt8/db, latest, 1596258520900, 1648, 100, b457af47be8811fe",
        "0.7.0, fmt9/db, 2027-01-10T07:53:45Z, 1288, 1514, 100, 46eca331bc6f135c",
        "0.7.0, fmt9/db, 2027-01-10T07:54:01Z, 1289, 1414, 0, 645d834ed0aa7537",
        "0.7.0, fmt9/db, 1290, 1290, 1434, 0, a803a8c7894a21dc",
        "0.7.0, fmt9/db, latest, 1617112999150, 1514, 100, 46eca331bc6f135c"
    })
    void aContinuousBackupOfAnEarlierReleaseIsReplayedWithItsKeysAndUsers(
            String release,
            String cluster,
            String target,
            long revision,
            int keys,
            int keysOfShop,
            @Nullable String hash)
            throws Exception {
        String store = unpackStore(release);
        String key = folder.resolve("test-only.key").toString();
        var replayed = Run.snapshot(
                "replay",
                "--from",
                store,
                "--cluster=" + cluster,
                "--keys",
                key,
                "--to",
                target,
                "--into=" + folder.resolve("replayed.db"));
        assertThat(replayed.exitCode()).as(replayed.toString()).isZero();
        assertThat(replayed.number("provenRevision")).isEqualTo(revision);

        try (var server = launchRestored(
                6, Revisions.at(MONDAY, 0), "--from", store, "--cluster", cluster, "--keys", key, "--to", target)) {
            var entries = server.read("/", "root", "test-only").getKvsList();
            var content = new StringBuilder();
            for (var entry : entries) {
                String name = entry.getKey().toStringUtf8();
                String value = entry.getValue().toStringUtf8();
                assertThat(value).isEqualTo(name.startsWith("/w/") ? "x" : "value-of-" + name);
                content.append(name).append('\n').append(value).append('\n');
            }
            assertThat(entries).hasSize(keys);
            assertThat(server.count("/shop/", "shop", "test-only")).isEqualTo(keysOfShop);
            if (hash != null) {
                assertThat(Hashing.sha256()
                                .hashString(content, StandardCharsets.UTF_8)
                                .toString())
                        .startsWith(hash);
            }
        }
    }

    @Test
    void aValueOf40MiBInASegmentOfAnEarlierReleaseIsRestored() throws Exception {
        String store = unpackStore("0.6.0");
        String key = folder.resolve("test-only.key").toString();

        try (var server = launchRestored(
                6, Revisions.at(MONDAY, 0), "--from", store, "--cluster=large8/db", "--keys", key, "--to=latest")) {
            // etcdctl prints each key and each value on a line, and has no limit for the size of an answer
            String content = Command.of(Programs.etcdctl(), "--endpoints=" + server.url(), "get", "--prefix", "/")
                    .run()
                    .successful();
            assertThat(Hashing.sha256()
                            .hashString(content.strip() + "\n", StandardCharsets.UTF_8)
                            .toString())
                    .startsWith("0ffe18643ce9b986");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "20261230T015417.973Z-696df073.db, 84",
        "20261230T020331.643Z-86367647.db.gz.age, 900",
        "20261230T021245.338Z-85ca2c71.db.gz.age, 1224"
    })
    void plainAndEncryptedSnapshotsOfAnEarlierReleaseAreFetched(String name, long revision) throws IOException {
        Path file = folder.resolve("fetched.db");
        var fetched = Run.snapshot(
                "fetch",
                "--from=" + unpackStore("0.2.0") + "/shop/db/" + name,
                "--keys=" + folder.resolve("test-only.key"),
                "--into=" + file);

        assertThat(fetched.exitCode()).as(fetched.toString()).isZero();
        assertThat(Command.of(Programs.etcd(6).resolve("etcdutl"), "snapshot", "status", file, "--write-out=json")
                        .run()
                        .successful())
                .contains("\"revision\":" + revision + ",");
    }

    /** Unpacks the store that a release has written, and its key. Returns the URL of the store. */
    private String unpackStore(String release) throws IOException {
        try (var zip = new ZipInputStream(Files.newInputStream(
                Checkout.file("etcd-operator/jobs/src/test/resources/snapshots/" + release + "/store.zip")))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        return "file://" + folder.resolve("store/etcd");
    }

    private static void unpack(String release, String name, Path into) throws IOException {
        var stored = Checkout.file("etcd-operator/jobs/src/test/resources/snapshots/" + release);
        Files.copy(stored.resolve(name + ".json"), into.resolve(name + ".json"));
        try (var in = new GZIPInputStream(Files.newInputStream(stored.resolve(name + ".db.gz")))) {
            Files.copy(in, into.resolve(name + ".db"));
        }
    }

    /** A Job has 384 MiB, of which half is the heap. This process gets a third of that heap. */
    @Test
    @Slow
    void threeMillionKeysAreVerifiedInLessThanTheMemoryOfAJob() throws Exception {
        try (var server = EtcdServer.start(Programs.etcd(), folder, Loopback.host(), "--max-txn-ops=10000")) {
            long revision = 0;
            for (int first = 0; first < 3_000_000; first += 5_000) {
                revision = server.putMany(first, 5_000);
            }
            server.compact(revision - 20, false);
            server.putMany(0, 5_000);

            var saved = Run.inProcess(
                    List.of("env", "JDK_JAVA_OPTIONS=-Xmx64m -XX:+UseSerialGC"),
                    "save",
                    "--cluster=shop/db",
                    "--endpoints=" + server.url(),
                    "--target=file://" + folder);

            assertThat(saved.result().toString()).contains("\"verified\":true");
        }
    }

    /** Watches a change through the JSON gateway, with the revision as lua-cjson writes it. */
    private static void assertLuaCanWatch(EtcdServer server) throws IOException {
        long revision = server.put("route", "1");
        // C's %.14g drops trailing zeros, and Java's does not
        String written = String.format(Locale.ROOT, "%.14g", (double) revision).replaceFirst("[.]0*$", "");
        var connection = URI.create(server.url() + "/v3/watch").toURL().openConnection();
        connection.setDoOutput(true);
        connection.setReadTimeout(30_000);
        connection
                .getOutputStream()
                .write(("{\"create_request\":{\"key\":\"cm91dGU=\",\"start_revision\":" + written + "}}")
                        .getBytes(StandardCharsets.UTF_8));
        try (var answers =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(answers.readLine()).contains("created");
            assertThat(answers.readLine()).contains("mod_revision", String.valueOf(revision));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void aClientThatWrites14DigitsCanWatchAfterARestore(int minor) throws Exception {
        Run saved;
        try (var server = EtcdServer.start(Programs.etcd(minor), folder)) {
            saved = verified(server);
        }
        try (var server = restored(minor, Instant.parse("2080-01-01T00:00:00.001Z"), "--from", saved.text("url"))) {
            assertLuaCanWatch(server);
        }
    }

    @Test
    void theCommandOfTheManualCopiesKeysWithLongRevisionsToAClusterWithShortOnes() throws Exception {
        String line = Files.readAllLines(Checkout.file("docs/project/stored-formats.md")).stream()
                .filter(any -> any.startsWith("$ etcdctl") && any.contains("make-mirror"))
                .findFirst()
                .orElseThrow();
        try (var fresh = EtcdServer.start(Programs.etcd(6), folder);
                var old = launchRestored(
                        6, 1_798_412_345_678_051L, "--from", verified(fresh).text("url"))) {
            assertThat(Revisions.isLong(old.revision())).isTrue();
            old.put("order", "42");
            var command = line.substring(2)
                    .replace("http://db-client:2379", old.url())
                    .replace("http://db2-client:2379", fresh.url())
                    .split(" ", -1);
            command[0] = Programs.etcdctl().toString();
            var mirror = Command.of(List.of(command)).start();
            try (mirror) {
                awaitCount(fresh, "order", 1);
                old.delete("order");
                awaitCount(fresh, "order", 0);
            }
            assertLuaCanWatch(fresh);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7})
    void aVolumeTellsItsRevisionAndTheWritesThatOnlyItsLogHas(int minor) throws Exception {
        String host = Loopback.host();
        String from = "--from=" + folder.resolve(host);
        assertThat(Run.snapshot("inspect", from).number("revision")).isZero();
        try (var server = EtcdServer.start(Programs.etcd(minor), folder, host, "--backend-batch-interval=1h")) {
            long revision = server.put("saved", "1");
            verified(server); // a snapshot saves the database
            var saved = Run.snapshot("inspect", from);
            assertThat(saved.number("revision")).isEqualTo(revision);
            assertThat(saved.number("logged")).isEqualTo(saved.number("applied"));

            server.put("logged", "1");
            server.put("logged", "22");

            var behind = Run.snapshot("inspect", from);
            assertThat(behind.number("revision")).isEqualTo(revision);
            assertThat(behind.number("logged") - behind.number("applied")).isEqualTo(2);
        }
    }

    private static void awaitCount(EtcdServer server, String key, int count) {
        Await.within(Duration.ofMinutes(1))
                .until("the change is copied", () -> server.get(key).getCount() == count);
    }
}
