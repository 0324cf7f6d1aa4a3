package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** The local cluster on a file system with drives and backslashes, and without POSIX permissions. */
class WindowsFileSystemTest {
    @LargeOnly
    @Test
    void aClusterWithSimulatedImagesRunsAPodAndLeavesNoFile() throws IOException {
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path folder = windows.getPath("C:\\My Projects\\cluster");
            try (var trial =
                    new ClusterTrial(folder, options -> options.images(ImageCatalog.of(LocalImage.simulated("*"))))) {
                assertThat(Files.readString(trial.cluster.kubeconfig())).contains(trial.cluster.url());
                trial.create(V1Pod.class, "{metadata: {name: a}, spec: {containers: [{name: a, image: a}]}}");
                trial.await(V1Pod.class, "a", ClusterTrial::ready);
            }
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void theImageBusyboxCanBeMade() throws IOException {
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            assertThat(Busybox.in(windows.getPath("C:\\images")).files().get("/usr/local/bin/httpd"))
                    .exists();
        }
    }
}
