package io.operatorlib.etcd.install;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.Yaml;
import testsupport.ChildProcess;
import testsupport.Command;

/** Runs the programs that print or install manifests, and reads what they print. */
final class Manifests {
    private Manifests() {}

    static ChildProcess run(Path program, Object... arguments) {
        return Command.of(program, arguments).env("KUBECONFIG", "/dev/null").run(); // never the user's cluster
    }

    static List<JsonObject> objects(String manifests) {
        var objects = new ArrayList<JsonObject>();
        for (Object document : new Yaml().loadAll(manifests)) {
            if (document != null) {
                objects.add(new Gson().toJsonTree(document).getAsJsonObject());
            }
        }
        return objects;
    }

    static List<JsonObject> ofKind(List<JsonObject> objects, String kind) {
        return objects.stream()
                .filter(object -> Json.text(object, "kind").equals(kind))
                .toList();
    }
}
