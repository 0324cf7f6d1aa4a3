package io.operatorlib.yaml;

import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.internal.yaml.YamlWriter;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes manifests with the values that kubectl sees in them. Other YAML libraries read {@code 12:30} as 750, or
 * write the text {@code y} so that kubectl reads a boolean.
 *
 * <pre>{@code
 * for (Map<String, Object> object : KubeYaml.read(Files.readAllBytes(file))) {
 *     System.out.print("---\n" + KubeYaml.write(object));
 * }
 * }</pre>
 */
public final class KubeYaml {
    private KubeYaml() {}

    /**
     * The objects in YAML documents or in a stream of JSON objects, with the items of a list in its place. They consist of
     * maps, lists, strings, booleans, longs, doubles and nulls.
     *
     * @throws IllegalArgumentException if the text is not valid, has a key twice, is larger than 256 MiB, nests deeper
     *     than 200 levels, or is no JSON and has a line of more than 4 MiB; the message is one line
     */
    public static List<Map<String, Object>> read(String text) {
        return YamlReader.STRICT.objects(text).stream().map(YamlReader::plain).toList();
    }

    /** The same for the content of a file in UTF-8, or in UTF-16 with a byte order mark. */
    public static List<Map<String, Object>> read(byte[] file) {
        return read(YamlReader.text(file));
    }

    /**
     * One YAML document in block style.
     *
     * @param object its values can also be records and client-java's models
     */
    public static String write(Map<String, ?> object) {
        return YamlWriter.of(Codec.SHARED.encodeUntyped(object));
    }
}
