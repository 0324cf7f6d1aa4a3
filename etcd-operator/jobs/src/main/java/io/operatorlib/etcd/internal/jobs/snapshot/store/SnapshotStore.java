package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A place for snapshots. Keys are relative to it, with slashes between folders.
 *
 * <p>All methods throw a {@link SnapshotException} with its reason if the store fails.
 */
public interface SnapshotStore extends AutoCloseable {
    /** An object in the store. */
    record Item(String key, long size, Instant modified) {}

    /** An object that is being written, and that nobody sees before it is complete. */
    interface Upload extends AutoCloseable {
        void write(byte[] bytes, int offset, int length);

        /** Writes to this object. Closing the stream does nothing. */
        default OutputStream asStream() {
            return new OutputStream() {
                @Override
                public void write(int one) {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    Upload.this.write(bytes, offset, length);
                }
            };
        }

        /** Makes the object visible. */
        void complete();

        /** Removes all that was written, unless the object is complete. */
        @Override
        void close();
    }

    /** Begins an object. */
    Upload create(String key);

    /** Writes a small object at once. */
    void put(String key, byte[] content);

    /**
     * Writes an object whose key always stands for the same content. If the reply to an upload is lost, the upload is repeated, and a
     * store that overwrites nothing refuses that. So a refusal counts as success if the object exists.
     */
    default void writeOnce(String key, Runnable write) {
        try {
            write.run();
        } catch (SnapshotException e) {
            if (e.reason() != SnapshotException.Reason.StoreRefused
                    && e.reason() != SnapshotException.Reason.AccessDenied) {
                throw e;
            }
            try (var in = open(key)) {
                if (in.read() < 0) {
                    throw e;
                }
            } catch (IOException | SnapshotException _) {
                throw e;
            }
        }
    }

    /** {@link #put}, as {@link #writeOnce} describes. */
    default void putOnce(String key, byte[] content) {
        writeOnce(key, () -> put(key, content));
    }

    /** Opens an object. Reading it may throw an {@link IOException}, which {@link #failed} translates. */
    InputStream open(String key);

    /** Reads a part of an object. */
    byte[] read(String key, long offset, int length);

    /** Reads a small object; empty if there is none. */
    Optional<byte[]> get(String key);

    /** The objects directly in a folder, without those of its subfolders, in the order of their keys. */
    default List<Item> list(String folder) {
        var items = new ArrayList<Item>();
        scan(folder, items::add);
        items.sort(Comparator.comparing(Item::key));
        return items;
    }

    /** Passes on the objects of {@link #list} in any order, without holding them in memory. */
    void scan(String folder, Consumer<Item> each);

    /** The folders directly in a folder, as {@link #scan} takes them. */
    List<String> listFolders(String folder);

    /** Deletes an object if it exists. */
    void delete(String key);

    /** What the user must know about the deletions so far; empty if they have freed their space. */
    default Optional<String> deletionWarning() {
        return Optional.empty();
    }

    /** Removes what processes that were killed left of unfinished objects in a folder. */
    void deleteUnfinished(String folder, Instant before);

    /** The meaning of an error while an object is read. */
    SnapshotException failed(IOException error);

    /** The URL of an object, as {@code snapshot fetch --from} takes it. */
    String url(String key);

    @Override
    void close();
}
