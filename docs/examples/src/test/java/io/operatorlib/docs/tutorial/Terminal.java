package io.operatorlib.docs.tutorial;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import testsupport.Await;
import testsupport.Command;

/**
 * A terminal with a bash, which keeps its folder and its variables from one command to the next. The output is stored in
 * a file.
 */
final class Terminal implements AutoCloseable {
    /** The interval at which the end of a command is checked. */
    private static final Duration LOOK = Duration.ofMillis(20);

    /** How long a process may take to end after Ctrl-C. */
    private static final Duration FAREWELL = Duration.ofSeconds(15);

    private final Path log;
    private final Process bash;
    private final OutputStream keyboard;
    private int typed;

    Terminal(Path log, Path folder, Map<String, String> environment, List<String> prefix) throws IOException {
        this.log = log;
        Files.writeString(log, "");
        // a session of its own, so that Ctrl-C reaches all of its processes
        this.bash = Command.of(prefix, "env", "--default-signal=INT", "setsid", "bash", "--norc", "--noprofile")
                .in(folder)
                .appendLog(log)
                .clearEnv()
                .env(environment)
                .start()
                .process();
        this.keyboard = bash.getOutputStream();
    }

    /** Starts commands, and does not wait for them. */
    void type(String commands) throws IOException {
        Path script = log.resolveSibling(log.getFileName() + "." + typed++ + ".sh");
        Files.writeString(script, commands);
        say(". '" + script + "' < /dev/null\n");
    }

    /** Runs commands and waits for their end; returns the last one's exit code. */
    int run(String commands, Duration atMost) throws IOException, InterruptedException {
        type(commands);
        Path end = log.resolveSibling(log.getFileName() + "." + typed + ".end");
        say("echo $? > '" + end + ".new'; mv '" + end + ".new' '" + end + "'\n");
        if (!Await.within(atMost).every(LOOK).reached(() -> Files.exists(end) || !bash.isAlive())
                || !Files.exists(end)) {
            throw new IllegalStateException("has not ended within " + atMost.toSeconds() + " s: " + commands);
        }
        return Integer.parseInt(Files.readString(end).strip());
    }

    private void say(String line) throws IOException {
        keyboard.write(line.getBytes(StandardCharsets.UTF_8));
        keyboard.flush();
    }

    String printed() throws IOException {
        return Files.readString(log);
    }

    /** The current folder. */
    Path folder() throws IOException {
        return Path.of("/proc", Long.toString(bash.pid()), "cwd").toRealPath();
    }

    /** Writes a line to the log. */
    void note(String text) throws IOException {
        Files.writeString(log, text, StandardOpenOption.APPEND);
    }

    /** Sends Ctrl-C, and then closes the terminal. */
    @Override
    public void close() throws IOException {
        signal("INT");
        keyboard.close();
        try {
            if (!bash.waitFor(FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
                signal("KILL");
            }
        } catch (InterruptedException _) {
            signal("KILL");
            Thread.currentThread().interrupt();
        }
    }

    private void signal(String name) {
        Command.signal(name, -bash.pid());
    }
}
