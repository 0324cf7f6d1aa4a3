package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Programs;

/** The rule that the start recommends in place of a webhook holds for the scale subresource of kube-apiserver. */
class ScaleIT {
    private static Command kubectl(Path folder, String arguments) {
        return Command.of(Programs.kubectl(), arguments.split(" "))
                .in(folder)
                .env("HOME", folder)
                .env("KUBECONFIG", folder.resolve("kubeconfig"));
    }

    @Test
    void aRuleInTheSchemaStopsKubectlScale(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("app.yaml"),
                "apiVersion: example.com/v1\nkind: App\nmetadata: {name: a}\nspec: {shards: 5}\n");
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            new CrdRegistrar(server.api(), new RealScheduler(), "apps").register(BypassesTest.SCALED);
            kubectl(folder, "create -f app.yaml").run().successful();

            assertThat(kubectl(folder, "scale app/a --replicas=1").run().expect(1))
                    .contains("self >= oldSelf");
            kubectl(folder, "scale app/a --replicas=6").run().successful();
        }
    }
}
