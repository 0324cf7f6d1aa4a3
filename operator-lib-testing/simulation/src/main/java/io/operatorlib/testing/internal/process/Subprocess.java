package io.operatorlib.testing.internal.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program to run. By default it has the variables and the directory of this JVM, and three pipes. */
public final class Subprocess {
    public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    /** @param output the standard output, followed by the standard error */
    public record Result(String output, int exitCode) {}

    private final ProcessBuilder builder = new ProcessBuilder();

    public Subprocess(Object... words) {
        with(Stream.of(words).map(Object::toString).toList());
    }

    /** Adds words to the command line. */
    public Subprocess with(List<String> words) {
        builder.command().addAll(words);
        return this;
    }

    public Subprocess in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** The variables, which the caller may change. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    public Subprocess withoutInput() {
        builder.redirectInput(Redirect.DISCARD.file());
        return this;
    }

    public Subprocess mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Appends output and errors to a file. */
    public Subprocess log(Path file) {
        builder.redirectOutput(Redirect.appendTo(file.toFile()));
        return mergeErrors();
    }

    public Process start() throws IOException {
        return builder.start();
    }

    /** Runs it to its end. At the deadline or an interrupt, kills it and throws {@link IllegalStateException}. */
    public Result run(Duration deadline) throws IOException {
        // not pipes: a full one blocks the process, and no deadline ends a read from one
        Path output = Files.createTempFile("program", ".out");
        Path errors = Files.createTempFile("program", ".err");
        try {
            builder.redirectOutput(output.toFile()).redirectError(errors.toFile());
            Process process = withoutInput().start();
            if (!awaitExit(process, deadline)) {
                kill(process);
                String problem = Thread.currentThread().isInterrupted() ? "interrupted" : "no end after " + deadline;
                throw new IllegalStateException(problem + ": " + String.join(" ", builder.command()));
            }
            return new Result(readLog(output) + readLog(errors), process.exitValue());
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /** Tells whether it exists and ends in time with the code 0. */
    public boolean succeeds(Duration deadline) {
        builder.redirectOutput(Redirect.DISCARD);
        try {
            Process process = mergeErrors().start();
            return awaitExit(process, deadline) && process.exitValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Tells whether a process ends in time, or else kills it. After an interrupt it goes on: it may be part of a clean-up. */
    public static boolean awaitExit(Process process, Duration deadline) {
        try {
            if (process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
            kill(process);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Sends SIGKILL to a process and its descendants, and waits for its end. */
    public static void kill(Process process) {
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        join(process);
    }

    /** Waits for the end of a process, also in an interrupted thread. */
    public static void join(Process process) {
        // onExit waits by the ID. After the end of a process, that may belong to another process, or to a thread of
        // this JVM.
        if (process.isAlive()) {
            process.onExit().join();
        }
    }

    /** Kills a process when this JVM shuts down, as on SIGTERM. The hook stays until then, so this is for main programs. */
    public static void killAtShutdown(Process process) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(process), "kill-" + process.pid()));
        } catch (IllegalStateException _) {
            kill(process);
        }
    }

    /** Unlike {@link Files#readString}, accepts a character that is half written. */
    public static String readLog(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
