package io.operatorlib.crashtest.internal.cli;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.report.Escape;
import io.operatorlib.crashtest.internal.report.Report;
import io.operatorlib.crashtest.internal.report.ReportFolder;
import io.operatorlib.crashtest.internal.report.UpgradeReport;
import io.operatorlib.crashtest.internal.run.Run;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Search;
import io.operatorlib.crashtest.internal.search.Trial;
import io.operatorlib.crashtest.internal.upgrade.Upgrade;
import io.operatorlib.crashtest.internal.upgrade.UpgradeResults;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** The program {@code crash-test}. The report goes to standard output, progress and errors to standard error. */
public final class CrashTest {
    private static final int WRONG_STATES = 1;
    private static final int CANNOT_TEST = 2;
    private static final int INTERRUPTED = 130;

    /** After Ctrl-C, the time for runs to clean up and for the report to be written. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(30);

    private final PrintWriter out;
    private final PrintWriter err;
    private final Secrets secrets = new Secrets();
    private volatile boolean cancelled;

    CrashTest(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] arguments) {
        var program = new CrashTest(
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        var exitCode = new CompletableFuture<Integer>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            program.cancelled = true;
            exitCode.completeOnTimeout(INTERRUPTED, SHUTDOWN.toSeconds(), TimeUnit.SECONDS)
                    .join();
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }));
        try {
            exitCode.complete(program.run(List.of(arguments)));
        } catch (RuntimeException | Error e) {
            e.printStackTrace(program.err);
            exitCode.complete(CANNOT_TEST); // the JVM's own code, 1, would accuse the operator
        }
        System.exit(exitCode.join());
    }

    int run(List<String> arguments) {
        if (!arguments.isEmpty() && arguments.get(0).equals("api-server")) {
            return Serve.run(arguments.subList(1, arguments.size()), out, err, () -> cancelled);
        }
        var options = new Options();
        // its warning about an unbalanced quote would show the value of --env
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        var parser = new CommandLine(options).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        try {
            parser.parseArgs(arguments.toArray(String[]::new));
            if (arguments.isEmpty() || parser.isUsageHelpRequested()) {
                parser.setSeparator(" ").usage(arguments.isEmpty() ? err : out);
                return arguments.isEmpty() ? CANNOT_TEST : 0;
            }
            if (parser.isVersionHelpRequested()) {
                out.println("crash-test "
                        + Objects.toString(CrashTest.class.getPackage().getImplementationVersion(), "(not packaged)"));
                return 0;
            }
            return test(options, arguments);
        } catch (CommandLine.ParameterException e) {
            return fail(e.getMessage() + "\nSee crash-test --help. Options of the operator go after --.");
        } catch (CannotTestException e) {
            return fail(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return fail("cannot write to " + options.report + "; choose another folder with --report: " + e);
        } catch (CancellationException | InterruptedException _) {
            err.println("Interrupted.");
            return INTERRUPTED;
        }
    }

    private int test(Options options, List<String> arguments) throws IOException, InterruptedException {
        ReportFolder.withdrawVerdict(options.report);
        JsonObject settings = options.merge();
        var reader = new ScenarioReader(settings, options.directory(), System.getenv());
        if (settings.has(Upgrade.KEY)) {
            return testUpgrade(Upgrade.read(settings, options.directory(), System.getenv()), options);
        }
        Scenario scenario = reader.read();
        secrets.addScenario(scenario, System.getenv());
        List<List<Fault>> only = options.only.stream().map(Fault::parse).toList();
        scenario.requirePlaceFor(only);
        var reports = ReportFolder.prepare(options.report, secrets);
        Results results =
                new Search(scenario, plan -> Run.play(scenario, plan, secrets, () -> cancelled), this::print).run(only);
        var replay = new ReplayCommand(
                arguments, System.getProperty("crashtest.command", "crash-test"), options.passesValues());
        var report = new Report(scenario, results, trial -> replay.write(trial.name()));
        err.println();
        out.print(secrets.conceal(report.text()));
        out.flush();
        reports.write(report);
        err.println("Details: " + options.report.resolve("report.html"));
        if (results.interrupted()) {
            return INTERRUPTED;
        }
        int withoutFindings =
                !results.obstacle().isEmpty() ? fail(results.obstacle()) : results.complete() ? 0 : CANNOT_TEST;
        return results.count(Trial.Verdict.FAILED) > 0 ? WRONG_STATES : withoutFindings;
    }

    private int testUpgrade(Upgrade upgrade, Options options) throws IOException, InterruptedException {
        if (!options.only.isEmpty()) {
            return fail("an upgrade test injects no faults; remove --only");
        }
        var reports = ReportFolder.prepare(options.report, secrets);
        secrets.addScenario(upgrade.earlier(), System.getenv());
        secrets.addScenario(upgrade.today(), System.getenv());
        var results = UpgradeResults.test(upgrade, secrets, () -> cancelled, this::print);
        var report = new UpgradeReport(upgrade, results);
        err.println();
        out.print(secrets.conceal(report.text()));
        out.flush();
        reports.write(report);
        err.println("Details: " + options.report.resolve("report.html"));
        int withoutFindings = results.obstacle().isEmpty() ? 0 : fail(results.obstacle());
        return results.failures().isEmpty() ? withoutFindings : WRONG_STATES;
    }

    private int fail(String message) {
        print("crash-test: " + message);
        return CANNOT_TEST;
    }

    private void print(String message) {
        err.println(Escape.terminal(secrets.conceal(message)));
    }
}
