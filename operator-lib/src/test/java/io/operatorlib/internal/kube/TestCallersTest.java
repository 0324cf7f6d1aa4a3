package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.KubeApis;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestCallersTest {
    /** {@code Operator.run} blocks, so a test calls it in another thread. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aThreadThatATestHasStartedGetsNoClusterFromTheEnvironment(boolean virtual) {
        var connection = new FutureTask<>(KubeApis::fromEnvironment);

        (virtual ? Thread.ofVirtual() : Thread.ofPlatform()).start(connection);

        assertThatThrownBy(connection::get).hasMessageContaining("fromKubeconfig");
    }
}
