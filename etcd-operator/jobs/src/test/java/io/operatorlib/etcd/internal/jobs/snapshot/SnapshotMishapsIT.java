package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Programs;
import testsupport.Slow;

/** What happens to backups in ordinary use: full volumes, wrong clocks, copied folders, and slips in names and Secrets. */
final class SnapshotMishapsIT {
    @TempDir
    static Path work;

    private static EtcdServer etcd;
    private static S3Server s3;

    @TempDir
    Path folder;

    @BeforeAll
    static void startServers() throws IOException, InterruptedException {
        s3 = S3Server.start(Programs.s3Server(), work);
        etcd = EtcdServer.start(work);
    }

    @AfterAll
    static void stopServers() {
        if (s3 != null) {
            s3.close();
            etcd.close();
        }
    }

    private static String[] saving(String target, String... more) {
        return Stream.concat(
                        Stream.of("save", "--cluster=shop/db", "--endpoints=" + etcd.url(), "--target=" + target),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private Run save(String... more) {
        return Run.snapshot(saving("file://" + folder, more));
    }

    private static Run saveOnS3(Map<String, String> environment, String target, String... more) {
        var arguments = Stream.concat(Stream.of(saving(target, more)), Stream.of("--s3-endpoint=" + s3.url()));
        return Run.snapshot(environment, arguments.toArray(String[]::new));
    }

    private Run fetch(String from, String option) {
        return Run.snapshot(
                S3Server.CREDENTIALS,
                "fetch",
                "--from=" + from,
                "--into=" + folder.resolve("fetched"),
                "--s3-endpoint=" + s3.url(),
                option);
    }

    private static Path file(Run saved) {
        return Path.of(saved.text("key"));
    }

    private static Path manifest(Path snapshot) {
        return Path.of(Manifest.keyOf(snapshot.toString()));
    }

    private static String name(Run saved) {
        return ObjectKeys.name(saved.text("key"));
    }

    /** Saves on a volume that has a copy of the folder, and no free space. */
    private Run saveOnFullVolume(int keep) throws IOException, InterruptedException {
        var volume = Files.createTempDirectory(work, "volume");
        String script = "mount -t tmpfs -o size=2m tmpfs $0 && cp -r $1/. $0 && ! cat /dev/zero > $0/rest 2> /dev/null"
                + " && shift && exec \"$@\"";
        return Run.inProcess(
                List.of(Programs.onPath("unshare").toString(), "-rm", "sh", "-c", script, volume + "", folder + ""),
                saving("file://" + volume, "--keep=" + keep));
    }

    @Test
    @Slow
    void aLowerNumberToKeepMakesRoomOnAFullVolume() throws Exception {
        for (int i = 0; i < 3; i++) {
            save();
        }
        assertThat(saveOnFullVolume(3).reason())
                .as("none that is to be kept goes")
                .isEqualTo("StoreFull");
        assertThat(saveOnFullVolume(1).reason()).contains("success", "\"verified\":true");
    }

    @Test
    void backupsThatFailDeleteNothing() {
        var good = List.of(save(), save());
        for (int night = 0; night < 3; night++) {
            assertThat(save("--keep=1", "--endpoints=http://127.0.0.1:1").exitCode())
                    .isOne();
        }
        assertThat(good).allSatisfy(saved -> assertThat(file(saved)).exists());
    }

    @Test
    void aSnapshotFromANodeWhoseClockWasAheadDoesNotHideTheLaterOnes() throws IOException {
        var early = save();
        var ahead = file(early).resolveSibling("20990101T000000.000Z.db");
        Files.move(file(early), ahead);
        Files.move(manifest(file(early)), manifest(ahead));
        Files.writeString(
                manifest(ahead),
                Files.readString(manifest(ahead)).replace(early.text("takenAt"), "2099-01-01T00:00:00Z"));
        etcd.put("later", "write");
        var later = save();

        var fetched = fetch("file://" + folder, "--cluster=shop/db");

        assertThat(fetched.reason()).isEqualTo("SnapshotAmbiguous");
        assertThat(fetched.text("message")).contains("clock", "20990101T000000.000Z.db", name(later));
    }

    @Test
    void aCopiedFolderGivesItsNewestSnapshotWhateverTheTimesOfItsFiles() throws IOException {
        var older = save();
        var newer = save();
        Files.setLastModifiedTime(file(newer), FileTime.from(Instant.EPOCH));
        Files.setLastModifiedTime(manifest(file(newer)), FileTime.from(Instant.EPOCH));
        assertThat(name(fetch("file://" + folder, "--cluster=shop/db")))
                .isEqualTo(name(newer))
                .isNotEqualTo(name(older));

        Files.move(folder.resolve("shop"), folder.resolve("store"));
        var refused = fetch("file://" + folder, "--cluster=store/db");
        assertThat(refused.reason()).isEqualTo("AnotherCluster");
        assertThat(refused.text("message")).contains("in the field file: store/db/" + name(newer));
        assertThat(fetch("file://" + folder + "/store/db/" + name(newer), "--without-manifest")
                        .exitCode())
                .isZero();
    }

    @Test
    void aMistypedNameIsAnsweredWithTheNamesThatExist() {
        var saved = save();
        var refused = fetch(saved.text("url").replace("/db/2", "/db/3"), "--cluster=shop/db");
        assertThat(refused.reason()).isEqualTo("SnapshotMissing");
        assertThat(refused.text("message")).contains(name(saved)).doesNotContain("--");
    }

    @Test
    void aCompressedSnapshotIsCalledThat() throws IOException {
        var snapshot = file(save());
        try (var gzip = new GZIPOutputStream(Files.newOutputStream(folder.resolve("a.gz")));
                var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("a.zip")))) {
            Files.copy(snapshot, gzip);
            zip.putNextEntry(new ZipEntry("snapshot"));
            Files.copy(snapshot, zip);
        }
        assertThat(fetch("file://" + folder.resolve("a.gz"), "--without-manifest")
                        .exitCode())
                .isZero();
        Files.move(folder.resolve("a.gz"), folder.resolve("a"));
        for (String name : List.of("a", "a.zip")) {
            var refused = fetch("file://" + folder.resolve(name), "--without-manifest");
            assertThat(refused.reason()).isEqualTo("NotASnapshot");
            assertThat(refused.text("message")).contains("is compressed", "unpack");
        }
    }

