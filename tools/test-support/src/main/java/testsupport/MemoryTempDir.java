package testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Temporary directories in memory, if the machine has enough: two dozen etcd members on one disk would mostly wait for it. A
 * killed process loses the same data either way.
 */
public final class MemoryTempDir implements TempDirFactory {
    private static final Path FOLDER = Path.of("/dev/shm");

    /** Each of two dozen members allocates 128 MB for its log; the rest is a reserve. */
    private static final long ROOM_BYTES = 8L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
        return folder("junit-");
    }

    public static Path folder(String prefix) throws IOException {
        return hasRoom() ? Files.createTempDirectory(FOLDER, prefix) : Files.createTempDirectory(prefix);
    }

    private static boolean hasRoom() throws IOException {
        return Files.isWritable(FOLDER)
                && Files.getFileStore(FOLDER).getUsableSpace() > ROOM_BYTES
                && availableBytes() > ROOM_BYTES;
    }

    private static long availableBytes() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/meminfo"))) {
            return lines.filter(line -> line.startsWith("MemAvailable:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .findFirst()
                    .orElse(0);
        }
    }
}
