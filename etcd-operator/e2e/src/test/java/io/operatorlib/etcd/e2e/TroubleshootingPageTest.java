package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the troubleshooting page with the session that {@link TroubleshootingPageE2E} runs. */
class TroubleshootingPageTest {
    static final Path SESSION = BuildOutput.file(
            "etcd-operator/e2e/src/test/resources/io/operatorlib/etcd/e2e/troubleshooting-session.txt");

    @Test
    void eachCommandOfThePageHasTheOutputOfTheSession() throws IOException {
        var page = new ConsolePage(Files.readString(BuildOutput.file("docs/etcd-operator/troubleshooting.md")));

        assertThat(page.steps()).isNotEmpty().isSubsetOf(new ConsolePage(Files.readString(SESSION)).steps());
    }
}
