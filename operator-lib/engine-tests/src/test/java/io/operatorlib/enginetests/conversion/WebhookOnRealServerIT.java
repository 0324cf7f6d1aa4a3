package io.operatorlib.enginetests.conversion;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;

/** An operator's webhook, asked by a real kube-apiserver, where {@code KUBEBUILDER_ASSETS} names one. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class WebhookOnRealServerIT {
    @Test
    void convertsHealsAndRotates() throws Exception {
        Path assets = Programs.kubernetes();
        try (var server = new KubeApiServerProcess(assets)) {
            System.out.println("webhook on kube-apiserver:\n" + new WebhookTrial(server.api()).tell());
        }
    }
}
