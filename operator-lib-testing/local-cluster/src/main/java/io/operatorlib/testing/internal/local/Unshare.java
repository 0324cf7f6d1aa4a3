package io.operatorlib.testing.internal.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways to get Linux namespaces with the programs of util-linux, the better one first. */
public enum Unshare {
    PRIVILEGED,
    OF_USER;

    /** Where the system's programs are. The PATH of an ordinary user may lack some of these folders. */
    public static final String PATH = "/usr/bin:/bin:/usr/sbin:/sbin";

    /** The prefix of a command that runs in new namespaces. */
    public List<String> create(List<String> options) {
        return command("unshare", List.of("--user", "--map-root-user"), options.stream());
    }

    /** The prefix of a command that runs in the namespaces of a process. */
    public List<String> join(long pid, List<String> options) {
        return command(
                "nsenter",
                List.of("--user", "--preserve-credentials"),
                Stream.concat(Stream.of("--target=" + pid), options.stream()));
    }

    private List<String> command(String name, List<String> ofUser, Stream<String> options) {
        return Stream.of(
                        Stream.of(program(name)),
                        this == OF_USER ? ofUser.stream() : Stream.<String>empty(),
                        options,
                        Stream.of("--"))
                .flatMap(words -> words)
                .toList();
    }

    public static Optional<Path> findProgram(String name) {
        return Stream.of(PATH.split(":"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** The path of a program, or else its name. */
    public static String program(String name) {
        return findProgram(name).map(Path::toString).orElse(name);
    }
}
