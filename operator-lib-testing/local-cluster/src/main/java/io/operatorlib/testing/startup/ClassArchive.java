package io.operatorlib.testing.startup;

import com.google.common.net.UrlEscapers;
import io.operatorlib.internal.engine.dryrun.Training;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A program that creates a class-data sharing archive for an operator, with which the JVM does not load, parse and verify the
 * classes at each start.
 *
 * <pre>{@code
 * java io.operatorlib.testing.startup.ClassArchive target/app com.example.WebsiteOperator example.yaml
 * cd target/app && java @operator.args
 * }</pre>
 *
 * <p>An archive fits only the JVM that made it. In an image with another JVM, {@code java @archive.args} makes it again from the
 * list of classes, without another training run.
 */
public final class ClassArchive {
    /** The collector is the same when the archive is made and when it is used. */
    private static final List<String> SHARED = List.of("-XX:+UseSerialGC", "-XX:SharedArchiveFile=operator.jsa");

    /** docs/operations/startup-and-memory.md gives the reason for each. */
    private static final List<String> SMALL_PROCESS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:NewRatio=3",
            "-XX:SurvivorRatio=3",
            "-XX:MinHeapFreeRatio=20",
            "-XX:MaxHeapFreeRatio=40",
            "-XX:MaxRAMPercentage=50",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:-UsePerfData");

    /** In MiB. The least is the default, because the container's memory limit may have no room for more. */
    private static final int LEAST_YOUNG = 4;

    /** In MiB. The whole heap of an operator is rarely larger, so a higher number is probably in another unit. */
    private static final int MOST_YOUNG = 1024;

    /** In MiB: the old generation at the start, unless the young one is larger. */
    private static final int LEAST_OLD = 8;

    private static final String CLASS_PATH_JAR = "operator-class-path.jar";

    /** Writing the archive takes seconds, but minutes on an emulated processor. */
    private static final Duration DUMP_DEADLINE = Duration.ofMinutes(30);

    @Command(name = "ClassArchive")
    @SuppressWarnings("NullAway.Init") // picocli sets the parameters
    static final class Arguments {
        @Parameters(index = "0", paramLabel = "FOLDER", description = "has all jars in lib, and gets the archive")
        Path folder;

        @Parameters(index = "1", paramLabel = "MAIN_CLASS", description = "of the operator")
        String mainClass;

        @Parameters(
                index = "2..*",
                arity = "1..*",
                paramLabel = "MANIFEST",
                description = "resources for the operator to reconcile")
        List<String> manifests;

        @Option(names = "--webhook-port", paramLabel = "PORT", description = "of its webhooks; any free one by default")
        int webhookPort;

        @Option(names = "--perform-actions", description = "calls the handlers of external actions")
        boolean performsActions;

        @Option(
                names = "--young-generation",
                paramLabel = "MIB",
                description = "its least size: 4 by default, and 16 saves CPU time")
        int young = LEAST_YOUNG;
    }

    private ClassArchive() {}

    /**
     * Runs the operator once, and writes the archive and the argument files. The handlers of external actions are not
     * called, unless {@code --perform-actions} is given.
     *
     * @param arguments a folder with all jars in {@code lib}, the operator's main class, and manifests of resources that it
     *     reconciles
     * @throws IllegalArgumentException if an argument is wrong
     * @throws IllegalStateException if the operator ends or does nothing; the message has its output
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var given = CommandLines.parse(new Arguments(), arguments);
        if (given.webhookPort < 0 || given.webhookPort > 65_535) {
            throw new IllegalArgumentException("--webhook-port needs a number up to 65535");
        }
        if (given.young < LEAST_YOUNG || given.young > MOST_YOUNG) {
            throw new IllegalArgumentException("--young-generation needs a number of MiB from " + LEAST_YOUNG + " to "
                    + MOST_YOUNG + ", such as 16");
        }
        Path folder = given.folder;
        List<String> classPath = List.of("-cp", classPath(folder, File.pathSeparator));
        List<String> program = concat(classPath, List.of(given.mainClass));
        List<Path> manifests =
                given.manifests.stream().map(ClassArchive::manifest).toList();

        var training = new Subprocess(
                Subprocess.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-XX:DumpLoadedClassList=classes.lst",
                "-D" + Training.PROPERTY + "=" + !given.performsActions);
        TrainingRun.run(training.with(program).in(folder), manifests, given.webhookPort);

        write(
                folder.resolve("archive.args"),
                concat(List.of("-Xshare:dump", "-XX:SharedClassListFile=classes.lst"), classPath));
        write(folder.resolve("operator.args"), concat(concat(SMALL_PROCESS, sizeHeap(given.young)), program));
        dump(folder);
    }

    private static List<String> sizeHeap(int young) {
        return List.of("-Xms" + (young + Math.max(young, LEAST_OLD)) + "m", "-XX:NewSize=" + young + "m");
    }

    private static void dump(Path folder) throws IOException {
        Path log = Files.createTempFile("class-archive", ".log");
        log.toFile().deleteOnExit();
        Process jvm = new Subprocess(Subprocess.JAVA, "@archive.args")
                .in(folder)
                .log(log)
                .start();
        Subprocess.killAtShutdown(jvm);
        if (!Subprocess.awaitExit(jvm, DUMP_DEADLINE) || jvm.exitValue() != 0) {
            throw new IllegalStateException("the JVM could not write the archive:\n" + Subprocess.readLog(log));
        }
    }

    private static Path manifest(String name) {
        if (!Files.isRegularFile(Path.of(name))) {
            throw new IllegalArgumentException("there is no file " + name);
        }
        return Path.of(name);
    }

    /** Relative, so that the folder can be moved. Sorted, because the JVM compares the order with that of the archive. */
    static String classPath(Path folder, String separator) throws IOException {
        Path lib = folder.resolve("lib");
        try (Stream<Path> files = Files.isDirectory(lib) ? Files.list(lib) : Stream.empty()) {
            List<String> jars = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !name.equals(CLASS_PATH_JAR))
                    .sorted()
                    .toList();
            if (jars.isEmpty()) {
                throw new IllegalArgumentException("copy the operator's jar and its dependencies to " + lib + " first");
            }
            if (separator.equals(":")) {
                return jars.stream().map(name -> "lib/" + name).collect(Collectors.joining(separator));
            }
            writeClassPathJar(lib, jars);
            return "lib/" + CLASS_PATH_JAR;
        }
    }

    /** No separator works both on Windows and in a Linux image. A jar that lists the others needs none. */
    private static void writeClassPathJar(Path lib, List<String> jars) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        jars.stream()
                                .map(UrlEscapers.urlPathSegmentEscaper()::escape)
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(lib.resolve(CLASS_PATH_JAR)), manifest).close();
    }

    private static void write(Path file, List<String> arguments) throws IOException {
        Files.writeString(
                file,
                concat(SHARED, arguments).stream()
                        .map(argument -> quoted(argument) + "\n")
                        .collect(Collectors.joining()));
    }

    private static String quoted(String argument) {
        return argument.matches("[^\\s#'\"\\\\]+") ? argument : '"' + argument.replaceAll("[\"\\\\]", "\\\\$0") + '"';
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
