package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.internal.local.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.KubectlSession;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/** An unmodified kubectl says the same of our servers as it says of Kubernetes. */
@Timeout(400)
@Execution(ExecutionMode.CONCURRENT)
class KubectlIT {
    private final Path folder;

    KubectlIT(@TempDir Path folder) {
        this.folder = folder;
    }

    /** A kubectl of the version whose output was recorded. */
    private static Path kubectl() {
        var kubectl = new Kubectl(Programs.kubectl(), Path.of("none"), Path.of(System.getProperty("java.io.tmpdir")));
        Prerequisites.require(
                kubectl.run("kubectl version --client").text().contains(" " + KubectlSession.kubectlVersion()),
                "kubectl " + KubectlSession.kubectlVersion() + "x");
        return kubectl.program();
    }

    @Test
    @Slow
    void saysOfOurServerWhatItSaysOfKubernetes() throws Exception {
        Path program = kubectl();
        var scheduler = new RealScheduler();
        try (var https =
                ApiServerHttps.start(ApiServer.create(scheduler), scheduler, ApiServerHttps.Listen.loopback())) {
            var kubectl = new Kubectl(program, folder.resolve("kubeconfig"), folder);
            https.writeKubeconfig(kubectl.kubeconfig());
            compare(KubectlSession.SERVER, kubectl);
        }
    }

    @Test
    void saysOfALocalClusterWhatItSaysOfKubernetes() throws Exception {
        Path program = kubectl();
        Path home = Files.createDirectory(folder.resolve("home"));
        var options = LocalClusterOptions.in(folder.resolve("cluster"))
                .images(ImageCatalog.of(Busybox.in(folder.resolve("image"))));
        try (var cluster = LocalCluster.start(options)) {
            compare(KubectlSession.PODS, new Kubectl(program, cluster.kubeconfig(), home));
        }
    }

    /** With {@code -Dcontract.record=DIR} it is recorded anew. */
    @Test
    @Slow
    void stillSaysItOfKubernetes() throws Exception {
        Path assets = Programs.kubernetes();
        Path program = kubectl();
        try (var server = new KubeApiServerProcess(assets)) {
            Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            var kubectl = new Kubectl(program, kubeconfig, folder);
            String record = System.getProperty("contract.record");
            if (record == null) {
                compare(KubectlSession.SERVER, kubectl);
            } else {
                Files.writeString(
                        Path.of(record, "kubectl-server.session"),
                        KubectlSession.named(KubectlSession.SERVER)
                                .played(command -> kubectl.run(command).transcript())
                                .text());
            }
        }
    }

    private static void compare(String name, Kubectl kubectl) throws IOException {
        var recorded = KubectlSession.named(name);
        var played = recorded.played(command -> kubectl.run(command).transcript());
        assertThat(played.differences(recorded)).isEmpty();
    }
}
