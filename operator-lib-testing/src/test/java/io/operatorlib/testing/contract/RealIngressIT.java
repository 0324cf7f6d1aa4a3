package io.operatorlib.testing.contract;

import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import testsupport.Programs;
import testsupport.Slow;

/** A real kube-apiserver keeps the contract, so that the contract is what Kubernetes does. */
@Slow
class RealIngressIT extends IngressContract {
    private static @Nullable KubeApiServerProcess server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Override
    KubeApi api() {
        return Objects.requireNonNull(server).api();
    }
}
