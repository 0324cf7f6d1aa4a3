package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Compares the Helm chart with the install manifest, which must have the same objects. {@link HelmChartIT} lets Helm
 * render the chart. This test renders it itself, so the chart uses only three features of Helm's language: an {@code if} on one value, a value,
 * and {@code toJson} of a value.
 */
final class HelmChartTest {
    static final Path CHART = Path.of("deploy/chart");
    static final Path INSTALL = Path.of("deploy/install.yaml");
    static final String NAMESPACE = "etcd-operator";

    private static final Pattern IF = Pattern.compile("(?ms)^\\{\\{- if \\.(\\S+) }}\\n(.*?)^\\{\\{- end }}\\n");
    private static final Pattern VALUE = Pattern.compile("\\{\\{ (toJson )?\\.(\\S+) }}");

    @Test
    void theChartHasTheSameObjectsAsTheInstallManifest() throws IOException {
        assertThat(objects(rendered(true))).containsExactlyInAnyOrderElementsOf(objects(Files.readString(INSTALL)));
    }

    @Test
    void theChartCreatesTheNamespaceOnlyOnRequest() throws IOException {
        assertThat(objects(rendered(false)))
                .containsExactlyInAnyOrderElementsOf(objects(Files.readString(INSTALL)).stream()
                        .filter(object -> !object.get("kind").getAsString().equals("Namespace"))
                        .toList());
    }

    private static String rendered(boolean createNamespace) throws IOException {
        var values = json(new Yaml().load(Files.readString(CHART.resolve("values.yaml"))));
        values.addProperty("createNamespace", createNamespace);
        var release = new JsonObject();
        release.addProperty("Namespace", NAMESPACE);
        var root = new JsonObject();
        root.add("Values", values);
        root.add("Release", release);
        var documents = new ArrayList<String>();
        for (Path file : files("crds")) {
            documents.add(Files.readString(file));
        }
        for (Path file : files("templates")) {
            documents.add(rendered(Files.readString(file), root));
        }
        return String.join("---\n", documents);
    }

    private static List<Path> files(String folder) throws IOException {
        try (Stream<Path> files = Files.list(CHART.resolve(folder))) {
            return files.sorted().toList();
        }
    }

    private static String rendered(String template, JsonObject root) {
        String chosen = IF.matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(truth(at(root, found.group(1))) ? found.group(2) : ""));
        String text = VALUE.matcher(chosen).replaceAll(found -> {
            JsonElement value = at(root, found.group(2));
            return Matcher.quoteReplacement(found.group(1) == null ? value.getAsString() : value.toString());
        });
        assertThat(text).as("template features that this test does not support").doesNotContain("{{");
        return text;
    }

    private static JsonElement at(JsonObject root, String path) {
        JsonElement element = root;
        for (String name : path.split("\\.")) {
            assertThat(element.getAsJsonObject().keySet())
                    .as("values for ." + path)
                    .contains(name);
            element = element.getAsJsonObject().get(name);
        }
        return element;
    }

    private static boolean truth(JsonElement value) {
        return value.isJsonArray() ? !value.getAsJsonArray().isEmpty() : value.getAsBoolean();
    }

    static List<JsonObject> objects(String manifests) {
        var objects = new ArrayList<JsonObject>();
        for (Object document : new Yaml().loadAll(manifests)) {
            if (document != null) {
                objects.add(json(document));
            }
        }
        return objects;
    }

    private static JsonObject json(Object document) {
        return new Gson().toJsonTree(document).getAsJsonObject();
    }
}
