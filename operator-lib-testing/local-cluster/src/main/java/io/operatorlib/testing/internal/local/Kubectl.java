package io.operatorlib.testing.internal.local;

import io.operatorlib.testing.internal.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An unmodified kubectl of this machine, at work on a cluster.
 *
 * @param program the kubectl
 * @param kubeconfig of the cluster
 * @param folder where commands run and kubectl keeps what it remembers
 */
public record Kubectl(Path program, Path kubeconfig, Path folder) {
    /** No command should take longer, unless it is one that waits. */
    private static final Duration LONGEST = Duration.ofSeconds(100);

    private static final String PATH = System.getenv().getOrDefault("PATH", "");

    /**
     * The output and the exit code of a command.
     *
     * @param text what it wrote, standard error after standard output
     */
    public record Outcome(String text, int exitCode) {
        /** Both, the exit code in brackets on the last line. */
        public String transcript() {
            return (text.isEmpty() || text.endsWith("\n") ? text : text + "\n") + "[" + exitCode + "]";
        }
    }

    /** The kubectl that {@code KUBEBUILDER_ASSETS} or the {@code PATH} has. */
    public static Optional<Path> find() {
        String assets = System.getenv().getOrDefault("KUBEBUILDER_ASSETS", "");
        return Stream.concat(Stream.of(assets), Stream.of(PATH.split(File.pathSeparator)))
                .filter(place -> !place.isEmpty())
                .flatMap(place -> Stream.of(Path.of(place, "kubectl"), Path.of(place, "kubectl.exe")))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a line of shell and waits for its end.
     *
     * @throws IllegalStateException if it does not end
     */
    public Outcome run(String line) {
        return run(List.of("sh", "-c", line));
    }

    /**
     * Runs a command, in which {@code kubectl} is this one, and waits for its end.
     *
     * @throws IllegalStateException if it does not end
     */
    public Outcome run(List<String> command) {
        var process = new Subprocess(command.stream()
                .map(word -> word.equals("kubectl") ? program : word)
                .toArray());
        process.environment().put("KUBECONFIG", kubeconfig.toString());
        process.environment().put("HOME", folder.toString());
        process.environment().put("PATH", program.getParent() + File.pathSeparator + PATH);
        try {
            Subprocess.Result result = process.in(folder).run(LONGEST);
            return new Outcome(result.output(), result.exitCode());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
