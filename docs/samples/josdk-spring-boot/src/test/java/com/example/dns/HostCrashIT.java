package com.example.dns;

import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class HostCrashIT {
    // region spring-boot
    @TestFactory
    Stream<DynamicTest> survivesFaults() {
        return CrashTests.ofJar(Path.of("target/app.jar"), "--server.port=0")
                .fixture(FakeDns::new)
                .env("DNS_URL", FakeDns.class, FakeDns::url)
                .setup(Path.of("k8s/crd.yaml"))
                .apply(Path.of("k8s/host.yaml"))
                .waitFor("Host/a status.address=192.0.2.1")
                .check("one entry", run -> run.fixture(FakeDns.class).assertEntries(Map.of("a.default", "192.0.2.1")))
                .delete(Path.of("k8s/host.yaml"))
                .check("no entry", run -> run.fixture(FakeDns.class).assertEntries(Map.of()))
                .trials();
    }
    // endregion
}
