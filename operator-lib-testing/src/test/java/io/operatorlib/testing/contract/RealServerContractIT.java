package io.operatorlib.testing.contract;

import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;

/**
 * A real kube-apiserver keeps the contract, so that the contract is what Kubernetes does. With
 * {@code -Dcontract.record=DIR} it records the answers anew.
 */
@Execution(ExecutionMode.CONCURRENT)
class RealServerContractIT extends KubeApiContract {
    private static @Nullable KubeApiServerProcess server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        // With its identity, the server renews a Lease every ten seconds. That changes the version of every list.
        server = new KubeApiServerProcess(
                Programs.kubernetes(),
                "--feature-gates=APIServerIdentity=false,UnknownVersionInteroperabilityProxy=false");
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    @Override
    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    Stream<DynamicContainer> answersAsKubernetesDoes() throws IOException {
        return super.answersAsKubernetesDoes();
    }

    @Override
    protected KubeApi api() {
        KubeApiServerProcess running = server;
        if (running == null) {
            throw new IllegalStateException("there is no server");
        }
        return running.api();
    }

    @Override
    protected Waiting waiting() {
        return time -> Thread.sleep(time.toMillis());
    }

    @Override
    protected boolean recording() {
        return System.getProperty("contract.record") != null;
    }

    @Override
    protected void answered(String script, String answers) throws IOException {
        if (recording()) {
            Files.writeString(Path.of(System.getProperty("contract.record"), script + ".contract"), answers);
        }
    }
}
