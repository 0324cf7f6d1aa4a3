package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A Kubernetes object from a file of the user. */
public record Manifest(Path file, JsonObject object) {

    /** Reads a file, or the YAML and JSON files of a folder in the order of their names. */
    static List<Manifest> read(Path path) {
        var manifests = new ArrayList<Manifest>();
        for (Path file : files(path)) {
            YamlFiles.manifests(file).forEach(object -> manifests.add(of(file, object)));
        }
        if (manifests.isEmpty()) {
            throw new CannotTestException(path + " contains no Kubernetes object");
        }
        return List.copyOf(manifests);
    }

    private static List<Path> files(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.getFileName().toString().matches("(?!kustomiz).*\\.(ya?ml|json)"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new CannotTestException("cannot read the folder " + path + ": " + e, e);
        }
    }

    private static Manifest of(Path file, JsonObject document) {
        for (String field : List.of("apiVersion", "kind", "metadata.name")) {
            if (Json.text(document, field.split("\\.")).isEmpty()) {
                throw new CannotTestException(file + ": an object has no " + field
                        + ". Give plain manifests; render Helm charts and kustomizations first.");
            }
        }
        return new Manifest(file, document);
    }

    public String kind() {
        return Json.text(object, "kind");
    }

    @Override
    public String toString() {
        return kind() + " " + Json.key(object).name() + " in " + file;
    }
}
