package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;

/**
 * An operator or an observation without {@code Defaults} runs the frozen rules of 0.2, so its test says little about a new operator.
 * Tests and benchmarks therefore select rules in the chain of calls that creates the object.
 */
class SelectedRulesTest {
    /** The programs in {@code tools/compatibility} were written for earlier releases. */
    private static final Pattern CHECKED =
            Pattern.compile("(?!tools/compatibility/).*/src/test/.*|tools/benchmarks/.*");

    /** All that starts with the rules of 0.2. */
    private static final Pattern UNSELECTED = Pattern.compile(String.join(
                    "|",
                    "\\bOperator#named\\b",
                    "\\bObserved#of\\b",
                    "\\bEtcdOperator#(create|ofClusters)\\b",
                    "\\bPostgresOperator#(create|installed)\\b",
                    "\\bRules#(UNSELECTED|ofProcess)\\b")
            .replace("#", "\\s*(\\.|::)(<[^(]*>)?"));

    /** Marks the line after it, in a test whose subject is the missing selection. */
    private static final String INTENDED = "// selects no Defaults";

    private static final Pattern NEXT_CALL = Pattern.compile("\\s*\\.(\\w+)");
    private static final Pattern TEXT_OR_COMMENT =
            Pattern.compile("(?s:\"\"\".*?\"\"\"|/\\*.*?\\*/)|//.*|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.'");

    @Test
    void everyTestAndBenchmarkSelectsItsRules() {
        List<Path> files = Sources.checkedInJavaFiles(Checkout.ROOT)
                .filter(file -> CHECKED.matcher(Sources.name(file)).matches())
                .toList();

        assertThat(files).isNotEmpty();
        assertThat(files.stream()
                        .flatMap(file ->
                                findUnselected(read(file)).stream().map(line -> Sources.name(file) + ":" + line)))
                .as(
                        "calls that run the rules of 0.2: add .defaults(...), or use LatestRules in the engine's tests."
                                + " If the missing selection is the subject, write '%s' above the call",
                        INTENDED)
                .isEmpty();
    }

    @Test
    void theFactoryOfTheEngineTestsSelectsTheLatestRules() {
        String defaults = blankTexts(read(Checkout.file("operator-lib/src/main/java/io/operatorlib/Defaults.java")));
        String latest = defaults.replaceFirst("(?s).*\\b(V\\d+_\\d+).*", "$1");

        assertThat(Checkout.file("operator-lib/engine-tests/src/test/java/io/operatorlib/enginetests/LatestRules.java"))
                .content()
                .contains("DEFAULTS = Defaults." + latest + ";");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Operator.named("a").crd(crd);                             | 1
            Operator.named("a").admission(hook.defaults(function));   | 1
            names.map(Operator::named).defaults(V0_4);                | 1
            Observed.<A, B>of(kind, resource).build();                | 1
            new EngineSettings(Rules.ofProcess());                    | 1
            Operator.named(":-)").crd(hub(kind)) .defaults(V0_2);     | 0
            /* Operator.named */ print("Observed.of()");              | 0
            """)
    void onlyASelectionInTheSameChainCounts(String source, int findings) {
        assertThat(findUnselected(source)).hasSize(findings);
        assertThat(findUnselected(INTENDED + "\n" + source)).isEmpty();
    }

    private static String read(Path file) {
        return String.join("\n", Sources.lines(file));
    }

    /** Returns line numbers. */
    private static List<Integer> findUnselected(String source) {
        String code = blankTexts(source);
        List<String> lines = source.lines().toList();
        return UNSELECTED
                .matcher(code)
                .results()
                .filter(call -> !selectsRules(code, call.end()))
                .map(call -> (int) source.substring(0, call.start() + 1).lines().count())
                .filter(line -> line == 1 || !lines.get(line - 2).contains(INTENDED))
                .toList();
    }

    /** Replaces literals and comments with as many spaces. */
    private static String blankTexts(String source) {
        return TEXT_OR_COMMENT.matcher(source).replaceAll(text -> " ".repeat(text.end() - text.start()));
    }

    /** Follows a chain of calls from the end of a method's name. */
    private static boolean selectsRules(String code, int start) {
        if (!code.startsWith("(", start)) {
            return false;
        }
        int end = start + 1;
        for (int depth = 1; depth > 0; end++) {
            if (code.charAt(end) == '(') {
                depth++;
            } else if (code.charAt(end) == ')') {
                depth--;
            }
        }
        Matcher next = NEXT_CALL.matcher(code).region(end, code.length());
        return next.lookingAt() && (next.group(1).equals("defaults") || selectsRules(code, next.end()));
    }
}
