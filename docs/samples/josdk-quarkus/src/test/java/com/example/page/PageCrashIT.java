package com.example.page;

import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PageCrashIT {
    // region quarkus
    @TestFactory
    Stream<DynamicTest> survivesFaults() {
        return CrashTests.ofJar(Path.of("target/quarkus-app/quarkus-run.jar"))
                .env("QUARKUS_HTTP_PORT", "0")
                .setup(Path.of("target/kubernetes/pages.example.com-v1.yml"))
                .install(Path.of("target/kubernetes/kubernetes.yml"))
                .apply(Path.of("k8s/page.yaml"))
                .waitFor("Page/a status.published=Hello")
                .apply(Path.of("k8s/page-edited.yaml"))
                .waitFor("ConfigMap/a data.text=Welcome")
                .delete(Path.of("k8s/page.yaml"))
                .userActions()
                .trials();
    }
    // endregion
}
