package io.operatorlib.testing.cluster.internal.process;

import io.operatorlib.testing.internal.local.NoIsolationException;
import io.operatorlib.testing.internal.local.ShellWords;
import io.operatorlib.testing.internal.local.Unshare;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How processes get namespaces of their own on this machine: as root, or else in a user namespace, where the kernel
 * allows that for unprivileged users.
 *
 * <p>The process that is started, and everything in its PID namespace, is killed by the kernel when the thread that
 * started it ends, however that comes.
 *
 * @param mapsUsers whether a container gets its user from a second user namespace, inside the one that made its mounts
 */
record Isolation(Unshare way, Path setpriv, Path mount, boolean mapsUsers) {

    /** Asking the kernel takes milliseconds; a machine that needs longer is in trouble. */
    private static final Duration PROBE = Duration.ofSeconds(10);

    /**
     * Finds out what this machine offers.
     *
     * @throws NoIsolationException with what is missing in its message
     */
    static Isolation find() {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            throw new NoIsolationException("it does not run Linux (use WSL 2 or a development container)");
        }
        Path setpriv = tool("setpriv");
        List.of("unshare", "nsenter").forEach(Isolation::tool);
        Path mount = tool("mount");
        return Stream.of(Unshare.values())
                .map(way -> new Isolation(way, setpriv, mount, false))
                .filter(Isolation::works)
                .findFirst()
                .map(Isolation::mapUsersIfPossible)
                .orElseThrow(() -> new NoIsolationException(findObstacle()));
    }

    /** tools/lib/system.sh gives the same advice before a build. */
    private static String findObstacle() {
        return advise("kernel.apparmor_restrict_unprivileged_userns", "1", "0")
                .or(() -> advise("kernel.unprivileged_userns_clone", "0", "1"))
                .or(() -> advise("user.max_user_namespaces", "0", "15000"))
                .orElse(
                        Unshare.findProgram("hostname").isEmpty()
                                ? "the program hostname is missing"
                                : "it allows neither CAP_SYS_ADMIN nor user namespaces (a container must be privileged)");
    }

    private static Optional<String> advise(String setting, String forbidding, String allowing) {
        try {
            return Files.readAllLines(Path.of("/proc/sys", setting.replace('.', '/')))
                            .contains(forbidding)
                    ? Optional.of("user namespaces are restricted (sudo sysctl -w " + setting + "=" + allowing + ")")
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * A line of shell that sets the host name, or fails. The program makes the system call, which a user namespace allows.
     * Only root may write the file.
     */
    static String hostnameCommand(String name) {
        return Unshare.findProgram("hostname")
                .map(program -> program + " " + ShellWords.quote(name))
                .orElse("echo " + ShellWords.quote(name) + " > /proc/sys/kernel/hostname");
    }

    static Path tool(String name) {
        return Unshare.findProgram(name)
                .orElseThrow(() -> new NoIsolationException("the program " + name + " (util-linux) is missing"));
    }

    /** Whether this program is root; if not, the machine sees every container as this program's user. */
    boolean root() {
        return way == Unshare.PRIVILEGED;
    }

    private boolean works() {
        // AppArmor can grant a user namespace without capabilities, so the probe must use them
        String probe = mount + " -t tmpfs tmpfs /mnt && " + hostnameCommand("probe");
        return new Subprocess()
                .with(enter())
                .with(List.of("/bin/sh", "-c", probe))
                .succeeds(PROBE);
    }

    /** An old {@code unshare} can map only root. Containers then see themselves as root, which most programs accept. */
    private Isolation mapUsersIfPossible() {
        boolean possible = !root()
                && new Subprocess()
                        .with(enter())
                        .with(mapUser(1, 1))
                        .with(List.of("/bin/sh", "-c", ":"))
                        .succeeds(PROBE);
        return new Isolation(way, setpriv, mount, possible);
    }

    private static List<String> mapUser(long uid, long gid) {
        return List.of(tool("unshare").toString(), "--user", "--map-user=" + uid, "--map-group=" + gid, "--");
    }

    /** The prefix with which a command runs, as process 1, in namespaces of its own. */
    List<String> enter() {
        return endWithParent(way.create(List.of("--mount", "--uts", "--ipc", "--pid", "--fork", "--kill-child")));
    }

    /**
     * The prefix with which a command runs in the namespaces of a container.
     *
     * @param outside the process that has made the namespaces; only its user namespace has the right to join them
     * @param inside the container's process 1
     */
    List<String> join(long outside, long inside) {
        return endWithParent(
                way.join(outside, List.of("--mount", "--uts", "--ipc", "--pid=/proc/" + inside + "/ns/pid")));
    }

    private List<String> endWithParent(List<String> command) {
        return Stream.concat(Stream.of(setpriv.toString(), "--pdeathsig", "KILL"), command.stream())
                .toList();
    }

    /** A command at a terminal of its own, which {@code script} makes. */
    List<String> atATerminal(List<String> command) {
        String line = command.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
        return endWithParent(List.of(tool("script").toString(), "--quiet", "--return", "--command", line, "/dev/null"));
    }

    /**
     * The prefix with which a command in a container's namespaces takes over the terminal that it was given:
     * the terminal's session began outside, where a shell's job control cannot see it. Only root can take it over;
     * elsewhere a shell complains when it ends.
     */
    List<String> ownTerminal() {
        return root() ? List.of(tool("setsid").toString(), "--ctty") : List.of();
    }

    /** The prefix with which the program itself runs as that user and still dies with its parent. */
    List<String> as(Optional<Long> uid, Optional<Long> gid) {
        var command = new ArrayList<String>();
        if (mapsUsers) {
            uid.filter(id -> id != 0).ifPresent(id -> command.addAll(mapUser(id, gid.orElse(id))));
        }
        command.add(setpriv.toString());
        if (root()) {
            gid.or(() -> uid).ifPresent(id -> command.addAll(List.of("--regid", id.toString(), "--clear-groups")));
            uid.ifPresent(id -> command.addAll(List.of("--reuid", id.toString())));
        }
        command.addAll(List.of("--pdeathsig", "KILL", "--"));
        return List.copyOf(command);
    }
}
