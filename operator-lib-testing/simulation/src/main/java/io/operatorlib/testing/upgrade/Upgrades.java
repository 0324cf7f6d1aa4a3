package io.operatorlib.testing.upgrade;

import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.internal.MutedLogs;
import io.operatorlib.testing.internal.upgrade.ExpectedDisruptions;
import io.operatorlib.testing.internal.upgrade.ReleaseRecord;
import io.operatorlib.testing.internal.upgrade.UpgradeRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tests whether a new release of an operator disrupts the applications that an earlier release has set up.
 *
 * <pre>{@code
 * Upgrades.record(scenario, Path.of("releases/1.0.yaml")); // once, with the code of 1.0; commit the file
 * Upgrades.verify(scenario, Path.of("releases"));          // in every later build
 * }</pre>
 *
 * <p>Both run the scenario's setup in a simulation, and wait for its expectations. They use neither its edits nor its faults.
 */
public final class Upgrades {
    private static final long RECORD_SEED = 1;

    /** Another one, so that a scenario that depends on chance fails at once, and not after some later change of the operator. */
    private static final long VERIFY_SEED = 2;

    private Upgrades() {}

    /**
     * Writes the objects that a scenario leaves into a new file. Given and generated values of Secrets are replaced by stand-ins
     * before the operator reads them, so the file has neither these values nor checksums of them.
     *
     * @param notSecret values of Secrets that the file may have, as {@code namespace/name/key}; {@code *} is any text. Name
     *     those that the operator computes or parses, such as a URL
     * @throws AssertionError if the file exists with other content, if it would reveal a value, or if the operator reconciles nothing
     */
    public static void record(ChaosScenario<?> scenario, Path file, String... notSecret) {
        simulate(scenario, RECORD_SEED, run -> run.record(List.of(notSecret))).write(file);
    }

    /**
     * Starts the scenario's operator on recorded objects. Fails if it restarts a workload, deletes an object, runs a Job, changes
     * a value of a Secret, separates a StatefulSet from its claims or a Service from its pods,
     * cannot install a CRD, or does not reconcile a recorded resource.
     *
     * @param records a file of {@link #record}, or a folder whose YAML files are all tested
     * @param expected intended disruptions as the failure names them, such as {@code "restarted Deployment default/web:
     *     *.image"}; {@code *} is any text. Each must occur with each record
     * @throws AssertionError also if there is no record
     */
    public static void verify(ChaosScenario<?> scenario, Path records, String... expected) {
        var intended = new ExpectedDisruptions(List.of(expected));
        for (Path file : list(records)) {
            ReleaseRecord record = ReleaseRecord.read(file);
            List<String> problems = simulate(scenario, VERIFY_SEED, run -> run.upgrade(record, intended));
            if (!problems.isEmpty()) {
                throw new AssertionError("the upgrade from " + file + " failed:\n  " + String.join("\n  ", problems));
            }
        }
    }

    private static List<Path> list(Path records) {
        boolean folder = Files.isDirectory(records);
        try (Stream<Path> all = folder ? Files.walk(records, FileVisitOption.FOLLOW_LINKS) : Stream.of(records)) {
            List<Path> files = all.filter(Files::isRegularFile)
                    .filter(file ->
                            !folder || String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.ya?ml"))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new AssertionError("there is no record at " + records.toAbsolutePath()
                        + ": call Upgrades.record with the code of the last release, and commit its file");
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + records, e);
        }
    }

    private static <R> R simulate(ChaosScenario<?> scenario, long seed, Function<UpgradeRun, R> body) {
        return MutedLogs.during(() -> ChaosScenario.Internals.simulate(scenario, seed, body));
    }
}
