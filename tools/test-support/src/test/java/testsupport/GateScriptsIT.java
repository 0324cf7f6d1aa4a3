package testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code tools/test}, {@code .ci/run} and {@code tools/nightly} select, and that no failure ends as a success. */
class GateScriptsIT {
    private final ScriptedCheckout checkout;

    GateScriptsIT(@TempDir Path folder) throws IOException {
        checkout = new ScriptedCheckout(folder);
    }

    private String run(int exitCode, String line) {
        return checkout.command((Object[]) line.split(" ")).run().expect(exitCode);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tools/test",
                "tools/test QueueTest QeueTest",
                "tools/test QueueTest#wroks",
                ".ci/run ectd",
                ".ci/run quick etcd",
                ".ci/run quick all",
                ".ci/run all slow",
                ".ci/run slow verify",
                ".ci/run slwo",
                "SINCE=typo .ci/run quick",
                "tools/nightly --minutes 0",
                "tools/nightly --minutes 1 typo"
            })
    void aWrongArgumentIsRefusedBeforeAnyBuild(String line) throws IOException {
        assertThat(run(2, line)).isNotBlank();
        assertThat(checkout.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MemberE2E, e2e, integration", "CacheIT, integration, e2e"})
    void aRunDeletesOnlyItsOwnEarlierSummary(String arguments, String own, String other) throws IOException {
        String prefix = "operator-lib/target/failsafe-reports/failsafe-summary-";
        checkout.write(prefix + own + ".xml", "failed");
        checkout.write(prefix + other + ".xml", "failed");

        run(0, "tools/test " + arguments);

        run(1, "test -e " + prefix + own + ".xml");
        run(0, "test -e " + prefix + other + ".xml");
    }

    @Test
    void namedClassesRunInTheirModulesAndTiers() throws IOException {
        assertThat(run(0, "tools/test Que*#works p.MemberE2E")).contains("QueueTest#works: 1 passed");
        assertThat(checkout.calls())
                .contains(
                        "-pl operator-lib,etcd-operator -am -Dtest=p/QueueTest#works -Pe2e -Dit.test=p/MemberE2E verify");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tools/test QueueTest LayersTest",
                "tools/test QueueTest#helps",
                "OUTCOME=<skipped/> tools/test QueueTest"
            })
    void aNameForWhichNoTestHasRunIsAFailure(String line) {
        assertThat(run(1, line)).contains("no test of p.");
    }

    @Test
    void quickRunsTheRulesAndTheChangedUnitTestsAndNamesTheSlowOnes() throws IOException {
        checkout.write("etcd-operator/src/test/java/p/NewTest.java", "");
        checkout.write("etcd-operator/src/test/java/p/MemberE2E.java", "changed");

        assertThat(run(0, ".ci/run quick")).contains("tools/test MemberE2E");
        assertThat(checkout.read("target/ci/surefire-includes.txt").lines())
                .containsExactlyInAnyOrder("p/LayersTest.java", "p/NewTest.java");
    }

    @Test
    void quickCountsAClassAsChangedIfItInheritsChangedTests() throws IOException {
        String folder = "etcd-operator/src/test/java/p/";
        checkout.write(folder + "AllCases.java", "interface AllCases extends JoinCases {}\n");
        checkout.write(folder + "MemberTest.java", "final class MemberTest\n    implements Other,\n    AllCases {}\n");
        checkout.write(folder + "MemberE2E.java", "class MemberE2E extends MemberTest {}\n");
        checkout.write(folder + "OtherTest.java", "class OtherTest implements MoreJoinCases {\n    JoinCases a;\n}\n");
        checkout.commit();
        checkout.write(folder + "JoinCases.java", "interface JoinCases {}\n");

        assertThat(run(0, ".ci/run quick")).contains("tools/test MemberE2E");
        assertThat(checkout.read("target/ci/surefire-includes.txt").lines())
                .containsExactlyInAnyOrder("p/LayersTest.java", "p/MemberTest.java");
    }

    @Test
    void anAreaLeavesOutTheTestsOfOtherModules() throws IOException {
        run(0, ".ci/run etcd simulations");

        assertThat(checkout.calls()).contains("-pl etcd-operator -am");
        assertThat(checkout.read("target/ci/slow/left-out.txt"))
                .contains("QueueTest", "LayersTest")
                .doesNotContain("Member");
    }

    @Test
    void anEarlyFailureStopsTheGateUnlessItIsToKeepGoing() {
        String gate = "FAILING=check-scripts .ci/run scripts verify simulations";

        assertThat(run(1, gate)).contains("scripts FAILED", "simulations has not run");
        assertThat(run(1, gate + " --keep-going")).containsPattern("simulations passed after .*, CPU \\d+ min");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Psimulations", "package", "TestReports"})
    void aFailedPartBuildOrReportFailsTheGate(String call) {
        assertThat(run(1, "FAILING=" + call + " .ci/run simulations site")).contains("== FAILED");
    }

    @Test
    void ctrlCEndsTheGeneratorsAndReportsTheEarlierFailures() throws IOException {
        checkout.write("tools/generators.txt", "first fails\nsecond waits\nthird follows\n");
        checkout.write("tools/test", """
                #!/usr/bin/env bash
                case $1 in
                  fails) exit 1 ;;
                  waits) kill -INT $PPID; exit 130 ;; # as Java ends after Ctrl-C
                  follows) kill $PPID ;;
                esac
                """);

        // a build in the background passes on that it ignores the signal, and Bash cannot undo that
        String output = run(130, "perl -e $SIG{INT}='DEFAULT';exec@ARGV tools/nightly --minutes 20");

        assertThat(output).contains("first FAILED", "0 of 1 runs passed").doesNotContain("second FAILED", "== third");
    }

    /** Bash takes the start of its clock from SECONDS, so the minute is over after the first generator. */
    @Test
    void aFailedGeneratorPrintsTheCommandThatReplaysItsSeed() throws IOException {
        checkout.write("tools/generators.txt", "queue QueueTest\nqueue -Dseed=SEED\nmembers MemberE2E -Dseed=SEED\n");

        String output = run(1, "SECONDS=60 FAILING=-Dseed tools/nightly --minutes 1");

        String seed = checkout.calls().replaceFirst("(?s).*(-Dseed=\\d+).*", "$1");
        assertThat(output).contains("replay it with: tools/test QueueTest " + seed, "no time was left for: members");
        assertThat(run(0, "SECONDS=60 tools/nightly --minutes 1"))
                .contains("1 of 1 runs passed")
                .doesNotContain(seed);
    }

    @Test
    void theNextCallBeginsWithTheGeneratorsThatGotNoTime() throws IOException {
        checkout.write("tools/generators.txt", "queue QueueTest\nmembers MemberE2E\n");
        String oneRun = "SECONDS=60 tools/nightly --minutes 1";

        assertThat(run(0, oneRun)).contains("== queue, seed");
        assertThat(run(0, oneRun)).contains("== members, seed");
        assertThat(run(0, oneRun)).contains("== queue, seed");
    }

    @Test
    void theGateLeavesOutTheSlowTestsAndTheirPrograms() throws IOException {
        pretendRootOnLinux();

        run(0, ".ci/run");

        assertThat(checkout.calls())
                .contains(
                        "test-programs --gate",
                        "-Psimulations",
                        "-Pintegration -DexcludedGroups=slow",
                        "-Pe2e -DexcludedGroups=slow")
                .doesNotContain("-Plarge");
        assertThat(checkout.calls().lines())
                .filteredOn(call -> call.startsWith("mvn -B -ntp verify"))
                .singleElement()
                .asString()
                .doesNotContain("excludesFile", "includesFile");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow", "etcd"})
    void theSlowTestsRunWithoutTheGate(String argument) throws IOException {
        pretendRootOnLinux();

        assertThat(run(0, ".ci/run " + argument)).doesNotContain("verify", "image");

        assertThat(checkout.calls())
                .contains("test-programs --all", "-Plarge", "-Pintegration -Dgroups=slow", "-Pe2e -Dgroups=slow");
        assertThat(checkout.read("target/ci/slow/excludes.txt")).doesNotContain("Member");
    }

    @Test
    void allRunsBothLevelsAndFailsWithEither() throws IOException {
        pretendRootOnLinux();

        run(0, ".ci/run all --keep-going");
        assertThat(run(1, "FAILING=-Psimulations .ci/run all")).contains("the slow tests have not run");
        run(1, "FAILING=-Plarge .ci/run all");
    }

    private void pretendRootOnLinux() throws IOException {
        checkout.write("tools/try-image", "#!/bin/sh\n");
        checkout.write("bin/id", "#!/bin/sh\necho 0\n");
        checkout.write("bin/uname", "#!/bin/sh\necho Linux\n");
    }

    @Test
    void aBadlyFormattedSourceFailsTheGate() throws IOException {
        pretendRootOnLinux();

        assertThat(run(1, "FAILING=spotless:check .ci/run")).contains("format FAILED", "e2e has not run");
    }
}
