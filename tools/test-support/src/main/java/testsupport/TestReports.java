package testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The last step of {@code .ci/run}: compares the test classes of all modules with the reports of Surefire and Failsafe. It
 * fails if a class has not run, or if a test has failed, was skipped or has exceeded its deadline.
 */
public final class TestReports {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern TIER = Pattern.compile(".*(Test|IT|E2E)");

    /** Tests of its own, or inherited ones. */
    private static final Pattern HAS_TESTS = Pattern.compile(
            "(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ChaosTest|ArchTest)\\b"
                    + "|^[a-z ]*class \\w+ extends \\w+Contract\\b");

    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^(?:\\w+ )*class \\w+ extends (\\w+)");
    private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?(abstract class|interface) ");
    private static final Pattern USES_SAMPLES =
            Pattern.compile("\\bSamples\\.(size|everyNth|LARGE)|\\bnew CrashSample\\(|(?m)^ *@Sampled$");
    private static final Pattern MARKED_CLASS = Pattern.compile("(?m)^@(LargeOnly|Slow)$");
    private static final Pattern LARGE_ONLY = Pattern.compile("(?m)^ *@LargeOnly$");
    private static final Pattern SLOW = Pattern.compile("(?m)^ *@Slow$");

    private static final int SLOWEST = 20;

    /** A message can contain a whole page, which would bury the other failures. The log has all of it. */
    private static final int LONGEST_REASON = 2_000;

    /** The parts of {@code .ci/run} that run tests. */
    enum Part {
        VERIFY,
        SIMULATIONS,
        INTEGRATION,
        E2E;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The two levels of {@code .ci/run}. */
    enum Level {
        GATE,
        SLOW
    }

    private record Timing(double seconds, Part part, String name) {}

    private final Path root;
    private final Level level;
    private final List<Part> parts;
    private final List<Path> leftOut;
    private final List<String> problems = new ArrayList<>();
    private final List<Timing> timings = new ArrayList<>();
    private int passed;

    /** @param leftOut the source files of the classes that were not meant to run, from the root */
    TestReports(Path root, Level level, List<Part> parts, List<String> leftOut) {
        this.level = level;
        this.leftOut = leftOut.stream().map(root::resolve).toList();
        this.root = root;
        this.parts = parts;
    }

