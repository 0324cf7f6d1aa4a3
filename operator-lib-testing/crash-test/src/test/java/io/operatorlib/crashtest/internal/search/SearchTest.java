package io.operatorlib.crashtest.internal.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.crashtest.internal.report.Report;
import io.operatorlib.crashtest.internal.report.ReportFolder;
import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.crashtest.internal.run.FailedRequest;
import io.operatorlib.crashtest.internal.run.RunPlan;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.KnownFinding;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.crashtest.internal.search.Trial.Verdict;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Snapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;

/** Verdicts and reports, with scripted runs. */
class SearchTest {
    private static final Write WRITE = new Write(0, "patch", "gadgets", "a");

    private static Scenario scenario(int pairs, FaultKind... kinds) {
        return scenario(pairs, List.of(), kinds);
    }

    private static Scenario scenario(int pairs, List<KnownFinding> known, FaultKind... kinds) {
        Duration minute = Duration.ofMinutes(1);
        String java = ProcessHandle.current().info().command().orElseThrow();
        Scenario read = new ScenarioReader(
                        Json.parse("{command: [" + new JsonPrimitive(java) + "], steps: [{apply: gadget-1.yaml}]}"),
                        Checkout.file("operator-lib-testing/crash-test/examples/tiny"),
                        System.getenv())
                .read();
        return new Scenario(
                read.launch(),
                List.of(),
                true,
                read.containers(),
                new TreeSet<>(List.of(kinds)),
                pairs,
                0,
                10,
                known,
                List.of(),
                new Scenario.Waits(Duration.ofSeconds(1), minute, minute),
                2,
                null);
    }

    private static RunResult result(RunPlan plan, String phase) {
        return result(plan, phase, Collections.nCopies(1 + plan.faults().size(), WRITE));
    }

    /**
     * @param phase the status at the end; {@code late} is Ready after a minute, {@code missed} is Ready without the fault,
     *     {@code exits} a crash loop, {@code forbidden} a missing permission; the words after a plus sign are further fields
     */
    private static RunResult result(RunPlan plan, String phase, List<Write> writes) {
        JsonObject gadget = Json.parse("{kind: Gadget, metadata: {name: a}}");
        gadget.addProperty(
                "status", phase.replaceAll("late|missed|absorbed", "Ready").replaceAll("[+].*", ""));
        Stream.of(phase.split("[+]")).skip(1).forEach(field -> gadget.addProperty(field, true));
        Snapshot end = Snapshot.of(List.of(gadget));
        List<Symptom> symptoms = switch (phase) {
            case "exits" -> List.of(Symptom.crashLoop(""));
            case "forbidden" -> List.of(Symptom.missingPermission("get secrets"));
            default ->
                plan.expected().stream()
                        .flatMap(each -> each.differences(end).stream())
                        .map(Symptom::of)
                        .toList();
        };
        return new RunResult(
                List.of(end),
                symptoms,
                "",
                !phase.equals("missed"),
                phase.equals("absorbed"),
                0,
                Duration.ofSeconds(phase.equals("late") ? 60 : 0),
                new Activity(
                        writes,
                        List.of(),
                        false,
                        List.of(),
                        phase.startsWith("refused ")
                                ? List.of(new FailedRequest(phase.replace("refused", "create"), "", 422))
                                : List.of(),
                        List.of(new Activity.Event(0, Duration.ZERO, phase, "")),
                        phase));
    }

    private static Results search(Scenario scenario, Function<RunPlan, String> phase) throws InterruptedException {
        return new Search(scenario, plan -> result(plan, phase.apply(plan)), _ -> {}).run(List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "Ready, Ready, PASSED",
        "Stuck Stuck, Ready, FAILED",
        "Stuck Ready Stuck, Ready, FAILED",
        "exits exits, Ready, FAILED",
        "Stuck Ready Ready, Ready, FAILED",
        "Old Old, Old, ERROR",
        "forbidden, Ready, FAILED",
        "Stuck missed missed Stuck, Ready, FAILED",
        "Ready+x Ready+y Ready+z, Ready, ERROR",
        "missed Ready, Ready, PASSED",
        "missed missed, Ready, NOT_REACHED",
        "Stuck, Ready, ERROR"
    })
    void aWrongStateFailsUnlessTimeAloneExplainsIt(String runs, String control, Verdict verdict)
            throws InterruptedException {
        Iterator<String> phases = List.of(runs.split(" ")).iterator();
        Results results = search(
                scenario(0, FaultKind.KILLED_AFTER),
                plan -> !plan.faults().isEmpty()
                        ? phases.next()
                        : plan.patientAt().test(0) ? control : "Ready");
        assertThat(results.trials()).extracting(Trial::verdict).containsExactly(verdict);
    }

