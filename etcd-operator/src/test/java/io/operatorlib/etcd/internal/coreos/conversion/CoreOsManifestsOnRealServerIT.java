package io.operatorlib.etcd.internal.coreos.conversion;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;

/** CoreOS's manifests on a real kube-apiserver. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(600)
class CoreOsManifestsOnRealServerIT {
    @Test
    void areTakenOverAndReadBackAsTheyWereWritten() throws Exception {
        Path assets = Programs.kubernetes();
        try (var server = new KubeApiServerProcess(assets)) {
            System.out.println("old manifests on kube-apiserver:\n" + new CoreOsManifestsContract(server.api()).run());
        }
    }
}
