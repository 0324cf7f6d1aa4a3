package compatibility.releases;

import static compatibility.releases.Comparison.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Releases;
import testsupport.Releases.Release;
import testsupport.Slow;

/**
 * Generated programs and the install manifests leave the same objects with today's jars as with those of the last release. The
 * release is the oracle, so nobody has to think of the case that a change breaks.
 */
class ReleasedBehaviourIT {
    private static final Path MODULE = Checkout.file("tools/compatibility");
    private static final Path REPORTS = MODULE.resolve("target/release-reports/behaviour");

    /** More would scroll the advice away. The report has all. */
    private static final int SHOWN_DIFFERENCES = 15;

    private final Release release =
            Releases.named(System.getProperty(OPTIONS + "from", Releases.last().name()));
    private final Map<String, String> options = System.getProperties().stringPropertyNames().stream()
            .filter(name -> name.startsWith(OPTIONS))
            .collect(Collectors.toMap(name -> name, System::getProperty));

    @TempDir
    Path classes;

    /** The stride is a prime, so that no join, circumstance or set of rules is always skipped. */
    @Test
    @Timeout(value = Comparison.DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
    void programsLeaveWhatTheyLeftWithTheRelease() throws IOException {
        compare(options.isEmpty() ? Map.of(OPTIONS + "every", "11") : options);
    }

    @Test
    @Slow
    @Timeout(value = Comparison.DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
    void allProgramsLeaveTheSameWithEachSetOfRulesAndNoCorrectionIsUnused() throws IOException {
        compare(options);
    }

    private void compare(Map<String, String> selection) throws IOException {
        var corrections = Corrections.parse(Files.readString(MODULE.resolve("corrections.txt")));
        List<List<Difference>> byProgram = new Comparison(release, selection, "", classes, REPORTS).findDifferences();
        List<Difference> differences = byProgram.stream().flatMap(List::stream).toList();
        List<Difference> unlisted = byProgram.stream()
                .map(corrections::findUnlisted)
                .flatMap(List::stream)
                .toList();
        Files.write(
                REPORTS.resolve("differences.txt"),
                unlisted.stream()
                        .map(each -> each.program() + "\t" + each.text())
                        .toList());
        System.out.printf(
                "%d programs compared with %s: %d differ, %d without a listed correction%n",
                byProgram.size(), release, countPrograms(differences), countPrograms(unlisted));

        assertThat(unlisted).withFailMessage(() -> explain(unlisted)).isEmpty();
        if (selection.isEmpty()) {
            assertThat(corrections.findUnused(differences))
                    .as("entries of corrections.txt that match no difference: remove them")
                    .isEmpty();
        }
    }

    private static long countPrograms(List<Difference> differences) {
        return differences.stream().map(Difference::program).distinct().count();
    }

    /** Shows each difference once, with the shortest program that has it. */
    private String explain(List<Difference> unlisted) {
        Map<String, String> examples = new LinkedHashMap<>();
        unlisted.stream()
                .sorted(Comparator.comparingInt(
                        difference -> difference.program().length()))
                .forEach(difference -> examples.putIfAbsent(difference.text(), difference.program()));
        return """
                %d programs behave differently than with the release %s, for example:
                %s
                Keep the former behaviour, and give the new one a new name, or make it depend on the next Defaults.
                Only if no plausible program relied on the former result, list the difference in tools/compatibility/corrections.txt.
                all differences: %s
                replay: tools/test 'ReleasedBehaviourIT#programs*' '-D%sreplay=%s'
                """.formatted(
                        countPrograms(unlisted),
                        release,
                        examples.entrySet().stream()
                                .limit(SHOWN_DIFFERENCES)
                                .map(example -> "  in " + example.getValue() + "\n    " + example.getKey())
                                .collect(Collectors.joining("\n")),
                        REPORTS.resolve("differences.txt"),
                        OPTIONS,
                        examples.values().iterator().next());
    }
}
