package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/** The command as a user runs it, on {@link TinyOperator}. */
class CrashTestIT {
    private static final String COPIED = "ConfigMap/copy exists";

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String source = "";

    @BeforeEach
    void writeManifest() throws IOException {
        source = Files.writeString(
                        folder.resolve("source.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: source}}")
                .toString();
    }

    @AfterEach
    void noProcessIsLeft() {
        assertThat(ProcessHandle.current().descendants().map(ProcessHandle::info))
                .isEmpty();
    }

    private List<String> java(Class<?> main, String... arguments) {
        return Command.java(main, "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Djava.io.tmpdir=" + folder)
                .with(List.of(arguments))
                .words();
    }

    private int run(List<String> arguments) {
        return new CrashTest(new PrintWriter(out), new PrintWriter(err))
                .run(Stream.concat(Stream.of("--report", folder.toString()), arguments.stream())
                        .toList());
    }

    private int test(List<String> operator, String... options) {
        return run(Stream.of(
                        List.of(
                                "--apply",
                                source,
                                "--wait",
                                COPIED,
                                "--delete",
                                source,
                                "--quiet=400ms",
                                "--patience=500ms"),
                        List.of(options),
                        List.of("--"),
                        operator)
                .flatMap(List::stream)
                .toList());
    }

    @Test
    void bothMistakesOfTheBuggyOperatorAreFound() {
        int code = test(
                java(TinyOperator.class, "buggy"),
                "--only",
                "killed-after update configmaps source in step 1",
                "--only=killed-then-deleted create configmaps copy in step 1");

        assertThat(code).as("%s%s", err, out).isEqualTo(1);
        assertThat(out.toString())
                .startsWith("1. ConfigMap default/copy is missing\n")
                .contains(
                        "2. ConfigMap default/copy exists, but should not\n",
                        "your command with --only 'killed-after update configmaps source in step 1'\n")
                .doesNotContain("--only=");
        assertThat(folder.resolve("report.html")).content().contains("update configmaps source -&gt; 200");
        assertThat(folder.resolve("junit.xml")).content().contains("failures=\"2\"");
    }

    @Test
    void wrongInputLeavesNoEarlierVerdictForCiButKeepsTheFindings() throws IOException {
        for (String name : List.of("junit.xml", "report.html", "findings.yaml")) {
            Files.writeString(folder.resolve(name), "earlier");
        }

        assertThat(test(
                        List.of("env"),
                        "--known",
                        folder.resolve("findings.yaml").toString()))
                .isEqualTo(2);

        assertThat(err.toString()).contains("each test overwrites");
        assertThat(folder.resolve("junit.xml")).doesNotExist();
        assertThat(folder.resolve("findings.yaml")).hasContent("earlier");
    }

    @Test
    void theSoundOperatorPasses() {
        int code = test(
                java(TinyOperator.class, "sound"),
                "--attempts=1",
                "--only",
                "stale-restart create configmaps copy in step 1 + missed-events in step 2");

        assertThat(code).as("%s%s", err, out).isZero();
        assertThat(out.toString()).startsWith("No wrong state in 1 trial");
    }

    @Test
    @Slow
    void exitingOnAnOldViewIsNoCrashLoop() {
        var arguments = new ArrayList<>(List.of(
                "--apply",
                source,
                "--wait",
                COPIED,
                "--quiet=400ms",
                "--patience=500ms",
                "--faults=stale-restart",
                "--"));
        arguments.addAll(java(TinyOperator.class, "sound"));
        assertThat(run(arguments)).as("%s%s", err, out).isZero();
        assertThat(out.toString()).contains("(1 passed)");
    }

    @Test
    void anOperatorThatExitsIsShownWithItsOutputAndHasSeenFewVariables() {
        assertThat(test(List.of("env"), "--env", "MINE=at {port}")).isEqualTo(2);

        assertThat(err.toString())
                .contains("the operator exited in step 0")
                .containsPattern("MINE=at \\d+")
                .containsPattern("HOME=.*crash-test");
        assertThat(Pattern.compile("(?m)^  (\\w+)=")
                        .matcher(err.toString())
                        .results()
                        .map(match -> match.group(1)))
                .isSubsetOf(
                        "PATH LANG LC_ALL TZ JAVA_HOME HOME TMPDIR KUBECONFIG MINE JAVA_TOOL_OPTIONS AWS_EC2_METADATA_DISABLED"
                                .split(" "));
    }

    @Test
    void anOperatorThatNeverConnectsIsAnError() {
        assertThat(test(List.of("sleep", "600"), "--quiet=100ms", "--timeout=400ms"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("It must use the variable KUBECONFIG", "raise --timeout");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // reading a pipe ignores interrupts
    @Slow
    void aSignalEndsTheOperatorWithItsChildren(boolean sigkill) throws Exception {
        boolean sessions = Files.exists(Path.of("/usr/bin/setsid"));
        Prerequisites.require(sessions || !sigkill, "setsid");
        Path pipe = folder.resolve("pipe");
        Command.of("mkfifo", pipe).run().successful();
        // where there are sessions, the child is an orphan
        String child = sessions ? "(sleep 600 &);" : "sleep 600 &";
        Process tool = Command.of(java(CrashTest.class, "--apply", source, "--parallel=1", "--", "sh", "-c"))
                // the input ends once the watchdog knows the process
                .with("read end; exec > pipe; " + child + " echo $HOME; sleep 600")
                .in(folder)
                .start()
                .process();
        try (var output = Files.newBufferedReader(pipe)) {
            Path home = Path.of(output.readLine());
            assertThat(home).exists();
            if (sigkill) {
                tool.destroyForcibly();
            } else {
                tool.destroy();
            }

            assertThat(output.readLine()).as("no process holds the pipe").isNull();
            assertThat(tool.waitFor()).isGreaterThan(128);
            assertThat(Files.exists(home.getParent())).as("files are left").isEqualTo(sigkill);
        } finally {
            tool.destroy();
            tool.waitFor();
        }
    }

    @Test
    @Slow
    void underNiceTheSessionOfTheOperatorHasLowPriorityToo() throws Exception {
        Prerequisites.require(Files.exists(Path.of("/proc/self/autogroup")), "a kernel with autogroups");
        Programs.onPath("setsid");
        String operator = "until grep 'nice 19' /proc/self/autogroup; do sleep 0.1; done";

        var tool = Command.of("nice", "-n", "19", java(CrashTest.class))
                .with("--apply", source, "--parallel=1", "--timeout=20s", "--", "sh", "-c", operator)
                .in(folder)
                .separateErrors()
                .run();

        assertThat(tool.errors()).containsPattern("/autogroup-\\d+ nice 19");
    }

    /** The search interrupts control runs that it no longer needs. */
    @Test
    @Slow
    void aRealServerThatIsInterruptedWhileItStartsLeavesNoProcess() throws IOException {
        for (String program : List.of("etcd", "kube-apiserver")) {
            Files.setPosixFilePermissions(
                    Files.writeString(folder.resolve(program), "#!/bin/sh\nexec sleep 60\n"),
                    PosixFilePermissions.fromString("rwx------"));
        }
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> new KubeApiServerProcess(folder)).isInstanceOf(InterruptedException.class);
        } finally {
            Thread.interrupted();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --apply SOURCE                        | name the operator's command
            sh                                    | add --apply FILE
            ./nowhere --apply SOURCE              | './nowhere' is not an executable file
            test.yaml                             | give a scenario file with --file
            sh --apply nowhere.yaml               | nowhere.yaml does not exist
            sh --apply SOURCE --leader-elect      | Options of the operator go after --
            sh --apply SOURCE --faults fire       | use one of [killed-after,
            sh --apply SOURCE --quiet 5           | quiet must be a duration
            sh --apply SOURCE --quiet 1m          | timeout must be at least
            sh --apply SOURCE --parallel 0        | a number from 1 to 64
            sh --apply SOURCE --api-server mine   | built-in or real
            sh --apply SOURCE --only after@3      | is not a fault
            sh --apply SOURCE --ignore .status    | write status.field
            sh --apply SOURCE --report SOURCE     | choose another folder
            sh --file SOURCE                      | belong into the file
            --file SOURCE                         | unknown setting 'apiVersion'
            """)
    void wrongInputIsExplainedBeforeAnythingStarts(String arguments, String advice) {
        assertThat(run(Stream.of(arguments.split(" "))
                        .map(word -> word.replace("SOURCE", source))
                        .toList()))
                .isEqualTo(2);
        assertThat(err.toString()).startsWith("crash-test: ").contains(advice);
    }

    /** Scripts and files of users rely on these names. Add to them, and never remove one. */
    @Test
    void everyOptionAndFaultIsStillThereAndInTheReference() throws IOException {
        List<String> options = List.of(
                ("--file --crd --setup --apply --delete --env --program --faults --only --pairs --repeat --ignore"
                                + " --quiet --patience --timeout --parallel --api-server --report --help --version --user-actions"
                                + " --known --attempts --wait --install --container --network --host-port --webhook-port"
                                + " --prove-steps")
                        .split(" "));
        List<String> faults =
                List.of(("killed-after killed-before reply-lost conflict server-error outage stale-watch stale-restart"
                                + " killed-then-deleted missed-events"
                                + " restarted recreated edit-reverted edit-refused child-deleted copied copied-to-namespace")
                        .split(" "));

        assertThat(run(List.of("--help"))).isZero();
        assertThat(Pattern.compile("--\\w[\\w-]+")
                        .matcher(out.toString())
                        .results()
                        .map(match -> match.group()))
                .hasSameElementsAs(options);
        assertThat(Stream.of(FaultKind.values()).map(FaultKind::toString)).hasSameElementsAs(faults);
        assertThat(Files.readString(Checkout.file("docs/crash-test/reference.md")))
                .contains(options)
                .contains(faults);
    }
}
