package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import compatibility.generated.GeneratedMain;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Releases;
import testsupport.Releases.Release;

/**
 * Generated programs and the install manifests leave the same objects with today's jars as with those of the last release. The
 * release is the oracle, so nobody has to think of the case that a change breaks.
 */
class ReleasedBehaviourIT {
    private static final String OPTIONS = "compatibility.programs.";
    private static final String SINCE = "Since_";
    private static final Path MODULE = Checkout.file("tools/compatibility");
    private static final Path REPORTS = MODULE.resolve("target/release-reports/behaviour");

    /** Ten times what the programs take on two idle cores. */
    private static final int DEADLINE_MINUTES = 25;

    /** More would scroll the advice away. The report has all. */
    private static final int SHOWN_DIFFERENCES = 15;

    private final Release release =
            Releases.named(System.getProperty(OPTIONS + "from", Releases.last().name()));
    private final List<String> options = System.getProperties().stringPropertyNames().stream()
            .filter(name -> name.startsWith(OPTIONS))
            .map(name -> "-D" + name + "=" + System.getProperty(name))
            .toList();

    @TempDir
    Path classes;

    @Test
    @Timeout(value = DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
    void programsLeaveWhatTheyLeftWithTheRelease() throws IOException {
        var corrections = Corrections.parse(Files.readString(MODULE.resolve("corrections.txt")));
        runPrograms();
        Map<String, String> before = readResults("before");
        Map<String, String> after = readResults("after");
        assertThat(List.copyOf(after.keySet())).isNotEmpty().isEqualTo(List.copyOf(before.keySet()));
        List<Difference> differences = new ArrayList<>();
        List<Difference> unlisted = new ArrayList<>();
        before.forEach((program, result) -> {
            // two equal exceptions would prove nothing
            assertThat(result).as("'%s' on %s", program, release).doesNotStartWith('"' + GeneratedMain.THREW);
            List<Difference> found = Difference.find(
                    program, JsonParser.parseString(result), JsonParser.parseString(after.get(program)));
            differences.addAll(found);
            unlisted.addAll(corrections.findUnlisted(found));
        });
        Files.write(
                REPORTS.resolve("differences.txt"),
                unlisted.stream()
                        .map(each -> each.program() + "\t" + each.text())
                        .toList());
        System.out.printf(
                "%d programs compared with %s: %d differ, %d without a listed correction%n",
                before.size(), release, countPrograms(differences), countPrograms(unlisted));

        assertThat(unlisted).withFailMessage(() -> explain(unlisted)).isEmpty();
        if (options.isEmpty()) {
            assertThat(corrections.findUnused(differences))
                    .as("entries of corrections.txt that match no difference: remove them")
                    .isEmpty();
        }
    }

    private void runPrograms() throws IOException {
        Files.createDirectories(REPORTS);
        Javac.compile(findSources(), findLibrary(release), classes);
        Files.writeString(classes.resolve("logback-test.xml"), "<configuration><root level=\"OFF\"/></configuration>");
        String to = System.getProperty(OPTIONS + "to");
        try (var before = start("before", release.checkout(), findLibrary(release));
                var after = to == null
                        ? start("after", Checkout.file("pom.xml").getParent(), Jars.today())
                        : start("after", Releases.named(to).checkout(), findLibrary(Releases.named(to)))) {
            before.awaitExit(Duration.ofMinutes(DEADLINE_MINUTES)).successful();
            after.awaitExit(Duration.ofMinutes(DEADLINE_MINUTES)).successful();
        }
    }

    private ChildProcess start(String side, Path checkout, List<Path> library) {
        List<Path> programs =
                List.of(classes, release.checkout().resolve("operator-lib/engine-tests/target/test-classes"));
        return Command.of(Command.JAVA, "-XX:+UseSerialGC", "-Xms512m", "-XX:ReservedCodeCacheSize=240m")
                .with((Object[]) System.getProperty("compatibility.jvm", "-XX:TieredStopAtLevel=1")
                        .split(" "))
                // on an overloaded machine, a simulated thread may wait long without being blocked
                .with("-Doperatorlib.sim.stuckSeconds=300")
                .with(options.toArray())
                .with(
                        "-cp",
                        Jars.join(Jars.concat(programs, library)),
                        GeneratedMain.class.getName(),
                        REPORTS.resolve(side + ".txt"))
                .with(findSources().stream()
                        .map(ReleasedBehaviourIT::className)
                        .filter(name -> name.startsWith(SINCE))
                        .toArray())
                .in(checkout)
                .removeEnv(Releases.COMPATIBILITY)
                .start();
    }

    /** The sources of the programs, without the calls that are newer than the release. */
    private List<Path> findSources() {
        // the releases that are named by their commits all have this version
        Version released = Version.parse(release.name().contains(".") ? release.name() : "0.1.0");
        return Jars.files(MODULE.resolve("src/test/java/compatibility/generated"), 1).stream()
                .filter(file -> !className(file).startsWith(SINCE)
                        || Version.parse(className(file)
                                                .substring(SINCE.length())
                                                .replace('_', '.'))
                                        .compareTo(released)
                                <= 0)
                .toList();
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    /** A release's library and test kit, with their dependencies. */
    private static List<Path> findLibrary(Release of) throws IOException {
        Path checkout = of.checkout();
        String classPath = Files.readString(checkout.resolve("tools/compatibility/target/test-class-path"));
        return Stream.of(classPath.split(File.pathSeparator))
                .map(checkout::resolve)
                .toList();
    }

    private static Map<String, String> readResults(String side) throws IOException {
        Map<String, String> results = new LinkedHashMap<>();
        for (String line : Files.readAllLines(REPORTS.resolve(side + ".txt"))) {
            String[] programAndResult = line.split("\t", 2);
            results.put(programAndResult[0], programAndResult[1]);
        }
        return results;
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
                Keep the former behaviour, and give the new one a new name or an option.
                Only if the former result was wrong, list the difference in tools/compatibility/corrections.txt.
                all differences: %s
                replay: tools/test ReleasedBehaviourIT '-D%sreplay=%s'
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
