package io.operatorlib.testing.cluster.internal.process;

import io.operatorlib.testing.internal.local.NoIsolationException;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What the folders of volumes are on: the disk that they are in, or a file system in memory for each, of the size that it
 * has.
 *
 * <p><b>Guarantees.</b> None of these file systems outlives the program that runs this, however that ends, {@code kill -9}
 * included: a process of its own waits for that end, and unmounts what there still is.
 */
public final class Disks implements AutoCloseable {
    /** Mounting takes milliseconds; a machine that needs longer is in trouble. */
    private static final Duration LONGEST = Duration.ofSeconds(10);

    /** Reads the mounted folders until no process can mount another one. */
    private static final String JANITOR =
            "while read -r folder; do set -- \"$folder\" \"$@\"; done; for folder; do umount -l \"$folder\"; done";

    private final Map<Path, Long> mounted = new ConcurrentHashMap<>();
    private final @Nullable Process janitor;

    private Disks(@Nullable Process janitor) {
        this.janitor = janitor;
    }

    /** Folders are as large as the disk that they are in. */
    public static Disks unlimited() {
        return new Disks(null);
    }

    /**
     * Each folder is a file system of its own.
     *
     * @throws IllegalStateException if this program may not mount one
     */
    public static Disks sized() {
        if (!canBeSized()) {
            throw new IllegalStateException(
                    "volumes of a size are file systems of their own, which only root may mount");
        }
        try {
            // in a session of its own, for a terminal's Ctrl-C is for this program
            return new Disks(new Subprocess(Isolation.tool("setsid"), "/bin/sh", "-c", JANITOR)
                    .log(Path.of("/dev/null"))
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tells whether this program may mount file systems. */
    public static boolean canBeSized() {
        try {
            Isolation.tool("mount");
            Path folder = Files.createTempDirectory("mountable");
            boolean able = run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", folder.toString());
            if (able) {
                run("umount", folder.toString());
            }
            Files.delete(folder);
            return able;
        } catch (IOException | NoIsolationException _) {
            return false;
        }
    }

    /**
     * Sees to it that a folder has its file system. That of an expanded volume grows at this moment, when a pod mounts it.
     *
     * @param bytes its size; 0 if it is not known
     * @return the folder
     */
    synchronized Path at(Path folder, long bytes) throws IOException {
        var watching = janitor;
        if (watching == null || bytes == 0) {
            return folder;
        }
        Long had = mounted.get(folder);
        if (had != null) {
            if (had < bytes && run("mount", "-o", "remount,size=" + bytes, folder.toString())) {
                mounted.put(folder, bytes);
            }
            return folder;
        }
        Files.createDirectories(folder);
        var input = watching.getOutputStream();
        input.write((folder + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
        if (!run("mount", "-t", "tmpfs", "-o", "mode=777,size=" + bytes, "tmpfs", folder.toString())) {
            throw new IOException("no file system could be mounted at " + folder);
        }
        mounted.put(folder, bytes);
        return folder;
    }

    /** Deletes a folder with all that is in it. */
    public synchronized void delete(Path folder) {
        unmount(folder);
        Folders.delete(folder);
    }

    private void unmount(Path folder) {
        if (mounted.remove(folder) != null) {
            run("umount", "-l", folder.toString()); // a process that is being killed may still have a file open
        }
    }

    private static boolean run(String tool, String... arguments) {
        return new Subprocess(Isolation.tool(tool)).with(List.of(arguments)).succeeds(LONGEST);
    }

    /** Unmounts what is mounted; what was in it is gone. */
    @Override
    public synchronized void close() {
        mounted.keySet().forEach(this::unmount);
        if (janitor != null) {
            janitor.destroy();
        }
    }
}
