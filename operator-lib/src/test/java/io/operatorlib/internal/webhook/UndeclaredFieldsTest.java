package io.operatorlib.internal.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndeclaredFieldsTest {
    record Size(int size) {}

    private static final Kind<Size, Size> HUB = Kind.of("example.com", "v2", "Topic", Size.class, Size.class);
    private static final Kind<Size, Size> SPOKE = Kind.of("example.com", "v1", "Topic", Size.class, Size.class);

    /** A conversion that was not given the manifest takes both fields for declared, and a server-side apply would fail with them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {status: {observedGeneration: 0}}                          | {}
            {status: {observedGeneration: 1, conditions: [], size: 1}} | {status: {size: 1}}
            """)
    void aSpokeOfAManifestGetsNoStandardFieldThatItLacks(String converted, String sent) {
        var manifest = new CrdManifest(
                Json.parse(Crd.hub(HUB).spoke(CrdVersion.of(SPOKE)).json()));
        Json.object(manifest.schema("v1"), "properties", "status", "properties")
                .keySet()
                .retainAll(List.of("size"));
        JsonObject object = Json.parse(converted);
        object.addProperty("apiVersion", SPOKE.apiVersion());
        object.addProperty("kind", SPOKE.kind());

        new UndeclaredFields(List.of(Crd.fromManifest(manifest.json().toString(), HUB))).removeFrom(object);

        assertThat(object.get("status")).isEqualTo(Json.parse(sent).get("status"));
    }
}
