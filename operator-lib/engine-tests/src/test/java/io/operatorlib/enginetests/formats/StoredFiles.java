package io.operatorlib.enginetests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Puts the files of {@code src/test/resources/stored} into a simulated cluster, and reads what the operator has made of them. */
final class StoredFiles {
    private static final Path FOLDER = Path.of("src/test/resources/stored");

    private StoredFiles() {}

    static List<JsonObject> read(String file) throws IOException {
        var objects = YamlReader.KUBECTL.objects(Files.readString(FOLDER.resolve(file)));
        objects.forEach(object -> Json.object(object, "metadata").remove("resourceVersion"));
        return objects;
    }

    /** Stores objects as they are, with their UIDs, managed fields and statuses. */
    static void put(SimCluster cluster, List<JsonObject> objects) {
        for (JsonObject object : objects) {
            var kind = cluster.server().served().stream()
                    .filter(served -> served.kind().equals(Json.text(object, "kind")))
                    .findFirst()
                    .orElseThrow();
            ApiServerInternals.put(cluster.server(), kind, object);
        }
    }

    /** The reason of {@code Reconciled}, which must be about the present spec. After an edit it is thus that of today's library. */
    static String readReconciledReason(SimCluster cluster, String path) {
        JsonObject resource = cluster.get(path).orElseThrow();
        JsonObject reconciled = Json.objects(resource, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                .findFirst()
                .orElseThrow();
        assertThat(reconciled.get("observedGeneration")).isEqualTo(Json.at(resource, "metadata", "generation"));
        return Json.text(reconciled, "reason");
    }
}
