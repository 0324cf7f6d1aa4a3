package io.operatorlib.etcd.internal.jobs.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;

/** Encrypted and compressed snapshots of real etcd in a folder. */
final class EncryptedSnapshotIT {
    /** Spans many pages, and is the last key. */
    private static final String VALUE = "confidential".repeat(20_000);

    @TempDir
    static Path work;

    private static EtcdServer etcd;

    private final TestKey first = TestKey.generate();
    private final TestKey second = TestKey.generate();

    @TempDir
    Path folder;

    @BeforeAll
    static void startEtcd() throws IOException {
        etcd = EtcdServer.start(work);
        etcd.putMany(0, 100);
        etcd.put("password", VALUE);
    }

    @AfterAll
    static void stopEtcd() {
        etcd.close();
    }

    private static String keys(TestKey... keys) throws IOException {
        return "--keys=" + TestKey.mount(work, keys);
    }

    private static Run run(Stream<String> arguments, String... more) {
        return Run.snapshot(Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }

    private Run save(String... more) {
        return run(
                Stream.of("save", "--cluster=shop/db", "--endpoints=" + etcd.url(), "--target=file://" + folder), more);
    }

    private Run fetch(String... more) {
        return run(
                Stream.of("fetch", "--cluster=shop/db", "--from=file://" + folder, "--into=" + folder.resolve("out")),
                more);
    }

    private static List<String> texts(Run run, String field) {
        return run.result().getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    @Test
    void ageAndEtcdutlAloneRestoreIt() throws IOException {
        var key = folder.resolve("key.txt");
        Command.of(Programs.onPath("age-keygen"), "-o", key).run().successful();
        var saved = save("--keys=" + key);
        assertThat(saved.verified()).isTrue();
        assertThat(key).content().contains("public key: " + texts(saved, "keys").get(0));
        try (var stored = Files.list(folder.resolve("shop/db"))) {
            assertThat(stored)
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(file)
                            .content(ISO_8859_1)
                            .doesNotContain("confidential", "password", "AGE-SECRET"));
        }

        var plain = folder.resolve("snapshot.db");
        Command.of(Programs.onPath("age"), "-d", "-i", key, "-o", plain, saved.text("key"))
                .run()
                .successful();
        String host = Loopback.host();
        Command.of(
                        Programs.etcd().resolve("etcdutl"),
                        "snapshot",
                        "restore",
                        plain,
                        "--data-dir=" + folder.resolve(host))
                .run()
                .successful();
        try (var restored = EtcdServer.launch(Programs.etcd(), folder, host)) {
            assertThat(restored.get("password").getKvs(0).getValue().toStringUtf8())
                    .isEqualTo(VALUE);
        }
    }

    @Test
    void retentionDeletesTheChangesOfARemovedUploaderWithTheirSnapshot() throws IOException {
        var oldest = save("--owner=shop/hourly");
        String clusterId = Manifest.parse("manifest", Files.readAllBytes(Path.of(Manifest.keyOf(oldest.text("key")))))
                .clusterId();
        long revision = oldest.number("revision");
        var own = storeSegment("shop/hourly", clusterId, revision);
        var other = storeSegment("shop/other", clusterId, revision);
        Files.writeString(own.resolveSibling("users.json"), "[]");
        etcd.put("changed", "once");
        etcd.put("changed", "twice");

        save("--owner=shop/hourly", "--keep=2");
        assertThat(own).exists();
        save("--owner=shop/hourly", "--keep=2");
        assertThat(own.getParent()).isEmptyDirectory();
        assertThat(other).exists();
    }

    private Path storeSegment(String owner, String clusterId, long after) throws IOException {
        var file = folder.resolve(new Segment(
                        ObjectKeys.locateChanges("shop/db", owner),
                        clusterId,
                        after,
                        after + 1,
                        null,
                        Instant.EPOCH,
                        "")
                .key());
        Files.createDirectories(file.getParent());
        return Files.createFile(file);
    }

    @Test
    void ageAndGzipReadOurFilesAndWeReadTheirs() throws IOException {
        var saved = save(keys(first, second), "--compression=gzip");
        assertThat(saved.number("storedBytes"))
                .isEqualTo(Files.size(Path.of(saved.text("key"))))
                .isLessThan(saved.number("sizeBytes") / 10);
        Files.writeString(folder.resolve("key"), second.text());
        String script =
                "\"$0\" -d -i key \"$1\" | gunzip > plain && gzip < plain | \"$0\" -e -i key | tee unnamed > own.gz.age";
        Command.of("sh", "-c", script, Programs.onPath("age"), saved.text("key"))
                .in(folder)
                .run()
                .successful();
        assertThat(folder.resolve("plain")).hasDigest("SHA-256", saved.text("sha256"));

        String own = "--from=file://" + folder.resolve("own.gz.age");
        assertThat(fetch(own, "--without-manifest", keys(first)).reason()).isEqualTo("KeyMissing");
        assertThat(fetch(own, "--without-manifest", keys(second)).number("revision"))
                .isEqualTo(saved.number("revision"));
        assertThat(fetch("--from=file://" + folder.resolve("unnamed"), "--without-manifest")
                        .text("message"))
                .contains("the ending .age");
    }

    @Test
    void withoutItsKeyOrDamagedItIsRefusedAndNoOlderOneIsTaken() throws IOException {
        save();
        var saved = save(keys(first));
        for (var refused : List.of(fetch("--or-empty"), fetch(keys()), fetch(keys(second)))) {
            assertThat(refused.reason()).isEqualTo("KeyMissing");
            assertThat(refused.text("message")).contains(first.publicKey(), "encryption.secret");
        }
        var file = Path.of(saved.text("key"));
        byte[] good = Files.readAllBytes(file);
        byte[] changed = good.clone();
        changed[good.length / 2] ^= 1;
        for (byte[] bad : List.of(changed, Arrays.copyOf(good, good.length / 2), new byte[0])) {
            Files.write(file, bad);
            assertThat(fetch(keys(first)).reason()).isEqualTo("Damaged");
        }
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void anEmptySecretStoresNothingAndStillRestoresAPlainSnapshot() throws IOException {
        assertThat(save(keys()).reason()).isEqualTo("KeyMissing");
        assertThat(folder).isEmptyDirectory();
        var plain = save();
        assertThat(fetch(keys()).result()).isEqualTo(plain.result());
        assertThat(Path.of(Manifest.keyOf(plain.text("key"))))
                .content()
                .contains("\"format\": 1")
                .doesNotContain("encoding", "extra");
    }

    @Test
    void itsNameEndsWithDbAndWithoutAManifestItsFileIsNamed() throws IOException {
        var saved = save("--compression=gzip", "--extra");
        String named = "--from=" + saved.text("url").replace(".db.gz", ".db");
        assertThat(saved.text("extra")).isEqualTo("true");
        assertThat(fetch(named).result()).isEqualTo(saved.result());

        Files.delete(Path.of(Manifest.keyOf(saved.text("key"))));
        assertThat(fetch(named).text("message")).endsWith(".db.gz");
        assertThat(fetch("--or-empty").text("message")).endsWith(".db.gz");
        assertThat(fetch(named, "--without-manifest").text("message")).contains("placeholder");
    }

    @Test
    void anOldKeyIsNeededUntilItsLastSnapshotIsGone() throws IOException {
        assertThat(texts(save(keys(first)), "neededKeys")).containsExactly(first.publicKey());
        assertThat(texts(save(keys(first, second), "--keep=2"), "neededKeys")).containsExactly(first.publicKey());
        assertThat(texts(save(keys(first, second), "--keep=2"), "neededKeys")).isEmpty();
        var rotated = save(keys(second), "--keep=2");
        assertThat(texts(rotated, "neededKeys")).containsExactly(second.publicKey());
        assertThat(texts(rotated, "missingKeys")).isEmpty();
        assertThat(texts(save(keys(first), "--keep=2"), "missingKeys")).containsExactly(second.publicKey());
    }

    @Test
    void theSnapshotForAnUndoNeedsItsKeyAndThatOfAnotherBackupIsNotMissing() throws IOException {
        save(keys(first), "--cluster=shop/db" + ObjectKeys.BEFORE_RESTORE);
        save(keys(TestKey.generate()), "--owner=shop/monthly");
        var saved = save(keys(first, second), "--owner=shop/nightly");
        assertThat(texts(saved, "neededKeys")).containsExactly(first.publicKey());
        assertThat(texts(saved, "missingKeys")).isEmpty();
    }

    /** Such a release lists only the names that end with {@code .db}, and refuses a manifest of a later format. */
    @Test
    void aReleaseWithoutEncryptionNeitherPassesOverItNorDeletesIt() throws IOException {
        String key = save(keys(first)).text("key");

        assertThat(key).endsWith(".db.age");
        assertThat(Path.of(key.replaceFirst("\\.age$", ""))).isNotEmptyFile();
        assertThat(Path.of(Manifest.keyOf(key))).content().contains("\"format\": 2");
    }
}
