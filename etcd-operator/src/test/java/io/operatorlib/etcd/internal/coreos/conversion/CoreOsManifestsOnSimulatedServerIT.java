package io.operatorlib.etcd.internal.coreos.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Slow;

/** CoreOS's manifests on the API server in this JVM, which asks the webhook over HTTPS. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(600)
@Slow
class CoreOsManifestsOnSimulatedServerIT {
    @Test
    void areTakenOverAndReadBackAsTheyWereWritten() throws Exception {
        var scheduler = new RealScheduler();
        var server = ApiServer.create(scheduler);
        try (var https = ApiServerHttps.start(server, scheduler, ApiServerHttps.Listen.loopback())) {
            assertThat(https.port()).isPositive();
            System.out.println(
                    "old manifests on the double:\n" + new CoreOsManifestsContract(server.as(Caller.ADMIN)).run());
        }
    }
}
