package io.operatorlib.crashtest.internal.upgrade;

import io.operatorlib.crashtest.internal.run.FailedRequest;
import io.operatorlib.crashtest.internal.run.Logs;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.run.UpgradeRun;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.search.Baseline;
import io.operatorlib.testing.internal.upgrade.Disruption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict on an upgrade.
 *
 * @param accepted the disruptions that the scenario expects, and known findings
 * @param obstacle why the upgrade was not tested, or not to its end; else empty
 */
public record UpgradeResults(List<Failure> failures, List<String> accepted, String obstacle, UpgradeRun.Result run) {
    /** @param key is the same in every run */
    public record Failure(String key, String text) {}

    static UpgradeResults judge(Upgrade upgrade, UpgradeRun.Result run) {
        var failures = new ArrayList<Failure>();
        var accepted = new ArrayList<String>();
        List<Disruption> unexpected = upgrade.expected().unexpected(run.disruptions());
        for (Disruption one : run.disruptions()) {
            String text = one.toString();
            if (!unexpected.contains(one)) {
                accepted.add(text);
            } else if (!isIgnored(one, upgrade.today())) {
                failures.add(new Failure(one.key(), text));
            }
        }
        RunResult today = run.today();
        String obstacle = run.obstacle();
        if (today != null) {
            for (Failure symptom : findMisbehavior(run, today)) {
                String text = "after the upgrade, " + symptom.text();
                if (upgrade.today().known().stream().anyMatch(known -> known.covers(List.of(), symptom.key()))) {
                    accepted.add(text);
                } else {
                    failures.add(new Failure(symptom.key(), text));
                }
            }
            obstacle = findObstacle("today's release", upgrade.today(), today).orElse(obstacle);
            if (obstacle.isEmpty() && !run.reacted()) {
                obstacle =
                        "today's release: the operator's writes changed nothing that is compared, so nothing shows that it"
                                + " works. Give upgrade.then a step to which it must react, with a wait for the result.";
            }
        }
        if (obstacle.isEmpty()) {
            upgrade.expected()
                    .unmet(run.disruptions())
                    .forEach(pattern -> failures.add(
                            new Failure(pattern, "\"" + pattern + "\" did not happen; remove it from upgrade.expect")));
        }
        return new UpgradeResults(failures, accepted, obstacle, run);
    }

    /** Plays the upgrade, and judges it. */
    public static UpgradeResults test(
            Upgrade upgrade, Secrets secrets, BooleanSupplier cancelled, Consumer<String> progress)
            throws InterruptedException {
        try {
            return judge(
                    upgrade,
                    new UpgradeRun(upgrade.earlier(), upgrade.today(), upgrade.expected(), secrets, cancelled, progress)
                            .play(run -> findObstacle("the earlier release", upgrade.earlier(), run)));
        } catch (IOException e) {
            throw new CannotTestException("the upgrade could not be carried out: " + e, e);
        }
    }

    /** Includes writes that have become invalid, such as that of an immutable field. A refused CRD is a disruption. */
    private static List<Failure> findMisbehavior(UpgradeRun.Result run, RunResult today) {
        Stream<FailedRequest> ofWholeKinds = today.activity().invalid().stream()
                .filter(request -> !run.earlier().activity().invalid().contains(request))
                .filter(request -> run.invalid().stream()
                        .noneMatch(update -> update.operation().equals(request.operation())));
        return Stream.concat(
                        today.symptoms().stream().map(symptom -> new Failure(symptom.key(), symptom.text())),
                        Stream.concat(run.invalid().stream(), ofWholeKinds)
                                .filter(request -> !request.concernsCrds())
                                .map(request -> new Failure(
                                        "refused: " + request, "the operator's request is always refused: " + request)))
                .toList();
    }

    /** Why a run does not show that its release works. */
    private static Optional<String> findObstacle(String release, Scenario scenario, RunResult run) {
        var baseline = new Baseline(scenario, run);
        String obstacle = baseline.obstacle();
        if (run.obstacle().isEmpty()
                && !run.crashLoop()
                && run.writes().stream().allMatch(write -> write.step() == 0)) {
            obstacle = "the operator wrote nothing in its steps, so nothing shows that it works. Give it a step"
                    + " to which it must react, with a wait if it is slow."
                    + Logs.excerpt(run.activity().log());
        }
        return obstacle.isEmpty()
                ? Optional.empty()
                : Optional.of(release + ": " + obstacle
                        + run.symptoms().stream()
                                .map(symptom -> "\nIn that run, " + symptom.text() + ".")
                                .collect(Collectors.joining()));
    }

    private static boolean isIgnored(Disruption one, Scenario scenario) {
        String[] words = one.object().split("[ /]", -1);
        return scenario.ignored().stream()
                .anyMatch(ignore -> ignore.covers(words[0], words[words.length - 1], one.field()));
    }
}