    @Test
    void theLineEndsThatEchoLeavesInASecretAreNoPartOfTheCredentials() {
        var environment = new TreeMap<>(S3Server.CREDENTIALS);
        environment.replaceAll((_, value) -> value + "\n");
        environment.put("AWS_REGION", "us-east-1\r\n");
        assertThat(saveOnS3(environment, "s3://backups/line-ends").reason()).startsWith("success");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/slashes/", "a b+c/100%", "dotted.db"})
    void retentionAndRestoresWorkBelowEveryPrefix(String prefix) {
        String target = "s3://backups/" + prefix;
        var first = saveOnS3(S3Server.CREDENTIALS, target, "--keep=1");
        var second = saveOnS3(S3Server.CREDENTIALS, target, "--keep=1");
        assertThat(s3.file(first.text("key"))).doesNotExist();
        assertThat(fetch(target, "--cluster=shop/db").result()).isEqualTo(second.result());
    }

    /** S3 lists a thousand objects at a time, the oldest first. */
    @Test
    void theNewestOfMoreThanAThousandObjectsIsFound() throws IOException {
        var saved = saveOnS3(S3Server.CREDENTIALS, "s3://backups/many");
        var newest = s3.file(saved.text("key"));
        var json = JsonParser.parseString(Files.readString(manifest(newest))).getAsJsonObject();
        json.addProperty("takenAt", "2020-01-01T00:00:00Z");
        for (int i = 100; i < 610; i++) {
            var old = Files.createFile(newest.resolveSibling("20200101T000000." + i + "Z.db"));
            Files.writeString(manifest(old), json.toString());
        }
        assertThat(fetch("s3://backups/many", "--cluster=shop/db").result()).isEqualTo(saved.result());
    }
}
