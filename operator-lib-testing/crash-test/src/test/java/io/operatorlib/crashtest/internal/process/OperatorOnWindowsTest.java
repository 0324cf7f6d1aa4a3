package io.operatorlib.crashtest.internal.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.operatorlib.crashtest.internal.isolation.RootFolder;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorOnWindowsTest {
    @Test
    void theOperatorKeepsTheSystemsVariablesAndGetsFoldersOfItsOwn() throws IOException {
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            var variables = new HashMap<>(Map.of("SystemRoot", "a", "Path", "b", "USERPROFILE", "c", "TOKEN", "d"));

            OperatorProcess.isolate(variables, windows.getPath("C:\\home"), windows.getPath("C:\\tmp"));

            assertThat(variables)
                    .containsKeys("SystemRoot", "Path")
                    .containsEntry("USERPROFILE", "C:\\home")
                    .containsEntry("TEMP", "C:\\tmp")
                    .doesNotContainKey("TOKEN");
        }
    }

    @Test
    void withoutSymbolicLinksTheTemporaryFolderStillHasItsVolumes() throws IOException {
        try (var windows = Jimfs.newFileSystem(
                Configuration.windows().toBuilder().setSupportedFeatures().build())) {
            var root = new RootFolder(windows.getPath("C:\\root"));
            root.mount(OperatorPod.DEFAULT_CERTIFICATES, Map.of());

            assertThat(root.temporaryFolder(windows.getPath("C:\\")).resolve("k8s-webhook-server/serving-certs"))
                    .isDirectory();
        }
    }
}
