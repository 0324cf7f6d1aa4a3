package compatibility.gate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of {@code tools/compatibility/api}: one line for each thing that users rely on.
 *
 * <p>A check fails when a recorded line does not hold any more, and when a new one is not recorded yet. With the
 * property {@code compatibility.record} it records new lines instead.
 */
final class Recorded {
    private static final String HEADER =
            "# Users rely on each line. Before you change or remove one, read tools/compatibility/README.md";

    /** More than a screen hides what to do, which is said below. */
    private static final int MOST_SHOWN = 50;

    private final Path file;
    private final Set<String> lines;

    private Recorded(Path file, Collection<String> lines) {
        this.file = file;
        this.lines =
                lines.stream().filter(line -> !line.startsWith("#")).collect(Collectors.toCollection(TreeSet::new));
    }

    static Recorded in(Path file) {
        try {
            return new Recorded(file, Files.exists(file) ? Files.readAllLines(file) : List.of());
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    /** Checks lines that are never replaced: all that were recorded have to hold. */
    void check(SortedSet<String> today) {
        update(
                lines.stream()
                        .filter(line -> !today.contains(line))
                        .map(line -> "gone or changed: " + line)
                        .toList(),
                today);
    }

    /**
     * Checks lines that others may replace, where these allow all that the recorded ones allow.
     *
     * @param judge what the recorded lines allow, and today's do not
     */
    void replace(SortedSet<String> today, Function<Collection<String>, List<String>> judge) {
        update(judge.apply(lines), today);
    }

    private void update(List<String> breaks, SortedSet<String> next) {
        if (!breaks.isEmpty()) {
            throw new AssertionError("tools/compatibility/" + file + ": users rely on what is gone or has changed.\n"
                    + list(breaks)
                    + "Restore each, or read in tools/compatibility/README.md when a line may go.");
        }
        if (next.equals(lines)) {
            return;
        }
        if (!Boolean.getBoolean("compatibility.record")) {
            throw new AssertionError("tools/compatibility/" + file + ": not recorded yet.\n"
                    + list(difference(next))
                    + "Users will rely on each line. Hide what is not for them, and record the rest:\n"
                    + "  tools/compatibility/record");
        }
        List<String> text = new ArrayList<>(List.of(HEADER));
        text.addAll(next);
        try {
            Files.writeString(file, String.join("\n", text) + "\n");
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + file, unwritable);
        }
    }

    private List<String> difference(SortedSet<String> next) {
        return Stream.concat(
                        next.stream().filter(line -> !lines.contains(line)),
                        lines.stream().filter(line -> !next.contains(line)).map(line -> "replaced: " + line))
                .toList();
    }

    private static String list(List<String> lines) {
        return lines.stream()
                        .limit(MOST_SHOWN)
                        .map(line -> "  - " + line + "\n")
                        .collect(Collectors.joining())
                + (lines.size() > MOST_SHOWN ? "  and " + (lines.size() - MOST_SHOWN) + " more\n" : "");
    }
}
