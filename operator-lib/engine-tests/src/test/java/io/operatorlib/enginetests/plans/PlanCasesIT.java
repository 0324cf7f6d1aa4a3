package io.operatorlib.enginetests.plans;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;

/** Ordinary situations of a plan, on a real API server. Each has a namespace of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class PlanCasesIT implements AdoptionCases, OwnerCases, FieldCases, StatusCases, ChildCases, RolloutCases {
    private KubeApiServerProcess server;
    private Workshop shop;
    private int number;

    @BeforeAll
    void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @BeforeEach
    void open() {
        shop = Workshop.on(server.api(), "case-" + ++number);
    }

    @Override
    public Workshop shop() {
        return shop;
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @AfterAll
    void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }
}
