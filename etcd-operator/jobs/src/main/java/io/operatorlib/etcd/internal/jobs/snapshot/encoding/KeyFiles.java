package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the files of {@code age-keygen}. No message quotes a line, because any line may be most of a private key. */
final class KeyFiles {
    /** A Job's result names them all, and has 4 KiB. */
    private static final int MOST_KEYS = 8;

    /** A file of one key has 184 bytes. */
    private static final int MOST_BYTES = 1 << 16;

    private static final String PREFIX = "AGE-SECRET-KEY-";
    private static final Pattern PRIVATE_KEY = Pattern.compile(PREFIX + "1[0-9A-Z]{58}");

    /** Also a byte order mark, which joined files have in the middle, and the spaces that a copy from a web page brings. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\h\\p{Cf}]");

    private KeyFiles() {}

    /** The keys of a file or of all files of a folder, at least one, in the order of their public keys. */
    static List<AgeKey> read(Path path) {
        if (path.toString().contains(PREFIX)) {
            throw new SnapshotException(Reason.BadArgument, "--keys is the path of a file or folder, not a key itself");
        }
        var keys = new TreeMap<String, AgeKey>();
        try {
            for (Path file : list(path)) {
                parse(file, readText(file)).forEach(key -> keys.put(key.publicKey(), key));
            }
        } catch (IOException e) {
            throw new SnapshotException(Reason.KeyMissing, "the keys in " + path + " cannot be read: " + e, e);
        }
        if (keys.isEmpty()) {
            throw refuse("there is no key in " + path + ": the Secret does not exist in this namespace, or is empty");
        }
        if (keys.size() > MOST_KEYS) {
            throw new SnapshotException(
                    Reason.BadArgument,
                    path + " has " + keys.size() + " keys, and at most " + MOST_KEYS
                            + " are allowed; remove those that no snapshot needs");
        }
        return List.copyOf(keys.values());
    }

    private static List<Path> list(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path) ? List.of(path) : List.of();
        }
        try (var entries = Files.list(path)) {
            return entries.filter(Files::isRegularFile).sorted().toList(); // the kubelet's own entries are folders
        }
    }

    private static String readText(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw refuse(file + " is too large for a file of keys");
            }
            return new String(bytes, findEncoding(bytes));
        }
    }

    /**
     * The encoding that the byte order mark names, because Windows PowerShell redirects into UTF-16. The reader's own text is not used,
     * because it refuses a comment that an editor has saved in a code page such as Latin-1.
     */
    private static Charset findEncoding(byte[] bytes) throws IOException {
        try (var reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            reader.read(new char[0]); // reads only the mark
            return Charset.forName(reader.getEncoding());
        }
    }

    private static List<AgeKey> parse(Path file, String text) {
        var keys = new ArrayList<AgeKey>();
        var lines = INVISIBLE.matcher(text).replaceAll("").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            // age-keygen prints "Public key:" to the terminal, from where people copy it with the rest
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("Publickey:")) {
                continue;
            }
            String place = "line " + (i + 1) + " of " + file;
            keys.add(Optional.of(line)
                    .filter(PRIVATE_KEY.asMatchPredicate())
                    .flatMap(AgeKey::parse)
                    .orElseThrow(() -> refuse(place + " " + describe(line))));
        }
        if (keys.isEmpty()) {
            throw refuse(file + " has no private key");
        }
        return keys;
    }

    private static String describe(String line) {
        if (line.startsWith("age1")) {
            return "is a public key, and reading a snapshot back needs the private one";
        }
        return line.startsWith(PREFIX + "1")
                ? "is a key that is cut or mistyped"
                : "is not a key that begins with " + PREFIX + "1";
    }

    private static SnapshotException refuse(String problem) {
        return new SnapshotException(
                Reason.KeyMissing,
                problem + "; each entry of the Secret of encryption.secret (or of --keys) is a file of age-keygen");
    }
}
