package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Throwables;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EncodingTest {
    private static final int CHUNK = 1 << 16;
    private static final int TAG = 16;

    /** With one key, and the nonce. */
    private static final int HEADER = 184;

    private final TestKey key = TestKey.generate();
    private final TestKey other = TestKey.generate();

    @TempDir
    Path folder;

    private Encoding encoding(String compression, TestKey... keys) throws IOException {
        return Encoding.of(
                keys.length == 0 ? Optional.empty() : Optional.of(TestKey.mount(folder, keys)),
                Optional.of(compression));
    }

    private static byte[] data(int size) {
        var data = new byte[size];
        new Random(size).nextBytes(data);
        return data;
    }

    private static byte[] encode(Encoding encoding, byte[] data) throws IOException {
        var stored = new ByteArrayOutputStream();
        try (var out = encoding.encode(stored)) {
            out.write(data);
        }
        return stored.toByteArray();
    }

    private static byte[] decode(Encoding encoding, String suffix, byte[] stored) throws IOException {
        try (var in = encoding.decode("file" + suffix, new ByteArrayInputStream(stored))) {
            return in.readAllBytes();
        }
    }

    private static Reason refusal(Encoding encoding, byte[] stored) {
        return assertThrows(SnapshotException.class, () -> decode(encoding, encoding.suffix(), stored))
                .reason();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {0, 1, CHUNK - HEADER - 1, CHUNK - HEADER, CHUNK - HEADER + 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK
            })
    void oneKeyReadsWhatAnySettingHasWritten(int size) throws IOException {
        var reader = encoding("none", key, TestKey.generate());
        for (var writer :
                List.of(encoding("none"), encoding("gzip"), encoding("none", key), encoding("gzip", other, key))) {
            assertThat(decode(reader, writer.suffix(), encode(writer, data(size))))
                    .isEqualTo(data(size));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void aFileThatIsCutAtOrNearTheEndOfAChunkOrIsExtendedIsDamaged(String compression) throws IOException {
        var encoding = encoding(compression, key);
        assertThat(encode(encoding("none", key), data(CHUNK))).hasSize(HEADER + CHUNK + TAG);
        byte[] stored = encode(encoding, data(3 * CHUNK));
        for (int end : List.of(HEADER, CHUNK + TAG, HEADER + CHUNK + TAG, HEADER + 2 * (CHUNK + TAG), stored.length)) {
            for (int length : List.of(end - TAG, end - 1, end, end + 1, end + TAG)) {
                if (length != stored.length) {
                    assertThat(refusal(encoding, Arrays.copyOf(stored, length)))
                            .as("%d bytes", length)
                            .isEqualTo(Reason.Damaged);
                }
            }
        }
    }

    @Test
    void anEncryptedFileTakesAboutOneCallOfTheStoreForEachChunk() throws IOException {
        int chunks = 20;
        var encoding = encoding("none", key);
        var writes = new AtomicInteger();
        var stored = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                writes.incrementAndGet();
                super.write(bytes, offset, length);
            }
        };
        try (var out = encoding.encode(stored)) {
            out.write(data(chunks * CHUNK));
        }
        var reads = new AtomicInteger();
        var source = new ByteArrayInputStream(stored.toByteArray()) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                reads.incrementAndGet();
                return super.read(bytes, offset, length);
            }
        };
        try (var in = encoding.decode("file" + encoding.suffix(), source)) {
            assertThat(in.readAllBytes()).isEqualTo(data(chunks * CHUNK));
        }

        assertThat(writes).hasValueLessThan(2 * chunks);
        assertThat(reads).hasValueLessThan(2 * chunks);
    }

    @Test
    void eachCutAndEachChangedByteOfASmallFileIsRefused() throws IOException {
        var encoding = encoding("none", key);
        var twoKeys = encoding("none", key, other);
        byte[] stored = encode(encoding, data(5));
        var random = new Random(1);
        for (int at = 0; at < stored.length; at++) {
            assertThat(refusal(twoKeys, Arrays.copyOf(stored, at)))
                    .as("cut at %d", at)
                    .isEqualTo(Reason.Damaged);
            byte[] changed = stored.clone();
            changed[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            // a changed recipient is that of another key
            assertThat(refusal(encoding, changed))
                    .as("changed at %d", at)
                    .isIn(Reason.Damaged, at < HEADER ? Reason.KeyMissing : Reason.Damaged);
        }
    }

    @Test
    void eachCutOfACompressedFileIsRefused() throws IOException {
        byte[] stored = encode(encoding("gzip"), data(20));
        for (int at = 0; at < stored.length; at++) {
            assertThat(refusal(encoding("gzip"), Arrays.copyOf(stored, at))).isEqualTo(Reason.Damaged);
        }
    }

    @Test
    void noKeyAndOtherKeysOpenNothing() throws IOException {
        byte[] stored = encode(encoding("gzip", key), data(5));
        for (var reader :
                List.of(encoding("none"), encoding("none", other), encoding("none", other, TestKey.generate()))) {
            assertThat(assertThrows(SnapshotException.class, () -> decode(reader, ".gz.age", stored))
                            .reason())
                    .isEqualTo(Reason.KeyMissing);
        }
    }

    @Test
    void aDownloadThatBreaksOffIsNoDamage() throws IOException {
        var encoding = encoding("gzip", key);
        var broken = InputStream.nullInputStream();
        broken.close();
        var download = new SequenceInputStream(
                new ByteArrayInputStream(encode(encoding, data(3 * CHUNK)), 0, 2 * CHUNK), broken);
        assertThatThrownBy(() -> encoding.decode("file.gz.age", download).readAllBytes())
                .isExactlyInstanceOf(IOException.class);
    }

    private List<String> readKeys(byte[] file) throws IOException {
        return Encoding.of(Optional.of(Files.write(folder.resolve("key.txt"), file)), Optional.empty())
                .keys();
    }

    @Test
    void keyFilesAreReadAsPeopleSaveThem() throws IOException {
        String windows = "\ufeff" + key.text().replace("\n", "\r\n");
        for (String text : List.of(
                key.privateKey(),
                windows + windows,
                key.text().replace('\n', '\r'),
                "\n\t" + key.privateKey() + "\u00a0\u200b \n\n",
                "Public key: " + key.publicKey() + "\n" + key.text())) {
            assertThat(readKeys(text.getBytes(UTF_8))).containsExactly(key.publicKey());
        }
        for (var charset : List.of(UTF_16LE, UTF_16BE)) {
            assertThat(readKeys((windows + other.text()).getBytes(charset)))
                    .containsExactlyInAnyOrder(key.publicKey(), other.publicKey());
        }
    }

    @Test
    void aCommentInACodePageDoesNotKeepAKeyFileFromOpening() throws IOException {
        assertThat(readKeys(("# Schl\u00fcssel\n" + key.text()).getBytes(ISO_8859_1)))
                .containsExactly(key.publicKey());
    }

    @Test
    void whatIsNoKeyIsExplained() {
        Map.of(
                        "",
                        "has no private key",
                        key.publicKey(),
                        "is a public key",
                        "a password",
                        "line 1 of",
                        "#".repeat(CHUNK + 1),
                        "too large",
                        Stream.generate(() -> TestKey.generate().text())
                                .limit(9)
                                .collect(Collectors.joining()),
                        "at most 8")
                .forEach((text, words) -> assertThatThrownBy(() -> readKeys(text.getBytes(UTF_8)))
                        .hasMessageContaining(words)
                        .hasMessageNotContaining("password"));
        assertThatThrownBy(() -> Encoding.of(Optional.of(Path.of(key.privateKey())), Optional.empty()))
                .hasMessageNotContaining(key.privateKey());
        assertThatThrownBy(() -> encoding("zstd")).hasMessageContaining("gzip or none");
    }

    @Test
    void aMistypedKeyIsNeverAnotherKeyAndNeverQuoted() throws IOException {
        var random = new Random(2);
        String secret = key.privateKey();
        for (int round = 0; round < 300; round++) {
            int at = random.nextInt(secret.length());
            var text = new StringBuilder(secret)
                    .replace(at, at + random.nextInt(3), Character.toString(random.nextInt(130)));
            try {
                assertThat(readKeys(text.toString().getBytes(UTF_8))).containsExactly(key.publicKey());
            } catch (SnapshotException e) {
                assertThat(e.reason()).isEqualTo(Reason.KeyMissing);
                assertThat(Throwables.getStackTraceAsString(e))
                        .doesNotContainIgnoringCase(secret.substring(20, 30), secret.substring(50, 60));
            }
        }
    }
}
