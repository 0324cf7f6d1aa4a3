package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class JsonBodyTest {
    private static final KindRef CONFIG_MAPS = BuiltInKinds.of(V1ConfigMap.class);
    private static final ResourceKey KEY = new ResourceKey("ns", "web");
    private static final String HALF = Character.toString(0x1f600).substring(0, 1);

    private final ScriptedApi api = new ScriptedApi();
    private final KubeClient client = new KubeClient(api);

    private static JsonObject entry(String key, String text) {
        return Json.with(new JsonObject(), key, new JsonPrimitive(text));
    }

    @Test
    void anApplyMeansTheSameInJsonAndInYaml() {
        var all = new StringBuilder();
        IntStream.rangeClosed(0, 0xffff)
                .filter(point -> !Character.isSurrogate((char) point))
                .forEach(all::appendCodePoint);
        api.reply(200, "{}");

        client.apply(CONFIG_MAPS, KEY, entry("text", all.toString()), "test", true);

        String body = api.requests.get(0).body();
        Map<String, String> asYaml = new Yaml().load(body);
        assertThat(asYaml).containsEntry("text", all.toString());
        assertThat(Json.text(Json.parse(body), "text")).isEqualTo(all.toString());
    }

    @Test
    void aLoneSurrogateIsRefusedWithItsPathAndWithoutTheText() {
        JsonObject object = Json.with(new JsonObject(), "data", entry("password", "hunter2" + HALF));

        assertThatThrownBy(() -> client.apply(CONFIG_MAPS, KEY, object, "test", true))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("because data.password has half of a character")
                .hasMessageNotContaining("hunter2");
        assertThat(api.requests).isEmpty();
    }

    @Test
    void anApplyWithAKeyThatYamlCannotReadIsRefusedWithItsPath() {
        for (String key : List.of("k".repeat(1023), Character.toString(0x85).repeat(200))) {
            JsonObject object = Json.with(new JsonObject(), "spec", entry(key, "text"));

            assertThatThrownBy(() -> client.apply(CONFIG_MAPS, KEY, object, "test", true))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContainingAll("because the key spec.", "... is too long for an apply");
        }
        assertThat(api.requests).isEmpty();
    }

    @Test
    void theLongestKeyThatYamlReadsIsSent() {
        String key = "k".repeat(1022);
        api.reply(200, "{}");

        client.apply(CONFIG_MAPS, KEY, entry(key, "text"), "test", true);

        Map<String, String> asYaml = new Yaml().load(api.requests.get(0).body());
        assertThat(asYaml).containsEntry(key, "text");
    }

    @Test
    void theRefusalOfAJsonPatchNamesTheFieldOfTheObject() {
        var operations = new JsonArray();
        operations.add(Json.with(entry("path", "/status/notes"), "value", entry("a" + HALF, "text")));

        assertThatThrownBy(() -> client.jsonPatch(CONFIG_MAPS, KEY, "status", operations, "test"))
                .hasMessageContaining("because status.notes.a\\ud83d has half");
    }
}
