package io.operatorlib.crashtest.internal.isolation;

import io.operatorlib.testing.internal.local.Unshare;
import io.operatorlib.testing.internal.process.Subprocess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The mount and network namespaces of an operator. */
public record Namespaces(Unshare way) {
    /** What a user can do where there is no way. */
    public static final String ADVICE = "Use Linux with util-linux 2.34 or later, and allow user namespaces"
            + " (on Ubuntu: sysctl kernel.apparmor_restrict_unprivileged_userns=0).";

    /** Long, because a busy machine must not count as one without namespaces. */
    private static final Duration PROBE = Duration.ofMinutes(10);

    /** A new loopback interface is down. Setting its flags in sysfs needs no further program. */
    private static final String LOOPBACK_UP =
            "{ mount -n -t sysfs sysfs \"$0\" && echo 9 > \"$0/class/net/lo/flags\"; }"
                    + " 2>/dev/null || ip link set lo up || exit; ";

    /** Tries which way works on this machine. */
    public static Optional<Namespaces> find() {
        return Stream.of(Unshare.values())
                .map(Namespaces::new)
                .filter(Namespaces::works)
                .findFirst();
    }

    private boolean works() {
        return create(Path.of("/tmp"), true, List.of("unshare", "--root=/tmp", "nsenter", "--version"))
                .succeeds(PROBE);
    }

    /** Runs a command in new namespaces, in which a folder shows the root of this machine. */
    Subprocess create(Path hostView, boolean network, List<String> command) {
        String script = (network ? LOOPBACK_UP : "") + "mount -n --rbind / \"$0\" && exec \"$@\"";
        // in a session of its own, so that Ctrl-C leaves the order of the cleanup to us
        var program = new Subprocess(Unshare.program("setsid"))
                // the user must be mapped before the network exists, or its files in sysfs belong to the real root
                .with(way == Unshare.OF_USER ? way.create(List.of()) : List.of())
                .with(Unshare.PRIVILEGED.create(kinds(network)))
                .with(List.of("/bin/sh", "-c", script, hostView.toString()))
                .with(command);
        program.environment().keySet().retainAll(Set.of("LANG", "LC_ALL"));
        program.environment().put("PATH", Unshare.PATH);
        return program.mergeErrors();
    }

    /** The prefix of a command that runs in the namespaces of a process. No shell sees its variables. */
    List<String> join(long pid, boolean network, Path root, Path directory) {
        var line = new ArrayList<>(way.join(pid, kinds(network)));
        line.addAll(Unshare.PRIVILEGED.create(List.of("--root=" + root, "--wd=" + directory)));
        return line;
    }

    private static List<String> kinds(boolean network) {
        return network ? List.of("--mount", "--net") : List.of("--mount");
    }
}
