package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RejectedValuesTest {
    @Test
    void structuresAndContentGoWhileShortValuesAndTheCauseStay() {
        assertThat(
                        RejectedValues.removed(
                                "spec.template",
                                "Invalid value: core.PodTemplateSpec{Env:[]core.EnvVar{core.EnvVar{Value:\"a: }\"}}, P:(*int64)(nil)}: field is immutable"))
                .isEqualTo("Invalid value: field is immutable");
        assertThat(RejectedValues.removed("data[key]", "Invalid value: \"hunter2\": not JSON"))
                .isEqualTo("Invalid value: not JSON");
        assertThat(RejectedValues.removed("metadata.name", "Invalid value: \"A: b\": must be lower case"))
                .isEqualTo("Invalid value: \"A: b\": must be lower case");
        assertThat(RejectedValues.removed("spec", "Forbidden: pod updates may not change fields\n- Value: \"a\""))
                .isEqualTo("Forbidden: pod updates may not change fields");
    }

    @Test
    void theMessageOfARuleStaysWholeWhenTheServerShowsNoValue() {
        for (String rule : List.of(
                "size 0 needs a volume, ".repeat(5) + "or data is lost: set storage",
                "items[0] must be one of [a, b]",
                "\"mode\" must be one of {a, b}",
                "failed rule: self.a in [1, 2]")) {
            assertThat(RejectedValues.removed("spec", "Invalid value: " + rule)).isEqualTo("Invalid value: " + rule);
        }
        for (String value : List.of("map[string]interface {}{\"a\":\"b c\"}", "[\"b c\"]", "\"b\\\" c\"")) {
            assertThat(RejectedValues.removed("env.value", "Invalid value: " + value + ": is wrong"))
                    .isEqualTo("Invalid value: is wrong");
        }
    }

    @Test
    void noTextInsideAValueReachesTheMessageOrHidesTheCause() {
        var random = new SplittableRandom(1);
        String alphabet = "\"\\{}[](): a\n";
        for (int i = 0; i < 2_000; i++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(12), 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
            var value = Json.with(new JsonObject(), "env", Json.array(List.of(text.toString())));
            assertThat(RejectedValues.removed("spec.template", "Invalid value: " + value + ": field is immutable"))
                    .as(value.toString())
                    .isEqualTo("Invalid value: field is immutable");
            assertThat(RejectedValues.removed("spec", "Invalid value: " + text)).startsWith("Invalid value");
        }
    }
}
