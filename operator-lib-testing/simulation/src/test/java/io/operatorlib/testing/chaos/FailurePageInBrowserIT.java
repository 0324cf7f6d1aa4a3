package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** Opens the timeline of a failure in Chromium and uses it like a person. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class FailurePageInBrowserIT {
    private static final Pattern RESULT = Pattern.compile("(?s)<pre id=\"result\">(.*?)</pre>");

    /** A script that points at a write, zooms in, and adds the results to the page. */
    private static final String SCRIPT = """
            <script>
            const drawn = kind => [...document.querySelectorAll("rect." + kind)];
            const results = [];
            addEventListener("error", event => results.push("error " + event.message));
            const times = () => [...svg.querySelectorAll("text")].map(text => text.textContent).filter(text => text.endsWith(" s"));
            results.push("writes " + drawn("write").length, "processes " + drawn("process").length, "faults " + drawn("fault").length, "missed " + drawn("missed").length);
            drawn("write")[0].dispatchEvent(new MouseEvent("mousemove", {clientX: 400, clientY: 40}));
            results.push("tip " + tip.style.display + " " + tip.textContent);
            const whole = times().join();
            svg.dispatchEvent(new WheelEvent("wheel", {deltaY: -1, clientX: 700, clientY: 40, cancelable: true}));
            results.push("zoomed " + (times().join() !== whole));
            const result = document.createElement("pre");
            result.id = "result";
            result.textContent = results.join("\\n");
            document.body.append(result);
            </script>
            """;

    @Test
    void thePageShowsTheRunDescribesMarksAndZooms(@TempDir Path folder) throws Exception {
        Path browser = Programs.onPath("chromium");
        var failure = catchThrowableOfType(
                ChaosFailure.class, () -> Chaos.of(20).into(folder).play(BuggyOperator.TAKES_FOR_GRANTED.scenario()));
        assertThat(failure).isNotNull();
        var page = page(folder);
        Files.writeString(page, Files.readString(page) + SCRIPT);
        var output = RESULT.matcher(dom(browser, page, folder));
        assertThat(output.find()).as("the script added its results").isTrue();
        assertThat(output.group(1).lines())
                .anyMatch(line -> line.matches("writes [1-9]\\d*"))
                .anyMatch(line -> line.matches("processes [1-9]\\d*"))
                .anyMatch(line -> line.matches("faults [1-9]\\d*"))
                .anyMatch(line -> line.matches("tip block [0-9.]+ s: effect \\d+: .*"))
                .contains("zoomed true")
                .noneMatch(line -> line.startsWith("error"));
    }

    @Test
    void thePageShowsMissedEvents(@TempDir Path folder) throws Exception {
        Path browser = Programs.onPath("chromium");
        var page = Files.writeString(folder.resolve("missed.html"), runWithMissedEvents() + SCRIPT);
        var output = RESULT.matcher(dom(browser, page, folder));
        assertThat(output.find()).as("the script added its results").isTrue();
        assertThat(output.group(1).lines())
                .anyMatch(line -> line.matches("missed [1-9]\\d*"))
                .noneMatch(line -> line.startsWith("error"));
    }

    /** The timeline of a run with edits while watches deliver nothing, and while they drop events. */
    static String runWithMissedEvents() {
        var schedule = Schedule.parse("""
                10 40 1 stale-watch
                12 1 1 paint it blue
                80 30 1 events skipped
                82 1 1 paint it white
                85 1 1 paint it blue
                90 1 1 a part is taken away
                140 20 3 crashes at writes
                141 1 1 paint it white""");
        var lines = new ArrayList<String>();
        var scenario = BuggyOperator.SOUND.scenario();
        var result = RunResult.of(
                new Check<>(scenario.name(), scenario, List.of(FaultFreeRuns.Timing.CONVERGED)),
                1,
                schedule,
                lines::add);
        assertThat(result.violated()).isEmpty();
        assertThat(lines)
                .anyMatch(line -> line.contains("event delivered late: "))
                .anyMatch(line -> line.contains("event dropped: "));
        return Timeline.of("a run without bugs", schedule, "nothing failed", lines);
    }

    private static Path page(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".html"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String dom(Path browser, Path page, Path folder) {
        return Command.of(browser, "--headless", "--no-sandbox") // a build may run as root
                .with("--disable-gpu", "--user-data-dir=" + folder.resolve("profile"), "--window-size=1400,900")
                .with("--dump-dom", page.toUri())
                .separateErrors()
                .run()
                .output();
    }
}
