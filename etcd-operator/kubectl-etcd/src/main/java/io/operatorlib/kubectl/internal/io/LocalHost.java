package io.operatorlib.kubectl.internal.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The real processes, clock and streams. A signal becomes an {@link Interruption} of the command, which may then clean up. */
public final class LocalHost implements Host, AutoCloseable {
    /** kubectl waits for ever on a silent server. This leaves time for a login in the browser. */
    private static final Duration LONGEST_CALL = Duration.ofSeconds(90);

    /** For a watch, and for a person. */
    private static final Duration UNLIMITED = Duration.ofDays(365);

    /** A cleanup is one call of kubectl. */
    private static final int CLEANUP_SECONDS = 20;

    /** A kubectl that runs this long after it has written to standard error waits for something. */
    private static final int QUESTION_MILLIS = 500;

    /** How soon a signal is noticed. */
    private static final int SLICE_MILLIS = 100;

    private final PrintWriter out = new PrintWriter(System.out, true, UTF_8);
    private final PrintWriter err;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean signalled;
    private boolean interrupted;

    public LocalHost() {
        this(new PrintWriter(System.err, true, UTF_8));
    }

    LocalHost(PrintWriter err) {
        this.err = err;
        Runtime.getRuntime().addShutdownHook(new Thread(this::awaitCleanup));
    }

    private void awaitCleanup() {
        signalled = true;
        try {
            if (!closed.await(CLEANUP_SECONDS, TimeUnit.SECONDS)) {
                err.println("Interrupted. The cleanup has not ended in time.");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void sleep(Duration time) {
        await(new FutureTask<>(() -> "never runs"), time);
    }

    @Override
    public Result run(List<String> command, String input) {
        // a credential plugin may ask the user
        var process = launch(new ProcessBuilder(command)
                .redirectInput(
                        input.isEmpty() && hasTerminal()
                                ? ProcessBuilder.Redirect.INHERIT
                                : ProcessBuilder.Redirect.PIPE));
        try {
            var output = inBackground(() -> new String(process.getInputStream().readAllBytes(), UTF_8));
            var errors = inBackground(() -> readErrors(process));
            var result = await(
                            inBackground(() -> {
                                write(process, input);
                                return new Result(process.waitFor(), output.get(), errors.get());
                            }),
                            LONGEST_CALL)
                    .orElseThrow(() -> late(command));
            // Ctrl-C reaches the child too, and may end it first
            interruptIf(signalled || result.exitCode() == Interruption.EXIT_CODE);
            return result;
        } finally {
            process.destroy();
        }
    }

    /**
     * A credential plugin asks the user on kubectl's standard error, for example to enter a code. So what kubectl goes on waiting
     * after is shown, whereas the error with which it ends is left to the caller.
     */
    private String readErrors(Process process) throws IOException, InterruptedException {
        var stream = process.getErrorStream();
        var all = new ByteArrayOutputStream();
        byte[] last = {};
        while (!process.waitFor(QUESTION_MILLIS, TimeUnit.MILLISECONDS)) {
            err.print(Kubectl.LOG_LINE.matcher(new String(last, UTF_8)).replaceAll(""));
            err.flush();
            last = stream.readNBytes(stream.available());
            all.writeBytes(last);
        }
        all.writeBytes(stream.readAllBytes());
        return all.toString(UTF_8);
    }

    private static void write(Process process, String input) {
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(UTF_8));
        } catch (IOException _) {
            // it has ended early, and its own error tells why
        }
    }

    private static Failure late(List<String> command) {
        return new Failure(command.get(0) + " has not answered within " + LONGEST_CALL.toSeconds()
                + " seconds: check the connection and your login with kubectl version");
    }

    @Override
    public int attach(List<String> command, Consumer<Map<String, String>> editEnvironment) {
        var builder = new ProcessBuilder(command).inheritIO();
        editEnvironment.accept(builder.environment());
        var process = launch(builder);
        try {
            int exitCode = await(process.onExit(), UNLIMITED).orElseThrow().exitValue();
            interruptIf(signalled || exitCode == Interruption.EXIT_CODE);
            return exitCode;
        } finally {
            process.destroy();
        }
    }

    @Override
    public Background start(List<String> command) {
        var process = launch(new ProcessBuilder(command));
        try {
            var line = inBackground(() -> {
                String first = process.inputReader(UTF_8).readLine();
                return first != null
                        ? first
                        : new String(process.getErrorStream().readAllBytes(), UTF_8);
            });
            return new Background(await(line, LONGEST_CALL).orElseThrow(() -> late(command)), process::destroy);
        } catch (Failure | Interruption e) {
            process.destroy();
            throw e;
        }
    }

    private Process launch(ProcessBuilder builder) {
        interruptIf(signalled);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new Failure(builder.command().get(0) + " must be on the PATH: " + e.getMessage());
        }
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private <T> Optional<T> await(Future<T> task, Duration limit) {
        for (long waited = 0; waited < limit.toMillis(); waited += SLICE_MILLIS) {
            try {
                return Optional.of(task.get(SLICE_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                interruptIf(signalled);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new Interruption();
            } catch (ExecutionException e) {
                throw new Failure("a stream cannot be read: " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    private void interruptIf(boolean asked) {
        if (asked && !interrupted) {
            interrupted = true;
            throw new Interruption();
        }
    }

    @Override
    public boolean hasTerminal() {
        return Boolean.getBoolean("kubectletcd.terminal");
    }

    @Override
    public int columns() {
        return Integer.getInteger("kubectletcd.columns", 0);
    }

    @Override
    public String readLine() {
        var reader = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        return await(inBackground(() -> Objects.requireNonNullElse(reader.readLine(), "")), UNLIMITED)
                .orElse("");
    }

    @Override
    public PrintWriter out() {
        return out;
    }

    @Override
    public PrintWriter err() {
        return err;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
