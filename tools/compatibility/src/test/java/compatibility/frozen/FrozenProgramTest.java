package compatibility.frozen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Holds the library to its promise that a program written against an earlier version keeps working. The program in package
 * {@code compatibility.program} was written against commit 7fe6d63 and is never edited.
 *
 * <p>It is tested twice: compiled against today's library, by its own tests, and as it was compiled against 7fe6d63, by
 * {@code ReleasedTestsIT}. A change can break the second alone: another return type or parameter type, for example.
 */
class FrozenProgramTest {
    private static final Path FILES = Path.of("src", "test", "resources", "compatibility", "frozen");
    private static final Path HASHES = FILES.resolve("program.sha256");
    private static final String PACKAGE = "compatibility.program.";

    @Test
    void itsFilesAreUnchanged() throws IOException {
        var hashes = new ArrayList<String>();
        for (String root : List.of("src/main/java", "src/test/java")) {
            try (Stream<Path> files = Files.list(Path.of(root, "compatibility", "program"))) {
                for (Path file : files.sorted().toList()) {
                    hashes.add(sha256(file) + "  " + file.toString().replace('\\', '/'));
                }
            }
        }
        assertThat(hashes)
                .as(
                        "The files of %s are never edited. If they do not compile, or their tests fail, the library has broken"
                                + " its promise to programs written against earlier versions: restore the files with"
                                + " `git checkout`, and repair the library.",
                        PACKAGE)
                .isEqualTo(Files.readAllLines(HASHES));
    }

    private static String sha256(Path file) throws IOException {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
