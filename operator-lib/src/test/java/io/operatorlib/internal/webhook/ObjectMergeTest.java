package io.operatorlib.internal.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ObjectMergeTest {
    private static void assertMerge(String sent, String added, String expected) {
        JsonObject once = ObjectMerge.merge(Json.parse(sent), Json.parse(added));
        assertThat(once).isEqualTo(Json.parse(expected));
        assertThat(ObjectMerge.merge(once, Json.parse(added))).isEqualTo(once);
    }

    @Test
    void itemsAreMergedByTheirKeysAndKeepTheirPlaces() {
        assertMerge(
                "{containers: [{name: a, newer: 1, args: [x]}]}",
                "{containers: [{name: b}, {name: a, args: [y, y]}]}",
                "{containers: [{name: a, newer: 1, args: [y, y]}, {name: b}]}");
        assertMerge(
                "{ports: [{port: 53, protocol: TCP}, {port: 53, protocol: UDP}]}",
                "{ports: [{port: 53, name: a}]}",
                "{ports: [{port: 53, protocol: TCP, name: a}, {port: 53, protocol: UDP}]}");
        assertMerge(
                "{env: [{name: a, value: x}, {name: a, value: y}]}",
                "{env: [{name: a, value: z}]}",
                "{env: [{name: a, value: x}, {name: a, value: z}]}");
    }

    @Test
    void theTolerationsAndFinalizersOfOthersStay() {
        assertMerge(
                "{tolerations: [{key: a, effect: NoExecute}]}",
                "{tolerations: [{key: a}]}",
                "{tolerations: [{key: a, effect: NoExecute}, {key: a}]}");
        assertMerge("{finalizers: [a]}", "{finalizers: [b]}", "{finalizers: [a, b]}");
    }

    @Test
    void aVariableLosesItsFormerSource() {
        String plain = "{env: [{name: a, value: x}]}";
        String referring = "{env: [{name: a, valueFrom: {secretKeyRef: {key: k}}}]}";
        String other = referring.replace("secretKeyRef", "configMapKeyRef");
        assertMerge(referring, plain, plain);
        assertMerge(plain, referring, referring);
        assertMerge(referring, other, other);
    }

    @Test
    void aNodeMustMeetTheAffinityOfTheUserAndThatOfTheWebhook() {
        String pools = "{nodeSelectorTerms: [{matchExpressions: [{key: a}]}, {matchExpressions: [{key: b}]}]}";
        assertMerge("{}", pools, pools);
        assertMerge(
                "{nodeSelectorTerms: [{matchExpressions: [{key: zone}]}]}",
                pools,
                pools.replace("[{key", "[{key: zone}, {key"));
    }

    @Test
    void anItemWithoutAKeyIsRecognizedAfterItGotDefaults() {
        String defaulted = "{sources: [{serviceAccountToken: {path: a, expirationSeconds: 3600}}]}";
        assertMerge(defaulted, "{sources: [{serviceAccountToken: {path: a}}]}", defaulted);
    }

    @Test
    void aSecondMergeOfRandomObjectsChangesNothing() {
        for (int seed = 0; seed < 1000; seed++) {
            var random = new SplittableRandom(seed);
            JsonObject sent = generate(random, 3);
            JsonObject added = generate(random, 3);
            JsonObject original = sent.deepCopy();
            JsonObject once = ObjectMerge.merge(sent, added);
            assertThat(ObjectMerge.merge(once, added)).as("seed %d", seed).isEqualTo(once);
            assertThat(sent).as("seed %d", seed).isEqualTo(original);
        }
    }

    private static JsonObject generate(SplittableRandom random, int depth) {
        var object = new JsonObject();
        for (String field : List.of("name", "value")) {
            if (random.nextBoolean()) {
                object.addProperty(field, "v" + random.nextInt(3));
            }
        }
        for (String list : List.of("containers", "tolerations", "sources")) {
            if (depth > 0 && random.nextBoolean()) {
                var items = new JsonArray();
                for (int i = random.nextInt(4); i > 0; i--) {
                    items.add(generate(random, depth - 1));
                }
                object.add(list, items);
            }
        }
        return object;
    }
}
