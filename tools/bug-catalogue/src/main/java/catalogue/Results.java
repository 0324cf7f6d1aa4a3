package catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A folder with one file for each variant that has been tested. The file has the message of each failed test. */
record Results(Path folder) {
    private static final String HEADING = "\n=== failed: ";

    record Failure(String test, String message) {}

    boolean has(Variant variant) {
        return Files.exists(file(variant));
    }

    /** Writes the whole file or none, so that an interrupted measurement can resume. */
    void write(Variant variant, String summary, List<Failure> failures) throws IOException {
        var text = new StringBuilder(summary + "\n");
        failures.forEach(failure -> text.append(HEADING + failure.test() + "\n" + failure.message() + "\n"));
        Path draft = Files.writeString(folder.resolve(variant.name() + ".tmp"), text);
        Files.move(draft, file(variant), StandardCopyOption.ATOMIC_MOVE);
    }

    List<Failure> read(Variant variant) throws IOException {
        return Stream.of(Files.readString(file(variant)).split(HEADING))
                .skip(1)
                .map(section -> section.split("\n", 2))
                .map(parts -> new Failure(parts[0], parts[1]))
                .toList();
    }

    private Path file(Variant variant) {
        return folder.resolve(variant.name() + ".txt");
    }
}
