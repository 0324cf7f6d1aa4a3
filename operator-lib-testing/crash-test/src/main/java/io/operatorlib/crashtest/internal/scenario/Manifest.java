package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.local.ManifestReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A Kubernetes object from a file of the user. */
public record Manifest(Path file, JsonObject object) {

    /** Reads a file, or the YAML and JSON files of a folder in the order of their names. */
    static List<Manifest> read(Path path) {
        return read(path, _ -> {});
    }

    /** Reads an install manifest, whose hooks may have only the prefix of a name. */
    static List<Manifest> readInstall(Path path) {
        return read(path, object -> {
            JsonObject metadata = Json.object(object, "metadata");
            if (!metadata.has("name") && metadata.has("generateName")) {
                metadata.addProperty("name", Json.text(metadata, "generateName") + "0");
            }
        });
    }

    private static List<Manifest> read(Path path, Consumer<JsonObject> prepare) {
        try {
            return ManifestReader.read(path, "(?!kustomiz).*\\.(ya?ml|json)", (file, object) -> {
                prepare.accept(object);
                return new Manifest(file, object);
            });
        } catch (IllegalArgumentException e) {
            throw new CannotTestException(String.valueOf(e.getMessage()), e);
        }
    }

    public String kind() {
        return Json.text(object, "kind");
    }

    public String name() {
        return Json.key(object).name();
    }

    /** Its key, with a default for the namespace. */
    public ResourceKey key(String namespace) {
        return Json.key(object).namespace().isEmpty() ? new ResourceKey(namespace, name()) : Json.key(object);
    }

    public boolean isWorkload() {
        return Set.of("Deployment", "StatefulSet", "DaemonSet").contains(kind());
    }

    String group() {
        return Json.text(object, "apiVersion").replaceFirst("/?[^/]*$", "");
    }

    String title() {
        return kind() + " " + name();
    }

    /** A new object that has only its type and name. */
    public static JsonObject object(String apiVersion, String kind, ResourceKey key) {
        Map<String, String> metadata = Map.of("namespace", key.namespace(), "name", key.name());
        return new Gson()
                .toJsonTree(Map.of("apiVersion", apiVersion, "kind", kind, "metadata", metadata))
                .getAsJsonObject();
    }

    @Override
    public String toString() {
        return title() + " in " + file;
    }
}
