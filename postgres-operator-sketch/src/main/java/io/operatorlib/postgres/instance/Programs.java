package io.operatorlib.postgres.instance;

import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the command-line programs of PostgreSQL. A command is split at spaces; quotes have no meaning.
 *
 * @param prefix of each program's name: a folder with a slash at the end, or nothing to search the PATH
 * @param passwords the file from which the programs read passwords
 */
record Programs(String prefix, Path passwords) {
    private static final Logger LOG = LoggerFactory.getLogger(Programs.class);

    private static final String FATAL = "FATAL:  ";

    /** A program that is no longer needed ends within this time. */
    private static final Duration CANCEL_CHECK = Duration.ofMillis(200);

    Process start(String command) throws IOException {
        return prepare(command).inheritIO().start();
    }

    /** Starts the server. Its log goes to that of this process and to {@code logged}. If it fails, {@code failed} gets the last fatal error. */
    Process startServer(String command, Scheduler scheduler, Consumer<String> logged, Consumer<String> failed)
            throws IOException {
        var server = prepare(command).redirectErrorStream(true).start();
        scheduler.fork("postgres-log", () -> {
            String fatal = "";
            try (var log = server.inputReader(StandardCharsets.UTF_8)) {
                for (String line = log.readLine(); line != null; line = log.readLine()) {
                    System.err.println(line);
                    logged.accept(line);
                    fatal = line.contains(FATAL) ? line.substring(line.indexOf(FATAL)) : fatal;
                }
                if (server.waitFor() == 1 && !fatal.isEmpty()) {
                    failed.accept(fatal.replaceAll("\\s+", " "));
                }
            } catch (IOException e) {
                LOG.debug("the log of PostgreSQL was closed problem={}", e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return server;
    }

    void run(String command) throws IOException, InterruptedException {
        runWhile(command, () -> true);
    }

    /** Runs a program that waits for another instance. It has no time limit, because a copy of much data takes hours. */
    void runWhile(String command, BooleanSupplier needed) throws IOException, InterruptedException {
        String name = command.substring(0, command.indexOf(' '));
        var program = start(command);
        try {
            while (!program.waitFor(CANCEL_CHECK.toMillis(), TimeUnit.MILLISECONDS)) {
                if (!needed.getAsBoolean()) {
                    throw new IOException(name + " was stopped, because the primary has changed");
                }
            }
            if (program.exitValue() != 0) {
                throw new IOException(name + " failed");
            }
        } finally {
            kill(program);
        }
    }

    /** What a program that ends at once prints, errors included. */
    String output(String command) throws IOException {
        var program = prepare(command).redirectErrorStream(true).start();
        return new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** Runs a statement in a new session, and returns psql's error: an empty text after a success, nothing after a timeout. */
    Optional<String> tryStatement(String connection, String sql) throws IOException, InterruptedException {
        var psql = prepare("psql -Xwqt -d " + connection + " -c", sql)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!psql.waitFor(Psql.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
            String error = new String(psql.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return Optional.of(psql.exitValue() == 0 ? "" : error.isEmpty() ? "psql failed" : shorten(error));
        } finally {
            kill(psql);
        }
    }

    // the path of the socket means nothing to a user
    private static String shorten(String error) {
        return error.replaceFirst("^psql: .* failed: ", "").replaceAll("\\s+", " ");
    }

    // pg_basebackup streams the log in a second process
    private static void kill(Process program) {
        if (program.isAlive()) {
            program.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        program.destroyForcibly();
    }

    private ProcessBuilder prepare(String command, String... moreArguments) {
        var words = new ArrayList<>(List.of((prefix + command).split(" ", -1)));
        words.addAll(List.of(moreArguments));
        return Psql.prepare(Map.of("PGPASSFILE", passwords.toString()), words.toArray(String[]::new));
    }
}
