package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.internal.local.Kubectl;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Programs;

@Timeout(300)
class StepsIT {
    private final Path folder;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    StepsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void anOperatorThatNeedsExecBecomesReady() throws IOException {
        ExampleRun.of(folder, "tiny/exec.yaml").ends(0, "No wrong state");
    }

    @Test
    void anOperatorFindsItsEndpointSliceByALabelOfTheService() throws IOException {
        ExampleRun run = ExampleRun.of(folder, "tiny/slices.yaml");
        assertThat(run.code()).as(run.output()).isZero();
    }

    private int serve(BooleanSupplier cancelled, String... arguments) {
        return Serve.run(List.of(arguments), new PrintWriter(out), new PrintWriter(err), cancelled);
    }

    @Test
    void theApiServerAloneAnswersWhileItsKubeconfigExists() {
        var kubectl = new Kubectl(Programs.kubectl(), folder.resolve("kubeconfig"), folder);
        BooleanSupplier afterUse = () -> {
            assertThat(kubectl.run("kubectl get namespaces,nodes -o name").text())
                    .contains("namespace/default")
                    .doesNotContain("node/");
            return true;
        };
        assertThat(serve(afterUse, "--kubeconfig=" + kubectl.kubeconfig())).isZero();
        assertThat(kubectl.kubeconfig()).doesNotExist();
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void theApiServerAlonePrintsOnlyItsKubeconfig() {
        assertThat(serve(() -> true)).isZero();
        assertThat(out.toString()).startsWith("apiVersion: v1").endsWith("current-context: local\n");
    }

    @Test
    void theApiServerAloneOverwritesNoFile() throws IOException {
        Path file = Files.writeString(folder.resolve("config"), "mine");
        assertThat(serve(() -> true, "--kubeconfig=" + file)).isEqualTo(2);
        assertThat(err.toString()).contains("exists already");
        assertThat(file).hasContent("mine");
    }
}
