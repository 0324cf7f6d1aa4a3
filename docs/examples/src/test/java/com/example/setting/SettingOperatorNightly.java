package com.example.setting;

import io.operatorlib.KubeApis;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;

/** The contract on a real kubelet with containerd. {@code tools/real-cluster --exec} runs it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SettingOperatorNightly extends RealProgramContract {
    private final Path scripts = Checkout.file(System.getProperty("operatorlib.cluster.scripts", "tools/cluster"));
    private Path folder;
    private KubeApi admin;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws IOException {
        folder = temporary;
        var files = new HashMap<>(prepareImage(folder));
        List.of("sh", "cat", "head", "printf", "sleep")
                .forEach(name -> files.put("/bin/" + name, Programs.onPath("busybox")));
        Path image = folder.resolve("image.tar");
        String[] mappings = files.entrySet().stream()
                .map(file -> file.getKey() + "=" + file.getValue())
                .toArray(String[]::new);
        Command.of(scripts.resolve("image"), "etcd:test", image, mappings).run().successful();
        started.push(() -> cluster("down"));
        cluster("up");
        cluster("load", image.toString());
        Path kubeconfig = folder.resolve("kubeconfig");
        admin = KubeApis.fromKubeconfig(kubeconfig);
        startOperator(kubeconfig);
        await(
                "pods can be created",
                () -> kubectl(kubeconfig, "get", "serviceaccount", "default")
                                .run()
                                .exitCode()
                        == 0);
    }

    @Override
    KubeApi admin() {
        return admin;
    }

    /** Over a WebSocket, the API server reports a success in this case. */
    @Test
    @Order(Integer.MAX_VALUE) // the node does not return
    void aCommandWhoseKubeletDiesHasNoResult() throws IOException {
        String kubelet = Files.readAllLines(folder.resolve("node1/pids")).get(1); // after containerd
        interruptCommand(
                "orphan",
                () -> Command.signal("KILL", kubelet),
                "ResultUnknown: .*the connection ended without an exit code");
    }

    private void cluster(String verb, String... arguments) {
        Command.of(scripts.resolve("cluster"), verb, folder, arguments).run().successful();
    }
}
