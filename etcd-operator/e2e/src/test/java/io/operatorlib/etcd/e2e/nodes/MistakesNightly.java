package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.histories.RealTestbed;
import io.operatorlib.etcd.sim.mistakes.cases.Case;
import io.operatorlib.etcd.sim.mistakes.cases.CaseRun;
import io.operatorlib.etcd.sim.mistakes.cases.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Wrong edits on three real nodes, where a real kubelet reports the pods and a real API server refuses them. */
class MistakesNightly {
    @Test
    @Timeout(3600) // each of the steps of a failing case may take minutes
    void aMisspeltSidecarAndARefusedPodAreNamedAndCanBeRevertedWhileTheClusterServes(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException {
        var cases = Stream.of(
                        "serving/3/emptydir/sidecar-typo/revert",
                        "serving/3/volumes/request-above-limit/revert",
                        "serving/3/volumes/label-invalid/revert")
                .map(Case::named)
                .toList();
        var findings = new ArrayList<Finding>();
        try (var cluster = RealCluster.withOperator(folder)) {
            for (var played : cases) {
                try (var testbed =
                        new RealTestbed(cluster.namespace(played.edit().name()))) {
                    findings.addAll(CaseRun.play(played, testbed));
                }
            }
        }

        assertThat(findings)
                .withFailMessage(() -> Finding.summarize(findings, cases.size()))
                .isEmpty();
    }
}
