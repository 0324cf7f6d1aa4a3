package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code tools/crd-check} writes its class archive, and when it uses one. */
class CrdCheckScriptIT {
    private static final String JAR = "operator-lib-testing/crash-test/target/lib/check.jar";

    /** Records what it does with an archive, and finds a breaking change. With READ_ONLY it cannot write an archive. */
    private static final String JAVA = """
            #!/usr/bin/env bash
            for word; do
              case $word in
                -XX:ArchiveClassesAtExit=*) [ -z "${READ_ONLY:-}" ] || exit 3; touch "${word#*=}"; echo write >> target/calls ;;
                -XX:SharedArchiveFile=*) [ -f "${word#*=}" ] || exit 4; echo use >> target/calls ;;
              esac
            done
            echo "compared ${*: -2}"
            exit 1
            """;

    private final ScriptedCheckout checkout;

    CrdCheckScriptIT(@TempDir Path folder) throws IOException {
        checkout = new ScriptedCheckout(folder);
        checkout.write("tools/crd-check", Files.readString(Checkout.file("tools/crd-check")));
        checkout.write("bin/java", JAVA);
        checkout.write(JAR, "");
    }

    /** Returns what this run has done with archives. */
    private List<String> check(String... variables) throws IOException {
        checkout.write("target/calls", "");
        var run = checkout.command("BUILT=yes")
                .with(variables, "tools/crd-check", "old", "new")
                .run();
        assertThat(run.expect(1).lines()).containsExactly("compared old new");
        return checkout.calls().lines().toList();
    }

    @Test
    void onlyTheFirstRunWritesTheArchive() throws IOException {
        assertThat(check()).containsExactly("write", "use");
        assertThat(check()).containsExactly("use");
    }

    @Test
    void aNewerJarGetsANewArchive() throws IOException {
        check();
        checkout.command("touch", "-t", "203701010000", JAR).run().successful();

        assertThat(check()).containsExactly("write", "use");
    }

    @Test
    void anotherJavaGetsItsOwnArchive() throws IOException {
        check();
        checkout.write("jdk/bin/java", JAVA);

        assertThat(check("JAVA_HOME=jdk")).containsExactly("write", "use");
    }

    @Test
    void theCheckRunsWithoutAnArchiveIfNoneCanBeWritten() throws IOException {
        assertThat(check("READ_ONLY=yes")).isEmpty();
    }
}
