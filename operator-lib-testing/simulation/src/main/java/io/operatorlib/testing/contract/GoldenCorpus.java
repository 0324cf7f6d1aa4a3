package io.operatorlib.testing.contract;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A corpus of objects as earlier releases stored them, {@code name.yaml}, each with its spec in other versions, for example
 * {@code name.v1.json}. Files are only added: {@code SHA256SUMS} has a checksum for each file, and a changed or missing file
 * is an error. Line ends do not count, because Git converts them.
 *
 * @param folder the files, of one kind or several
 */
record GoldenCorpus(Path folder) {
    private static final String SUMS = "SHA256SUMS";
    private static final String OBJECT = ".yaml";
    private static final boolean WRITING = Boolean.getBoolean("operatorlib.corpus.write");
    private static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();

    /** The objects of a kind by name. */
    Map<String, JsonObject> objects(Kind<?, ?> kind) {
        var objects = new TreeMap<String, JsonObject>();
        for (Path file : files()) {
            String name = file.getFileName().toString();
            if (name.endsWith(OBJECT)) {
                JsonObject object = YamlReader.KUBECTL
                        .first(text(file))
                        .orElseGet(JsonObject::new)
                        .getAsJsonObject();
                if (Json.text(object, "kind").equals(kind.kind())
                        && Json.text(object, "apiVersion").startsWith(kind.group() + "/")) {
                    objects.put(name.substring(0, name.length() - OBJECT.length()), object);
                }
            }
        }
        return objects;
    }

    /** Checks that an object is converted in the same way as when it was added. */
    void hold(Conversion<?, ?> conversion, String name, JsonObject object) {
        String own = Json.text(object, "apiVersion").replaceFirst(".*/", "");
        for (String version : conversion.versions()) {
            if (version.equals(own)) {
                continue;
            }
            String there = conversion.convert(object.toString(), version);
            JsonObject back = Json.parse(conversion.convert(there, own));
            if (!Json.equal(back, object)) {
                throw new AssertionError(name + " is not the same after a conversion to " + version + " and back:\n"
                        + PRETTY.toJson(back));
            }
            JsonElement spec = Json.at(Json.parse(there), "spec");
            golden(name + "." + version + ".json", spec == null ? JsonNull.INSTANCE : spec);
        }
    }

    private void golden(String name, JsonElement spec) {
        Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            if (!WRITING) {
                throw new AssertionError(
                        file + " is missing. -Doperatorlib.corpus.write=true creates it with:\n" + PRETTY.toJson(spec));
            }
            write(file, PRETTY.toJson(spec) + "\n");
        }
        JsonElement known = JsonParser.parseString(text(file));
        if (!Json.equal(known, spec)) {
            throw new AssertionError("the conversion of a stored object changed, " + name + " was\n"
                    + PRETTY.toJson(known) + "\nand is now\n" + PRETTY.toJson(spec));
        }
    }

    /** Checks that no file was changed or removed, and that each has a checksum. */
    void onlyGrows() {
        Path list = folder.resolve(SUMS);
        var listed = new TreeMap<String, String>();
        if (Files.exists(list)) {
            text(list).lines().forEach(line -> listed.put(line.substring(line.indexOf("  ") + 2), line));
        }
        listed.forEach((name, line) -> {
            Path file = folder.resolve(name);
            if (!Files.exists(file) || !sums(file).contains(line)) {
                throw new AssertionError(file
                        + " was changed or removed, but objects that were stored once must stay readable. Restore the"
                        + " file, and add another one for the new form");
            }
        });
        for (Path file : files()) {
            String name = file.getFileName().toString();
            if (!name.equals(SUMS) && listed.putIfAbsent(name, sums(file).get(0)) == null && !WRITING) {
                throw new AssertionError(
                        file + " is not listed in " + SUMS + ". -Doperatorlib.corpus.write=true adds it");
            }
        }
        if (WRITING) {
            write(list, String.join("\n", listed.values()) + "\n");
        }
    }

    /** The checksum with LF, and those that earlier releases may have stored: with CRLF, and of the bytes as they are. */
    private static List<String> sums(Path file) {
        try {
            String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
            String unix = bytes.replace("\r\n", "\n");
            var sha256 = MessageDigest.getInstance("SHA-256");
            return Stream.of(unix, unix.replace("\n", "\r\n"), bytes)
                    .map(form -> sha256.digest(form.getBytes(StandardCharsets.ISO_8859_1)))
                    .map(digest -> HexFormat.of().formatHex(digest) + "  " + file.getFileName())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Path> files() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
