package io.operatorlib.crashtest.internal.junit;

import io.operatorlib.crashtest.internal.run.Secrets;
import java.time.Duration;
import java.util.function.Consumer;

/** Prints the progress of a search. JUnit lists the trials itself, so their lines only show that the test is alive. */
final class Progress implements Consumer<String> {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Secrets secrets;
    private final boolean verbose;
    private long lastLine = System.nanoTime();

    Progress(Secrets secrets, boolean verbose) {
        this.secrets = secrets;
        this.verbose = verbose;
    }

    @Override
    public synchronized void accept(String line) {
        if (verbose || !line.startsWith("[") || System.nanoTime() - lastLine > INTERVAL.toNanos()) {
            lastLine = System.nanoTime();
            print(line.replace("--health-probe-bind-address=127.0.0.1:{port}", "env(\"SERVER_PORT\", \"{port}\")"));
        }
    }

    void print(String text) {
        printUnconcealed(secrets.conceal(text));
    }

    /** Prints a text that cannot have a secret. */
    static void printUnconcealed(String text) {
        System.out.println("crash-test: " + Verdicts.forJava(text));
    }
}
