package io.operatorlib.kubectl.internal.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;
import testsupport.Command;

/** The script that starts the plugin, in an archive whose Java only prints its arguments. */
final class LauncherIT {
    @ParameterizedTest
    @CsvSource({
        "status db, false",
        "--help, false",
        "migrate old --to db, true",
        "-n shop migrate old --to db, true",
        "__complete migrate old --to, true"
    })
    void onlyAMigrationPaysForTheJarsOfTheOperator(String arguments, boolean all, @TempDir Path archive)
            throws IOException {
        Path script = install(archive, "25.0.3+9-LTS");
        List<String> command = Stream.concat(Stream.of("sh", script.toString()), Stream.of(arguments.split(" ")))
                .toList();

        try (var host = new LocalHost(new PrintWriter(new StringWriter()))) {
            String started = host.run(command, "").out();

            assertThat(started).contains("kubectl-etcd.jar", arguments);
            assertThat(started.contains("/lib/*")).as(started).isEqualTo(all);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1.8.0_452-b09, true",
        "17.0.15+6, true",
        "24+36, true",
        "25+36, false",
        "26-ea+1, false",
        "unknown, false"
    })
    void onlyAnOlderJavaIsRefused(String version, boolean refused, @TempDir Path archive) throws IOException {
        var started = Command.of("sh", install(archive, version), "status").run();

        assertThat(started.exitCode()).isEqualTo(refused ? 1 : 0);
        assertThat(started.output().lines())
                .singleElement()
                .asString()
                .contains(refused ? "needs Java 25 or newer" : "kubectl-etcd.jar");
    }

    /** Returns the script. */
    private static Path install(Path archive, String javaVersion) throws IOException {
        Path script = Files.createDirectory(archive.resolve("bin")).resolve("kubectl-etcd");
        Files.copy(Checkout.file("etcd-operator/kubectl-etcd/kubectl-etcd"), script);
        Files.createFile(Files.createDirectory(archive.resolve("lib")).resolve("kubectl-etcd.jar"));
        Path java = Files.createDirectories(archive.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                if [ "$1" = -fullversion ]; then echo 'openjdk full version "%s"' >&2; else echo "$*"; fi
                """.formatted(javaVersion));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        return script;
    }
}
