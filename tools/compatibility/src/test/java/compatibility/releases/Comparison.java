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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Releases;
import testsupport.Releases.Release;

/**
 * Runs the generated programs on a release's jars and on today's, in two JVMs side by side.
 *
 * @param options the system properties that select the programs
 * @param compatibility the value of {@code OPERATOR_LIB_COMPATIBILITY} for today's jars
 * @param classes an empty folder for the compiled programs
 * @param reports the folder for both results
 */
record Comparison(Release release, Map<String, String> options, String compatibility, Path classes, Path reports) {
    static final String OPTIONS = "compatibility.programs.";

    /** More than twice the CPU time that all programs take on one side. */
    static final int DEADLINE_MINUTES = 40;

    private static final String SINCE = "Since_";

    /** Returns the differences of each program; most have none. */
    List<List<Difference>> findDifferences() throws IOException {
        Path ofRelease = Files.createDirectories(reports).resolve("before.txt");
        var cache = CachedResults.of(release.checkout(), findSources(), options);
        boolean recurs =
                Set.of(OPTIONS + "every").containsAll(options.keySet()); // other selections are short, or run only once
        runPrograms(recurs && cache.restore(ofRelease));
        Map<String, String> before = readResults("before");
        Map<String, String> after = readResults("after");
        assertThat(List.copyOf(after.keySet())).isNotEmpty().isEqualTo(List.copyOf(before.keySet()));
        List<List<Difference>> differences = new ArrayList<>();
        before.forEach((program, result) -> {
            // two equal exceptions would prove nothing
            assertThat(result).as("'%s' on %s", program, release).doesNotStartWith('"' + GeneratedMain.THREW);
            differences.add(Difference.find(
                    program, JsonParser.parseString(result), JsonParser.parseString(after.get(program))));
        });
        if (recurs) {
            cache.store(ofRelease);
        }
        return differences;
    }

    private void runPrograms(boolean releaseIsCached) throws IOException {
        Javac.compile(findSources(), findLibrary(release), classes);
        Files.writeString(classes.resolve("logback-test.xml"), "<configuration><root level=\"OFF\"/></configuration>");
        String to = options.get(OPTIONS + "to");
        try (var before = releaseIsCached ? null : start("before", release.checkout(), findLibrary(release));
                var after = to == null
                        ? start("after", Checkout.file("pom.xml").getParent(), Jars.today())
                        : start("after", Releases.named(to).checkout(), findLibrary(Releases.named(to)))) {
            if (before != null) {
                before.awaitExit(Duration.ofMinutes(DEADLINE_MINUTES)).successful();
            }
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
                .with(options.entrySet().stream()
                        .map(option -> "-D" + option.getKey() + "=" + option.getValue())
                        .toArray())
                .with(
                        "-cp",
                        Jars.join(Jars.concat(programs, library)),
                        GeneratedMain.class.getName(),
                        reports.resolve(side + ".txt"))
                .with(findSources().stream()
                        .map(Comparison::className)
                        .filter(name -> name.startsWith(SINCE))
                        .toArray())
                .in(checkout)
                .env(Releases.COMPATIBILITY, side.equals("after") ? compatibility : "")
                .start();
    }

    /** The sources of the programs, without the calls that are newer than the release. */
    private List<Path> findSources() {
        // the releases that are named by their commits all have this version
        Version released = Version.parse(release.name().contains(".") ? release.name() : "0.1.0");
        return Jars.files(Checkout.file("tools/compatibility/src/test/java/compatibility/generated"), 1).stream()
                .filter(file -> !className(file).startsWith(SINCE)
                        || Version.parse(className(file)
                                                .substring(SINCE.length())
                                                .replaceFirst("_\\p{Alpha}+$", "")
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

    private Map<String, String> readResults(String side) throws IOException {
        Map<String, String> results = new LinkedHashMap<>();
        for (String line : Files.readAllLines(reports.resolve(side + ".txt"))) {
            String[] programAndResult = line.split("\t", 2);
            results.put(programAndResult[0], programAndResult[1]);
        }
        return results;
    }
}
