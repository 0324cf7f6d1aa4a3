package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.TestReports.Level;
import testsupport.TestReports.Part;

class TestReportsTest {
    private static final String PASSED = "<testcase name='works'/>";

    private final Path root;

    TestReportsTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("pom.xml", "<module>a/b</module>");
        write("a/b/pom.xml", "<include>**/FrozenTest.java</include>");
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
        assertThat(problems(Level.SLOW)).containsExactly("p.OneTest with -Plarge has not run");

        report("surefire", "OneTest-large", PASSED);
        assertThat(problems(Level.SLOW)).isEmpty();
    }

    @Test
    void aNightlyClassNeedsAScriptThatRunsIt() throws IOException {
        source("NodesNightly", "    @Test\n");
        assertThat(problems()).containsExactly("p.NodesNightly is run by no script in tools");

        assertThat(write("tools/nodes", "mvn -Dit.test=NodesNightly").toFile().setExecutable(true))
                .isTrue();
        assertThat(problems()).isEmpty();
    }

    @Test
    void onlyThePartsThatHaveRunNeedReports() throws IOException {
        for (String name : List.of("OneTest", "FrozenTest", "TwoIT", "ThreeE2E")) {
            source(name, "");
        }

        assertThat(new TestReports(root, Level.GATE, List.of(Part.VERIFY), List.of()).check())
                .containsExactly("p.OneTest has not run");
        assertThat(new TestReports(root, Level.GATE, List.of(Part.INTEGRATION), List.of()).check())
                .containsExactly("p.FrozenTest has not run", "p.TwoIT has not run");
    }

    @Test
    void aClassThatWasLeftOutNeedsNoReport() throws IOException {
        source("OneTest", "");
        source("TwoTest", "");

        var reports =
                new TestReports(root, Level.GATE, List.of(Part.VERIFY), List.of("a/b/src/test/java/p/OneTest.java"));

        assertThat(reports.check()).containsExactly("p.TwoTest has not run");
    }

    @Test
    void aLargeOnlyClassMustRunInTheSimulationsOfTheGateOnly() throws IOException {
        source("OneTest", "@LargeOnly\nclass OneTest {}");

        assertThat(problems()).containsExactly("p.OneTest with -Psimulations has not run");
        assertThat(problems(Level.SLOW)).isEmpty();
    }

    @Test
    void aSlowClassMustRunWithTheSlowTestsAndOneWithASlowMethodOnBothLevels() throws IOException {
        source("OneIT", "@Slow\nclass OneIT {}");
        source("ThreeIT", "");
        source("TwoE2E", "class TwoE2E {\n    @Slow\n");

        assertThat(problems(Level.GATE)).containsExactly("p.ThreeIT has not run", "p.TwoE2E has not run");
        assertThat(problems(Level.SLOW)).containsExactly("p.OneIT has not run", "p.TwoE2E has not run");
    }

    @Test
    void aClassThatItsPomExcludesNeedNotRunInTheGate() throws IOException {
        write("a/b/pom.xml", "<exclude>**/OneTest.java</exclude>");
        source("OneTest", "");
        source("TwoTest", "");

        assertThat(problems()).containsExactly("p.TwoTest has not run");
    }

    @Test
    void anInheritedSlowMethodMustRunToo() throws IOException {
        source("Cases", "abstract class Cases {\n    @Slow\n");
        source("OneIT", "class OneIT extends Cases {}");

        assertThat(problems(Level.SLOW)).containsExactly("p.OneIT has not run");
    }

    @Test
    void aLargeOnlyClassWithAShortCaseMustRunInVerifyToo() throws IOException {
        source("OneTest", "@LargeOnly\nclass OneTest {\n    @ShortCase\n");
        report("surefire", "OneTest-simulations", PASSED);

        assertThat(problems()).containsExactly("p.OneTest has not run");
    }

    @Test
    void anIntegrationTestMayNotTakeSamples() throws IOException {
        source("OneIT", "int seeds = Samples" + ".size(1, 10);");
        report("failsafe", "OneIT", PASSED);

        assertThat(problems()).singleElement().asString().contains("p.OneIT never gets its large samples");
    }

    @Test
    void aClassWhoseLargeSamplesAreLeftOutMustStillRunWithTheSmallOnes() throws IOException {
        source("OneTest", "int seeds = Samples" + ".size(1, 10);");

        assertThat(problems(Level.GATE)).containsExactly("p.OneTest has not run");
    }

    @Test
    void anExceededDeadlineIsAProblemAlsoIfTheTestHasPassed() throws IOException {
        source("OneIT", "");
        report("failsafe", "OneIT", PASSED);
        write("a/b/" + Deadlines.REPORTS + "/stacks-1.txt", "OneIT is late\nmain");

        assertThat(problems()).singleElement().asString().startsWith("OneIT is late; see a");
    }

    @Test
    void theTwentySlowestClassesAreListedWithTheSlowestFirst() throws IOException {
        for (int seconds = 1; seconds <= 21; seconds++) {
            source("N" + seconds + "IT", "");
            write(
                    "a/b/target/failsafe-reports/TEST-p.N" + seconds + "IT.xml",
                    "<testsuite time='" + seconds + ".2'>" + PASSED + "</testsuite>");
        }
        var reports = new TestReports(root, Level.GATE, List.of(Part.INTEGRATION), List.of());

        assertThat(reports.check()).isEmpty();
        assertThat(reports.listSlowest())
                .hasSize(20)
                .startsWith("   21 s  integration  p.N21IT")
                .endsWith("    2 s  integration  p.N2IT");
    }

    private List<String> problems() {
        return problems(Level.GATE);
    }

    private List<String> problems(Level level) {
        return new TestReports(root, level, List.of(Part.values()), List.of()).check();
    }

    private void source(String name, String text) throws IOException {
        write("a/b/src/test/java/p/" + name + ".java", text);
    }

    private void report(String plugin, String name, String tests) throws IOException {
        write(
                "a/b/target/" + plugin + "-reports/TEST-p." + name + ".xml",
                "<testsuite time='1.5'>" + tests + "</testsuite>");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }
}
