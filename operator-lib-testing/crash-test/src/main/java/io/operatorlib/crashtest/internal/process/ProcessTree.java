package io.operatorlib.crashtest.internal.process;

import com.google.common.collect.Sets;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process with all that it starts. On Linux it gets a session of its own, so that children are found even after their
 * parent has exited. Elsewhere only descendants are found.
 */
final class ProcessTree {
    private static final Path PROC = Path.of("/proc");

    /** Looking for children reads the whole process table, so only every so many samples do it. */
    private static final int SAMPLES_PER_SEARCH = 10;

    /** A child can fork between the search and the kill. */
    private static final int KILL_ROUNDS = 10;

    /** Without {@code /proc}: more CPU time than this between two samples is work. */
    private static final Duration IDLE_CPU = Duration.ofMillis(10);

    /** Reads a process group, and kills it when the input ends. That happens even if this JVM gets SIGKILL. */
    private static final String WATCHDOG = "read group || exit; read end; kill -s KILL -- -$group";

    private final @Nullable Process watchdog;
    private final Process root;
    private final Set<ProcessHandle> members = new LinkedHashSet<>();
    private Set<Long> seen = Set.of();
    private Duration cpu = Duration.ZERO;
    private int samples;
    private boolean prioritySet;

    ProcessTree(Subprocess program, List<String> command) throws IOException {
        Optional<String> setsid = Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(file -> Files.isExecutable(Path.of(file)))
                .findFirst();
        watchdog = setsid.isEmpty() ? null : new Subprocess(setsid.get(), "/bin/sh", "-c", WATCHDOG).start();
        try {
            root = program.with(setsid.stream().toList()).with(command).start();
        } catch (IOException e) {
            endWatchdog();
            throw e;
        }
        members.add(root.toHandle());
        if (watchdog != null) {
            // PrintStream ignores a broken pipe: the run does not depend on the watchdog
            new PrintStream(watchdog.getOutputStream(), true, StandardCharsets.US_ASCII).println(root.pid());
        }
        // The input is empty. It ends only now, so that a program can wait until the watchdog knows it.
        root.getOutputStream().close();
    }

    OptionalInt exitCode() {
        return root.isAlive() ? OptionalInt.empty() : OptionalInt.of(root.exitValue());
    }

    /** Whether a thread computes, or waits for a CPU or a disk. CPU time alone misses a starved process. */
    boolean busy() {
        prioritySet = prioritySet || setSessionPriority();
        if (samples++ % SAMPLES_PER_SEARCH == 0) {
            searchAmongNew();
        }
        if (Files.isDirectory(PROC)) {
            return members.stream().anyMatch(ProcessTree::hasRunnableThread);
        }
        Duration before = cpu;
        cpu = members.stream()
                .flatMap(member -> member.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
        return cpu.minus(before).abs().compareTo(IDLE_CPU) > 0;
    }

    /**
     * Gives the session the nice value of its first process, and returns whether that is done. Linux can share the CPU
     * among sessions first ("autogroup" in sched(7)), and a new session has full priority even under {@code nice}.
     */
    private boolean setSessionPriority() {
        String pid = Long.toString(root.pid());
        Stat stat = Stat.of(PROC.resolve(pid));
        if (!stat.session().equals(pid)) {
            return false; // until setsid has run, this is the user's session
        }
        Path group = PROC.resolve(pid).resolve("autogroup");
        try {
            if (stat.nice() > 0 && Files.exists(group)) {
                Files.writeString(group, Integer.toString(stat.nice()), StandardOpenOption.WRITE);
            }
            return true;
        } catch (IOException _) {
            return false; // without privileges, Linux accepts ten changes a second
        }
    }

    /** Sends SIGKILL to all, and waits for the first process. */
    void kill() {
        search();
        int round = 0;
        do {
            members.forEach(ProcessHandle::destroyForcibly);
        } while (search() && ++round < KILL_ROUNDS);
        Subprocess.join(root);
        endWatchdog();
    }

    private void endWatchdog() {
        if (watchdog != null) {
            Subprocess.join(watchdog.destroyForcibly());
        }
    }

    /** Reads only the processes that were not there at the last call. */
    private void searchAmongNew() {
        String[] names = PROC.toFile().list((_, name) -> Character.isDigit(name.charAt(0)));
        if (names == null) {
            search();
            return;
        }
        members.removeIf(member -> !member.isAlive());
        Set<Long> present = Stream.of(names).map(Long::valueOf).collect(Collectors.toCollection(TreeSet::new));
        for (long pid : Sets.difference(present, seen)) {
            Stat stat = Stat.of(PROC.resolve(Long.toString(pid)));
            if (stat.session().equals(Long.toString(root.pid()))
                    || members.stream().anyMatch(member -> stat.parent().equals(Long.toString(member.pid())))) {
                ProcessHandle.of(pid).ifPresent(members::add);
            }
        }
        seen = present;
    }

    /** Returns whether it found a new process. */
    private boolean search() {
        members.removeIf(member -> !member.isAlive());
        String session = Long.toString(root.pid());
        return members.addAll(Stream.concat(
                        root.descendants(),
                        ProcessHandle.allProcesses()
                                .filter(process -> Stat.of(PROC.resolve(Long.toString(process.pid())))
                                        .session()
                                        .equals(session)))
                .toList());
    }

    private static boolean hasRunnableThread(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(PROC.resolve(process.pid() + "/task"))) {
            return threads.map(thread -> Stat.of(thread).state())
                    .anyMatch(state -> state.equals("R") || state.equals("D"));
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /** Fields 3, 4, 6 and 19 of proc_pid_stat(5); empty if the process has exited. */
    private record Stat(String state, String parent, String session, int nice) {
        static Stat of(Path folder) {
            try {
                String line = Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1);
                String[] fields =
                        line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 18);
                return fields.length < 18
                        ? new Stat("", "", "", 0)
                        : new Stat(fields[0], fields[1], fields[3], Integer.parseInt(fields[16]));
            } catch (IOException _) {
                return new Stat("", "", "", 0);
            }
        }
    }
}
