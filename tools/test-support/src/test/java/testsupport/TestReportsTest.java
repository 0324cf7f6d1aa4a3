package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestReportsTest {
    private static final String PASSED = "<testcase name='works'/>";

    private final Path root;

    TestReportsTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("pom.xml", "<module>a/b</module>");
    }

    @Test
    void classesThatPassedInTheirTierAreNoProblem() throws IOException {
        source("OneTest", "");
        report("surefire", "OneTest", PASSED);
        source("TwoIT", "");
        report("failsafe", "TwoIT", PASSED);
        source("ThreeE2E", "");
        report("failsafe", "ThreeE2E", PASSED);
        source("Fixture", "class Fixture {}");
        source("SomeContract", "abstract class SomeContract {\n    @Test\n");

        assertThat(problems()).isEmpty();
    }

    @Test
    void aClassWithoutAReportOrWithAnEmptyOneHasNotRun() throws IOException {
        source("OneIT", "");
        source("TwoTest", "");
        report("surefire", "TwoTest", "");

        assertThat(problems()).containsExactly("p.OneIT has not run", "p.TwoTest has not run");
    }

    @Test
    void aSkippedTestIsNamedWithItsReason() throws IOException {
        source("OneIT", "");
        report(
                "failsafe",
                "OneIT",
                PASSED + "<testcase name='restores'><skipped>needs etcd\n at p</skipped></testcase>");

        assertThat(problems()).containsExactly("p.OneIT#restores: skipped: needs etcd");
    }

    @Test
    void aClassWithTestsMustBeNamedForATier() throws IOException {
        source("Checks", "class Checks {\n    @ParameterizedTest\n");
        source("OnModel", "final class OnModel extends EtcdContract {}");

        assertThat(problems()).hasSize(2).allMatch(problem -> problem.contains("belongs to no tier"));
    }

    @Test
    void aClassWithTwoSampleSizesMustRunWithBoth() throws IOException {
        source("OneTest", "int seeds = Samples" + ".size(1, 10);");
        report("surefire", "OneTest", PASSED);
        assertThat(problems()).containsExactly("p.OneTest with large samples (@Sampled) has not run");

        report("surefire", "OneTest-large", PASSED);
        assertThat(problems()).isEmpty();
    }

    @Test
    void aNightlyClassNeedsAScriptThatRunsIt() throws IOException {
        source("NodesNightly", "    @Test\n");
        assertThat(problems()).containsExactly("p.NodesNightly is run by no script in tools");

        assertThat(write("tools/nodes", "mvn -Dit.test=NodesNightly").toFile().setExecutable(true))
                .isTrue();
        assertThat(problems()).isEmpty();
    }

    private List<String> problems() {
        return new TestReports(root).check();
    }

    private void source(String name, String text) throws IOException {
        write("a/b/src/test/java/p/" + name + ".java", text);
    }

    private void report(String plugin, String name, String tests) throws IOException {
        write("a/b/target/" + plugin + "-reports/TEST-p." + name + ".xml", "<testsuite>" + tests + "</testsuite>");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }
}
