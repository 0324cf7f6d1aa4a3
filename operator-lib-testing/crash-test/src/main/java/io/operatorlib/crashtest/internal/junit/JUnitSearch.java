package io.operatorlib.crashtest.internal.junit;

import com.google.common.base.Throwables;
import io.operatorlib.crashtest.internal.report.Report;
import io.operatorlib.crashtest.internal.report.ReportFolder;
import io.operatorlib.crashtest.internal.run.Run;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Search;
import io.operatorlib.testing.internal.local.DefaultClients;
import io.operatorlib.testing.internal.local.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;

/** Does for a JUnit test what the command's main class does. No run is left when it returns. */
public final class JUnitSearch {
    private static final String PROPERTIES = "operatorlib.crashtest.";
    private static final String ONLY = "operatorlib.crashtest.only";

    /** How often each default folder was asked for. A method may run several searches, or be inherited. */
    private static final Map<String, Integer> FOLDERS = new ConcurrentHashMap<>();

    private JUnitSearch() {}

    public static List<DynamicTest> run(ScenarioBuilder builder) {
        for (String name : System.getProperties().stringPropertyNames()) {
            // a POM passes on a property that is not set as an empty one
            if (name.startsWith(PROPERTIES) && !System.getProperty(name, "").isBlank()) {
                builder.set(name.substring(PROPERTIES.length()), List.of(System.getProperty(name)));
            }
        }
        Optional<String> factory = factoryMethod();
        Path folder = builder.report()
                .orElseGet(() -> newFolder(factory.orElse("report").replace('#', '.')));
        String replay = factory.map(test -> ShellWords.quote(select(test, builder)) + " ")
                .orElse("");
        var secrets = new Secrets();
        var progress = new Progress(secrets, builder.verbose());
        try (var shutdown = new Shutdown()) {
            Scenario scenario = builder.build();
            secrets.addScenario(scenario, System.getenv());
            var reports = ReportFolder.prepare(folder, secrets);
            Results results;
            try (var logs = new RunLogs(folder.resolve("logs"), secrets, builder.verbose());
                    var defaults = DefaultClients.block("run.kubeconfig()")) {
                BooleanSupplier cancelled = () -> {
                    defaults.refusal().ifPresent(why -> {
                        throw new CannotTestException(why);
                    });
                    return shutdown.hasBegun();
                };
                results = new Search(
                                scenario, logs.capture(plan -> Run.play(scenario, plan, secrets, cancelled)), progress)
                        .run(builder.only());
            }
            var report = new Report(scenario, results, trial -> replay + "\"-D" + ONLY + "=" + trial.name() + "\"");
            reports.write(report);
            var verdicts = new Verdicts(
                    report, secrets, "Details: " + folder.resolve("report.html").toUri());
            progress.print(verdicts.summary());
            if (factory.isEmpty()) {
                verdicts.requireNoFailure();
            }
            return verdicts.tests();
        } catch (CannotTestException e) {
            String message = Verdicts.forJava(secrets.conceal(String.valueOf(e.getMessage())));
            String causes = Throwables.getStackTraceAsString(e);
            throw secrets.conceal(causes).equals(causes)
                    ? new CannotTestException(message, e)
                    : new CannotTestException(message);
        } catch (IOException e) {
            throw new CannotTestException(
                    "cannot write to " + folder + "; choose another folder with set(\"report\", ...)", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CannotTestException("interrupted before all trials had run", e);
        }
    }

    private static Path newFolder(String name) {
        boolean gradle = Files.isDirectory(Path.of("build")) && !Files.exists(Path.of("pom.xml"));
        int number = FOLDERS.merge(name, 1, Integer::sum);
        return Path.of(gradle ? "build" : "target", "crash-test", number == 1 ? name : name + "-" + number);
    }

    /** The calling {@code @TestFactory}, as {@code Class#method}. */
    private static Optional<String> factoryMethod() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.takeWhile(frame -> !frame.getClassName().startsWith("org.junit."))
                        .flatMap(frame -> Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                                .filter(method -> method.getName().equals(frame.getMethodName())))
                        .filter(method -> AnnotationSupport.isAnnotated(method, TestFactory.class))
                        .findFirst())
                .map(method -> method.getDeclaringClass().getName().replaceFirst(".*\\.", "") + "#" + method.getName());
    }

    /** Maven's option that selects a test. Surefire would run one of Failsafe's before the operator's jar is built. */
    private static String select(String test, ScenarioBuilder builder) {
        return (builder.startsProcess() && test.matches("(IT.*|.*IT|.*ITCase)#.*") ? "-Dit.test=" : "-Dtest=") + test;
    }
}