    @ParameterizedTest
    @CsvSource({"Ready, PASSED", "late, RECOVERED_LATE", "Stuck Ready Ready, FAILED", "Stuck late late, FAILED"})
    void eachRunIsJudgedAfterThePatience(String runs, Verdict verdict) throws InterruptedException {
        Iterator<String> phases = List.of(runs.split(" ")).iterator();
        Runner runner = plan ->
                result(plan, plan.isReference() ? "Ready" : plan.patientAt().test(0) ? phases.next() : "Pending");
        var search = new Search(scenario(0, FaultKind.KILLED_AFTER), runner, _ -> {});

        assertThat(search.run(List.of()).trials()).extracting(Trial::verdict).containsExactly(verdict);
    }

    @Test
    void theSecondFaultOfAPairHitsAWriteThatOnlyTheRecoveryMakes() throws InterruptedException {
        assertThat(search(scenario(9, FaultKind.KILLED_AFTER), _ -> "Ready").trials())
                .extracting(Trial::name)
                .containsExactly(
                        "killed-after patch gadgets a in step 0",
                        "killed-after patch gadgets a in step 0 + killed-after patch gadgets a #2 in step 0");
    }

    @Test
    void referenceRunsAreRepeatedAloneIfSomeCopiesExit() throws InterruptedException {
        var runs = new AtomicInteger();
        assertThat(search(scenario(0, FaultKind.CONFLICT), _ -> runs.incrementAndGet() == 2 ? "exits" : "Ready")
                        .count(Verdict.PASSED))
                .isOne();
    }

    @Test
    void workThatOnlyALongerWaitRevealsIsTested() throws InterruptedException {
        Results results = search(
                scenario(0, FaultKind.CONFLICT),
                plan -> plan.isReference() && plan.pause().toSeconds() > 5 ? "Ready" : "Pending");
        assertThat(results.count(Verdict.FAILED)).isOne();
    }

    @Test
    void referenceRunsThatNeverAgreeAreNoBasis() throws InterruptedException {
        var runs = new AtomicInteger();
        Results results =
                search(scenario(0, FaultKind.CONFLICT), _ -> runs.incrementAndGet() % 3 == 0 ? "Pending" : "Ready");
        assertThat(results.obstacle()).contains("disagree, even after 20s", "Gadget a: status");
        assertThat(results.trials()).isEmpty();
    }

    @Test
    void anOperatorWhoseWriteIsAlwaysRefusedIsNotTested() throws InterruptedException {
        assertThat(search(scenario(0, FaultKind.CONFLICT), _ -> "refused pods").obstacle())
                .contains("never succeeds: create pods");
    }

    @Test
    void eventsThatAreAlwaysRefusedAreListedButFailNoTest() throws InterruptedException {
        Scenario scenario = scenario(0, FaultKind.CONFLICT);
        Results results = search(scenario, _ -> "refused events");

        assertThat(results.complete()).isTrue();
        assertThat(new Report(scenario, results, Trial::name).text())
                .contains("Always refused, even without faults: create events (status 422)");
    }

    @Test
    void aFaultThatTheClientMayHaveAbsorbedIsReportedAsNotChecked() throws InterruptedException {
        Scenario scenario = scenario(0, FaultKind.SERVER_ERROR);

        assertThat(new Report(scenario, search(scenario, _ -> "absorbed"), Trial::name).text())
                .contains("may have absorbed 1 of the faults", "server-error patch gadgets a in step 0");
    }

    @Test
    void aTestThatInjectsNothingIsIncomplete() throws InterruptedException {
        assertThat(search(scenario(0, FaultKind.CONFLICT), _ -> "missed").obstacle())
                .contains("most faults missed");
        assertThat(search(scenario(0, FaultKind.STALE_RESTART), _ -> "Ready").obstacle())
                .contains("none of the faults");
    }

