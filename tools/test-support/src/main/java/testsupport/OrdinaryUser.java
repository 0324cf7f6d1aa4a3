package testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs commands as a user who is not root: as nobody if the test runs as root, or else as the test's own user.
 *
 * <p><b>Guarantees.</b> No permission changes outside the user's folder. The user nobody sees shared folders through
 * read-only mounts, which exist only for the command. A command keeps its process ID, and reacts to SIGINT even if the test's
 * process ignores it.
 */
public final class OrdinaryUser {
    private static final String NOBODY = "65534";

    private static final String MOUNT =
            "while [ \"$1\" != -- ]; do mount -o bind,ro \"$1\" \"$2\" || exit; shift 2; done; shift; exec \"$@\"";

    private final Path folder;
    private final boolean root;
    private final List<String> mounts = new ArrayList<>();

    /** @param folder a new temporary folder, which becomes the user's */
    public OrdinaryUser(Path folder) throws IOException {
        Prerequisites.require("Linux".equals(System.getProperty("os.name")), "Linux");
        this.folder = folder;
        this.root = Files.getAttribute(folder, "unix:uid").equals(0);
    }

    /** Shows a folder below the user's own, even if the user may not enter its parents. Returns its path there. */
    public Path share(Path source, String name) throws IOException {
        Path target = folder.resolve(name);
        Files.createDirectories(target.getParent());
        if (!root) {
            return Files.createSymbolicLink(target, source.toAbsolutePath());
        }
        mounts.addAll(List.of(source.toAbsolutePath().toString(), target.toString()));
        return Files.createDirectory(target);
    }

    /** A checkout with a space in its name, in which {@code ./quickstart} and {@code ./local-cluster} find the last build. */
    public Path shareCheckout() throws IOException {
        share(Checkout.file("etcd-operator"), "my clone/etcd-operator");
        Path clone = share(Checkout.file("tools"), "my clone/tools").getParent();
        for (String script : List.of("quickstart", "local-cluster")) {
            Files.copy(Checkout.file(script), clone.resolve(script));
        }
        return clone;
    }

    /** The variables with which those scripts neither fetch nor build. A second etcd is the one for upgrades. */
    public Map<String, String> shareEtcd(List<Path> etcds) throws IOException {
        if (etcds.size() > 1) {
            share(etcds.get(1), "my cache/etcd-debian");
        }
        return Map.of(
                "ETCD_BIN_DIR", share(etcds.get(0), "my etcd").toString(),
                "OPERATORLIB_CACHE", folder.resolve("my cache").toString(),
                "OPERATORLIB_BUILT", "yes");
    }

    /** The folder of PostgreSQL's programs. Every user can read an installed one; another is shared together with its libraries. */
    public Path sharePostgres() throws IOException {
        Path programs = Programs.postgres();
        Path root = Path.of(programs.toString().replaceFirst("(/usr/lib/postgresql/\\d+)?/bin$", ""));
        return programs.startsWith("/usr") ? programs : share(root, "postgres").resolve(root.relativize(programs));
    }

    /** Gives the user all that is in the folder now, and returns the words that precede each of the user's commands. */
    public List<String> handOver() throws IOException {
        var prefix = new ArrayList<>(List.of("env", "--default-signal=INT"));
        if (root) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.toList()) {
                    Files.setAttribute(file, "unix:uid", Integer.valueOf(NOBODY), LinkOption.NOFOLLOW_LINKS);
                    Files.setAttribute(file, "unix:gid", Integer.valueOf(NOBODY), LinkOption.NOFOLLOW_LINKS);
                }
            }
            prefix.addAll(List.of("unshare", "--mount", "sh", "-c", MOUNT, "sh"));
            prefix.addAll(mounts);
            prefix.addAll(List.of("--", "setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        return prefix;
    }
}
