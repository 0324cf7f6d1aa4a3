package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Reads the user's YAML and JSON files. */
public final class YamlFiles {
    private YamlFiles() {}

    /** The documents of a scenario file. Each value is a text, so the operator gets variables and arguments as typed. */
    public static List<JsonElement> read(Path file) {
        return read(file, YamlReader.VERBATIM::documents);
    }

    /** The objects that kubectl finds in a file. */
    static List<JsonObject> manifests(Path file) {
        return read(file, YamlReader.KUBECTL::objects);
    }

    private static <T> T read(Path file, Function<String, T> reader) {
        try {
            return reader.apply(YamlReader.text(file));
        } catch (NoSuchFileException e) {
            throw new CannotTestException(file + " does not exist", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CannotTestException("cannot read " + file + " as YAML: " + e.getMessage(), e);
        }
    }
}
