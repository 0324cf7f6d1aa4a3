package io.operatorlib.crashtest;

import io.operatorlib.crashtest.internal.junit.JUnitSearch;
import io.operatorlib.crashtest.internal.junit.OperatorJar;
import io.operatorlib.crashtest.internal.scenario.JavaCode;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * JUnit tests that inject a fault at each write of an operator, whatever library it is written with.
 *
 * <pre>{@code
 * // in a method with @TestFactory
 * return CrashTests.ofJar(Path.of("target/operator.jar"))
 *         .setup(Path.of("k8s/crd.yaml"))
 *         .apply(Path.of("k8s/shop.yaml")).waitFor("Shop/a condition=Ready")
 *         .delete(Path.of("k8s/shop.yaml"))
 *         .trials();
 * }</pre>
 *
 * <p><b>Flow.</b> Three runs without a fault give the expected state after each step. Then each fault gets a trial.
 * Each run has a new simulated cluster and new fixtures, and several run at a time.
 *
 * <p><b>Guarantees.</b> A killed operator cannot reach the API server, even if its threads live on. Code of the test that
 * hangs does not hang the test. A search that has tested too little fails, and so does a step that nothing proves. A step is
 * proven by a {@linkplain #waitFor wait} or a {@linkplain #check check} that was false before it, and a
 * {@linkplain #delete deletion} when its objects are gone. While the trials run, a client with the default configuration
 * cannot reach the cluster of the user's kubeconfig, and its request fails the test. Reports, logs and messages show neither
 * the values of Secrets nor those of {@link #env}.
 *
 * <p><b>Limits.</b> With {@link #of}, static fields and files survive a crash, and webhooks are left out. The builder is
 * not thread-safe, and its methods throw an unchecked exception for a wrong argument.
 */
public final class CrashTests {
    /** Starts an operator. It is called for every start, also by several threads at a time. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Creates a new client from {@link Run#kubeconfig}, and a new operator. An exception counts as the operator's exit.
         *
         * @return what stops the operator; in a crash, it is closed after the operator's connections have been cut
         */
        AutoCloseable start(Run run) throws Exception;
    }

    /** One run of the scenario, as the operator, a step or a check sees it. */
    public static final class Run {
        private final JavaCode.Context context;

        private Run(JavaCode.Context context) {
            this.context = context;
        }

        /**
         * The text of a kubeconfig. The operator's works until that start is killed. Steps and checks get an
         * administrator's, which meets no fault.
         */
        public String kubeconfig() {
            try {
                return Files.readString(kubeconfigFile());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the kubeconfig, which exists only during its run", e);
            }
        }

        /** The file of {@link #kubeconfig}. */
        public Path kubeconfigFile() {
            return context.kubeconfig();
        }

        /**
         * The run's only fixture of this type. An operator should ask for an interface: it then gets a proxy whose
         * methods throw once the operator has been killed.
         */
        public <F> F fixture(Class<F> type) {
            return context.fixture(type);
        }
    }

    private final ScenarioBuilder scenario;

    private CrashTests(ScenarioBuilder scenario) {
        this.scenario = scenario;
    }

    /** Begins a test of an operator that runs in the test's JVM. End it with {@link #trials}. */
    public static CrashTests of(Starter starter) {
        Objects.requireNonNull(starter, "starter");
        return new CrashTests(new ScenarioBuilder(context -> starter.start(new Run(context))));
    }

    /**
     * Begins a test of an executable jar, such as that of a Quarkus or Spring Boot application. The jar runs as in
     * {@link #ofCommand}, on the test's Java runtime. Give JVM options with {@code env("JAVA_TOOL_OPTIONS", ...)}.
     *
     * @param jar must have been built, so with Maven the test is an integration test
     */
    public static CrashTests ofJar(Path jar, String... arguments) {
        return new CrashTests(new ScenarioBuilder(new OperatorJar(jar).command(List.of(arguments))));
    }

    /**
     * Begins a test of an operator that runs as a process. The process gets the variable {@code KUBECONFIG}, a home folder
     * of its own, and of the test's variables only those that programs need to start. If it exits without a fault, the
     * test fails with its last lines. After a fault it is restarted, as in a pod.
     *
     * @param command the program and its arguments, in which {@code {kubeconfig}} is the path of the kubeconfig, and each
     *     {@code {port}} is a free port
     */
    public static CrashTests ofCommand(String... command) {
        return new CrashTests(new ScenarioBuilder(List.of(command)));
    }

    /** Gives the process a variable, which overrides that of the install manifest. It may have the placeholders of {@link #ofCommand}. */
    public CrashTests env(String name, String value) {
        scenario.variable(name, Objects.requireNonNull(value, "value"));
        return this;
    }

    /** Tells the process where its run's {@link #fixture} is, as in {@code env("DNS_URL", FakeDns.class, FakeDns::url)}. */
    public <F> CrashTests env(String name, Class<F> fixture, Function<? super F, String> value) {
        Objects.requireNonNull(fixture, "fixture");
        Objects.requireNonNull(value, "value");
        scenario.variable(name, run -> Objects.requireNonNull(value.apply(run.fixture(fixture)), "the value is null"));
        return this;
    }

    /**
     * Gives each run a new object, such as a fake external system. It survives the operator's crashes, and must be
     * thread-safe. One that is {@link AutoCloseable} is closed at the end of the run.
     */
    public CrashTests fixture(Callable<?> factory) {
        scenario.fixture(Objects.requireNonNull(factory, "factory"));
        return this;
    }

    /** Applies a YAML or JSON file, or a folder of them, before the operator starts. CRDs belong here. */
    public CrashTests setup(Path manifests) {
        scenario.addPath("setup", manifests);
        return this;
    }

    /**
     * Installs a manifest, and runs the operator under the ServiceAccount of its Deployment, so that a missing
     * permission fails the test. Without this, the operator is an administrator. A process also gets the arguments,
     * variables, volumes and webhooks of its container.
     */
    public CrashTests install(Path manifests) {
        scenario.addPath("install", manifests);
        return this;
    }

    /** Adds a step that applies a file or folder. */
    public CrashTests apply(Path manifests) {
        return step("apply", manifests.toString());
    }

    /** Adds a step that deletes the objects of a file or folder. */
    public CrashTests delete(Path manifests) {
        return step("delete", manifests.toString());
    }

    /** Adds any step of a scenario file, such as {@code step("deleteChild", "ConfigMap/a")}. */
    public CrashTests step(String action, String target) {
        scenario.step(action, target);
        return this;
    }

    /** Adds a step in Java. It must not wait for the operator, which is down during the step in some trials. */
    public CrashTests step(String name, ThrowingConsumer<Run> action) {
        scenario.step(name, adapt(action));
        return this;
    }

    /** States what the last step must achieve, such as {@code Shop/a condition=Ready} or {@code Shop/a deleted}. */
    public CrashTests waitFor(String condition) {
        scenario.waitFor(condition);
        return this;
    }

    /**
     * States in Java what the last step must achieve, with and without faults. The assertion is called before the step, when
     * the operator has settled, and again while it throws and the operator may still retry. So it must neither change
     * anything nor wait.
     */
    public CrashTests check(String name, ThrowingConsumer<Run> assertion) {
        scenario.check(name, adapt(assertion));
        return this;
    }

    /** Has no effect, because every step must be proven. */
    public CrashTests proveSteps() {
        return this;
    }

    /**
     * Adds trials in which a user acts: for example, reverts an edit, deletes a child, or applies a copy of a resource. To
     * pass them, the operator must watch its children.
     */
    public CrashTests userActions() {
        return set("userActions", "true");
    }

    /**
     * Sets an option of crash-test, such as {@code set("quiet", "5s")} or {@code set("faults", "killed-after", "outage")}.
     * The system property {@code operatorlib.crashtest.KEY} overrides it.
     *
     * @param key with any number of values: {@code only}, {@code faults}, {@code ignore}, {@code exec}, {@code runningJobs};
     *     with one: {@code quiet}, {@code patience}, {@code timeout}, {@code parallel}, {@code pairs}, {@code repeat},
     *     {@code attempts}, {@code known}, {@code report}, {@code container}, {@code apiServer}, {@code verbose};
     *     for a process also {@code network}, {@code hostPorts} and {@code webhookPort}
     */
    public CrashTests set(String key, String... values) {
        scenario.set(key, List.of(values));
        return this;
    }

    /**
     * Runs all trials, and prints the result. The operator's output goes to the folder {@code logs} of the report.
     * Return the result from a {@code @TestFactory} method.
     *
     * @return a test that fails if too little was tested, and one for each trial, named as for the option {@code only}
     * @throws AssertionError if one of them fails and no {@code @TestFactory} method has made this call, because JUnit
     *     would then not run them
     */
    public Stream<DynamicTest> trials() {
        return JUnitSearch.run(scenario).stream();
    }

    private static JavaCode<Run> adapt(ThrowingConsumer<Run> code) {
        Objects.requireNonNull(code, "code");
        return context -> {
            var run = new Run(context);
            try {
                code.accept(run);
            } catch (Exception | Error e) {
                throw e;
            } catch (Throwable other) {
                throw new AssertionError(other);
            }
            return run;
        };
    }
}
