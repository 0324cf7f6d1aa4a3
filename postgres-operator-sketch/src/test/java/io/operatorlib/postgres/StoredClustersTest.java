package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Observed;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Today's operator reads what the release 0.3.0 has stored in a real cluster. Never change these files. */
class StoredClustersTest {
    private static final Path FOLDER = Path.of("src/test/resources/stored/0.3.0");

    @Test
    void theSpecAndTheDesignationAreReadWhole() throws IOException {
        JsonObject cluster = read("postgres.yaml", "PostgresCluster");
        JsonObject map = read("postgres.yaml", "ConfigMap");

        var spec = Codec.SHARED.resource(PostgresCluster.KIND, cluster).spec();
        var designation = AgentConfig.read(Codec.SHARED.decode(V1ConfigMap.class, map), Designation.class);

        assertThat(Codec.SHARED.encode(spec)).isEqualTo(cluster.get("spec"));
        assertThat(new Gson().toJsonTree(designation).getAsJsonObject().asMap())
                .containsAllEntriesOf(
                        Json.parse(Json.text(map, "data", "notice")).asMap());
    }

    @Test
    void anExportInTheOldVersionConvertsBackWhole() throws IOException {
        JsonObject export = read("postgres-as-v1alpha1.yaml", "PostgresCluster");

        assertThat(Json.parse(PostgresCluster.CONVERSION.convert(export.toString(), "v1beta1"))
                        .asMap())
                .containsEntry("spec", read("postgres.yaml", "PostgresCluster").get("spec"))
                .containsEntry(
                        "status", read("postgres.yaml", "PostgresCluster").get("status"));
    }

    @Test
    void aNewPodGetsTheRememberedDefaultImage() throws IOException {
        var cluster =
                Codec.SHARED.resource(PostgresCluster.KIND, read("postgres-default-image.yaml", "PostgresCluster"));
        var seen = Observed.of(PostgresCluster.KIND, cluster)
                .owned(V1Pod.class, List.of())
                .build();

        assertThat(InstanceImage.choose(seen, PodTemplate.of(cluster.spec())))
                .isEqualTo("localhost/postgres-instance:0.2.0-SNAPSHOT");
    }

    private static JsonObject read(String file, String kind) throws IOException {
        return YamlReader.KUBECTL.objects(Files.readString(FOLDER.resolve(file))).stream()
                .filter(object -> Json.text(object, "kind").equals(kind))
                .findFirst()
                .orElseThrow();
    }
}
