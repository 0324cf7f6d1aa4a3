package io.operatorlib.postgres.instance;

import io.operatorlib.spi.Scheduler;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** A {@code psql} session that stays open, so that a query starts no process. For one thread. */
public final class Psql implements AutoCloseable {
    private static final String END = "--end-of-answer--";

    /** A server that does not answer within this time is frozen or hangs. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private final Scheduler scheduler;

    private final Process process;
    private final BufferedWriter in;
    private final BufferedReader out;

    private Psql(Process process, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.process = process;
        this.in = process.outputWriter(StandardCharsets.UTF_8);
        this.out = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Starts a session. Whether the server can be reached shows only with the first query.
     *
     * @param program the path of {@code psql}
     * @param connection a connection string of libpq
     */
    public static Psql connect(String program, String connection, Map<String, String> environment, Scheduler scheduler)
            throws IOException {
        var builder = prepare(environment, program, "-XAtq", "-F", "|", "-d", connection);
        return new Psql(builder.redirectError(ProcessBuilder.Redirect.DISCARD).start(), scheduler);
    }

    /** Prepares any program of PostgreSQL. It does not inherit the passwords and the token of the instance manager. */
    static ProcessBuilder prepare(Map<String, String> environment, String... command) {
        var builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.endsWith("_PASSWORD") || name.endsWith("_TOKEN"));
        builder.environment().putAll(environment);
        return builder;
    }

    /**
     * Runs a statement.
     *
     * @return the rows as lines, with columns separated by {@code |}; empty if there is no connection or the statement failed
     * @throws Hung if the server is connected and does not answer
     */
    public Optional<String> ask(String sql) throws Hung, InterruptedException {
        try {
            in.write(sql + ";\n\\echo :ERROR " + END + "\n");
            in.flush();
            var answer = new StringJoiner("\n");
            long asked = scheduler.nanoTime();
            while (!out.ready() && process.isAlive()) {
                if (scheduler.nanoTime() - asked > TIMEOUT.toNanos()) {
                    throw new Hung();
                }
                scheduler.sleep(POLL_INTERVAL);
            }
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.endsWith(END)) {
                    return line.startsWith("false") ? Optional.of(answer.toString()) : Optional.empty();
                }
                answer.add(line);
            }
        } catch (Hung e) {
            close();
            throw e;
        } catch (IOException _) {
            return Optional.empty(); // psql ends when it loses its connection
        }
        return Optional.empty();
    }

    /** Thrown if a connected server does not answer. */
    public static final class Hung extends IOException {
        private Hung() {
            super("PostgreSQL does not answer");
        }
    }

    public boolean open() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