    @Test
    void aReplayIsRepeatedUntilARaceShows() throws InterruptedException {
        var runs = new AtomicInteger();
        Results results = new Search(
                        scenario(0),
                        plan -> result(
                                plan, !plan.isReference() && runs.incrementAndGet() % 7 == 0 ? "Stuck" : "Ready"),
                        _ -> {})
                .run(List.of(Fault.parse("conflict patch gadgets a in step 0")));
        assertThat(results.with(Verdict.FAILED))
                .extracting(Trial::detail)
                .singleElement()
                .asString()
                .startsWith("in two of 14 runs");
    }

    @Test
    void theLastOfAVaryingNumberOfWritesIsHit() throws InterruptedException {
        Runner runner = plan -> {
            int hit = plan.isReference() ? 0 : plan.faults().get(0).occurrence();
            return result(
                    plan,
                    hit == 7 ? "Stuck" : hit > 7 ? "missed" : "Ready",
                    Collections.nCopies(hit == 0 ? 9 : 7, WRITE));
        };
        assertThat(new Search(scenario(0, FaultKind.SERVER_ERROR), runner, _ -> {})
                        .run(List.of())
                        .with(Verdict.FAILED))
                .extracting(Trial::name)
                .containsExactly("server-error patch gadgets a #last in step 0");
    }

