package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static testsupport.Checkout.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import testsupport.StaticCheck;

/** Everything that a page names in back ticks, and every option and path of its commands, exists in this repository. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@StaticCheck
class NamesInPagesTest {
    private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern COMMANDS = Pattern.compile("(?ms)^```(?:sh|console)?\\b[^\\n]*\\n(.*?)^```$");

    /** {@code Type}, {@code @Type}, {@code Type.member}, {@code Type.member(…)}, {@code member(…)}. */
    private static final Pattern NAME =
            Pattern.compile("@?([A-Z]\\w*)((?:\\.\\w+)*)(?:\\(.*\\))?|(?:\\w+\\.)?([a-z]\\w*)\\(.*\\)");

    private static final Pattern METRIC = Pattern.compile("([a-z]+(?:_[a-z]+){2,})(?:\\{.*})?");
    private static final Pattern PROPERTY = Pattern.compile("(?:-D|`)(operatorlib\\.[\\w.]*\\w)");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--([a-z][a-z-]+)");
    private static final Pattern FILE = Pattern.compile("(?<![\\w/.:@-])((?:\\w[\\w.-]*/)+[\\w.-]+)");
    private static final Pattern TESTS = Pattern.compile("-D(?:it\\.)?test='?([\\w,*]+)");
    private static final Pattern MODULES = Pattern.compile("-pl ([\\w,:-]+)");

    /** Names of programs, standards and other projects. */
    private static final Set<String> ELSEWHERE = Set.of(
            "@QuarkusIntegrationTest",
            "@QuarkusTest",
            "@Value.Default",
            "ControllerManager",
            "HTTPS_PROXY",
            "Issuing",
            "NullPointerException",
            "ProcessItem",
            "SCAN");

    /** Options of other programs than ours: kubectl, docker, helm and their like. */
    private static final Set<String> OPTIONS_ELSEWHERE = Set.of(
            "env",
            "restart",
            "all-namespaces",
            "create-namespace",
            "reset-then-reuse-values",
            "etcd-cafile",
            "etcd-certfile",
            "etcd-compaction-interval",
            "etcd-keyfile",
            "field-selector",
            "force-conflicts",
            "from-file",
            "grace-period",
            "metrics-bind-address",
            "namespace",
            "network",
            "output-dir",
            "resolve",
            "package",
            "patch",
            "rm",
            "server-side",
            "set",
            "show-managed-fields",
            "sort-by",
            "subresource",
            "type",
            "version",
            "wait",
            "write-out",
            "no-password");

    private final Repository repository;
    private final Map<String, String> types;
    private final Set<String> words;
    private final String everything;

    NamesInPagesTest() throws IOException {
        repository = Repository.read();
        types = repository.types();
        words = repository.words();
        everything = String.join("\n", repository.java().values())
                + String.join("\n", repository.others().values());
    }

    @Test
    void classesMethodsAndReasonsExist() {
        assertNothing(
                "names that are not in the code",
                page -> code(page).stream()
                        .filter(name -> !ELSEWHERE.contains(name) && !exists(name))
                        .toList());
    }

    private boolean exists(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return true;
        }
        if (matcher.group(3) != null) {
            return everything.contains(matcher.group(3) + "(");
        }
        if (!words.contains(matcher.group(1))) {
            return false;
        }
        String type = types.getOrDefault(matcher.group(1), everything);
        return List.of(matcher.group(2).split("\\.", -1)).stream()
                .allMatch(member ->
                        Pattern.compile("\\b" + member + "\\b").matcher(type).find());
    }

    @Test
    void faultsHaveTheseNames() {
        String page = repository.pages().get(Path.of("docs/testing/faults.md"))
                + repository.pages().get(Path.of("docs/contributing/etcd-invariants.md"));
        assertThat(code(page))
                .filteredOn(name -> name.matches("[A-Za-z'-]+( [A-Za-z'-]+)+"))
                .hasSizeGreaterThan(30)
                .allSatisfy(name -> assertThat(everything).contains(name));
    }

    @Test
    void metricsAreExported() {
        // Micrometer's names have dots, and endings that its registry adds
        String exported = everything.replace('.', '_');
        assertNothing(
                "metrics that are not in the code",
                page -> code(page).stream()
                        .map(METRIC::matcher)
                        .filter(Matcher::matches)
                        .map(metric -> metric.group(1))
                        .filter(metric -> !exported.contains(metric.replaceAll("(_seconds|_bytes|_total|_max)+$", "")))
                        .toList());
    }

    @Test
    void systemPropertiesAreRead() {
        assertNothing(
                "system properties that nothing reads",
                page -> PROPERTY.matcher(page)
                        .results()
                        .map(property -> property.group(1))
                        .filter(property -> !everything.contains(property) && !everything.contains(named(property)))
                        .toList());
    }

    /** The last word of {@code operatorlib.chaos.seeds.greeting} is a name that a user chose. */
    private static String named(String property) {
        return property.substring(0, property.lastIndexOf('.')) + "\"";
    }

    @Test
    void optionsOfCommandsExist() {
        assertNothing(
                "options that no program here has",
                page -> commands(page).stream()
                        .flatMap(command -> OPTION.matcher(command).results())
                        .map(option -> option.group(1))
                        .filter(option -> !OPTIONS_ELSEWHERE.contains(option) && !everything.contains("--" + option))
                        .toList());
    }

    @Test
    void filesOfThisRepositoryExist() {
        assertNothing(
                "files that do not exist",
                page -> commands(page).stream()
                        .flatMap(command -> FILE.matcher(command).results())
                        .map(file -> file.group(1))
                        .filter(file -> Files.isDirectory(ROOT.resolve(file.substring(0, file.indexOf('/')))))
                        .filter(file -> !file.contains("target") && !Files.exists(ROOT.resolve(file)))
                        .toList());
    }

    @Test
    void testsAndModulesOfCommandsExist() {
        assertNothing(
                "tests or modules that do not exist",
                page -> commands(page).stream()
                        .flatMap(command -> {
                            var missing = new ArrayList<String>();
                            all(TESTS, command).stream()
                                    .filter(test -> !test.equals("None")
                                            && types.keySet().stream()
                                                    .noneMatch(type -> type.matches(test.replace("*", ".*"))))
                                    .forEach(missing::add);
                            all(MODULES, command).stream()
                                    .filter(module -> !module.startsWith(":")
                                            || !everything.contains("\n  <artifactId>" + module.substring(1) + "<"))
                                    .forEach(missing::add);
                            return missing.stream();
                        })
                        .toList());
    }

    private static List<String> all(Pattern pattern, String command) {
        return pattern.matcher(command)
                .results()
                .flatMap(match -> List.of(match.group(1).split(",", -1)).stream())
                .toList();
    }

    @Test
    void versionsAreThoseOfTheBuild() throws IOException {
        String pom =
                Files.readString(ROOT.resolve("operator-lib/bom/pom.xml")) + Files.readString(ROOT.resolve("pom.xml"));
        var project = Pattern.compile("<version>(.*?)</version>").matcher(pom);
        assertThat(project.find()).isTrue();
        var ours = Pattern.compile("io.operatorlib</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>(.*?)<"
                + "|-DarchetypeVersion=(\\S+)|etcd-operator:(\\d+\\.[\\w.-]*\\w)");
        assertNothing(
                "other versions than " + project.group(1),
                page -> ours.matcher(page)
                        .results()
                        .flatMap(match -> java.util.stream.Stream.of(match.group(1), match.group(2), match.group(3)))
                        .filter(version -> version != null && !version.equals(project.group(1)))
                        .toList());

        var compatibility = repository.pages().get(Path.of("docs/project/compatibility-and-versioning.md"));
        var library = Pattern.compile("(?m)^\\| `([\\w-]+)` \\| ([\\d.]+) \\|");
        assertThat(library.matcher(String.valueOf(compatibility)).results())
                .hasSizeGreaterThan(4)
                .allSatisfy(row -> assertThat(pom).contains("<" + row.group(1) + ".version>" + row.group(2) + "</"));
    }

    @Test
    void figuresOfTheReadmeStandAmongTheBenchmarks() {
        String readme = String.valueOf(repository.pages().get(Path.of("README.md")));
        String figures = readme.substring(readme.indexOf("## Headline figures"), readme.indexOf("## Documentation"));
        String benchmarks = String.valueOf(repository.pages().get(Path.of("docs/project/benchmarks.md")));
        assertThat(Pattern.compile("\\d[\\d.,]* (ms|s|MB|MiB)\\b")
                        .matcher(figures)
                        .results())
                .isNotEmpty()
                .allSatisfy(figure -> assertThat(benchmarks).contains(figure.group()));
    }

    private void assertNothing(String what, Function<String, List<String>> wrong) {
        var found = repository.pages().entrySet().stream()
                .flatMap(page -> wrong.apply(presentPart(page.getKey(), page.getValue())).stream()
                        .distinct()
                        .map(name -> page.getKey() + ": " + name))
                .collect(Collectors.toCollection(ArrayList::new));
        assertThat(found).as(what.toLowerCase(Locale.ROOT)).isEmpty();
    }

    /** The changelog has to name what is gone: in the steps of an upgrade, in the list of removals, and in earlier releases. */
    private static String presentPart(Path page, String text) {
        if (!page.equals(Path.of("CHANGELOG.md"))) {
            return text;
        }
        String newest = text.split("(?m)^## ", -1)[1];
        return newest.replaceAll("(?ms)^### (Action required|Removed)$.*?(?=^### |\\z)", "");
    }

    private static List<String> code(String page) {
        return all(CODE, Repository.prose(page), 1);
    }

    /** What is in back ticks, and the commands of blocks. */
    private static List<String> commands(String page) {
        var commands = new ArrayList<>(code(page));
        commands.addAll(all(COMMANDS, page, 1));
        return commands;
    }

    private static List<String> all(Pattern pattern, String text, int group) {
        return pattern.matcher(text).results().map(match -> match.group(group)).toList();
    }
}
