package io.operatorlib.testing.internal.local;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Reads a user's manifests as kubectl does. Each error is an {@link IllegalArgumentException} that names the file. */
public final class ManifestReader {
    private ManifestReader() {}

    /**
     * Reads a file, or files of a folder in the order of their names.
     *
     * @param names a regular expression for the files of a folder
     * @param entry gets each object with its file, and may complete the object before it is checked
     */
    public static <T> List<T> read(Path path, String names, BiFunction<Path, JsonObject, T> entry) {
        var entries = new ArrayList<T>();
        for (Path file : listFiles(path, names)) {
            for (JsonObject object : readFile(file)) {
                entries.add(entry.apply(file, object));
                checkIdentity(object, file + ": an object");
            }
        }
        if (entries.isEmpty()) {
            throw new IllegalArgumentException(
                    path + " contains no Kubernetes object: give a YAML or JSON file, or its folder");
        }
        return List.copyOf(entries);
    }

    /** The objects in a text. */
    public static List<JsonObject> parse(String yaml) {
        List<JsonObject> objects = YamlReader.KUBECTL.objects(yaml);
        for (int i = 0; i < objects.size(); i++) {
            checkIdentity(objects.get(i), "document " + (i + 1) + " of a manifest");
        }
        return objects;
    }

    private static void checkIdentity(JsonObject object, String place) {
        for (String field : List.of("apiVersion", "kind", "metadata.name")) {
            if (Json.text(object, field.split("\\.")).isEmpty()) {
                throw new IllegalArgumentException(
                        place + " has no " + field
                                + ". Give plain manifests with apiVersion, kind and metadata.name; render Helm charts and kustomizations first.");
            }
        }
    }

    private static List<Path> listFiles(Path path, String names) {
        if (Files.notExists(path)) {
            throw new IllegalArgumentException(path + " does not exist");
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.getFileName().toString().matches(names))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the folder " + path + ": " + e, e);
        }
    }

    private static List<JsonObject> readFile(Path file) {
        try {
            return YamlReader.KUBECTL.objects(YamlReader.text(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot read " + file + " as YAML: " + e.getMessage(), e);
        }
    }
}
