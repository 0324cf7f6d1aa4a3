package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A folder, usually on a mounted volume claim. An object is written under another name, synchronized with the disk, and then
 * renamed. So several processes may write the same object at once.
 */
public final class FolderStore implements SnapshotStore {
    private static final String UNFINISHED = ".part";

    /** When less is free after a failed write, the write failed for want of room. */
    private static final long FULL = 1 << 20;

    private final Path root;
    private final boolean shared;

    /** A folder whose new files only their owner can read, as a decrypted database must be. */
    public FolderStore(Path root) {
        this(root, false);
    }

    private FolderStore(Path root, boolean shared) {
        this.root = root;
        this.shared = shared;
    }

    /** A folder whose new files follow the umask, because the pods that restore them may run as another user. */
    public static FolderStore shared(Path root) {
        return new FolderStore(root, true);
    }

    private Path path(String key) {
        return root.resolve(key);
    }

    @Override
    public Upload create(String key) {
        var target = path(key);
        try {
            var folder = Files.createDirectories(
                    Objects.requireNonNull(target.toAbsolutePath().getParent()));
            var part = shared
                    ? Files.createFile(path(key + "." + UUID.randomUUID() + UNFINISHED))
                    : Files.createTempFile(folder, target.getFileName() + ".", UNFINISHED);
            return new FileUpload(part, target, FileChannel.open(part, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private final class FileUpload implements Upload {
        private final Path part;
        private final Path target;
        private final FileChannel channel;
        private final OutputStream out;

        FileUpload(Path part, Path target, FileChannel channel) {
            this.part = part;
            this.target = target;
            this.channel = channel;
            this.out = Channels.newOutputStream(channel);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw failed(e);
            }
        }

        @Override
        public void complete() {
            try {
                channel.force(true);
                channel.close();
                Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
                synchronize(Objects.requireNonNull(part.toAbsolutePath().getParent()));
            } catch (IOException e) {
                throw failed(e);
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
                Files.deleteIfExists(part);
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    /** Makes new names in a folder survive a power failure. */
    public static void synchronize(Path folder) throws IOException {
        if (folder.getFileSystem().getSeparator().equals("\\")) {
            return; // Windows cannot open a folder
        }
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void put(String key, byte[] content) {
        try (var upload = create(key)) {
            upload.write(content, 0, content.length);
            upload.complete();
        }
    }

    @Override
    public InputStream open(String key) {
        if (Files.isDirectory(path(key))) {
            throw new SnapshotException(Reason.SnapshotMissing, path(key) + " is a folder; name a snapshot in it");
        }
        try {
            return Files.newInputStream(path(key));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        try (var file = new RandomAccessFile(path(key).toFile(), "r")) {
            var bytes = new byte[length];
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public Optional<byte[]> get(String key) {
        try {
            return Optional.of(Files.readAllBytes(path(key)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void scan(String folder, Consumer<Item> each) {
        scanFiles(folder, item -> {
            if (!item.key().endsWith(UNFINISHED)) {
                each.accept(item);
            }
        });
    }

    private void scanFiles(String folder, Consumer<Item> each) {
        try (var files = Files.newDirectoryStream(path(folder), Files::isRegularFile)) {
            for (Path file : files) {
                try {
                    each.accept(new Item(
                            folder + "/" + file.getFileName(),
                            Files.size(file),
                            Files.getLastModifiedTime(file).toInstant()));
                } catch (NoSuchFileException _) {
                    // another process has just renamed or deleted it
                }
            }
        } catch (NoSuchFileException _) {
            // nothing was stored yet
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public List<String> listFolders(String folder) {
        try (var files = Files.list(path(folder))) {
            return files.filter(Files::isDirectory)
                    .map(found -> folder + "/" + found.getFileName())
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void delete(String key) {
        try {
            Files.deleteIfExists(path(key));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void deleteUnfinished(String folder, Instant before) {
        scanFiles(folder, item -> {
            if (item.key().endsWith(UNFINISHED) && item.modified().isBefore(before)) {
                delete(item.key());
            }
        });
    }

    @Override
    public SnapshotException failed(IOException error) {
        if (error instanceof NoSuchFileException missing) {
            return new SnapshotException(Reason.SnapshotMissing, "there is no file " + missing.getFile(), error);
        }
        if (error instanceof AccessDeniedException denied) {
            return new SnapshotException(
                    Reason.AccessDenied,
                    "this process (its user and groups) may not use " + denied.getFile()
                            + "; set fsGroup in the pod's securityContext, or the owner of the folder",
                    error);
        }
        if (isFull()) {
            return new SnapshotException(
                    Reason.StoreFull,
                    "no space is left on the volume of " + root + "; enlarge the volume, or keep fewer snapshots",
                    error);
        }
        return new SnapshotException(
                Reason.StoreUnavailable, "the folder " + root + " cannot be used: " + describe(error), error);
    }

    private static String describe(IOException error) {
        if (error instanceof NotDirectoryException file) {
            return file.getFile() + " is not a folder";
        }
        return error instanceof FileSystemException failure && failure.getReason() != null
                ? failure.getFile() + ": " + failure.getReason()
                : String.valueOf(error.getMessage());
    }

    private boolean isFull() {
        try {
            return Files.exists(root) && Files.getFileStore(root).getUsableSpace() < FULL;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public String url(String key) {
        return Target.FILE + path(key);
    }

    @Override
    public void close() {}
}
