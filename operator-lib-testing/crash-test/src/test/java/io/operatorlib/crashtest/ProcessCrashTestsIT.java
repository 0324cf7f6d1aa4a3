package io.operatorlib.crashtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a test starts and ends a process. The samples for Quarkus and Spring Boot run whole searches. */
class ProcessCrashTestsIT {
    @TempDir
    Path folder;

    /** Fails as a framework does, or else stays connected to the port that it is given. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            if (System.getenv("PORT") == null) {
                System.out.println("home=" + System.getProperty("user.home"));
                System.err.println(
                        arguments[0] + System.getProperty("what") + "\n" + "\tat a.B.c(B.java:1)\n".repeat(2000));
                System.exit(3);
            }
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(System.getenv("PORT")))) {
                socket.getInputStream().readAllBytes();
            }
        }
    }

    private CrashTests packaged(String... arguments) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", Program.class.getName());
        String entry = Program.class.getName().replace('.', '/') + ".class";
        Path jar = folder.resolve("my operator.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                var in = Program.class.getResourceAsStream("/" + entry)) {
            out.putNextEntry(new JarEntry(entry));
            in.transferTo(out);
        }
        return CrashTests.ofJar(jar, arguments)
                .step("nothing", _ -> {})
                .set("timeout", "1h")
                .set("report", folder.toString());
    }

    @Test
    void aProcessThatExitsFailsWithItsMessageAndNeverHadTheUsersHome() throws IOException {
        assertThatThrownBy(packaged("no ").env("JAVA_TOOL_OPTIONS", "-Dwhat=licence")::trials)
                .hasMessageContainingAll("exited in step 0", "no licence");
        assertThat(folder.resolve("logs/run-001-no-fault.log"))
                .content()
                .containsPattern("\nhome=.*crash-test\\d+.home");
    }

    @Test
    void aProcessReachesItsFixtureAndEndsWhenTheTestIsInterrupted() throws Exception {
        Path manifest = Files.writeString(folder.resolve("install.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: operator}
                spec:
                  selector: {matchLabels: {app: operator}}
                  template:
                    metadata: {labels: {app: operator}}
                    spec: {containers: [{name: a, image: a, env: [{name: PORT, value: overridden}]}]}
                """);
        var fixture = new CompletableFuture<ServerSocket>();
        var search = new FutureTask<>(packaged()
                .install(manifest)
                .fixture(() -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
                .env("PORT", ServerSocket.class, server -> {
                    fixture.complete(server);
                    return Integer.toString(server.getLocalPort());
                })
                .set("parallel", "1")::trials);
        var test = new Thread(search);
        test.start();

        try (Socket process = fixture.get().accept()) {
            test.interrupt();

            assertThatThrownBy(search::get).hasMessageContaining("interrupted");
            process.setSoTimeout(1);
            assertThat(process.getInputStream().read())
                    .as("the end of the connection")
                    .isEqualTo(-1);
        }
    }
}
