package io.operatorlib.crashtest.internal.process;

import com.google.common.base.Throwables;
import com.google.common.io.Closer;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.JavaCode;
import io.operatorlib.crashtest.internal.scenario.JvmLaunch;
import io.operatorlib.internal.json.Durations;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator in this JVM. Thread-safe.
 *
 * <p><b>Flow.</b> Each start has a {@link Gate} and a thread, which calls the user's code, waits for the kill, and then
 * stops the operator. The next start waits a while for that, so that ports and files are free.
 *
 * <p><b>Guarantees.</b> A killed operator reaches neither the API server nor a fixture that it got by an interface,
 * whatever its threads do. An operator whose start returns after the kill is stopped too.
 *
 * <p><b>Limits.</b> Work in virtual threads and in pools of the whole JVM does not count as busy.
 */
public final class JvmOperator implements RunningOperator {
    /** An orderly stop may retry requests for minutes, and none of them can arrive. */
    private static final Duration MAX_STOP = Duration.ofSeconds(10);

    /** At the end of a run, the time in which the operator can close its watches. Clients log an error for one that is cut. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final JvmLaunch launch;
    private final TestCode test;
    private final Path folder;
    private final String kubeconfig;
    private final Duration stopLimit;
    private final LogTail log = new LogTail(ThreadOutput.destination());
    private final Closer gates = Closer.create();
    private final AtomicInteger starts = new AtomicInteger();
    private volatile @Nullable Start latest;

    public JvmOperator(JvmLaunch launch, TestCode test, Path folder, String kubeconfig, Duration timeout) {
        this.launch = launch;
        this.test = test;
        this.folder = folder;
        this.kubeconfig = kubeconfig;
        this.stopLimit = Collections.min(List.of(timeout.dividedBy(4), MAX_STOP));
    }

    @Override
    public void start() throws IOException, InterruptedException {
        awaitStop();
        Gate gate = gates.register(new Gate(kubeconfig));
        Path file =
                Files.writeString(folder.resolve("operator-kubeconfig-" + starts.incrementAndGet()), gate.kubeconfig());
        log.add("--- crash-test starts the operator ---");
        synchronized (this) { // its first request may already ask for the kill
            latest = new Start(gate, file);
        }
    }

    private synchronized Optional<Start> current() {
        return Optional.ofNullable(latest).filter(start -> !start.gate.revoked());
    }

    @Override
    public int starts() {
        return starts.get();
    }

    @Override
    public boolean started() {
        return current().isPresent();
    }

    /** Whether the user's code has returned a running operator. */
    public boolean ready() {
        return current().filter(start -> start.returned).isPresent();
    }

    public String whyNotReady() {
        return current()
                .filter(start -> !start.returned)
                .map(start -> "the code that starts it has not returned. It must not run the operator to its end."
                        + start.thread.stack() + "\n")
                .orElse("it did not list or watch anything. Its client must use run.kubeconfig().");
    }

    /** A start that throws counts as an exit with code 1. */
    @Override
    public OptionalInt exitCode() {
        Optional<Throwable> failure = current().map(start -> start.failure);
        if (failure.orElse(null) instanceof CannotTestException mistake) {
            throw mistake;
        }
        return failure.isPresent() ? OptionalInt.of(1) : OptionalInt.empty();
    }

    @Override
    public boolean busy() {
        return current().filter(Start::busy).isPresent();
    }

    @Override
    public void kill() {
        current().ifPresent(start -> {
            if (!start.dead && start.failure == null) {
                log.add("--- crash-test kills the operator ---");
            }
            start.dead = true; // before the operator can notice anything
            start.gate.revoke();
            start.killed.release();
        });
    }

    private void awaitStop() throws InterruptedException {
        Start start = latest;
        if (start == null) {
            return;
        }
        try {
            start.thread.await(stopLimit);
        } catch (ExecutionException e) {
            log.add("--- stopping the operator failed: " + e.getCause());
            launch.warnings()
                    .add("Stopping the operator threw "
                            + Throwables.getRootCause(e).getClass().getName() + ", so its threads may be left.");
        } catch (TimeoutException e) {
            log.add("--- the operator did not stop:" + e.getMessage());
            launch.warnings()
                    .add("The operator did not always stop within " + Durations.format(stopLimit)
                            + ", so its threads may be left.");
        }
    }

    @Override
    public String log() {
        return log.text();
    }

    @Override
    public void close() throws IOException {
        try (gates) {
            Start last = current().orElse(null);
            if (last != null && last.returned) {
                last.dead = true;
                last.killed.release();
                last.thread.join(GRACE);
            }
            kill();
            awaitStop();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** One start. The threads that the operator creates inherit its group. */
    private final class Start implements JavaCode.Context {
        private final ThreadGroup group = new ThreadGroup("operator");
        private final Semaphore killed = new Semaphore(0);
        private final Gate gate;
        private final Path file;
        private final UserThread<?> thread;
        private volatile boolean askedForKubeconfig;
        private volatile boolean returned;
        private volatile boolean dead;
        private volatile @Nullable Throwable failure;

        Start(Gate gate, Path file) {
            this.gate = gate;
            this.file = file;
            this.thread = new UserThread<>(group, () -> {
                ThreadOutput.redirectGroup(log.openStream(() -> dead));
                runUntilKilled();
                return this;
            });
        }

        private void runUntilKilled() throws Exception {
            AutoCloseable operator;
            try {
                operator = launch.start().call(this);
            } catch (Exception | Error e) {
                // the root cause comes first, because reports shorten the log
                Throwable root = Throwables.getRootCause(e);
                log.add("Exception in thread \"start\" " + root);
                if (e.getCause() != null) {
                    log.add("which caused " + e);
                }
                Stream.of(e.getStackTrace()).forEach(frame -> log.add("  at " + frame));
                failure = e;
                return;
            }
            try (operator) {
                if (!askedForKubeconfig) {
                    failure = new CannotTestException(
                            "the operator was started without run.kubeconfig(). Create its client from that kubeconfig, at each start.");
                } else if (operator == null) {
                    failure = new CannotTestException(
                            "the code that starts the operator returned null; return what stops it, such as operator::stop");
                } else {
                    returned = true;
                    killed.acquireUninterruptibly();
                }
            }
        }

        @Override
        public Path kubeconfig() {
            askedForKubeconfig = true;
            return file;
        }

        @Override
        public <F> F fixture(Class<F> type) {
            F fixture = test.fixture(type);
            if (!type.isInterface()) {
                launch.warnings()
                        .add("A killed operator could still reach the fixture " + type.getSimpleName()
                                + ", because it did not get it by an interface.");
                return fixture;
            }
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                        if (dead && method.getDeclaringClass() != Object.class) {
                            throw new IllegalStateException("crash-test has killed this operator");
                        }
                        try {
                            method.trySetAccessible(); // the interface need not be public
                            return method.invoke(fixture, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    }));
        }

        /** A thread that waits for a socket is runnable too, but in native code. */
        boolean busy() {
            var threads = new Thread[2 * group.activeCount()];
            long[] ids = Arrays.stream(threads, 0, group.enumerate(threads))
                    .mapToLong(Thread::threadId)
                    .toArray();
            return Stream.of(ManagementFactory.getThreadMXBean().getThreadInfo(ids))
                    .anyMatch(info ->
                            info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative());
        }
    }
}
