package io.operatorlib.enginetests.engine.plan;

import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Servers;
import testsupport.Slow;

/** The kinds of deletion, on kube-apiserver with the garbage collector of kube-controller-manager. */
@Slow
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CascadeCasesIT implements CascadeCases {
    @AutoClose
    private KubeApiServerProcess server;

    @AutoClose
    @SuppressWarnings("unused") // JUnit closes it
    private ChildProcess controllers;

    private Workshop shop;
    private int number;

    @BeforeAll
    void startCluster(@TempDir Path folder) throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        // the CRD comes first, because a running garbage collector looks for new kinds only every 30 s
        try (var first = Workshop.on(server.api(), "first")) {
            first.start(Controller.of(Workshop.APP).reconcile(_ -> Plan.withoutStatus()));
        }
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        controllers = Servers.controllerManager(kubeconfig, "garbagecollector").start();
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
}
