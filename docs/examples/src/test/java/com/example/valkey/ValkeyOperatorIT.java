package com.example.valkey;

import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Programs;
import testsupport.Slow;

/** The contract on the local cluster, whose pods are processes of this machine. */
@Slow
class ValkeyOperatorIT extends ValkeyContract {
    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        var images = ImageCatalog.of(
                LocalImage.programs("valkey:9.0", Programs.valkey("9.0")),
                LocalImage.programs("valkey:9.1*", Programs.valkey("9.1")));
        var cluster = LocalCluster.start(
                LocalClusterOptions.in(folder.resolve("cluster")).images(images));
        started.push(cluster);
        begin(Files.copy(cluster.kubeconfig(), folder.resolve("kubeconfig")));
    }
}
