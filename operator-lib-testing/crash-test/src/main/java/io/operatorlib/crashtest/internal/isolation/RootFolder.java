package io.operatorlib.crashtest.internal.isolation;

import io.operatorlib.testing.cluster.kubelet.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The folder that the operator sees as {@code /}. It holds the mounted files at their paths. Every other name is a link
 * into {@code /.host}, where a {@link Sandbox} shows this machine's root. Used by one thread.
 *
 * <p><b>Guarantees.</b> It writes only below its own folder, so a mount path need not exist on this machine.
 */
public final class RootFolder {
    private static final Path ROOT = Path.of("/");
    private static final Path TMP = Path.of("/tmp");
    private static final String HOST = ".host";

    private final Path path;
    private final Map<Path, Map<String, Volume.FileContent>> mounts = new LinkedHashMap<>();

    public RootFolder(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    Path hostView() throws IOException {
        return Files.createDirectories(path.resolve(HOST));
    }

    static Path onHost(Path absolute) {
        return ROOT.resolve(HOST).resolve(ROOT.relativize(absolute));
    }

    /** The paths of all mounts, as the operator names them. */
    public Set<Path> mounts() {
        return mounts.keySet();
    }

    /** Where a path of the operator is kept. */
    public Path locate(Path inner) {
        Path real = resolved(ROOT.resolve(inner).normalize());
        // on Windows, its root is a drive
        return path.resolve(
                Objects.requireNonNull(real.getRoot()).relativize(real).toString());
    }

    /**
     * A folder for {@code TMPDIR} with the volumes below {@code /tmp}. As in a restarted container, all else is gone. That needs
     * symbolic links, which are a privilege on Windows; without them, all starts share one folder.
     */
    public Path temporaryFolder(Path parent) throws IOException {
        if (mounts.containsKey(TMP)) {
            return locate(TMP);
        }
        Path temporary = Files.createTempDirectory(parent, "tmp");
        List<String> names = mounts().stream()
                .filter(mount -> mount.startsWith(TMP))
                .map(mount -> mount.getName(1).toString())
                .distinct()
                .toList();
        try {
            for (String name : names) {
                Files.createSymbolicLink(temporary.resolve(name), locate(TMP.resolve(name)));
            }
            return temporary;
        } catch (UnsupportedOperationException | FileSystemException _) {
            return locate(TMP);
        }
    }

    /** Follows this machine's links as far as the path exists: {@code /var/run} is usually {@code /run}. */
    public static Path resolved(Path absolute) {
        try {
            return absolute.toRealPath();
        } catch (IOException _) {
            return resolved(Objects.requireNonNull(absolute.getParent())).resolve(absolute.getFileName());
        }
    }

    /**
     * Creates or updates a mount.
     *
     * @param files by relative path; the empty path makes the mount itself a file
     */
    public void mount(Path inner, Map<String, Volume.FileContent> files) throws IOException {
        Map<String, Volume.FileContent> before = mounts.put(inner, files);
        if (files.equals(before)) {
            return;
        }
        Path folder = locate(inner);
        Files.createDirectories(files.containsKey("") ? path : folder);
        // programs wait for tls.crt and then expect tls.key, so files appear at once and in descending order
        var drafts = new TreeMap<Path, Path>(Comparator.reverseOrder());
        for (var file : files.entrySet()) {
            Path target = folder.resolve(file.getKey()).normalize();
            if (!target.startsWith(folder)) {
                throw new IOException("the path " + file.getKey() + " leaves the volume at " + inner);
            }
            Files.createDirectories(target.getParent());
            Path draft = Files.createTempFile(path, ".draft", "");
            Files.writeString(draft, file.getValue().text(), StandardCharsets.ISO_8859_1);
            draft.toFile().setExecutable((file.getValue().mode() & 0111) != 0);
            drafts.put(target, draft);
        }
        for (var draft : drafts.entrySet()) {
            Files.move(draft.getValue(), draft.getKey(), StandardCopyOption.ATOMIC_MOVE);
        }
        for (String name : before == null ? Set.<String>of() : before.keySet()) {
            if (!files.containsKey(name)) {
                Files.deleteIfExists(folder.resolve(name));
            }
        }
    }

    /**
     * Adds the links to this machine's files, after the last new mount.
     *
     * @param needed paths that stay visible although a mount covers them, as one at {@code /tmp} often does
     */
    public void showHost(List<Path> needed) throws IOException {
        var parents = new TreeSet<Path>();
        List<Path> covered = mounts.keySet().stream().map(RootFolder::resolved).toList();
        Stream.concat(mounts.keySet().stream(), covered.stream())
                .flatMap(mount -> Stream.iterate(mount, Objects::nonNull, Path::getParent))
                .forEach(parent -> parents.add(resolved(parent)));
        parents.removeIf(parent -> !Files.isDirectory(parent) || Files.isRegularFile(locate(parent)));
        for (Path parent : parents) {
            Files.createDirectories(locate(parent));
        }
        for (Path parent : parents) {
            Path folder = locate(parent);
            boolean hidden = covered.stream().anyMatch(parent::startsWith);
            for (String name : Objects.requireNonNullElse(parent.toFile().list(), new String[0])) {
                try {
                    Path entry = parent.resolve(name);
                    if (!hidden || needed.stream().anyMatch(each -> each.startsWith(entry))) {
                        Files.createSymbolicLink(
                                folder.resolve(name),
                                Files.isSymbolicLink(entry) ? Files.readSymbolicLink(entry) : onHost(entry));
                    }
                } catch (FileAlreadyExistsException | NoSuchFileException | InvalidPathException _) {
                    // the name belongs to a mount, was deleted meanwhile, or does not fit the locale
                }
            }
        }
    }
}