    @Test
    void findingsAreGroupedByCauseAndNotByField() throws InterruptedException {
        List<Write> writes = Stream.of("a", "b", "c", "d").map(WRITE::named).toList();
        Map<String, String> ends = Map.of("a", "Stuck+x", "b", "Stuck", "d", "Stuck");
        Runner runner = plan -> {
            String hit = plan.isReference() ? "" : plan.faults().get(0).write().name();
            return result(
                    plan,
                    ends.getOrDefault(hit, "Ready"),
                    writes.stream().filter(write -> !write.name().equals(hit)).toList());
        };
        assertThat(new Search(scenario(0, FaultKind.KILLED_BEFORE), runner, _ -> {})
                        .run(List.of())
                        .findings())
                .extracting(finding -> finding.trials().size())
                .containsExactly(2, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "CONFLICT, Stuck, No new wrong state",
        "CONFLICT, Stuck+x, 1. Gadget a: x is true",
        "REPLY_LOST, Stuck, 1 wrong state",
        "CONFLICT, Ready, 'Known, but not seen: Gadget a: status'"
    })
    void aKnownFindingHidesNoOtherSymptomOrFault(FaultKind kind, String phase, String text, @TempDir Path folder)
            throws Exception {
        Scenario first = scenario(0, FaultKind.CONFLICT);
        new ReportFolder(folder, new Secrets())
                .write(new Report(first, search(first, plan -> plan.isReference() ? "Ready" : "Stuck"), Trial::name));
        Scenario next = scenario(0, KnownFinding.read(folder.resolve("findings.yaml")), kind);
        assertThat(new Report(next, search(next, plan -> plan.isReference() ? "Ready" : phase), Trial::name).text())
                .contains(text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTrialThatDifferedSurvivesAnInterruption(boolean ofTheControlRun) throws InterruptedException {
        var withFault = new AtomicInteger();
        Results results = search(scenario(0, FaultKind.CONFLICT), plan -> {
            boolean confirms = plan.isReference() ? plan.patientAt().test(0) : withFault.incrementAndGet() > 1;
            if (confirms && plan.isReference() == ofTheControlRun) {
                throw new CancellationException();
            }
            return plan.isReference() ? "Ready" : "Stuck";
        });
        assertThat(results.interrupted()).isTrue();
        assertThat(results.suspicions()).hasSize(1);
    }

    @Test
    @Timeout(60)
    void furtherRunsWaitWhileTheMachineIsSaturated() throws InterruptedException {
        var samples = new AtomicInteger();
        var started = new LinkedBlockingQueue<Integer>();
        Runner endless = _ -> {
            started.add(samples.get());
            new CountDownLatch(1).await();
            throw new AssertionError();
        };
        var runs = new Runs(endless, 16, 1, () -> samples.incrementAndGet() < 2 ? 1 : 0);
        for (int expected : List.of(0, 0, 2)) {
            assertThat(runs.start(RunPlan.reference(Duration.ZERO, _ -> false))).isNotDone();
            assertThat(started.take()).isEqualTo(expected);
        }
        assertThat(runs.end(Duration.ofMinutes(1))).isTrue();
    }

    @Test
    void anInterruptedSearchKeepsFinishedTrials() throws InterruptedException {
        Results results = search(scenario(0, FaultKind.KILLED_AFTER, FaultKind.CONFLICT), plan -> {
            if (Fault.format(plan.faults()).startsWith("conflict")) {
                throw new CancellationException();
            }
            return "Ready";
        });
        assertThat(results.interrupted()).isTrue();
        assertThat(results.trials()).hasSize(1);
    }

    @Test
    void reportsShowTheFaultFreeRunAndFailForAStateThatWasWrongOnce(@TempDir Path folder) throws Exception {
        Scenario scenario = scenario(0, FaultKind.CONFLICT);
        var runs = new AtomicInteger();
        Results results =
                search(scenario, plan -> !plan.faults().isEmpty() && runs.incrementAndGet() == 1 ? "Stuck" : "Ready");
        new ReportFolder(folder, new Secrets()).write(new Report(scenario, results, Trial::name));

        assertThat(folder.resolve("report.txt"))
                .content()
                .startsWith("1. ")
                .contains("in one run only", "wrote: gadgets.");
        assertThat(folder.resolve("report.html")).content().contains("<pre>Stuck</pre>", "<pre>Ready</pre>");
        assertThat(folder.resolve("junit.xml")).content().contains("<failure").doesNotContain("<skipped");
        assertThat(folder.resolve("junit.xml")).content().containsPattern("<testcase [^>]* time=\"\\d+\\.\\d{3}\"");
        assertThat(results.trials().get(0).took()).isPositive();
    }

    @Test
    void everyReportSaysWhatWasNotChecked(@TempDir Path folder) throws Exception {
        Scenario scenario = scenario(0, FaultKind.KILLED_AFTER, FaultKind.CONFLICT);
        Results results =
                search(scenario, plan -> Fault.format(plan.faults()).startsWith("conflict") ? "missed" : "Ready");
        new ReportFolder(folder, new Secrets()).write(new Report(scenario, results, Trial::name));

        for (String file : List.of("report.txt", "report.html", "junit.xml")) {
            assertThat(folder.resolve(file))
                    .content()
                    .contains(
                            "Not checked: pairs",
                            "write was not reached",
                            "Not checked: effects outside",
                            "extra restarts")
                    .containsPattern("Not checked: the faults .*conflict")
                    .doesNotContainPattern("Not checked: the faults .*killed-after");
        }
    }

    @Test
    void aTrialWithAnotherFirstSymptomIsNotCalledTheSame() throws Exception {
        Scenario scenario = scenario(0, FaultKind.KILLED_AFTER, FaultKind.CONFLICT);
        Results results = search(
                scenario,
                plan -> plan.faults().isEmpty()
                        ? "Ready"
                        : Fault.format(plan.faults()).startsWith("conflict") ? "Stale" : "Failed");

        assertThat(new Report(scenario, results, Trial::name).text())
                .contains("1 wrong state in 2 trials")
                .containsPattern("same cause, another symptom: conflict .*Stale")
                .doesNotContain("same for");
    }

    @Test
    void reportsGroupFaultsAndKeepTheOperatorsTextAsText(@TempDir Path folder) throws Exception {
        Scenario scenario = scenario(0, FaultKind.KILLED_AFTER, FaultKind.CONFLICT);
        Results results = search(scenario, plan -> plan.faults().isEmpty() ? "Ready" : "<script>&\"]]>\0\33[2J\uD800");
        new ReportFolder(folder, new Secrets())
                .write(new Report(scenario, results, _ -> "crash-test 'it'\\''s $HOME'"));

        assertThat(folder.resolve("report.txt"))
                .content()
                .contains("1 wrong state in 2 trials", "same for: conflict", "'it'\\''s $HOME'");
        for (String file : List.of("report.html", "junit.xml")) {
            var document = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(folder.resolve(file).toFile());
            assertThat(document.getDocumentElement().getTextContent()).contains("<script>&");
        }
    }
}
