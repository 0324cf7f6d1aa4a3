package io.operatorlib.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import io.operatorlib.internal.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Programs;

/** The real kubectl and the reader find the same objects in a file. kubectl needs no server for that. */
@Timeout(120)
class YamlWithKubectlIT {
    private static final String HEAD = "---\napiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\n";
    private static final int SAMPLES = Integer.getInteger("operatorlib.yaml.samples", 2000);

    @TempDir
    Path folder;

    private List<JsonObject> kubectl(String text) throws Exception {
        Path file = Files.writeString(folder.resolve("in.yaml"), text);
        // removing a label that no object has prints the objects unchanged
        String out = Command.of(Programs.kubectl(), "label", "--local", "-f", file, "none-", "-o", "json")
                .env("KUBECONFIG", folder.resolve("none"))
                .separateErrors()
                .run()
                .successful();
        var objects = new ArrayList<JsonObject>();
        new JsonStreamParser(out.replaceAll("(?m)^label \"none\" not found\\.$", "")).forEachRemaining(printed -> {
            JsonObject object = printed.getAsJsonObject();
            Json.object(object, "metadata").remove("labels");
            objects.add(object);
        });
        return objects;
    }

    private void compare(String text) throws Exception {
        List<JsonObject> theirs = kubectl(text);
        List<JsonObject> ours = YamlReader.KUBECTL.objects(text);
        assertThat(ours).isNotEmpty().hasSameSizeAs(theirs);
        for (int i = 0; i < ours.size(); i++) {
            assertThat(ours.get(i)).isEqualTo(theirs.get(i));
        }
    }

    @Test
    void theKnownFormsAreReadAlike() throws Exception {
        compare(HEAD + String.join("\n" + HEAD, YamlReaderTest.FORMS.keySet()));
        for (String file : YamlReaderTest.FILES) {
            compare(file);
        }
    }

    @Test
    void singleQuotedValuesAreReadAlike() throws Exception {
        for (List<String> texts : Lists.partition(YamlSamples.listUnquoted(), 25_000)) {
            compare(HEAD + "read:\n- '" + String.join("'\n- '", texts) + "'");
        }
    }

    /** go-yaml reads {@code 0b-1} as -1. No version of YAML has such a number, so it stays a text here. */
    @Test
    void unquotedValuesAreReadAlikeExceptForASignInsideABinaryNumber() throws Exception {
        for (List<String> texts : Lists.partition(YamlSamples.listUnquoted(), 25_000)) {
            String document = HEAD + "read:\n- " + String.join("\n- ", texts);
            JsonArray theirs = kubectl(document).get(0).getAsJsonArray("read");
            JsonArray ours = YamlReader.KUBECTL.objects(document).get(0).getAsJsonArray("read");

            for (int i = 0; i < texts.size(); i++) {
                String text = texts.get(i);
                boolean hasInnerSign = text.replace("_", "").matches("0b[-+][01]+");
                assertThat(ours.get(i)).as(text).isEqualTo(hasInnerSign ? new JsonPrimitive(text) : theirs.get(i));
            }
        }
    }

    @Test
    void kubectlReadsWhatWasWritten() throws Exception {
        var random = YamlSamples.random();
        var specs = Stream.generate(() -> YamlSamples.object(random, 4))
                .limit(SAMPLES)
                .toList();

        List<JsonObject> read = kubectl(String.join(
                "",
                specs.stream()
                        .map(spec -> HEAD + YamlWriter.of(Json.with(new JsonObject(), "spec", spec)))
                        .toList()));

        for (int i = 0; i < SAMPLES; i++) {
            assertThat(read.get(i).get("spec")).isEqualTo(specs.get(i));
        }
    }
}
