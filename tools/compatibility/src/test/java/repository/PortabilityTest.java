package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** Keeps what only Unix has out of the code that runs on macOS and Windows, too. */
class PortabilityTest {
    private static final Pattern UNIX_ONLY =
            Pattern.compile("PosixFile|\"(posix|unix):|createSymbolicLink|(?<![\\w/])/(proc|bin/(ba)?sh|dev/null)\\b");

    /** The packages that start, isolate or measure processes. */
    private static final List<String> PROCESS_PACKAGES = List.of(
            "testing/cluster/process",
            "testing/cluster/internal/process",
            "testing/cluster/internal/images",
            "crashtest/internal/isolation",
            "crashtest/internal/process",
            "postgres/instance",
            "quickstart",
            "benchmarks");

    /** Other files, each with its reason. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "apiserver/internal/http/Kubeconfig.java", "asks whether the file system has permissions",
            "testsupport/MemoryTempDir.java", "asks first whether Linux's folder in memory exists",
            "testsupport/OrdinaryUser.java", "requires Linux first",
            "scenario/InstallationTest.java", "has the command of a container",
            "scenario/ScenarioTest.java", "replaces the shell in its scenario",
            "repository/PortabilityTest.java", "has the pattern");

    @Test
    void onlyThePackagesForProcessesUsePosixAttributesProcOrAShell() {
        List<String> found = Sources.checkedInJavaFiles(Checkout.ROOT)
                .map(Sources::name)
                .filter(name -> name.contains("/src/main/") || name.endsWith("Test.java"))
                .filter(name ->
                        PROCESS_PACKAGES.stream().noneMatch(each -> name.contains("/operatorlib/" + each + "/")))
                .filter(name -> Sources.lines(Checkout.file(name)).stream().anyMatch(UNIX_ONLY.asPredicate()))
                .map(name -> EXCEPTIONS.keySet().stream()
                        .filter(name::endsWith)
                        .findFirst()
                        .orElse(name))
                .toList();

        assertThat(found)
                .as("files that need Unix: make them portable, or add an exception with a reason")
                .containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
    }

    @Test
    void gitChecksOutLineFeedsOnEverySystem() {
        assertThat(Sources.lines(Checkout.file(".gitattributes"))).contains("* text=auto eol=lf");
    }
}
