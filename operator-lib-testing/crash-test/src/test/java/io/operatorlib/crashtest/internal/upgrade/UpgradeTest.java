package io.operatorlib.crashtest.internal.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.crashtest.internal.run.FailedRequest;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.run.UpgradeRun;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Snapshot;
import io.operatorlib.testing.internal.upgrade.Disruption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;

/** Settings, and verdicts on scripted runs. */
class UpgradeTest {
    private List<FailedRequest> refused = List.of();

    /** @param patch a merge patch for valid settings */
    private static Upgrade read(String patch) {
        JsonObject settings = Json.parse("""
                {command: [%s], env: {RELEASE: new}, setup: [crd.yaml], steps: [{apply: gadget-1.yaml}],
                 upgrade: {from: {env: {RELEASE: old}}, then: [{apply: gadget-2.yaml}]}}
                """.formatted(new JsonPrimitive(
                ProcessHandle.current().info().command().orElseThrow())));
        return Upgrade.read(
                Json.merged(settings, Json.parse(patch)).getAsJsonObject(),
                Checkout.file("operator-lib-testing/crash-test/examples/tiny"),
                Map.of());
    }

    @Test
    void theEarlierReleaseHasTodaysSettingsExceptItsOwn() {
        Upgrade upgrade = read("{}");

        assertThat(upgrade.earlier().launch().environment()).containsEntry("RELEASE", "old");
        assertThat(upgrade.today().launch().environment()).containsEntry("RELEASE", "new");
        assertThat(upgrade.earlier().launch().installation().setup()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{upgrade: old} | upgrade must be a map",
                "{upgrade: {form: {}}} | upgrade.form",
                "{upgrade: {from: {steps: []}}} | upgrade.from.steps",
                "{upgrade: {from: {env: {RELEASE: new}}}} | the same as",
                "{upgrade: {from: {command: [missing]}}} | the earlier release: 'missing' is not",
                "{upgrade: {then: []}} | one that does nothing would pass",
                "{upgrade: {then: [{apply: web.yaml}]}} | such as Gadget default/a",
                "{upgrade: {expect: [{a: b}]}} | in quotes",
                "{upgrade: {expect: [everything]}} | cannot expect",
                "{steps: [{apply: gadget-1.yaml}, {delete: gadget-2.yaml}]} | nothing to upgrade",
                "{pairs: 2} | injects no faults"
            })
    void wrongSettingsAreRefusedWithAdvice(String patch, String advice) {
        assertThatThrownBy(() -> read(patch))
                .isInstanceOf(CannotTestException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void anySettingsAreReadOrRefusedWithAMessage() {
        var random = new Random(1);
        List<String> places = List.of(
                "from: %s", "then: %s", "expect: %s", "from: {command: %s}", "from: {setup: %s}", "from: {env: %s}");
        List<String> wrappers = List.of("%s", "[%s]", "[[%s]]", "{apply: %s}", "[{apply: %s}]", "[{wait: %s}]");
        List<String> values = List.of("null", "''", "1", "{}", "[]", "gadget-2.yaml", "'deleted *'");
        for (int i = 0; i < 200; i++) {
            String patch = "{upgrade: {%s}}";
            for (List<String> choices : List.of(places, wrappers, values)) {
                patch = patch.replace("%s", choices.get(random.nextInt(choices.size())));
            }
            String settings = patch;
            Throwable thrown = catchThrowable(() -> read(settings));
            if (thrown != null) {
                assertThat(thrown).as(settings).isInstanceOf(CannotTestException.class);
            }
        }
    }

    private static RunResult run(int stepOfWrite, List<FailedRequest> refused, Symptom... symptoms) {
        var activity = new Activity(
                List.of(new Write(stepOfWrite, "patch", "gadgets", "a")),
                List.of(),
                false,
                List.of(),
                refused,
                List.of(),
                "");
        return new RunResult(
                Collections.nCopies(2, Snapshot.of(List.of())),
                List.of(symptoms),
                "",
                true,
                false,
                0,
                Duration.ZERO,
                activity);
    }

    private UpgradeResults judge(String patch, int stepOfWrite, Symptom... symptoms) {
        var changed = new Disruption(Disruption.Kind.CHANGED, "Secret default/login", "data.password", "differs");
        return UpgradeResults.judge(
                read(patch),
                new UpgradeRun.Result(
                        run(1, List.of()),
                        run(stepOfWrite, refused, symptoms),
                        stepOfWrite > 0,
                        true,
                        List.of(changed),
                        List.of(),
                        Map.of(),
                        "",
                        Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | 1",
                "{upgrade: {expect: ['changed Secret *']}} | 0",
                "{upgrade: {expect: ['changed Secret *', 'deleted *']}} | 1",
                "{upgrade: {expect: ['changed Secret *: data.token']}} | 2",
                "{ignore: ['Secret/login:data']} | 0",
                "{ignore: ['Secret/token']} | 1"
            })
    void unexpectedDisruptionsAndUnmetExpectationsFail(String patch, int failures) {
        assertThat(judge(patch, 1).failures()).hasSize(failures);
    }

    @Test
    void aWriteThatHasBecomeInvalidFails() {
        refused = List.of(
                new FailedRequest("patch deployments.apps", "", 422),
                new FailedRequest("create pods/exec", "", 404),
                new FailedRequest("create events", "", 422));
        assertThat(judge("{ignore: [Secret]}", 1).failures())
                .extracting(UpgradeResults.Failure::key)
                .containsExactly("refused: patch deployments.apps (status 422)");
    }

    @Test
    void aMissingPermissionFails() {
        assertThat(judge("{ignore: [Secret]}", 1, Symptom.missingPermission("get pods"))
                        .failures())
                .extracting(UpgradeResults.Failure::key)
                .containsExactly("forbidden: get pods");
    }

    @Test
    void aWriteAtTheStartDoesNotShowThatTheReleaseWorks() {
        assertThat(judge("{upgrade: {then: [{unreadyPod: a}]}}", 0).obstacle()).contains("wrote nothing");
    }
}
