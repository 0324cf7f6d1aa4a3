package compatibility.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the generated programs left behind on a release, kept beside the release's build. A release does not change and the
 * simulation is deterministic, so the same programs on the same Java always give the same results.
 */
record CachedResults(Path file) {
    /** The entry for the programs with these sources that these options select. */
    static CachedResults of(Path checkout, List<Path> sources, Map<String, String> options) throws IOException {
        var key = Hashing.sha256().newHasher().putString(Runtime.version() + " " + new TreeMap<>(options), UTF_8);
        for (Path source : sources.stream().sorted().toList()) {
            key.putString("\0" + source.getFileName() + "\0", UTF_8).putBytes(Files.readAllBytes(source));
        }
        return new CachedResults(checkout.resolveSibling(checkout.getFileName() + "-results-" + key.hash()));
    }

    /** Copies the results to a file, and tells whether there were any. */
    boolean restore(Path results) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        Files.copy(file, results, REPLACE_EXISTING);
        return true;
    }

    /** Stores the results whole or not at all. A cache that belongs to another user is left as it is. */
    void store(Path results) throws IOException {
        if (!Files.exists(file) && Files.isWritable(file.getParent())) {
            Path part = Files.createTempFile(file.getParent(), "results", ".part");
            Files.move(Files.copy(results, part, REPLACE_EXISTING), file, ATOMIC_MOVE);
        }
    }
}
