package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import org.junit.jupiter.api.Test;

class LargeSpecsTest {
    private static final long LARGEST = 100_000;
    private static final String MANY = "{\"list\":[" + "{},".repeat(1_000) + "{}]}";

    private static String object(String kind, String managedSpec, String spec, String status) {
        return "{\"kind\":\"" + kind + "\",\"metadata\":{\"name\":\"a\",\"managedFields\":[{\"fieldsV1\":{\"f:spec\":"
                + managedSpec + ",\"f:status\":{}}}]},\"spec\":" + spec + ",\"status\":" + status + "}";
    }

    @Test
    void aSpecWithTooManyValuesIsNeitherDecodedNorWrittenAndTheRestStaysReadable() {
        String event = "{\"type\":\"ADDED\",\"object\":" + object("App", "{}", MANY, "{\"id\":\"x\"}") + "}";

        JsonObject read = Json.object(LargeSpecs.parse(event, LARGEST, "object"), "object");

        assertThat(Json.text(read, "metadata", "name")).isEqualTo("a");
        assertThat(Json.text(read, "status", "id")).isEqualTo("x");
        assertThat(read.toString()).doesNotContain("list").contains("f:status");
        assertThatThrownBy(() -> new Codec().decode(JsonObject.class, read.get("spec"), "spec"))
                .hasMessage("spec: " + LargeSpecs.PROBLEM);
        assertThatThrownBy(() -> Nesting.checkBody(read.toString())).hasMessageContaining(LargeSpecs.PROBLEM);
    }

    @Test
    void theManagedFieldsOfASpecCountAndAreNotWrittenBack() {
        JsonObject read = LargeSpecs.parse(object("App", MANY, "{}", "{}"), LARGEST);
        read.remove("spec");

        assertThatThrownBy(() -> Nesting.checkBody(read.toString())).hasMessageContaining(LargeSpecs.PROBLEM);
    }

    @Test
    void aLongTextAStatusAndACrdStayWhole() {
        assertWhole(object("App", "{}", "{\"text\":\"" + "{},".repeat(1_000) + "\"}", "{}"));
        assertWhole(object("App", "{}", "{}", "{\"spec\":" + MANY + "}"));
        assertWhole(object("CustomResourceDefinition", "{}", MANY, "{}"));
    }

    private static void assertWhole(String text) {
        assertThat(LargeSpecs.parse(text, LARGEST)).hasToString(text);
    }
}
