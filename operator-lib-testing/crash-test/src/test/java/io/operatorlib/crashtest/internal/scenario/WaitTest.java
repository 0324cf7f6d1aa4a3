package io.operatorlib.crashtest.internal.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which waits were false before a step. */
class WaitTest {
    private static final String READY = "conditions: [{type: Ready, status: 'True'}]";

    private static JsonObject gadget(String uid, int generation, String status) {
        return Json.parse("{metadata: {uid: %s, generation: %s}, status: {%s}}".formatted(uid, generation, status));
    }

    private static boolean wasFalse(String check, JsonObject before, JsonObject after) {
        return Wait.parse("Gadget/a " + check).wasFalse(List.of(before), List.of(after));
    }

    @Test
    void aFieldMustHaveHadAnotherValue() {
        JsonObject before = gadget("x", 1, "size: 1, phase: Ready");
        JsonObject after = gadget("x", 2, "size: 2, phase: Ready");

        assertThat(wasFalse("status.size=2", before, after)).isTrue();
        assertThat(wasFalse("status.phase=Ready", before, after)).isFalse();
    }

    @Test
    void aConditionThatStaysTrueCountsOnlyForANewObservedGeneration() {
        JsonObject first = gadget("x", 1, READY + ", observedGeneration: 1");

        assertThat(wasFalse("condition=Ready", first, gadget("x", 2, READY + ", observedGeneration: 2")))
                .isTrue();
        assertThat(wasFalse("condition=Ready", first, first)).isFalse();
        assertThat(wasFalse("condition=Ready", gadget("x", 1, READY), gadget("x", 2, READY)))
                .isFalse();
    }

    @Test
    void aReplacedObjectCountsUnlessAnotherOneMetTheWaitAllAlong() {
        JsonObject old = gadget("x", 1, "");
        JsonObject replacement = gadget("y", 1, "");
        JsonObject other = gadget("z", 1, "");

        assertThat(wasFalse("exists", old, replacement)).isTrue();
        assertThat(Wait.parse("Gadget/* exists").wasFalse(List.of(old, other), List.of(replacement, other)))
                .isFalse();
    }

    @Test
    void aDeletedObjectMustHaveExisted() {
        Wait wait = Wait.parse("Gadget/a deleted");

        assertThat(wait.wasFalse(List.of(gadget("x", 1, "")), List.of())).isTrue();
        assertThat(wait.wasFalse(List.of(), List.of())).isFalse();
    }

    @Test
    void aFieldThatANewObjectLacksProvesNothing() {
        var wait = Wait.parse("Gadget/a status.failures=0");

        assertThat(wait.wasFalse(List.of(), List.of(new JsonObject()))).isFalse();
        assertThat(wait.wasFalse(List.of(), List.of(Json.parse("{\"status\": {\"failures\": 0}}"))))
                .isTrue();
    }
}
