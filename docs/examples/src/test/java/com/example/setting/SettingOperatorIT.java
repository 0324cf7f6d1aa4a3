package com.example.setting;

import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

/** The contract on the local cluster. The operator's commands go over HTTPS, and those of the test through the in-process client. */
@SuppressWarnings("JUnitMethodInvoked") // the overrides only add @Slow
class SettingOperatorIT extends RealProgramContract {
    private LocalCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        var image = new LocalImage(
                "etcd:test",
                prepareImage(folder),
                Map.of("PATH", "/usr/local/bin:/usr/bin:/bin"),
                List.of("etcd"),
                List.of());
        cluster = LocalCluster.start(
                LocalClusterOptions.in(folder.resolve("cluster")).images(ImageCatalog.of(image)));
        started.push(cluster);
        cluster.node().keepAbandonedCommands();
        startOperator(cluster.kubeconfig());
    }

    @Override
    KubeApi admin() {
        return cluster.admin();
    }

    @Test
    @Slow
    @Override
    void aCommandThatHangsHasNoResult() {
        super.aCommandThatHangsHasNoResult();
    }

    @Test
    @Slow
    @Override
    void aCommandIsKilledWithItsPod() {
        super.aCommandIsKilledWithItsPod();
    }

    @Test
    @Slow
    @Override
    void aPodThatIsNotReadyIsReportedWithTheLastLineOfItsLog() {
        super.aPodThatIsNotReadyIsReportedWithTheLastLineOfItsLog();
    }

    @Test
    @Slow
    @Override
    void aValueIsStoredUnchangedAndReturnsAfterAChangeByHand() {
        super.aValueIsStoredUnchangedAndReturnsAfterAChangeByHand();
    }
}
