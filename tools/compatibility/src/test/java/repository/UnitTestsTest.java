package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;
import testsupport.StaticCheck;

/**
 * A class named {@code *Test} starts no process, neither itself nor through other test code, because {@code mvn verify} needs
 * nothing but a JDK.
 */
@StaticCheck
class UnitTestsTest {
    private static final Pattern STARTS_PROCESS =
            Pattern.compile("\\b(ProcessBuilder|Subprocess)\\b|getRuntime\\(\\)\\.exec");
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(?s)\"(?:\\\\.|[^\"\\\\\\n])*+\"|/[*].*?[*]/|//[^\\n]*");

    /** The name of a class, with its package if the source gives one. */
    private static final Pattern CLASS_NAME = Pattern.compile("\\b(?:[a-z]\\w*+\\.)*+[A-Z]\\w*+");

    /** Classes that use one that can start a process, each with the reason why no unit test starts one through them. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "Run", "only integration tests run the program in a JVM of its own",
            "Manifests", "unit tests only read the files, and render no chart",
            "BuildOutput", "unit tests only ask for the paths",
            "Writer", "a unit test only uses its record of a write",
            "Episodes", "a unit test only asks for the order of its faults");

    @Test
    void noUnitTestStartsAProcess() {
        Map<String, String> sources = Sources.checkedInJavaFiles(Checkout.ROOT)
                .filter(file -> Sources.name(file).matches(".*/src/test/java/.*|tools/test-support/.*"))
                .collect(Collectors.toMap(UnitTestsTest::toClassName, UnitTestsTest::readCode, String::concat));

        assertThat(findChains(sources))
                .as("unit tests that can start a process: end their names with IT or E2E")
                .isEmpty();
    }

    @Test
    void aProcessIsFoundBehindHelpersOfThePackageAndBehindImports() {
        var sources = Map.of(
                "a.ShopTest", "new Helper()",
                "a.ShopIT", "new Helper()",
                "a.Helper", "import b.Shell;",
                "b.Shell", "new ProcessBuilder()",
                "b.CartTest", "new Helper()");

        assertThat(findChains(sources)).containsExactly("a.ShopTest > a.Helper > b.Shell");
    }

    /** For each unit test that can start a process, the classes through which it can. */
    private static Set<String> findChains(Map<String, String> sources) {
        var users = new HashMap<String, ArrayDeque<String>>();
        var chains = new HashMap<String, String>();
        sources.forEach((name, code) -> {
            String prefix = name.substring(0, name.lastIndexOf('.') + 1);
            if (!EXCEPTIONS.containsKey(name.substring(prefix.length()))) {
                CLASS_NAME
                        .matcher(code)
                        .results()
                        .map(MatchResult::group)
                        .map(used -> used.contains(".") ? used : prefix + used)
                        .distinct()
                        .forEach(used -> users.computeIfAbsent(used, _ -> new ArrayDeque<>())
                                .add(name));
            }
            if (STARTS_PROCESS.matcher(code).find()) {
                chains.put(name, name);
            }
        });
        var open = new ArrayDeque<>(chains.keySet());
        while (!open.isEmpty()) {
            String used = open.remove();
            for (String user : users.getOrDefault(used, new ArrayDeque<>())) {
                if (chains.putIfAbsent(user, user + " > " + chains.get(used)) == null) {
                    open.add(user);
                }
            }
        }
        chains.keySet().removeIf(name -> !name.endsWith("Test"));
        return Set.copyOf(chains.values());
    }

    private static String toClassName(Path file) {
        return Sources.name(file).replaceAll(".*/src/\\w+/java/|\\.java$", "").replace('/', '.');
    }

    private static String readCode(Path file) {
        return STRING_OR_COMMENT.matcher(String.join("\n", Sources.lines(file))).replaceAll(" ");
    }
}
