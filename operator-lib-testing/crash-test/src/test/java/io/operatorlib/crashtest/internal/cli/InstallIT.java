package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crashtest.internal.isolation.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Prerequisites;
import testsupport.Slow;

/** The command on operators that expect a pod. The waits of the examples check what the operators do. */
class InstallIT {
    private final Path folder;

    InstallIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void anOperatorRunsFromItsManifestAndItsWebhooksReturnAfterACrash() throws IOException {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        ExampleRun.of(folder, "shipped/crash-test.yaml", "--faults=killed-after,missed-events")
                .ends(
                        0,
                        "No wrong state",
                        "ServiceAccount gadget-system/gadget-operator",
                        "ServiceMonitor gadget-operator");
        assertThat(folder.resolve("report/report.txt")).content().doesNotContain("runs differ", "one run at a time");
        assertThat(Path.of("/gadget-greeting.txt")).doesNotExist();
        assertThat(Path.of("/etc/gadget-system")).doesNotExist();
    }

    @Test
    @Slow
    void webhooksOfTheSetupLeadToTheOperator() throws IOException {
        ExampleRun.of(folder, "shipped/setup-only.yaml", "--faults=none").ends(0, "permissions were not checked");
    }

    @Test
    @Slow
    void aWebhookThatTheOperatorDoesNotServeIsExplained() throws IOException {
        ExampleRun.of(folder, "tiny/webhook.yaml")
                .ends(2, "webhook gadgets.example.com", "port 9443", "--webhook-port");
    }

    @Test
    @Slow
    void anOperatorWithoutAManifestGetsTheInClusterConfiguration() throws IOException {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        ExampleRun.of(folder, "tiny/in-cluster.yaml", "--faults=none").ends(0, "gadgets/status");
    }
}
