package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Programs;

/** The verification of a snapshot of real etcd, with writes and compactions at chosen moments. */
final class MemberHashesIT {

    private static final int KEYS = 300;

    @TempDir
    Path folder;

    private final Progress progress = new Progress();
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void aCompactionDuringTheUploadDoesNotPreventTheVerification(int minor) throws IOException {
        progress.limit(Duration.ofMinutes(5));
        try (var server = EtcdServer.start(Programs.etcd(minor), folder);
                var etcd = EtcdSource.open(List.of(URI.create(server.url())), new EtcdAccess(Map.of()))) {
            server.compact(write(server), /* physical= */ false);
            long hashed = write(server);
            var hashes = new MemberHashes(etcd, etcd.member(), progress, Runnable::run);
            write(server);
            long revision = server.put("last", "the last value");
            var file = new ByteArrayOutputStream();
            etcd.member().snapshot(progress, file::writeBytes);
            write(server);
            hashes.snapshotHasBegun();

            server.compact(write(server), /* physical= */ true);

            var result = verify(file.toByteArray(), etcd, hashes);
            assertThat(result.explanation()).contains("at revision " + hashed, "changes up to revision " + revision);
            assertThat(result.verified()).isTrue();
            assertThat(verify(falsifyLastValue(file), etcd, hashes).explanation())
                    .contains(Manifest.DIFFERS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7})
    void aClusterWithoutKeysThatCompactsBeforeItHashesDoesNotContradictItsSnapshot(int minor) throws IOException {
        progress.limit(Duration.ofMinutes(5));
        try (var server = EtcdServer.start(Programs.etcd(minor), folder);
                var etcd = EtcdSource.open(List.of(URI.create(server.url())), new EtcdAccess(Map.of()))) {
            long compacted = server.put("first", "the last value");
            server.delete("first");
            var hashes = new MemberHashes(etcd, etcd.member(), progress, Runnable::run);
            var file = new ByteArrayOutputStream();
            etcd.member().snapshot(progress, file::writeBytes);
            server.compact(compacted, /* physical= */ true);
            hashes.snapshotHasBegun();

            var result = verify(file.toByteArray(), etcd, hashes);

            assertThat(result.verified()).as(result.explanation()).isTrue();
            assertThat(verify(falsifyLastValue(file), etcd, hashes).explanation())
                    .contains(Manifest.DIFFERS);
        }
    }

    private long write(EtcdServer server) {
        for (int i = 0; i < 30; i++) {
            server.change(random, KEYS);
        }
        return server.revision();
    }

    /** The file ends with the SHA-256 of the database. */
    private static byte[] falsifyLastValue(ByteArrayOutputStream file) {
        var bytes = file.toString(StandardCharsets.ISO_8859_1)
                .replace("the last value", "the lost value")
                .getBytes(StandardCharsets.ISO_8859_1);
        Hashing.sha256().hashBytes(bytes, 0, bytes.length - 32).writeBytesTo(bytes, bytes.length - 32, 32);
        return bytes;
    }

    private Verification.Result verify(byte[] file, EtcdSource etcd, MemberHashes hashes) throws IOException {
        var keys = MemberDatabase.tree(Files.write(folder.resolve("snapshot.db"), file));
        return new Verification(
                        new FolderStore(folder), Encoding.of(Optional.empty(), Optional.empty()), etcd, progress)
                .verify(
                        "snapshot.db",
                        file.length,
                        Hashing.sha256().hashBytes(file).toString(),
                        keys,
                        etcd.member(),
                        hashes.collect(keys));
    }
}
