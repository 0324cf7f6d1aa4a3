package io.operatorlib.benchmarks;

import io.operatorlib.crashtest.CrashTests;
import io.operatorlib.crashtest.internal.cli.CrashTest;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.cluster.internal.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import testsupport.Command;

/**
 * The CPU time of the same trials of the same JOSDK operator, from JUnit and by the command. Each way runs in a new JVM,
 * and is measured with all its children. Needs Linux.
 */
public final class CrashTestCost {
    private static final String FAULTS = "killed-after,killed-before";
    private static final String PARALLEL = "4";
    private static final Pattern PLANNED = Pattern.compile("Trials to run: (\\d+)");

    /** The unit of proc_pid_stat(5). */
    private static final double TICKS_PER_SECOND = 100;

    private CrashTestCost() {}

    /** The test, in the folder of the manifests. */
    public static final class FromJUnit {
        private FromJUnit() {}

        public static void main(String[] args) {
            try {
                CrashTests.of(run -> JosdkPages.start(run.kubeconfig())::stop)
                        .setup(Path.of("crd.json"))
                        .apply(Path.of("first.yaml"))
                        .apply(Path.of("second.yaml"))
                        .set("faults", FAULTS)
                        .set("parallel", PARALLEL)
                        .trials();
                System.exit(0);
            } catch (RuntimeException | AssertionError e) {
                System.out.println(e);
                System.exit(1);
            }
        }
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("crash-test-cost");
        try {
            Files.writeString(
                    folder.resolve("crd.json"), Crd.hub(Ours.PAGE).json().toString());
            for (String text : List.of("first", "second")) {
                Files.writeString(
                        folder.resolve(text + ".yaml"),
                        "{apiVersion: %s/v1, kind: Page, metadata: {name: a}, spec: {text: %s}}"
                                .formatted(Work.GROUP, text));
            }
            List<String> command = java(CrashTest.class);
            Collections.addAll(command, "--crd=crd.json", "--apply=first.yaml", "--apply=second.yaml");
            Collections.addAll(command, "--faults=" + FAULTS, "--parallel=" + PARALLEL, "--");
            command.addAll(java(JosdkPages.class));
            command.add("{kubeconfig}");
            System.out.println(
                    "| way | trials | CPU time before the first trial | CPU time of a trial |\n|---|---|---|---|");
            double share = measure("JUnit", java(FromJUnit.class), folder) / measure("command", command, folder);
            System.out.printf(Locale.ROOT, "%nA trial from JUnit takes %.2f of the command's CPU time.%n", share);
        } finally {
            Folders.delete(folder);
        }
    }

    private static List<String> java(Class<?> main) {
        return Command.of(Command.JAVA, Work.OPTIONS, "-cp", System.getProperty("java.class.path"), main.getName())
                .words();
    }

    /** Prints a row, and returns the seconds of a trial. */
    private static double measure(String way, List<String> command, Path folder) throws IOException {
        double before = cpuSeconds(ProcessHandle.current());
        var tool = Command.of(command).in(folder).start();
        tool.await(() -> PLANNED.matcher(tool.output()).find());
        double preparation = cpuSeconds(tool.process().toHandle());
        String output = tool.awaitExit().successful();
        int trials = Integer.parseInt(
                PLANNED.matcher(output).results().findFirst().orElseThrow().group(1));
        if (!output.contains("(" + trials + " passed)")) {
            throw new IllegalStateException("not all trials passed, so the times are not comparable:\n" + output);
        }
        double each = (cpuSeconds(ProcessHandle.current()) - before - preparation) / trials;
        System.out.printf(Locale.ROOT, "| %s | %d | %.1f s | %.2f s |%n", way, trials, preparation, each);
        return each;
    }

    /** Of a process and its children that have ended: fields 14 to 17 of proc_pid_stat(5). */
    private static double cpuSeconds(ProcessHandle process) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
        String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Arrays.stream(fromThird, 11, 15).mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND;
    }
}
