package io.operatorlib.internal.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveQuantitiesTest {
    private static final String WORKLOAD = """
            {spec: {volumeClaimTemplates: [{spec: {resources: {requests: {storage: 'AMOUNT'}}}}],
             template: {spec: {volumes: [{name: tmp, emptyDir: {sizeLimit: 'AMOUNT'}}],
               containers: [{name: db, resources: {limits: {memory: 'AMOUNT'}}, env: [{name: HEAP, value: 'TEXT'}]}]}}}}
            """;

    @ParameterizedTest
    @CsvSource({
        "1610612736, 1536Mi, 1536Mi",
        "1536Mi, 1610612736, 1610612736",
        "1125M, 1.125G, 1.125G",
        "1.1Gi, 1181116006400m, 1181116006400m",
        "1610612737, 1536Mi, 1610612737",
        "1G, 1Gi, 1G",
        "much, 0, much"
    })
    void onlyAnEqualQuantityGetsTheStoredSpelling(String planned, String stored, String sent) {
        JsonObject desired = workload(planned, planned);
        JsonObject live = workload(stored, stored);
        Json.object(live, "spec", "template", "spec")
                .getAsJsonArray("containers")
                .asList()
                .add(0, Json.parse("{name: sidecar}"));

        LiveQuantities.keep(desired, live);

        assertThat(desired).isEqualTo(workload(sent, planned));
    }

    private static JsonObject workload(String amount, String text) {
        return Json.parse(WORKLOAD.replace("AMOUNT", amount).replace("TEXT", text));
    }
}
