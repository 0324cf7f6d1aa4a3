package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.cluster.TestCluster;
import io.operatorlib.crashtest.internal.install.Replacement;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.state.Snapshot;
import io.operatorlib.testing.internal.upgrade.Disruption;
import io.operatorlib.testing.internal.upgrade.ExpectedDisruptions;
import io.operatorlib.testing.internal.upgrade.RenamedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays an upgrade once, on one cluster. Used by one thread.
 *
 * <p><b>Flow.</b> The earlier release plays its steps, and is killed. Today's is installed over it, plays its own steps, and
 * gets the patience for its timers. All that happens from the kill on is compared, because some operators leave a resource
 * alone until its next edit. If a Secret may have been renamed, today's release also plays the earlier steps on a new cluster.
 *
 * <p><b>Guarantees.</b> However the run ends, its processes are killed and its files are deleted.
 */
public final class UpgradeRun {
    /** In quiet times. Work that the earlier release has not finished would be blamed on today's. */
    private static final int EARLIER_PAUSE = 6;

    private static final int TODAYS_PAUSE = 2;

    /**
     * What happened.
     *
     * @param today null if today's release did not play its steps
     * @param reacted whether today's release changed an object in its steps
     * @param renamesChecked false if a Secret may have been renamed, and the run that would tell has failed
     * @param invalid the updates of single objects that stayed invalid, and only for today's release
     * @param compared the number of objects of each kind that the earlier release left
     * @param obstacle why the run could not go on, or empty
     */
    public record Result(
            RunResult earlier,
            @Nullable RunResult today,
            boolean reacted,
            boolean renamesChecked,
            List<Disruption> disruptions,
            List<FailedRequest> invalid,
            Map<String, Long> compared,
            String obstacle,
            Duration took) {}

    private final Scenario earlier;
    private final Scenario today;
    private final ExpectedDisruptions expected;
    private final Secrets secrets;
    private final BooleanSupplier cancelled;
    private final Consumer<String> progress;
    private final List<Disruption> disruptions = new ArrayList<>();
    private final InvalidWrites invalidEarlier = new InvalidWrites();
    private final InvalidWrites invalidToday = new InvalidWrites();
    private @Nullable RunResult todaysRun;

    public UpgradeRun(
            Scenario earlier,
            Scenario today,
            ExpectedDisruptions expected,
            Secrets secrets,
            BooleanSupplier cancelled,
            Consumer<String> progress) {
        this.earlier = earlier;
        this.today = today;
        this.expected = expected;
        this.secrets = secrets;
        this.cancelled = cancelled;
        this.progress = progress;
    }

