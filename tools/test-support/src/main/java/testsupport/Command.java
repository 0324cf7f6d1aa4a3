package testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A program that a test or a benchmark runs, for example {@code Command.of(helm, "lint", chart).run().successful()}.
 *
 * <p>Output and errors go to one file, which is temporary by default. A pipe would block the process when it is full, and no
 * interrupt ends a read from it. So {@link Deadlines} can end every wait, and {@link EndChildProcesses} kills what is left.
 */
public final class Command {
    /** The program of this JVM. */
    public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);

    private Command() {}

    /** A program and its arguments, as {@link #with} takes them. */
    public static Command of(Object... words) {
        return new Command().with(words);
    }

    /** A new JVM with the class path of this one, and only the quick compiler. */
    public static Command java(Class<?> main, Object... jvmOptions) {
        return of(JAVA, "-XX:TieredStopAtLevel=1", jvmOptions)
                .with("-cp", System.getProperty("java.class.path"), main.getName());
    }

    /** Sends any signal, also from an interrupted thread. A negative ID means a process group. Ignores ended processes. */
    public static void signal(String name, Object... pids) {
        of("kill", "-" + name, "--", pids).start().process().onExit().join();
    }

    /** Adds arguments. An array or a collection stands for its elements. */
    public Command with(Object... words) {
        for (Object word : words) {
            if (word instanceof Object[] array) {
                with(array);
            } else if (word instanceof Collection<?> collection) {
                with(collection.toArray());
            } else {
                builder.command().add(word.toString());
            }
        }
        return this;
    }

    /** The program and its arguments. */
    public List<String> words() {
        return List.copyOf(builder.command());
    }

    /** Sets the working directory. */
    public Command in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    public Command env(String name, Object value) {
        return env(Map.of(name, value.toString()));
    }

    public Command env(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    public Command removeEnv(String name) {
        builder.environment().remove(name);
        return this;
    }

    public Command clearEnv() {
        builder.environment().clear();
        return this;
    }

    /** Sets the whole standard input. By default it is a pipe that stays open. */
    public Command input(String text) {
        builder.redirectInput(writeTemporary(text).toFile());
        return this;
    }

    /** Writes the output to a file, and replaces its content. */
    public Command log(Path file) {
        builder.redirectOutput(file.toFile());
        return this;
    }

    public Command appendLog(Path file) {
        builder.redirectOutput(Redirect.appendTo(file.toFile()));
        return this;
    }

    /** Keeps the standard error out of the output, for {@link ChildProcess#errors}. */
    public Command separateErrors() {
        builder.redirectErrorStream(false).redirectError(writeTemporary("").toFile());
        return this;
    }

    /** Keeps the standard error out of the output, and prints it with that of this JVM. */
    public Command inheritErrors() {
        builder.redirectErrorStream(false).redirectError(Redirect.INHERIT);
        return this;
    }

    /** Starts the process. The caller closes it. */
    public ChildProcess start() {
        if (builder.redirectOutput().file() == null) {
            log(writeTemporary(""));
        }
        try {
            return new ChildProcess(builder.start(), words(), builder.redirectOutput(), builder.redirectError());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the process to its end, within the deadline of the test. */
    public ChildProcess run() {
        return start().awaitExit();
    }

    /** Runs the process to its end, or kills it and fails. */
    public ChildProcess run(Duration deadline) {
        return start().awaitExit(deadline);
    }

    private static Path writeTemporary(String text) {
        try {
            Path file = Files.createTempFile("command", ".log");
            file.toFile().deleteOnExit();
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
