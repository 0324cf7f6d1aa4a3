package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML and JSON files into JSON trees. */
public final class YamlFiles {
    /** Bundles of CRDs with pod templates reach several megabytes. */
    private static final int MAX_CHARACTERS = 64 << 20;

    /** Schemas of CRDs nest about 40 deep. The limit also ends an alias that contains itself. */
    private static final int MAX_DEPTH = 200;

    private YamlFiles() {}

    /** Kubernetes reads an unquoted date as a string. */
    private static final class DatesAsStrings extends SafeConstructor {
        DatesAsStrings(LoaderOptions options) {
            super(options);
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }

    /** The documents of a file, without empty ones. */
    public static List<JsonElement> read(Path file) {
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setCodePointLimit(MAX_CHARACTERS);
        options.setNestingDepthLimit(MAX_DEPTH);
        try (var in = Files.newInputStream(file)) {
            var documents = new ArrayList<JsonElement>();
            for (Object document : new Yaml(new DatesAsStrings(options)).loadAll(in)) {
                if (document != null) {
                    documents.add(tree(document, 0));
                }
            }
            return documents;
        } catch (NoSuchFileException e) {
            throw new CannotTestException(file + " does not exist", e);
        } catch (IOException | YAMLException | IllegalArgumentException | ClassCastException e) {
            // SnakeYAML throws the last two for a tag that does not fit its value
            throw new CannotTestException("cannot read " + file + " as YAML: " + e.getMessage(), e);
        }
    }

    private static JsonElement tree(@Nullable Object node, int depth) {
        if (depth > MAX_DEPTH) {
            throw new YAMLException("it nests deeper than " + MAX_DEPTH + " levels");
        }
        if (node instanceof Map<?, ?> members) {
            var mapping = new JsonObject();
            members.forEach((name, member) -> mapping.add(String.valueOf(name), tree(member, depth + 1)));
            return mapping;
        }
        if (node instanceof Collection<?> items) {
            return items.stream()
                    .map(item -> tree(item, depth + 1))
                    .collect(JsonArray::new, JsonArray::add, JsonArray::addAll);
        }
        if (node instanceof Number number) {
            return new JsonPrimitive(number);
        }
        if (node instanceof Boolean flag) {
            return new JsonPrimitive(flag);
        }
        return node == null ? JsonNull.INSTANCE : new JsonPrimitive(node.toString());
    }
}
