package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the user's YAML and JSON files. */
public final class YamlFiles {
    private YamlFiles() {}

    /** The documents of a scenario file. Each value is a text, so the operator gets variables and arguments as typed. */
    public static List<JsonElement> read(Path file) {
        try {
            return YamlReader.VERBATIM.documents(YamlReader.text(file));
        } catch (NoSuchFileException e) {
            throw new CannotTestException(file + " does not exist", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CannotTestException("cannot read " + file + " as YAML: " + e.getMessage(), e);
        }
    }
}
