package io.operatorlib.testing.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.operatorlib.testing.cluster.internal.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The folder of a {@link LocalClusterMain}, locked while it runs. A cluster deletes its files at its end, so it must share
 * them neither with another cluster nor with the user.
 */
final class ClusterFolder implements AutoCloseable {
    private static final String LOCK = "cluster.lock";
    private static final String IMAGES = "images";
    private static final List<String> DELETED = List.of(IMAGES, "pods", "volumes");

    private final Path folder;
    private final FileChannel lock;

    private ClusterFolder(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /**
     * Takes a folder, also one that a killed cluster has left.
     *
     * @throws IllegalStateException if a cluster runs in it, or if files of the user would be deleted
     */
    static ClusterFolder lock(Path folder) throws IOException {
        if (Files.isRegularFile(folder)) {
            throw new IllegalStateException(folder + " is no folder: name another with --folder");
        }
        // clusters of earlier releases have no lock file
        boolean ofCluster =
                Files.exists(folder.resolve(LOCK)) || Files.isRegularFile(folder.resolve(IMAGES + "/httpd"));
        for (String name : DELETED) {
            if (!ofCluster && hasContent(folder.resolve(name))) {
                throw new IllegalStateException("the cluster would delete " + folder.resolve(name)
                        + " at its end: move it away, or name another folder with --folder");
            }
        }
        var channel = FileChannel.open(Files.createDirectories(folder).resolve(LOCK), CREATE, WRITE);
        if (!tryLock(channel)) {
            channel.close();
            throw new IllegalStateException(
                    "a local cluster already runs in " + folder + ": use that one, or end it with Ctrl-C");
        }
        return new ClusterFolder(folder, channel);
    }

    private static boolean hasContent(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path);
        }
        try (var entries = Files.list(path)) {
            return entries.findAny().isPresent();
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    Path images() {
        return folder.resolve(IMAGES);
    }

    /** Deletes the cluster's files, and the folder unless it has others. */
    @Override
    public void close() {
        try (lock) {
            DELETED.forEach(name -> Folders.delete(folder.resolve(name)));
            Folders.delete(folder.resolve(LOCK));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        folder.toFile().delete();
    }
}
