package io.operatorlib.benchmarks;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import testsupport.Command;

/** The measured operator, in a JVM of its own. */
final class OperatorProcess implements AutoCloseable {
    private static final long TICKS_A_SECOND = 100; // of Linux' /proc, on all its platforms
    private static final int USER_TIME = 11; // fields of /proc/PID/stat after the program's name
    private static final int SYSTEM_TIME = 12;

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Jars of the measurements themselves, and of the API server's double. */
    private static final Pattern TOOLS =
            Pattern.compile("operator-lib-testing|/dev/cel/|/antlr4|/re2j/|threeten|junit|test-support");

    private static final Pattern UNUSED =
            Pattern.compile("client-java-extended|client-java-proto|client-java-api-fluent");

    private final Process process;
    private final Path out;

    OperatorProcess(Class<?> program, List<String> options, Path kubeconfig, Path folder) throws IOException {
        out = folder.resolve(program.getSimpleName() + ".log");
        process = Command.of(Command.JAVA, options, "-cp", classPath(), program.getName())
                .log(out)
                .env("KUBECONFIG", kubeconfig)
                .start()
                .process();
    }

    /** What it would have on its class path alone: each jar costs memory, though nothing is loaded from it. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !TOOLS.matcher(entry).find() && !UNUSED.matcher(entry).find())
                .collect(Collectors.joining(File.pathSeparator));
    }

    boolean alive() {
        return process.isAlive();
    }

    String log() throws IOException {
        String text = Files.readString(out);
        return text.substring(Math.max(0, text.length() - 2_000));
    }

    Duration cpu() throws IOException {
        String stat = Files.readString(Path.of("/proc", String.valueOf(process.pid()), "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long ticks = Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
        return Duration.ofMillis(ticks * 1_000 / TICKS_A_SECOND);
    }

    long residentMegabytes() throws IOException {
        return status("VmRSS:") / 1024;
    }

    long peakMegabytes() throws IOException {
        return status("VmHWM:") / 1024;
    }

    private long status(String name) throws IOException {
        try (var lines = Files.lines(Path.of("/proc", String.valueOf(process.pid()), "status"))) {
            return lines.filter(line -> line.startsWith(name))
                    .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0L);
        }
    }

    /** Asks it to end, and waits for it. */
    void end() throws InterruptedException {
        process.destroy();
        process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
