package testsupport;

import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout of this repository in which a test runs. */
public final class Checkout {
    /** The top-level folder, as an absolute path. */
    public static final Path ROOT = findRoot();

    private Checkout() {}

    /** A file or folder, by its path from the top level. */
    public static Path file(String path) {
        return ROOT.resolve(path);
    }

    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve("tools/test-support"))) {
                return folder;
            }
        }
        throw new IllegalStateException("run the tests inside the repository, not in " + start);
    }
}
