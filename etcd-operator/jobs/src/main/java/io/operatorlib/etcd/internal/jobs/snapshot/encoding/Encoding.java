package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * How files are stored: compressed with gzip, then encrypted with age, each if the user asks for it. The ending of a file's name
 * tells how to read it, so files of earlier settings stay readable.
 *
 * <p>A file is encrypted to all keys, and each of them opens it. The keys are read once, by {@link #of}.
 */
public final class Encoding {
    /** One chunk of age. Without a buffer, the channel of a stream makes a call of the store for each 8 KiB. */
    private static final int BUFFER = 1 << 16;

    private final List<AgeKey> keys;
    private final boolean compressed;

    private Encoding(List<AgeKey> keys, boolean compressed) {
        this.keys = keys;
        this.compressed = compressed;
    }

    /**
     * Reads the options {@code --keys} and {@code --compression}.
     *
     * @param keys a file of {@code age-keygen}, or a folder of them. Without a key in it this fails, so that nothing is stored in
     *     plain text by mistake.
     */
    public static Encoding of(Optional<Path> keys, Optional<String> compression) {
        String method = compression.orElse("none");
        if (!method.equalsIgnoreCase("gzip") && !method.equalsIgnoreCase("none")) {
            throw new SnapshotException(Reason.BadArgument, "--compression is gzip or none, not \"" + method + "\"");
        }
        return new Encoding(keys.map(KeyFiles::read).orElse(List.of()), method.equalsIgnoreCase("gzip"));
    }

    /** What is appended to the names of new files. */
    public String suffix() {
        return (compressed ? ObjectKeys.GZIP : "") + (keys.isEmpty() ? "" : ObjectKeys.AGE);
    }

    /** The public keys, sorted. */
    public List<String> keys() {
        return keys.stream().map(AgeKey::publicKey).toList();
    }

    /** Begins a file. Closing the result writes the end of the file, and closes {@code stored}. */
    public OutputStream encode(OutputStream stored) throws IOException {
        var out = keys.isEmpty() ? stored : encrypt(stored);
        return compressed ? new FastGzip(out) : out;
    }

    private OutputStream encrypt(OutputStream stored) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(
                            Channels.newChannel(new BufferedOutputStream(stored, BUFFER)),
                            keys.stream().map(AgeKey::writer).toList()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks an algorithm of age", e);
        }
    }

    /**
     * Opens a file as the ending of its name says. The file is known to be whole only when the result has been read to its end.
     *
     * <p>Reading throws a {@link SnapshotException} with {@code KeyMissing} or {@code Damaged}. An {@link IOException} is one of
     * {@code stored}.
     *
     * @param objectKey the key or the URL of the file
     */
    public InputStream decode(String objectKey, InputStream stored) {
        var in = ObjectKeys.isEncrypted(objectKey)
                ? new DecodedStream(objectKey, "age", stored, source -> decrypt(objectKey, source))
                : stored;
        return ObjectKeys.isCompressed(objectKey)
                ? new DecodedStream(objectKey, "gzip", in, source -> new GZIPInputStream(source, BUFFER))
                : in;
    }

    private InputStream decrypt(String objectKey, InputStream stored) throws IOException {
        try {
            return Channels.newInputStream(new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(
                            Channels.newChannel(new BufferedInputStream(stored, BUFFER)),
                            keys.stream().map(AgeKey::reader).toList()));
        } catch (GeneralSecurityException e) {
            // unless there is exactly one key, the library gathers the failure of each in one exception
            var failures = keys.size() == 1 ? Stream.<Throwable>of(e) : Stream.of(e.getSuppressed());
            if (e instanceof UnsupportedRecipientStanzaException
                    && failures.allMatch(UnsupportedRecipientStanzaException.class::isInstance)) {
                throw keyMissing(objectKey, List.of());
            }
            throw new IOException(e);
        }
    }

    /**
     * The failure for a file that none of the keys opens.
     *
     * @param needed the public keys of the file; empty if they are not known
     */
    public SnapshotException keyMissing(String objectKey, List<String> needed) {
        String key = needed.isEmpty() ? "its private key" : "the private key of " + String.join(" or ", needed);
        return new SnapshotException(
                Reason.KeyMissing,
                keys.isEmpty()
                        ? objectKey + " is encrypted; in encryption.secret (or --keys), name a Secret that has " + key
                        : objectKey + " is not encrypted to " + String.join(" or ", keys())
                                + (needed.isEmpty() ? ", or its header is changed" : "") + "; add " + key
                                + " to the Secret of encryption.secret (or to --keys)");
    }

    /** etcd keeps a transaction open while it sends a snapshot, so speed counts more than size. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
