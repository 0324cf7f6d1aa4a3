package io.operatorlib.etcd;

import static io.operatorlib.etcd.HelmChartTest.objects;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import testsupport.Programs;

/** The chart as Helm itself renders it. */
final class HelmChartIT {
    @Test
    void helmRendersTheSameObjectsAsTheInstallManifest() throws Exception {
        var process = new ProcessBuilder(
                        Programs.helm().toString(),
                        "template",
                        "etcd-operator",
                        HelmChartTest.CHART.toString(),
                        "--namespace=" + HelmChartTest.NAMESPACE,
                        "--include-crds",
                        "--set=createNamespace=true")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String made = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        assertThat(objects(made)).containsExactlyInAnyOrderElementsOf(objects(Files.readString(HelmChartTest.INSTALL)));
    }
}
