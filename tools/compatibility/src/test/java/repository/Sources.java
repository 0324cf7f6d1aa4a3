package repository;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import testsupport.Checkout;

/** Finds and reads the source files of the repository. */
final class Sources {
    private Sources() {}

    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String name(Path path) {
        return Checkout.ROOT.relativize(path).toString().replace(File.separatorChar, '/');
    }

    /** The Java files below a folder, without build output and hidden folders. */
    static Stream<Path> checkedInJavaFiles(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList().stream().flatMap(entry -> {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    return name.equals("target") || name.startsWith(".") ? Stream.empty() : checkedInJavaFiles(entry);
                }
                return name.endsWith(".java") ? Stream.of(entry) : Stream.empty();
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
