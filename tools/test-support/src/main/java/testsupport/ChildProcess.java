package testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A {@link Command} that has been started. A wait that fails kills the process, and reports its command and output. */
public final class ChildProcess implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);

    private final Process process;
    private final List<String> words;
    private final Redirect output;
    private final Redirect errors;

    ChildProcess(Process process, List<String> words, Redirect output, Redirect errors) {
        this.process = process;
        this.words = words;
        this.output = output;
        this.errors = errors;
    }

    public Process process() {
        return process;
    }

    /** What it has printed so far. */
    public String output() {
        return read(output);
    }

    /** The lines of the output that are complete. */
    public List<String> lines() {
        String text = output();
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /** The standard error, with {@link Command#separateErrors}. */
    public String errors() {
        return read(errors);
    }

    /** The exit code of the ended process. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Fails unless it has ended with the code 0, and returns the output. */
    public String successful() {
        return expect(0);
    }

    /** Fails unless it has ended with this code, and returns the output. */
    public String expect(int exitCode) {
        if (exitCode() != exitCode) {
            throw fail("ended with the code " + exitCode() + " instead of " + exitCode);
        }
        return output();
    }

    /** Waits for a condition, within the deadline of the test. Fails if the process ends first. */
    public ChildProcess await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (endsWithin(POLL) && !condition.getAsBoolean()) {
                throw fail("ended early with the code " + exitCode());
            }
        }
        return this;
    }

    /** Waits for the first line with a prefix, and returns it. */
    public String awaitLine(String prefix) {
        await(() -> lines().stream().anyMatch(line -> line.startsWith(prefix)));
        return lines().stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    /** Waits for the end, within the deadline of the test. */
    public ChildProcess awaitExit() {
        return await(() -> !process.isAlive());
    }

    public ChildProcess awaitExit(Duration deadline) {
        if (!endsWithin(deadline)) {
            throw fail("has not ended within " + deadline);
        }
        return this;
    }

    public boolean endsWithin(Duration time) {
        try {
            return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            AssertionError failure = fail("still ran when the test was interrupted");
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    /** Sends SIGTERM, and does not wait. */
    public ChildProcess terminate() {
        process.destroy();
        return this;
    }

    /** Sends SIGKILL, and waits for the end. Its children get no signal: some tests check that they end on their own. */
    @Override
    public void close() {
        if (process.isAlive()) { // otherwise onExit would wait for the process that has its ID now
            process.destroyForcibly().onExit().join();
        }
    }

    private AssertionError fail(String problem) {
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        close();
        descendants.forEach(ProcessHandle::destroyForcibly);
        String command = String.join(" ", words).replace(System.getProperty("java.class.path"), "$CLASSPATH");
        return new AssertionError(command + " " + problem + ":\n" + errors() + output());
    }

    private static String read(Redirect stream) {
        try {
            // not readString, which rejects a character that is half written
            return stream.file() == null
                    ? ""
                    : new String(Files.readAllBytes(stream.file().toPath()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