    /** @param objection tells why the earlier release's run is no basis for a test */
    public Result play(Function<RunResult, Optional<String>> objection) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        Path folder = Files.createTempDirectory("crash-test");
        try (TestCluster cluster = TestCluster.start(List.of(earlier, today), folder)) {
            var replacement = new Replacement(
                    cluster.client(),
                    earlier.launch().installation(),
                    today.launch().installation());
            var recorder = new UpgradeRecorder(cluster.client(), replacement::isInstalled, secrets);
            RunResult first = playEarlier(cluster, Files.createDirectory(folder.resolve("old")), recorder);
            String obstacle = objection.apply(first).orElse("");
            if (obstacle.isEmpty()) {
                try {
                    playToday(cluster, Files.createDirectory(folder.resolve("new")), recorder, replacement);
                } catch (CannotTestException | ApiException e) {
                    obstacle = "today's release: " + e.getMessage();
                }
            }
            boolean renamesChecked = true;
            if (todaysRun != null && !todaysRun.crashLoop()) {
                try {
                    renamesChecked = checkRenames(
                            recorder.compareSecrets(Stream.concat(first.writes().stream(), todaysRun.writes().stream())
                                    .toList()));
                } catch (CannotTestException e) {
                    renamesChecked = false;
                    obstacle = "today's release on a new cluster: " + e.getMessage();
                }
            }
            return new Result(
                    first,
                    todaysRun,
                    recorder.reacted(),
                    renamesChecked,
                    List.copyOf(disruptions),
                    invalidToday.notIn(invalidEarlier),
                    recorder.countKinds(),
                    obstacle,
                    Supervisor.since(begun));
        } finally {
            Folders.delete(folder);
        }
    }

    private RunResult playEarlier(TestCluster cluster, Path folder, UpgradeRecorder recorder)
            throws IOException, InterruptedException {
        progress.accept("The earlier release plays the scenario");
        try (var testbed = new Testbed(earlier, folder, cluster)) {
            testbed.setUp();
            var traffic = new Traffic();
            traffic.record(testbed.proxy());
            invalidEarlier.record(testbed.proxy());
            RunResult run = Run.playOn(testbed, traffic, earlier, planEarlierSteps(), secrets, cancelled);
            recorder.begin(); // while its conversion webhook still answers
            testbed.operator().kill();
            traffic.leases().forEach(cluster.client()::deleteLease);
            return run;
        }
    }

    private RunPlan planEarlierSteps() {
        return RunPlan.reference(earlier.waits().quiet().multipliedBy(EARLIER_PAUSE), _ -> false);
    }

    /**
     * Returns false if today's release cannot play the earlier steps, as when their API version is no longer served.
     *
     * @throws CannotTestException if it exits, or does not do its work
     */
    private boolean checkRenames(RenamedSecrets renames) throws IOException, InterruptedException {
        if (!renames.arePossible()) {
            return true;
        }
        progress.accept("Today's release plays the scenario on a new cluster, to tell renamed Secrets from added ones");
        RunResult fresh;
        try {
            fresh = Run.play(
                    today.withSteps(earlier.steps().stream()
                            .map(UpgradeRun::withLastingWaits)
                            .toList()),
                    planEarlierSteps(),
                    secrets,
                    cancelled);
        } catch (CannotTestException | ApiException _) {
            return false;
        }
        if (fresh.crashLoop()) {
            throw new CannotTestException(
                    "the operator exited." + Logs.excerpt(fresh.activity().log()));
        }
        Snapshot end = fresh.snapshots().get(fresh.lastStep());
        if (!fresh.obstacle().isEmpty() && fresh.lastStep() > 0 && end.objects().equals(end.before())) {
            return false; // the step was refused
        }
        if (!fresh.obstacle().isEmpty()) {
            throw new CannotTestException(fresh.obstacle());
        }
        disruptions.addAll(renames.find(end.objects()));
        return true;
    }

    /** A wait for the value of a field may name the earlier release. */
    private static Step withLastingWaits(Step step) {
        return new Step(
                step.action(),
                step.source(),
                step.manifests(),
                step.waits().stream()
                        .filter(wait -> wait.text().matches(".* (condition|status\\.phase)=.*"))
                        .toList());
    }

    private void playToday(TestCluster cluster, Path folder, UpgradeRecorder recorder, Replacement replacement)
            throws IOException, InterruptedException {
        replacement.removeEarlier();
        disruptions.addAll(replacement.updateCrds());
        if (!expected.unexpected(disruptions).isEmpty()) {
            throw new CannotTestException("it was not started, because its CRD was refused.");
        }
        progress.accept("Today's release takes over, and is watched for "
                + Durations.format(today.waits().patience()) + " after its steps");
        try (var testbed = new Testbed(today, folder, cluster)) {
            testbed.setUp(replacement.remainder());
            var traffic = new Traffic();
            traffic.record(testbed.proxy());
            recorder.record(testbed.proxy());
            recorder.detectReaction(testbed.proxy(), call -> traffic.write(call).step() > 0);
            invalidToday.record(testbed.proxy());
            var plan = RunPlan.reference(
                    today.waits().quiet().multipliedBy(TODAYS_PAUSE),
                    step -> step == today.steps().size());
            todaysRun = Run.playOn(testbed, traffic, today, plan, secrets, cancelled);
            disruptions.addAll(recorder.end());
        }
    }
}
