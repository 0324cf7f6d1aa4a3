package io.operatorlib.testing.internal.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AmbientServersTest {
    @Test
    void theCurrentContextOfSeveralFilesAndThePodCount(@TempDir Path folder) throws IOException {
        Path broken = Files.writeString(folder.resolve("broken"), "{");
        Path contexts = Files.writeString(
                folder.resolve("contexts"),
                "{current-context: a, contexts: [{name: a, context: {cluster: x}}, {name: b, context: {cluster: z}}]}");
        Path clusters = Files.writeString(
                folder.resolve("clusters"),
                "clusters: [{name: x, cluster: {server: 'https://X.test/k8s'}}, {name: z, cluster: {server: z.test}}]");
        String files = String.join(File.pathSeparator, "missing", "" + broken, "" + contexts, "" + clusters);

        assertThat(AmbientServers.find(
                        Map.of(
                                "KUBECONFIG",
                                files,
                                "KUBERNETES_SERVICE_HOST",
                                "::1",
                                "KUBERNETES_SERVICE_PORT",
                                "6443"),
                        folder.toString()))
                .map(HostAndPort::toString)
                .containsExactlyInAnyOrder("x.test:443", "[::1]:6443");
        assertThat(AmbientServers.find(Map.of(), folder.toString())).isEmpty();
    }
}
