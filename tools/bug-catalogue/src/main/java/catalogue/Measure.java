package catalogue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the tests of the selected variants that have no result yet, and prints the score. The script {@code measure} starts it. */
public final class Measure {
    private Measure() {}

    /** Takes the folder for results, the number of variants at a time, and the selection. */
    public static void main(String[] args) {
        PrintStream console = System.out;
        try {
            var results = new Results(Files.createDirectories(Path.of(args[0])));
            var runs = new ArrayList<Callable<Void>>();
            for (Variant variant : selectWithTwins(List.of(args).subList(2, args.length))) {
                if (!results.has(variant)) {
                    runs.add(() -> {
                        console.println(variant.name() + ": " + test(variant, results));
                        return null;
                    });
                }
            }
            System.setOut(new PrintStream(results.folder().resolve("output.log").toFile(), "UTF-8"));
            for (Future<Void> run :
                    Executors.newFixedThreadPool(Integer.parseInt(args[1])).invokeAll(runs)) {
                run.get();
            }
            console.println(Score.describe(results));
        } catch (IllegalArgumentException e) {
            System.err.println("measure: " + e.getMessage());
            System.exit(2);
        } catch (IOException | InterruptedException | ExecutionException e) {
            e.printStackTrace();
            System.exit(1);
        }
        // killed operators can leave threads behind
        System.exit(0);
    }

    private static List<Variant> selectWithTwins(List<String> words) {
        return words.isEmpty()
                ? Variant.all()
                : words.stream()
                        .flatMap(word -> Variant.select(word).stream())
                        .flatMap(variant -> Stream.of(new Variant(variant.host(), null), variant))
                        .distinct()
                        .toList();
    }

    private static String test(Variant variant, Results results) throws IOException {
        String tests = "catalogue.tests." + (variant.framework().equals("josdk") ? "JosdkTests" : "LibraryTests");
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .configurationParameter(Variant.PARAMETER, variant.name())
                .build();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        var summary = listener.getSummary();
        List<Results.Failure> failures = summary.getFailures().stream()
                .map(failure -> new Results.Failure(
                        failure.getTestIdentifier().getDisplayName(),
                        failure.getException().toString()))
                .toList();
        if (summary.getTestsSucceededCount() == 0 && failures.isEmpty()) {
            throw new IllegalStateException("no test of " + tests + " has run for " + variant.name());
        }
        String line = "%d passed, %d skipped, %d failed, in %d s"
                .formatted(
                        summary.getTestsSucceededCount(),
                        summary.getTestsAbortedCount(),
                        failures.size(),
                        Duration.ofMillis(summary.getTimeFinished() - summary.getTimeStarted())
                                .toSeconds());
        requireNoShutdown();
        results.write(variant, line, failures);
        return line;
    }

    /** After Ctrl-C the kit ends its tests early, which is no result. The JVM then refuses any change of its hooks. */
    private static void requireNoShutdown() {
        Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
    }
}