    /**
     * Prints the slowest classes, the problems and the number of tests, and exits with 1 if there is a problem.
     *
     * @param arguments a file that lists the sources of the classes that were left out, the level, and then the parts that have run
     */
    public static void main(String[] arguments) {
        var parts = Stream.of(arguments).skip(2).map(name -> Part.valueOf(name.toUpperCase(Locale.ROOT)));
        var reports = new TestReports(
                Checkout.ROOT,
                Level.valueOf(arguments[1].toUpperCase(Locale.ROOT)),
                parts.toList(),
                read(Path.of(arguments[0])).lines().toList());
        List<String> problems = reports.check();
        System.out.println("== the slowest classes; their times overlap");
        reports.listSlowest().forEach(System.out::println);
        System.out.println("== tests");
        problems.forEach(System.out::println);
        System.out.println(reports.passed + " passed, " + problems.size() + " failed");
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    List<String> listSlowest() {
        return timings.stream()
                .sorted(Comparator.comparingDouble(Timing::seconds).reversed())
                .limit(SLOWEST)
                .map(slow -> String.format(
                        Locale.ROOT,
                        "%5.0f s  %-11s  %s",
                        slow.seconds(),
                        slow.part().label(),
                        slow.name()))
                .toList();
    }

    List<String> check() {
        MODULE.matcher(read(root.resolve("pom.xml"))).results().forEach(found -> {
            Path module = root.resolve(found.group(1));
            files(module.resolve("src/test/java"))
                    .filter(source -> !leftOut.contains(source))
                    .forEach(source -> checkClass(module, source));
            files(module.resolve(Deadlines.REPORTS))
                    .forEach(stacks -> problems.add(
                            read(stacks).lines().findFirst().orElse("") + "; see " + root.relativize(stacks)));
        });
        return problems;
    }

    private void checkClass(Path module, Path source) {
        String name = module.resolve("src/test/java")
                .relativize(source)
                .toString()
                .replace(".java", "")
                .replace(File.separatorChar, '.');
        String text = read(source);
        boolean inTier = TIER.matcher(name).matches();
        if (ABSTRACT.matcher(text).find() || !(inTier || HAS_TESTS.matcher(text).find())) {
            return;
        }
        if (inTier) {
            checkReports(module, name, text);
        } else if (!name.endsWith("Nightly")) {
            problems.add(name + " belongs to no tier: end its name with Test, IT, E2E or Nightly");
        } else if (files(root.resolve("tools")).noneMatch(file -> runs(file, name))) {
            problems.add(name + " is run by no script in tools");
        }
    }

    /** The annotations in the source say in which parts of this level the class has tests. */
    private void checkReports(Path module, String name, String text) {
        Part part = findPart(module, name);
        boolean sampled = USES_SAMPLES.matcher(text).find();
        if (sampled && part != Part.VERIFY) {
            problems.add(name + " never gets its large samples: end its name with Test");
        } else if (level == Level.SLOW) {
            if (sampled || SLOW.matcher(text).find() || inheritsSlowTests(module, name, text)) {
                checkReport(module, name, part == Part.VERIFY ? Part.SIMULATIONS : part);
            }
        } else {
            boolean later = MARKED_CLASS.matcher(text).find() || isExcludedByPom(module, name);
            if (!later || text.contains("@ShortCase")) {
                checkReport(module, name, part);
            }
            if (LARGE_ONLY.matcher(text).find()) {
                checkReport(module, name, Part.SIMULATIONS);
            }
        }
    }

    /** A class that users copy can have none of our annotations, so its module's POM keeps it out of the gate. */
    private static boolean isExcludedByPom(Path module, String name) {
        return read(module.resolve("pom.xml"))
                .contains("<exclude>**/" + name.substring(name.lastIndexOf('.') + 1) + ".java</exclude>");
    }

    /** Looks at the superclass, if that is in the same package. */
    private static boolean inheritsSlowTests(Path module, String name, String text) {
        Path source = module.resolve("src/test/java/" + name.replace('.', '/'));
        return SUPERCLASS
                .matcher(text)
                .results()
                .map(found -> source.resolveSibling(found.group(1) + ".java"))
                .anyMatch(file -> Files.exists(file) && SLOW.matcher(read(file)).find());
    }

    private static boolean runs(Path file, String name) {
        return Files.isExecutable(file)
                && !file.getFileName().toString().contains(".") // on Windows every file is executable
                && !file.toString().replace(File.separatorChar, '/').contains("/target/")
                && (read(file).contains("-Dit.test=" + name.substring(name.lastIndexOf('.') + 1))
                        || (name.startsWith("io.operatorlib.etcd.e2e.")
                                && read(file).contains("-Dit.test=*Nightly")));
    }

    private static Part findPart(Path module, String name) {
        if (name.endsWith("E2E")) {
            return Part.E2E;
        }
        // a module's POM gives Failsafe the classes that cannot be renamed
        String include = "<include>**/" + name.substring(name.lastIndexOf('.') + 1) + ".java</include>";
        return name.endsWith("IT") || read(module.resolve("pom.xml")).contains(include)
                ? Part.INTEGRATION
                : Part.VERIFY;
    }

    private void checkReport(Path module, String className, Part part) {
        if (!parts.contains(part)) {
            return;
        }
        String profile = level == Level.GATE ? "simulations" : "large";
        String name = className + (part == Part.SIMULATIONS ? " with -P" + profile : "");
        Path report = module.resolve(
                switch (part) {
                    case VERIFY -> "target/surefire-reports/TEST-" + className + ".xml";
                    case SIMULATIONS -> "target/surefire-reports/TEST-" + className + "-" + profile + ".xml";
                    case INTEGRATION, E2E -> "target/failsafe-reports/TEST-" + className + ".xml";
                });
        Element suite = Files.exists(report) ? parse(report) : null;
        if (suite == null || suite.getElementsByTagName("testcase").getLength() == 0) {
            problems.add(name + " has not run");
            return;
        }
        timings.add(new Timing(Double.parseDouble(suite.getAttribute("time")), part, className));
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            var test = (Element) tests.item(i);
            Stream.of("skipped", "failure", "error")
                    .map(outcome -> (Element) test.getElementsByTagName(outcome).item(0))
                    .filter(outcome -> outcome != null)
                    .findFirst()
                    .ifPresentOrElse(
                            outcome -> problems.add("%s#%s: %s: %s"
                                    .formatted(name, test.getAttribute("name"), outcome.getTagName(), reason(outcome))),
                            () -> passed++);
        }
    }

    /** The beginning of the message. A skipped test has it only in the first line of a stack trace. */
    private static String reason(Element outcome) {
        String message = outcome.hasAttribute("message")
                ? outcome.getAttribute("message").strip().replaceAll("\\s+", " ")
                : outcome.getTextContent().lines().findFirst().orElse("");
        return message.substring(0, Math.min(message.length(), LONGEST_REASON));
    }

    private static Element parse(Path report) {
        try {
            return DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("cannot read " + report, e);
        }
    }

    private static Stream<Path> files(Path folder) {
        try (Stream<Path> all = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
