package com.example.valkey;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;

/** The contract on kube-apiserver and two real nodes. {@code tools/real-cluster --valkey} runs it. */
class ValkeyOperatorNightly extends ValkeyContract {
    private final Path scripts = Checkout.file(System.getProperty("operatorlib.cluster.scripts", "tools/cluster"));

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        started.push(() -> run("cluster", "down", folder));
        run("cluster", "up", folder, "--nodes", 2);
        for (String tag : List.of("9.0", "9.1", "9.1-rebuilt")) {
            Path archive = folder.resolve("image.tar");
            run(
                    "image",
                    "valkey:" + tag,
                    archive,
                    "/usr/local/bin/valkey-server=" + Programs.valkey(tag.substring(0, 3)));
            run("cluster", "load", folder, archive);
        }
        begin(folder.resolve("kubeconfig"));
    }

    private void run(String script, Object... arguments) {
        Command.of(scripts.resolve(script), arguments).run().successful();
    }
}
