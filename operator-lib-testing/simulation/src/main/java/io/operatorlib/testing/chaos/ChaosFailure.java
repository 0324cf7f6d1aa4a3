package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.ThreadLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/**
 * Thrown when a run of a chaos test failed. The message says what happened instead of the expected, which steps are
 * enough to reproduce it, and how to replay them.
 */
public final class ChaosFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    /** Lines with steps in the message, so that the replay command is among its first ten lines. */
    private static final int STEPS = 4;

    ChaosFailure(String message) {
        super(ThreadLines.moveToEnd(message));
    }

    /** Reduces the failed schedule, writes the files for a replay, and describes the failure. */
    static <W> ChaosFailure of(Check<W> check, Chaos.Played failed, Path folder) {
        var scenario = check.scenario();
        long seed = failed.seed();
        var violated = failed.result().violated();
        var few = Shrinking.of(
                failed.schedule(),
                smaller -> RunResult.of(check, seed, smaller, null).violated().equals(violated));
        var lines = new ArrayList<String>();
        var result = RunResult.of(check, seed, few, lines::add);
        var failure = result.failure().or(failed.result()::failure).orElseThrow();
        var file = check.name().replaceAll("\\W+", "-") + "-" + seed;
        var schedule = folder.resolve(file + ".schedule");
        var timeline = folder.resolve(file + ".html");
        try {
            Files.createDirectories(folder);
            Files.writeString(schedule, few + "\n");
            Files.writeString(timeline, Timeline.of(scenario.name() + ", seed " + seed, few, failure.message(), lines));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of a failure", e);
        }
        var text = new ArrayList<String>();
        var message = result.journal().errors().addTo(failure.message());
        int details = 1 + result.journal().errors().describe(message.get(0)).size();
        text.add("scenario \"" + scenario.name() + "\" failed with seed " + seed + ": " + message.get(0));
        if (!failure.difference().isEmpty() && !message.get(0).contains(failure.difference())) {
            text.add("  difference from runs without faults: " + failure.difference());
        }
        text.add("  steps that are enough to reproduce it: " + few.steps().size() + " of "
                + failed.schedule().steps().size() + " (start, duration, random choice, name; in seconds)");
        int shown = few.steps().size() > STEPS ? STEPS - 1 : few.steps().size();
        few.steps().subList(0, shown).forEach(step -> text.add("    " + step));
        if (shown < few.steps().size()) {
            text.add("    and " + (few.steps().size() - shown) + " more in the schedule's file");
        }
        var path = schedule.toAbsolutePath().toString();
        text.add("  replay: "
                + ReplayCommand.with("-D" + Chaos.REPLAY + "=" + ReplayCommand.quoted(check.name() + "/" + seed) + " -D"
                        + Chaos.SCHEDULE + "=" + (path.matches("[\\w/.-]+") ? path : ReplayCommand.quoted(path))));
        message.subList(1, details).forEach(error -> text.add("  " + error));
        text.add("  timeline, for a browser: " + timeline.toAbsolutePath());
        if (!result.violated().equals(violated)) {
            text.add("advice: the same seed gave another result. Runs must not share a server or other state, and must"
                    + " take time, threads and random numbers from SimPorts");
        }
        text.addAll(message.subList(details, message.size()));
        var edits = few.steps().stream()
                .filter(step -> scenario.editNames().contains(step.name()))
                .toList();
        if (edits.size() < few.steps().size()) {
            text.addAll(result.journal()
                    .describeOmitted(RunResult.of(check, seed, new Schedule(edits), _ -> {})
                            .journal()));
        }
        text.addAll(result.journal().excerpt());
        return new ChaosFailure(String.join("\n", text));
    }
}
