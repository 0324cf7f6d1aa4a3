package io.operatorlib.etcd.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps around {@code etcdutl snapshot restore}, interrupted and repeated. */
final class RestoreCommandTest {
    @TempDir
    Path volume;

    private final List<List<String>> fetched = new ArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Path data;
    private Path scratch;

    @BeforeEach
    void folders() {
        data = volume.resolve("data");
        scratch = volume.resolve("restore");
    }

    private int run(String command, String... more) {
        var arguments =
                new ArrayList<>(List.of(command, "--data-dir", data.toString(), "--scratch", scratch.toString()));
        arguments.addAll(List.of(more));
        return RestoreCommand.run(arguments, new PrintStream(err, true, StandardCharsets.UTF_8), snapshot -> {
            fetched.add(snapshot);
            write(Path.of(snapshot.get(2)), "snapshot");
            return 0;
        });
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What etcdutl does, or a part of it. */
    private void restoreTo(String text) {
        write(scratch.resolve("data/member/db"), text);
    }

    @Test
    void theDataAppearsWhenItIsComplete() throws IOException {
        assertThat(run("fetch", "--from", "s3://backups/etcd")).isZero();
        assertThat(fetched)
                .containsExactly(List.of(
                        "fetch", "--into", scratch.resolve("snapshot.db").toString(), "--from", "s3://backups/etcd"));
        restoreTo("restored");
        assertThat(data).doesNotExist();
        assertThat(run("finish")).isZero();
        assertThat(data.resolve("member/db")).hasContent("restored");
        assertThat(scratch).doesNotExist();
    }

    @Test
    void aHalfWrittenRestoreIsRemovedBeforeTheNextAttempt() {
        run("fetch");
        restoreTo("half");
        run("fetch");
        assertThat(scratch.resolve("data")).doesNotExist();
        assertThat(fetched).hasSize(2);
    }

    @Test
    void dataThatExistsIsKeptAndNoStoreIsAsked() throws IOException {
        write(data.resolve("member/db"), "newer writes");
        assertThat(run("fetch")).isZero();
        assertThat(fetched).isEmpty();
        assertThat(scratch.resolve("snapshot.db")).isNotEmptyFile();
        restoreTo("placeholder");
        assertThat(run("finish")).isZero();
        assertThat(data.resolve("member/db")).hasContent("newer writes");
        assertThat(scratch).doesNotExist();
    }

    @Test
    void withoutRestoredDataTheLastStepFails() {
        assertThat(run("finish")).isEqualTo(1);
        assertThat(data).doesNotExist();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("cannot be written");
    }

    @Test
    void wrongArgumentsAreAnsweredWithTheRightOnes() {
        assertThat(RestoreCommand.run(List.of("fetch"), new PrintStream(err, true, StandardCharsets.UTF_8), _ -> 0))
                .isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("restore finish --data-dir DIR");
    }
}
