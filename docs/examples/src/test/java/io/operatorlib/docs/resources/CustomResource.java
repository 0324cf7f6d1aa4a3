package io.operatorlib.docs.resources;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * A custom resource: its CRD with the stored version alone, and manifests that together have every field.
 *
 * @param examples the text of the manifests
 */
record CustomResource(JsonObject crd, String examples) {
    private static final Path EXAMPLES = Path.of("src/test/resources/examples");

    static CustomResource of(JsonObject crd) throws IOException {
        var small = crd.deepCopy();
        var spec = small.getAsJsonObject("spec");
        spec.remove("conversion");
        var stored = new JsonArray();
        for (JsonElement version : spec.getAsJsonArray("versions")) {
            if (version.getAsJsonObject().get("storage").getAsBoolean()) {
                stored.add(version);
            }
        }
        spec.add("versions", stored);
        String kind = spec.getAsJsonObject("names").get("singular").getAsString();
        return new CustomResource(small, Files.readString(EXAMPLES.resolve(kind + ".yaml")));
    }

    /** The custom resources that an install manifest defines. */
    static List<CustomResource> in(Path manifest) throws IOException {
        var all = new ArrayList<CustomResource>();
        for (JsonObject object : objects(Files.readString(manifest))) {
            if (object.get("kind").getAsString().equals("CustomResourceDefinition")) {
                all.add(of(object));
            }
        }
        return all;
    }

    static List<JsonObject> objects(String yaml) {
        var gson = new Gson();
        var objects = new ArrayList<JsonObject>();
        new Yaml(new SafeConstructor(new LoaderOptions()))
                .loadAll(yaml)
                .forEach(object -> objects.add(gson.toJsonTree(object).getAsJsonObject()));
        return objects;
    }

    String kind() {
        return crd.getAsJsonObject("spec").getAsJsonObject("names").get("kind").getAsString();
    }

    /** The path of its objects in the namespace {@code default}. */
    String collection() {
        var spec = crd.getAsJsonObject("spec");
        return "/apis/" + spec.get("group").getAsString() + "/"
                + version().get("name").getAsString() + "/namespaces/default/"
                + spec.getAsJsonObject("names").get("plural").getAsString();
    }

    List<Field> fields(String part) {
        var schema = version().getAsJsonObject("schema").getAsJsonObject("openAPIV3Schema");
        return Field.below(part, schema.getAsJsonObject("properties").getAsJsonObject(part));
    }

    private JsonObject version() {
        return crd.getAsJsonObject("spec").getAsJsonArray("versions").get(0).getAsJsonObject();
    }

    /** The fields of the spec that its page lists: all but those inside an object that the page of EtcdBackup explains. */
    List<Field> listFields(CustomResource backup) {
        var all = fields("spec");
        var listed = new ArrayList<>(all);
        all.stream()
                .filter(field -> findOriginal(field, backup).isPresent())
                .forEach(shared -> listed.removeIf(field -> field.path().startsWith(shared.path() + ".")));
        return listed;
    }

    private Optional<Field> findOriginal(Field field, CustomResource backup) {
        return kind().equals(backup.kind())
                ? Optional.empty()
                : backup.fields("spec").stream().filter(field::hasFieldsOf).findFirst();
    }

    /** The generated part of a page: the examples, and a table of the fields. */
    String reference(CustomResource backup) {
        var text = new StringBuilder("## Example\n\n```yaml\n" + examples
                + "```\n\n## Fields\n\nA field can be changed unless its description says otherwise.\n\n"
                + "| field | type | default | description |\n|---|---|---|---|\n");
        for (Field field : listFields(backup)) {
            text.append(findOriginal(field, backup)
                            .map(same -> field.row("as [`" + same.path() + "` of EtcdBackup](etcdbackup.md#fields)"))
                            .orElseGet(field::row))
                    .append('\n');
        }
        var status = fields("status").stream()
                .filter(field -> !field.description().isEmpty())
                .toList();
        text.append("\n## Status\n\n| field | description |\n|---|---|\n");
        status.forEach(field -> text.append("| `" + field.path() + "` | " + field.description() + " |\n"));
        return text.toString();
    }
}
