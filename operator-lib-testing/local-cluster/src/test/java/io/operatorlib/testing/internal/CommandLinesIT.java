package io.operatorlib.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.apiproxy.ApiProxyMain;
import io.operatorlib.testing.cluster.LocalClusterMain;
import io.operatorlib.testing.startup.ClassArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.Command;

class CommandLinesIT {
    @ParameterizedTest
    @ValueSource(classes = {ApiProxyMain.class, ClassArchive.class, LocalClusterMain.class})
    void aProgramPrintsItsUsageAndSucceeds(Class<?> main) {
        assertThat(Command.java(main).with("--help").separateErrors().run().successful())
                .contains("Usage: " + main.getSimpleName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"quickstart", "local-cluster"})
    void aScriptSucceedsWithHelpButNotWithAnUnknownOption(String script) {
        assertThat(Command.of(Checkout.file(script), "--help").run().successful())
                .contains("./" + script);
        Command.of(Checkout.file(script), "--unknown").run().expect(2);
    }
}
