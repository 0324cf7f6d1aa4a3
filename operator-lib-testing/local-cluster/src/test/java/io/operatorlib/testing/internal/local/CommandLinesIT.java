package io.operatorlib.testing.internal.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.apiproxy.internal.ApiProxyMain;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.cluster.LocalClusterMain;
import io.operatorlib.testing.startup.ClassArchive;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Slow;

@Slow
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--keep --unknown",
                "--keep postgres --unknown",
                "--pods",
                "postgres --kep",
                "postgres --install-only",
                "--on",
                "--on missing-file",
                "--on config --keep",
                "--on config one two"
            })
    void theQuickstartRefusesAWrongArgumentBeforeItFetchesOrBuilds(String arguments, @TempDir Path folder)
            throws IOException {
        // alone in a folder, the script can do nothing but read its arguments
        Path script = Files.copy(Checkout.file("quickstart"), folder.resolve("quickstart"));

        assertThat(Command.of(script, arguments.split(" ")).run().expect(2))
                .startsWith("quickstart: ")
                .contains("./quickstart postgres --keep");
    }

    @Test
    void theLocalClusterReportsATakenPortWithoutAStackTrace() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Command.java(LocalClusterMain.class)
                            .with("--simulated-image=*", "--port", taken.getLocalPort())
                            .run()
                            .expect(1))
                    .contains("cannot listen on")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    void theProxyReportsAMissingFolderWithoutAStackTrace(@TempDir Path folder) throws IOException {
        var scheduler = new RealScheduler();
        try (var https =
                ApiServerHttps.start(ApiServer.create(scheduler), scheduler, ApiServerHttps.Listen.loopback())) {
            https.writeKubeconfig(folder.resolve("config"));

            assertThat(Command.java(ApiProxyMain.class)
                            .with(folder.resolve("config"), folder.resolve("missing/proxied"), "--for=PT0S")
                            .run()
                            .expect(1))
                    .contains("cannot write")
                    .doesNotContain("\tat ");
        }
    }
}
