package io.operatorlib.testing.cluster;

import io.operatorlib.ResourceKey;
import io.operatorlib.testing.internal.state.Glob;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Controls the containers of a node that run no program. Safe for use by many threads.
 *
 * <pre>{@code
 * SimulatedContainers containers = cluster.node().simulatedContainers();
 * containers.answerExec("redis-cli * role", "master\n", "", 0);
 * containers.keepJobsRunning(job -> job.name().startsWith("backup-"));
 * }</pre>
 *
 * @see io.operatorlib.testing.cluster.process.LocalImage#simulated
 */
public final class SimulatedContainers {
    /** Longer than any test, and far from an overflow of the kubelet's clock. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(1);

    private final ObjIntConsumer<String> exit;
    private final List<Answer> answers = new ArrayList<>();
    private final Map<String, List<String>> runningByJob = new HashMap<>();
    private final Map<String, Integer> exitCodeByJob = new HashMap<>();
    private Predicate<ResourceKey> keptRunning = _ -> false;
    private Duration readinessDelay = Duration.ZERO;

    private record Answer(String command, String stdout, String stderr, int exitCode) {}

    /** @param exit ends the container of an ID with an exit code, without waiting */
    SimulatedContainers(ObjIntConsumer<String> exit) {
        this.exit = exit;
    }

    /**
     * Adds an answer to {@code exec}. The first that matches counts; without one, a command succeeds and prints nothing.
     *
     * @param command the command's words, joined by spaces; {@code *} is any text
     */
    public synchronized void answerExec(String command, String stdout, String stderr, int exitCode) {
        answers.add(new Answer(command, stdout, stderr, exitCode));
    }

    /**
     * Sets how long the containers that start from now on run before they are ready. By default they are ready at once.
     *
     * @throws IllegalArgumentException if the delay is negative or longer than a day
     */
    public synchronized void readyAfter(Duration delay) {
        readinessDelay = checkDelay(delay);
    }

    synchronized Duration readinessDelay() {
        return readinessDelay;
    }

    /** @param setting its name, for the error message */
    static Duration parseDelay(String setting, String text) {
        try {
            return checkDelay(Duration.parse(text));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    setting + " " + text + ": give a duration from PT0S to " + LONGEST_DELAY + ", such as PT2S", e);
        }
    }

    private static Duration checkDelay(Duration delay) {
        if (delay.isNegative() || delay.compareTo(LONGEST_DELAY) > 0) {
            throw new IllegalArgumentException("the delay must be from PT0S to " + LONGEST_DELAY + ", but is " + delay);
        }
        return delay;
    }

    /** Adds Jobs whose containers run until {@link #endJobByUid}. Those of other Jobs exit with 0 as soon as they start. */
    public synchronized void keepJobsRunning(Predicate<ResourceKey> jobs) {
        keptRunning = keptRunning.or(jobs);
    }

    /**
     * Makes the containers of a Job exit, also those that start later.
     *
     * @param uid the Job's, so that a new Job of the same name is not affected
     * @return whether any of its containers had been kept running
     */
    public synchronized boolean endJobByUid(String uid, int exitCode) {
        exitCodeByJob.put(uid, exitCode);
        runningByJob.getOrDefault(uid, List.of()).forEach(container -> exit.accept(container, exitCode));
        return runningByJob.remove(uid) != null;
    }

    synchronized void startedForJob(String containerId, ResourceKey job, String uid) {
        if (keptRunning.test(job) && !exitCodeByJob.containsKey(uid)) {
            runningByJob.computeIfAbsent(uid, _ -> new ArrayList<>()).add(containerId);
        } else {
            exit.accept(containerId, exitCodeByJob.getOrDefault(uid, 0));
        }
    }

    synchronized Process exec(List<String> command, boolean terminal) {
        Answer answer = answers.stream()
                .filter(each -> Glob.matches(each.command(), String.join(" ", command)))
                .findFirst()
                .orElse(new Answer("*", "", "", 0));
        return terminal
                ? new Ended(answer.stdout() + answer.stderr(), "", answer.exitCode())
                : new Ended(answer.stdout(), answer.stderr(), answer.exitCode());
    }

    /** A command that has printed its output and exited. */
    private static final class Ended extends Process {
        private final InputStream stdout;
        private final InputStream stderr;
        private final int exitCode;

        Ended(String stdout, String stderr, int exitCode) {
            this.stdout = new ByteArrayInputStream(stdout.getBytes(StandardCharsets.UTF_8));
            this.stderr = new ByteArrayInputStream(stderr.getBytes(StandardCharsets.UTF_8));
            this.exitCode = exitCode;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return stdout;
        }

        @Override
        public InputStream getErrorStream() {
            return stderr;
        }

        @Override
        public int waitFor() {
            return exitCode;
        }

        @Override
        public int exitValue() {
            return exitCode;
        }

        @Override
        public void destroy() {}
    }
}
