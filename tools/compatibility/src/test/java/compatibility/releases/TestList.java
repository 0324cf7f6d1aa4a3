package compatibility.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import testsupport.Checkout;
import testsupport.Releases;
import testsupport.Releases.Release;

/**
 * A file that names tests of the releases. Each paragraph is a reason, followed by indented entries:
 *
 * <pre>
 * Corrected: deleting a Job left its pods.
 *   7fe6d63,765abb2c StepsTest#deletesAJob JobsTest
 * </pre>
 */
record TestList(List<Entry> entries) {
    /** @param name a class without its package, and optionally a method */
    record Entry(String release, String name, String reason) {
        boolean matches(Release of, String test) {
            String unqualified = test.substring(test.lastIndexOf('.') + 1);
            return release.equals(of.name()) && (unqualified.equals(name) || unqualified.split("[#$]")[0].equals(name));
        }
    }

    static TestList read(String file) throws IOException {
        List<Entry> entries = new ArrayList<>();
        var reason = new StringBuilder();
        for (String line : Files.readAllLines(Checkout.file("tools/compatibility/" + file))) {
            if (line.isBlank()) {
                reason.setLength(0);
            } else if (line.startsWith(" ")) {
                List<String> words = List.of(line.strip().split(" +"));
                for (String release : words.get(0).split(",")) {
                    for (String name : words.subList(1, words.size())) {
                        entries.add(new Entry(
                                Releases.named(release).name(),
                                name,
                                reason.toString().strip()));
                    }
                }
            } else if (!line.startsWith("#")) {
                reason.append(line).append(' ');
            }
        }
        return new TestList(entries);
    }

    boolean contains(Release release, String test) {
        return entries.stream().anyMatch(entry -> entry.matches(release, test));
    }

    /** The entries of a release that name none of these tests. */
    List<Entry> findUnused(Release release, List<String> tests) {
        return entries.stream()
                .filter(entry -> entry.release().equals(release.name()))
                .filter(entry -> tests.stream().noneMatch(test -> entry.matches(release, test)))
                .toList();
    }
}
