package io.operatorlib.crashtest.internal.process;

import com.google.common.base.Ascii;
import com.google.common.io.Closer;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.JavaCode;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.TestLaunch;
import io.operatorlib.internal.json.Durations;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The fixtures of one run, and its steps and checks in Java. Each call of the user's code has a time limit. */
public final class TestCode implements JavaCode.Context, Closeable {
    /** An assertion may print whole objects. */
    private static final int MAX_MESSAGE = 1000;

    private final List<Object> fixtures = new CopyOnWriteArrayList<>();
    private final Closer closeables = Closer.create();
    private final Path kubeconfig;
    private final Duration timeout;

    /** @param kubeconfig of an administrator, whose requests meet no fault */
    public TestCode(Path kubeconfig, Duration timeout) {
        this.kubeconfig = kubeconfig;
        this.timeout = timeout;
    }

    /** Creates the fixtures of a launch, and returns it with the variables that are computed from them. */
    public Launch prepare(Launch launch) throws InterruptedException {
        TestLaunch test = launch.test();
        if (test == null) {
            return launch;
        }
        for (Callable<?> factory : test.fixtures()) {
            addFixture(factory);
        }
        var values = new LinkedHashMap<String, String>();
        for (var variable : test.variables().entrySet()) {
            values.put(variable.getKey(), require("computing the variable " + variable.getKey(), variable.getValue()));
        }
        return launch.withVariables(values);
    }

    void addFixture(Callable<?> factory) throws InterruptedException {
        Object fixture = require("creating a fixture", _ -> factory.call());
        fixtures.add(fixture);
        if (fixture instanceof AutoCloseable closeable) {
            closeables.<Closeable>register(() -> closeFixture(closeable));
        }
    }

    @Override
    public Path kubeconfig() {
        return kubeconfig;
    }

    @Override
    public <F> F fixture(Class<F> type) {
        List<Object> found = fixtures.stream().filter(type::isInstance).toList();
        if (found.size() != 1) {
            throw new CannotTestException("the test has " + found.size() + " fixtures of the type " + type.getName()
                    + "; add exactly one with CrashTests.fixture");
        }
        return type.cast(found.get(0));
    }

    /** @throws CannotTestException if the code throws or hangs */
    public <T> T require(String what, JavaCode<T> code) throws InterruptedException {
        try {
            return call(what, code);
        } catch (ExecutionException e) {
            throw new CannotTestException(what + " failed: " + describe(e), e);
        }
    }

    /** The checks that fail now: their messages by their names. */
    public Map<String, String> failures(List<Step.Check> checks) throws InterruptedException {
        var failures = new LinkedHashMap<String, String>();
        for (Step.Check check : checks) {
            try {
                call("the check \"" + check.name() + "\"", check.code());
            } catch (ExecutionException e) {
                failures.put(check.name(), describe(e));
            }
        }
        return failures;
    }

    private <T> T call(String what, JavaCode<T> code) throws ExecutionException, InterruptedException {
        try {
            return new UserThread<>(Thread.currentThread().getThreadGroup(), () -> {
                        ThreadOutput.release(); // what a step or a check prints is meant for the console
                        return code.call(this);
                    })
                    .await(timeout);
        } catch (TimeoutException e) {
            throw new CannotTestException(
                    what + " did not return within " + Durations.format(timeout)
                            + ". It must not wait for the operator, which may be down." + e.getMessage(),
                    e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof CannotTestException mistake) {
                throw mistake;
            }
            throw e;
        }
    }

    private static String describe(ExecutionException failure) {
        Throwable thrown = Objects.requireNonNullElse(failure.getCause(), failure);
        String text = thrown instanceof AssertionError && thrown.getMessage() != null
                ? thrown.getMessage()
                : thrown
                        + Stream.of(thrown.getStackTrace())
                                .filter(frame -> frame.getModuleName() == null)
                                .findFirst()
                                .map(frame -> " at " + frame)
                                .orElse("");
        return Ascii.truncate(text.strip().replaceAll("\\s+", " "), MAX_MESSAGE, "...");
    }

    private void closeFixture(AutoCloseable fixture) {
        try {
            require("closing the fixture " + fixture.getClass().getName(), _ -> {
                fixture.close();
                return fixture;
            });
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        closeables.close();
    }
}
