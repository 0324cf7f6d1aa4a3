package testsupport;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Ends tests that hang. JUnit finds this class on the class path.
 *
 * <p>JUnit's own timeouts cover neither constructors nor dynamic tests, and their interrupt ends no blocked read. Its mode
 * with a separate thread is no remedy, because a simulation belongs to the thread that has created it.
 *
 * <p><b>Flow.</b> A test has the time of its {@link Timeout}, or else of {@value #SECONDS}. A class or a factory has the same
 * time between two of its tests. After that time the stacks of all threads are written to {@code target/deadline-reports}, and
 * the test is interrupted. If it goes on, the child processes are killed, which ends a read from them. At last the JVM is halted.
 *
 * <p><b>Limits.</b> The last two steps also fail the tests that share the processes or the JVM. There is no deadline under
 * a debugger.
 */
public final class Deadlines implements TestExecutionListener {
    /** The system property with the default deadline. The root POM sets it; 0 switches this class off. */
    static final String SECONDS = "operatorlib.tests.deadlineSeconds";

    /** Where the stacks are written, in a module. */
    static final String REPORTS = "target/deadline-reports";

    /** The longest time between two steps. An interrupted test needs some seconds to stop its cluster. */
    private static final Duration CLEANUP = Duration.ofSeconds(30);

    private final Duration byDefault = Duration.ofSeconds(Long.getLong(SECONDS, 0));
    private final boolean enabled = !byDefault.isZero() && !isDebugged();
    private final Map<String, Running> running = new HashMap<>();

    /** Taken early, because some tests replace it. */
    private final PrintStream errors = System.err;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        var thread = new Thread(task, "test-deadlines");
        thread.setDaemon(true);
        return thread;
    });

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (!enabled) {
            return;
        }
        Optional<Running> parent = test.getParentId().map(running::get);
        parent.ifPresent(Running::pause);
        Duration limit = test.getSource()
                .flatMap(Deadlines::findTimeout)
                .or(() -> parent.map(outer -> outer.limit))
                .orElse(byDefault);
        var started = new Running(test.getUniqueId(), limit);
        running.put(test.getUniqueId(), started);
        started.schedule();
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Optional.ofNullable(running.remove(test.getUniqueId())).ifPresent(Running::pause);
        test.getParentId().map(running::get).ifPresent(Running::resume);
    }

    private static Optional<Duration> findTimeout(TestSource source) {
        Optional<AnnotatedElement> element = Optional.empty();
        if (source instanceof ClassSource type) {
            element = Optional.of(type.getJavaClass());
        } else if (source instanceof MethodSource method) {
            element = Optional.of(method.getJavaMethod());
        }
        return AnnotationSupport.findAnnotation(element, Timeout.class)
                .map(timeout -> Duration.of(timeout.value(), timeout.unit().toChronoUnit()));
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
    }

    /** A test or a container of tests. Its time runs while none of its children does. */
    private final class Running {
        private final Thread thread = Thread.currentThread();
        private final String name;
        private final Duration limit;
        private List<Future<?>> steps = List.of();
        private int pauses;

        Running(String name, Duration limit) {
            this.name = name;
            this.limit = limit;
        }

        void schedule() {
            long first = limit.toMillis();
            long gap = Math.min(first, CLEANUP.toMillis());
            steps = List.of(
                    timer.schedule(this::interrupt, first, TimeUnit.MILLISECONDS),
                    timer.schedule(EndChildProcesses::kill, first + gap, TimeUnit.MILLISECONDS),
                    timer.schedule(this::halt, first + 2 * gap, TimeUnit.MILLISECONDS));
        }

        void pause() {
            pauses++;
            steps.forEach(step -> step.cancel(false));
        }

        void resume() {
            if (--pauses == 0) {
                schedule();
            }
        }

        private void interrupt() {
            String problem = "%s has exceeded its deadline of %d s in the thread %s"
                    .formatted(name, limit.toSeconds(), thread.getName());
            var report = new StringBuilder(problem).append('\n');
            Thread.getAllStackTraces().forEach((other, stack) -> {
                report.append('\n').append(other.getName()).append('\n');
                List.of(stack)
                        .forEach(frame -> report.append("    ").append(frame).append('\n'));
            });
            try {
                Path file = Files.createTempFile(Files.createDirectories(Path.of(REPORTS)), "stacks-", ".txt");
                Files.writeString(file, report);
                errors.println(
                        problem + "; see " + file.toAbsolutePath() + ". For a long run, add -D" + SECONDS + "=0");
            } catch (IOException _) {
                errors.println(report);
            }
            thread.interrupt();
        }

        private void halt() {
            errors.println(name + " does not end: halting the JVM");
            EndChildProcesses.kill();
            Runtime.getRuntime().halt(1);
        }
    }
}
