package io.operatorlib.enginetests.hubs;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.FreePorts;
import testsupport.Programs;

@Execution(ExecutionMode.CONCURRENT)
class HubChangeIT extends HubChangeCases {
    private static final AtomicInteger GROUPS = new AtomicInteger();
    private static KubeApiServerProcess server;

    private final Scheduler scheduler = new RealScheduler();
    private final int port;

    HubChangeIT() throws IOException {
        super("case" + GROUPS.incrementAndGet() + ".example.com");
        port = FreePorts.pick();
    }

    @BeforeAll
    static void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopOperator();
    }

    @Override
    public boolean warnsOfBrokenRules() {
        return true;
    }

    @Override
    KubeApi api() {
        return server.api();
    }

    @Override
    Scheduler scheduler() {
        return scheduler;
    }

    @Override
    RunningOperator start(Operator operator, UnaryOperator<KubeApi> network) {
        return operator.withoutHttpServer().serve(OperatorEnvironment.of(network.apply(api())));
    }

    @Override
    String route(Conversion<?, ?> conversion) {
        return "https://127.0.0.1:" + port;
    }

    @Test
    void aShortNameThatIsTakenStopsNeitherARestartNorARollback() throws InterruptedException {
        Operator next = operator(notes.first().revision(2).shortNames("note"));
        upgrade(operator(notes.first()));
        upgrade(next);
        await(() -> assertThat(installed().json().toString()).contains("ShortNamesConflict"));

        upgrade(next);
        upgrade(operator(notes.first()));
    }
}
