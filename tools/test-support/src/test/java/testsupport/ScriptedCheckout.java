package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A tiny repository with the real scripts that run tests. Maven and the other tools only record their calls. */
final class ScriptedCheckout {
    private static final List<String> SCRIPTS = List.of(
            ".ci/run",
            ".ci/parts.sh",
            ".ci/selection.sh",
            "tools/test",
            "tools/nightly",
            "tools/lib/tests.sh",
            "tools/lib/new-seeds.sh");

    private static final String TOOL = """
            #!/usr/bin/env bash
            echo "${0##*/} $*" >> target/calls
            [[ "${0##*/} $*" != *"${FAILING:-no call}"* ]] || { echo '[ERROR] as the test asks'; exit 1; }
            for module in operator-lib/QueueTest operator-lib/CacheIT etcd-operator/MemberE2E; do
              mkdir -p "${module%/*}/target/surefire-reports"
              report=${module%/*}/target/surefire-reports/TEST-p.${module#*/}.xml
              printf '<testcase name="works">\\n%s\\n' "${OUTCOME:-}" > "target/report-$$"
              touch -t 203701010000 "target/report-$$"
              mv -f "target/report-$$" "$report" # in one step, because another part of the gate may be reading it
            done
            echo '[INFO] BUILD SUCCESS'
            """;

    private final Path root;

    ScriptedCheckout(Path folder) throws IOException {
        root = folder.resolve("a checkout");
        for (String script : SCRIPTS) {
            write(script, Files.readString(Checkout.file(script)));
        }
        for (String tool : List.of("bin/mvn", "bin/java", "tools/check-scripts", "tools/site", "tools/test-programs")) {
            write(tool, TOOL);
        }
        write(".gitignore", "target\n");
        write("target/calls", "");
        write("pom.xml", "<module>operator-lib</module>\n<module>etcd-operator</module>\n");
        for (String test : List.of(
                "operator-lib/QueueTest",
                "operator-lib/LayersTest",
                "operator-lib/CacheIT",
                "etcd-operator/MemberTest",
                "etcd-operator/MemberE2E")) {
            write(test.replace("/", "/src/test/java/p/") + ".java", "    void works() {}\n    void helps() {}\n");
            write(test.replaceFirst("/.*", "/pom.xml"), "");
        }
        command("git", "init", "-b", "main").run().successful();
        commit();
    }

    void commit() {
        command("git", "add", ".").run().successful();
        command("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "Change")
                .run()
                .successful();
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        assertThat(Files.writeString(root.resolve(name), text).toFile().setExecutable(true))
                .isTrue();
    }

    String read(String name) throws IOException {
        return Files.readString(root.resolve(name));
    }

    String calls() throws IOException {
        return read("target/calls");
    }

    /** The variable FAILING fails the calls that contain its text, and OUTCOME is put into the report of each test. */
    Command command(Object... words) {
        return Command.of("env")
                .with(words)
                .in(root)
                .clearEnv()
                .env("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    }
}
