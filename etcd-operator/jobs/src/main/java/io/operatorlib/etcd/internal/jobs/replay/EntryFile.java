package io.operatorlib.etcd.internal.jobs.replay;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary file of keys and values, which is appended to and read from its beginning. */
final class EntryFile implements Closeable {
    private final FileChannel file;
    private final DataOutputStream out;
    private long count;

    EntryFile(Path folder) throws IOException {
        file = FileChannel.open(
                Files.createTempFile(folder, "replay", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    void add(byte[] key, byte[] value) throws IOException {
        out.writeInt(key.length);
        out.write(key);
        out.writeInt(value.length);
        out.write(value);
        count++;
    }

    void read(DatabaseReader.Entries each) throws IOException {
        out.flush();
        var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
        for (long i = 0; i < count; i++) {
            each.accept(in.readNBytes(in.readInt()), in.readNBytes(in.readInt()));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
