package io.operatorlib.testing.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.engine.dryrun.Training;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Slow;

class ClassArchiveIT {
    private final Path app;
    private final Path manifest;

    ClassArchiveIT(@TempDir Path folder) throws IOException {
        app = folder.resolve("app");
        Files.createDirectories(app.resolve("lib"));
        manifest = Files.writeString(
                folder.resolve("note.yaml"),
                "{apiVersion: example.com/v1, kind: Note, metadata: {name: a}, spec: {text: hi}}");
    }

    static final class Notes {
        record Text(String text) {}

        record LoadedByReconcile(Text text) {}

        record Publish() implements ExternalAction {}

        public static void main(String[] arguments) throws IOException {
            var kind = Kind.of("example.com", "v1", "Note", Text.class, Text.class);
            // a training run must not need the ports that the operator declares
            try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                Operator.named("notes")
                        .crd(Crd.hub(kind))
                        .controller(Controller.of(kind)
                                .handles(Publish.class, (_, _, _) -> Files.writeString(Path.of("published"), ""))
                                .reconcile(seen -> Plan.of(new LoadedByReconcile(seen.spec()).text())
                                        .run(new Publish())))
                        .httpPort(taken.getLocalPort())
                        .webhookServer(ConversionServer.behindService("notes").port(taken.getLocalPort()))
                        .run(arguments);
            }
        }
    }

    /** Sees each class that is loaded, like the agents of profilers and of OpenTelemetry, and loads those of the JDK. */
    public static final class Agent {
        private Agent() {}

        public static void premain(String options, Instrumentation jvm) throws IOException {
            jvm.addTransformer(new ClassFileTransformer() {});
            for (String line : Files.readAllLines(Path.of("classes.lst"))) {
                if (line.startsWith("java/")) {
                    Class.forName(Object.class.getModule(), line.split(" ")[0].replace('/', '.'));
                }
            }
        }
    }

    private Path agent() throws IOException {
        var attributes = new Manifest();
        attributes.getMainAttributes().putValue("Manifest-Version", "1.0");
        attributes.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
        Path jar = app.resolveSibling("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), attributes).close();
        return jar;
    }

    private void copyJars() throws IOException {
        int number = 0;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path jar = app.resolve("lib/" + number++ + ".jar");
            if (Files.isDirectory(Path.of(entry))) {
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "c0f", jar.toString(), "-C", entry, ".");
            } else {
                Files.copy(Path.of(entry), jar);
            }
        }
    }

    @Test
    @Slow
    void actionsArePerformedAndTheYoungGenerationIsLargerOnRequest() throws Exception {
        copyJars();
        ClassArchive.main(new String[] {
            app.toString(), Notes.class.getName(), manifest.toString(), "--perform-actions", "--young-generation=16"
        });
        assertThat(app.resolve("operator.args")).content().contains("-Xms32m", "-XX:NewSize=16m");
        assertThat(app.resolve("published")).exists();
    }

    @Test
    void theArchiveHasTheClassesOfAReconcileAndWorksInAnotherFolderAndWithAnAgent() throws Exception {
        copyJars();
        archive(Notes.class.getName());
        assertThat(app.resolve("published"))
                .as("the effect of an external action")
                .doesNotExist();
        assertThat(app.resolve("operator.args"))
                .content()
                .contains("-Xms12m", "-XX:NewSize=4m")
                .doesNotContain(Training.PROPERTY);

        assertThat(app.resolve("classes.lst")).content().contains("$LoadedByReconcile");
        var operator = Command.of(Command.JAVA, "-Xshare:on", "-verbose:class", "-javaagent:" + agent())
                .with("@operator.args", "crds")
                .in(Files.move(app, app.resolveSibling("moved")));
        assertThat(operator.run().output())
                .contains("io.operatorlib.Operator source: shared objects file", "name: notes.example.com");
    }

    static final class Idle {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            Files.createFile(Path.of("started"));
            Thread.currentThread().join();
        }
    }

    @Test
    void sigtermLeavesNeitherTheOperatorNorATemporaryFile(@TempDir Path temporary) throws IOException {
        copyJars();
        try (var archive = Command.java(ClassArchive.class, "-Djava.io.tmpdir=" + temporary)
                .with(app, Idle.class.getName(), manifest)
                .start()) {
            archive.await(() -> Files.exists(app.resolve("started")));
            ProcessHandle operator = archive.process().children().findFirst().orElseThrow();
            try {
                archive.terminate().awaitExit();

                assertThat(operator.isAlive()).isFalse();
                assertThat(temporary).isEmptyDirectory();
            } finally {
                operator.destroyForcibly();
            }
        }
    }

    @Test
    @Slow
    void sigtermWhileTheArchiveIsWrittenLeavesNeitherAJvmNorATemporaryFile(@TempDir Path temporary) throws IOException {
        copyJars();
        try (var archive = Command.java(ClassArchive.class, "-Djava.io.tmpdir=" + temporary)
                .with(app, Notes.class.getName(), manifest)
                .start()) {
            archive.await(() -> Files.exists(app.resolve("operator.args"))
                    && archive.process().children().anyMatch(ClassArchiveIT::hasWorked));
            List<ProcessHandle> children = archive.process().children().toList();

            archive.terminate().awaitExit();

            assertThat(children).noneMatch(ProcessHandle::isAlive);
            assertThat(temporary).isEmptyDirectory();
        }
    }

    /** By then, its parent has learned that it has started. */
    private static boolean hasWorked(ProcessHandle process) {
        return process.info()
                .totalCpuDuration()
                .filter(time -> time.toMillis() > 300)
                .isPresent();
    }

    @Test
    void anOperatorThatEndsIsReportedWithItsOutput() throws IOException {
        Files.createFile(app.resolve("lib/empty.jar"));
        assertThatThrownBy(() -> archive("com.example.Misspelled"))
                .hasMessageContainingAll("exit code 1", "com.example.Misspelled");
    }

    @Test
    void wrongInputIsRefusedWithAdvice() throws IOException {
        assertThatThrownBy(() -> archive("Main")).hasMessageContaining("copy the operator's jar");
        Files.createFile(app.resolve("lib/empty.jar"));
        Files.writeString(manifest, "kind: Note");
        assertThatThrownBy(() -> archive("Main")).hasMessageContaining("apiVersion, kind and metadata.name");
        Files.delete(manifest);
        assertThatThrownBy(() -> archive("Main")).hasMessageContaining("there is no file " + manifest);
    }

    @Test
    void aYoungGenerationInAnotherUnitIsRefused() {
        String[] arguments = {app.toString(), "Main", manifest.toString(), "--young-generation=16384"};
        assertThatThrownBy(() -> ClassArchive.main(arguments))
                .hasMessageContaining("needs a number of MiB from 4 to 1024");
    }

    private void archive(String mainClass) throws IOException, InterruptedException {
        ClassArchive.main(new String[] {app.toString(), mainClass, manifest.toString()});
    }
}
