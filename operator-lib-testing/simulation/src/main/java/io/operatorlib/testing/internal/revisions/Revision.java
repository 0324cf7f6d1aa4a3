package io.operatorlib.testing.internal.revisions;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.internal.schema.OtherNameRules;
import io.operatorlib.internal.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One line of the file of revisions.
 *
 * @param versions the hub first
 */
record Revision(String crd, long number, List<String> versions, String checksum) {
    /** The revision of a CRD, in the form in which it is recorded, if it is. */
    static Revision of(Crd crd, List<Revision> recorded) {
        List<Revision> forms =
                formsOf(YamlReader.STRICT.documents(crd.yaml()).get(0).getAsJsonObject());
        return forms.stream().filter(recorded::contains).findFirst().orElse(forms.get(0));
    }

    static Revision of(JsonObject crd) {
        JsonObject spec = Json.object(crd, "spec").deepCopy();
        spec.remove("conversion"); // it depends on the namespace
        byte[] content = normalize(spec).toString().getBytes(StandardCharsets.UTF_8);
        return new Revision(
                Json.text(crd, "metadata", "name"),
                SchemaRevision.of(crd),
                Json.objects(spec, "versions").stream()
                        .sorted(Comparator.comparing(version -> !Json.flag(version, "storage")))
                        .map(version -> Json.text(version, "name"))
                        .toList(),
                UUID.nameUUIDFromBytes(content).toString().replace("-", ""));
    }

    /**
     * The revision of a manifest with the default status and without it, first as it is. The library adds that default by itself, so a line that
     * was recorded in either form still describes the manifest.
     */
    static List<Revision> formsOf(JsonObject crd) {
        var other = new CrdManifest(crd.deepCopy());
        if (DefaultStatus.isIn(other)) {
            DefaultStatus.removeFrom(other.schema(other.storage()));
        } else {
            DefaultStatus.addTo(other.schema(other.storage()));
        }
        return List.of(of(crd), of(other.json()));
    }

    static Revision parse(String line, Path file) {
        String[] words = line.strip().split(" +", -1);
        if (words.length != 4 || !words[1].matches("[0-9]{1,18}")) {
            throw new AssertionError(file + " has a damaged line; restore it from version control: " + line);
        }
        return new Revision(words[0], Long.parseLong(words[1]), List.of(words[2].split(",", -1)), words[3]);
    }

    String line() {
        return crd + " " + number + " " + String.join(",", versions) + " " + checksum;
    }

    String hub() {
        return versions.get(0);
    }

    /** Sorts the keys, and leaves out descriptions. A field that is named "description" has an object as its schema. */
    private static JsonElement normalize(JsonElement json) {
        if (json instanceof JsonArray list) {
            var items = new JsonArray();
            list.forEach(item -> items.add(normalize(item)));
            return items;
        }
        if (json instanceof JsonObject object) {
            var sorted = new JsonObject();
            new TreeMap<>(object.asMap()).forEach((key, value) -> {
                if (!key.equals("description") || !value.isJsonPrimitive()) {
                    sorted.add(key, key.equals("default") ? value : normalize(value));
                }
            });
            OtherNameRules.remove(sorted); // the checksums of release 0.2.0 lack them
            return sorted;
        }
        return json;
    }
}
