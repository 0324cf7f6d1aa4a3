package io.operatorlib.internal.yaml;

import com.google.common.io.CharStreams;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.ToNumberPolicy;
import com.google.gson.reflect.TypeToken;
import io.operatorlib.internal.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads YAML and JSON as kubectl does: documents, streams of JSON objects, lists, aliases and merges, and the types of
 * {@link Scalars}. Each method throws an {@link IllegalArgumentException} for a text that it cannot read. Its message is
 * one line, and quotes no value.
 *
 * @param strict whether a key that occurs twice is refused; otherwise the last one counts
 * @param typed whether unquoted values can be numbers and booleans; otherwise they are texts, as they were typed
 */
public record YamlReader(boolean strict, boolean typed) {
    /** kubectl's rules. */
    public static final YamlReader KUBECTL = new YamlReader(false, true);

    /** The same, but without duplicate keys, as in an API server's strict validation. */
    public static final YamlReader STRICT = new YamlReader(true, true);

    /** For settings whose reader converts the values itself, so that {@code 1.10} does not become {@code 1.1}. */
    public static final YamlReader VERBATIM = new YamlReader(true, false);

    /**
     * Bytes or characters. The dump of a large cluster has about a hundred megabytes. SnakeYAML's time for a word grows with the
     * square of its length, and is about half a second for the largest Secret.
     */
    static final int MAX_SIZE = 256 << 20;

    /** What aliases may add to a text. A few nested ones can stand for billions of values. */
    private static final int MAX_ALIASED_MIB = 64;

    /** Schemas of CRDs nest about 40 deep. */
    static final int MAX_DEPTH = 200;

    static final String TOO_DEEP = "it nests deeper than " + MAX_DEPTH + " levels";

    private static final Gson PLAIN = new GsonBuilder()
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .create();

    static String duplicate(String key) {
        return "found duplicate key " + key.replaceAll("\\s", " ") + ": remove one of them";
    }

    /** The text of a file, in UTF-8, or in UTF-16 with a byte order mark. */
    public static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            checkSize(Files.size(file)); // before it fills the heap; a pipe has no size, and is checked as it is read
            return text(in);
        }
    }

    /** The same for a stream, which stays open. */
    public static String text(InputStream in) throws IOException {
        return text(in.readNBytes(MAX_SIZE + 1));
    }

    /** The same for the content of a file. */
    public static String text(byte[] bytes) {
        checkSize(bytes.length);
        try (var reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            return CharStreams.toString(reader);
        } catch (IOException e) { // bytes in memory can only be malformed
            throw new IllegalArgumentException(
                    "it is not valid UTF-8 or UTF-16: save the file as UTF-8, or convert it, for example with"
                            + " iconv -f WINDOWS-1252 -t UTF-8",
                    e);
        }
    }

    private static void checkSize(long size) {
        if (size > MAX_SIZE) {
            throw new IllegalArgumentException("it is larger than " + (MAX_SIZE >> 20) + " MiB: split it");
        }
    }

    /** The documents that are not empty. */
    public List<JsonElement> documents(String text) {
        return documents(text, Integer.MAX_VALUE, MAX_ALIASED_MIB);
    }

    /** The first document that is not empty. What follows it is not read. */
    public Optional<JsonElement> first(String text) {
        return first(text, MAX_ALIASED_MIB);
    }

    /** The same with another limit for what aliases may add to the text. */
    public Optional<JsonElement> first(String text, int mostAliasedMiB) {
        return documents(text, 1, mostAliasedMiB).stream().findFirst();
    }

    private List<JsonElement> documents(String text, int most, int mostAliasedMiB) {
        checkSize(text.length());
        var documents = new ArrayList<JsonElement>();
        // files that were joined have a byte order mark each
        var json = new JsonDocuments(text.replaceFirst("^\uFEFF", "").replace("\n\uFEFF", "\n"), this);
        add(json::next, documents, most);
        if (documents.size() < most) {
            add(new YamlDocuments(json.rest(), this, mostAliasedMiB)::next, documents, most);
        }
        return documents;
    }

    private static void add(Supplier<Optional<JsonElement>> source, List<JsonElement> documents, int most) {
        while (documents.size() < most) {
            Optional<JsonElement> next = source.get();
            if (next.isEmpty()) {
                return;
            }
            next.filter(document -> !document.isJsonNull()).ifPresent(documents::add);
        }
    }

    /** The Kubernetes objects: the documents, with the items of a list in its place. */
    public List<JsonObject> objects(String text) {
        var objects = new ArrayList<JsonObject>();
        documents(text).forEach(document -> flatten(document, objects));
        return objects;
    }

    private static void flatten(JsonElement document, List<JsonObject> objects) {
        if (!(document instanceof JsonObject object)) {
            throw new IllegalArgumentException("it contains a document that is no manifest");
        }
        String kind = Json.text(object, "kind");
        JsonElement items = object.get("items");
        if (!kind.endsWith("List") || items == null || !(items instanceof JsonArray || items.isJsonNull())) {
            objects.add(object);
            return;
        }
        for (JsonElement item : Json.list(object, "items")) {
            // the API server leaves these out of the items of a list such as PodList
            if (item instanceof JsonObject untyped && !untyped.has("kind") && !untyped.has("apiVersion")) {
                untyped.addProperty("apiVersion", Json.text(object, "apiVersion"));
                untyped.addProperty("kind", kind.substring(0, kind.length() - "List".length()));
            }
            flatten(item, objects);
        }
    }

    /** An object as maps, lists, strings, booleans, longs, doubles and nulls. */
    public static Map<String, Object> plain(JsonObject object) {
        return PLAIN.fromJson(object, new TypeToken<Map<String, Object>>() {});
    }
}
