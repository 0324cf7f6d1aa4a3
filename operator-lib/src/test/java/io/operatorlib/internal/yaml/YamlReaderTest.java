package io.operatorlib.internal.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.google.common.base.Throwables;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.yaml.KubeYaml;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reader and the writer. {@link YamlWithKubectlIT} compares both with kubectl. */
class YamlReaderTest {
    /** The members of an object, and the JSON that kubectl reads. */
    static final Map<String, String> FORMS = new TreeMap<>(Map.of(
            "a: [12:30, 2024-01-01, 1.10, 0755, 0o17, 0x1F, 1_000, 1e3, 1.0, 089, 1.2.3, 1e999]",
            "{a: ['12:30', '2024-01-01', 1.1, 493, 15, 31, 1000, 1000, 1, 89, '1.2.3', '1e999']}",
            "a: [y, N, on, Off, yEs, ~, Null, '', 'y', =]",
            "{a: [true, false, true, false, 'yEs', null, null, '', 'y', '=']}",
            "1: a\non: b\n0x10: c\n1.50: d\ne:",
            "{'1': a, 'true': b, '16': c, '1.5': d, e: null}",
            "a: [!!str 1, !!int '2', !!float 3, !!binary aGk=, !other 4]",
            "{a: ['1', 2, 3, hi, '4']}",
            "a:\t\n  b:\t1\t# c\n  c: 'x'\t\n  d: [1,\t2,\n\t3]\n  e: {\n\tf: g\th\n  }",
            "{a: {b: 1, c: x, d: [1, 2, 3], e: {f: 'g\\th'}}}",
            "a: |\n  all:\n  \tmake\t\nb: >-\n  x\n  y\n",
            "{a: 'all:\\n\\tmake\\t\\n', b: 'x y'}",
            "a: &a {p: 1, q: 1}\nb: &b {q: 2, r: 2}\nc: {p: 0, <<: [*a, *b], r: 3}\nd: {'<<': 1}",
            "{a: {p: 1, q: 1}, b: {q: 2, r: 2}, c: {p: 1, q: 1, r: 3}, d: {'<<': 1}}",
            "a: 1\r\na: |\r\n  x\r\n  y\r\n",
            "{a: 'x\\ny\\n'}"));

    private static final String ITEM =
            "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}";

    /** Files with that object twice. */
    static final List<String> FILES = List.of(
            ITEM + ITEM,
            ITEM + "\n" + ITEM.replace(", ", ",\n\t") + "\n\t\n",
            ITEM + "\n---\n" + ITEM.replace("\"", ""),
            "\uFEFF# none\n---\n--- # first\n" + ITEM + "\n...\n---\n\uFEFF" + ITEM + "\n---\n",
            "apiVersion: v1\nkind: List\nitems:\n- &a " + ITEM + "\n- *a",
            "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMapList\", \"items\": [" + ITEM
                    + ", {\"metadata\": {\"name\": \"a\"}}]}");

    private static JsonObject read(String text) {
        return YamlReader.KUBECTL.first(text).orElseThrow().getAsJsonObject();
    }

    @Test
    void valuesAreThoseThatKubectlReads() {
        FORMS.forEach((yaml, json) -> assertThat(read(yaml)).as(yaml).isEqualTo(Json.parse(json)));
    }

    @Test
    void documentsStreamsAndListsGiveTheirObjects() {
        for (String file : FILES) {
            assertThat(YamlReader.KUBECTL.objects(file)).as(file).containsExactly(Json.parse(ITEM), Json.parse(ITEM));
        }
        assertThat(read("a: &a {b: c}\nd: [" + "*a, ".repeat(5000) + "]").getAsJsonArray("d"))
                .hasSize(5000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileWithAByteOrderMarkIsRead(Charset charset) {
        assertThat(KubeYaml.read("\uFEFFa: ü\r\nb: 1\r\n".getBytes(charset)))
                .containsExactly(Map.of("a", "ü", "b", 1L));
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, false, save the file as UTF-8",
        "UTF-16LE, false, control character U+0000",
        "UTF-16BE, false, control character U+0000",
        "UTF-32LE, true, control character U+0000",
        "UTF-32BE, true, save the file as UTF-8"
    })
    void anEncodingThatKubectlRefusesIsRefused(Charset charset, boolean marked, String message) {
        String text = (marked ? "\uFEFF" : "") + (charset.equals(ISO_8859_1) ? "a: ü" : "a: b");

        assertThatThrownBy(() -> KubeYaml.read(text.getBytes(charset)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    /** SnakeYAML reads blocks of 1,024 chars, and here some of them end within a surrogate pair. */
    @ParameterizedTest
    @ValueSource(strings = {"a: %s", "a: '%s'", "a: |-\n  %s"})
    void aValueThatSpansSeveralBlocksIsReadWhole(String form) {
        String value = "😀x".repeat(10_000);

        assertThat(KubeYaml.read(form.formatted(value))).containsExactly(Map.of("a", value));
    }

    @Test
    void settingsKeepTheirValuesAsTyped() {
        assertThat(YamlReader.VERBATIM.documents("{\"a\": 1.10}\n---\n{a: 0755, on: no, b: ~}"))
                .containsExactly(Json.parse("{a: '1.10'}"), Json.parse("{a: '0755', on: 'no', b: null}"));
    }

    @Test
    void aLineThatNoApiServerWouldAcceptIsRefusedBeforeItIsScanned() {
        assertThatThrownBy(() -> KubeYaml.read("a: " + "x".repeat(5 << 20)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a line of more than 4 MiB");
    }

    @Test
    void whatCannotBeReadIsRefusedWithItsLineAndWithoutItsValues() {
        var laughs = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 12; i++) {
            laughs.append("a" + i + ": &a" + i + " [" + ("*a" + (i - 1) + ",").repeat(9) + "]\n");
        }
        Map.of(
                        "a:\n\tb: secret",
                        "line 2: it is not valid YAML: indent with spaces",
                        "a: secret\na: 2",
                        "line 2: found duplicate key a",
                        "{\"a\": 1, \"a\": 2}",
                        "found duplicate key a",
                        "{\"a\": 1}\n\n{\"a\": \"secret",
                        "line 3: it is not valid YAML",
                        "a: &a [*a]",
                        "no complete anchor",
                        "a: {{ .Values.secret }}",
                        "render it first",
                        "a: .inf",
                        "line 1: JSON has no number .inf",
                        "a: " + "[".repeat(5000),
                        "deeper than 200",
                        "{\"a\":".repeat(5000) + "1" + "}".repeat(5000),
                        "deeper than 200",
                        laughs.toString(),
                        "aliases stand for more than 64 MiB")
                .forEach((text, message) -> assertThatThrownBy(() -> KubeYaml.read(text))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(message)
                        .extracting(Throwables::getStackTraceAsString, STRING)
                        .doesNotContain("secret"));
    }

    @Test
    void whatWasWrittenIsReadAgain() {
        var random = YamlSamples.random();
        for (int i = 0; i < 2000; i++) {
            JsonObject tree = YamlSamples.object(random, 4);
            String yaml = YamlWriter.of(tree);

            assertThat(read(yaml)).as(yaml).isEqualTo(tree);
            assertThat(read(tree.toString())).isEqualTo(tree);
        }
    }

    @Test
    void aDamagedTextIsReadOrRefusedInOneLine() {
        var random = YamlSamples.random();
        var texts = List.copyOf(FORMS.keySet());
        int refused = 0;
        for (int i = 0; i < 5000; i++) {
            var text = new StringBuilder(
                    i % 2 == 0 ? texts.get(random.nextInt(texts.size())) : FILES.get(random.nextInt(FILES.size())));
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(4), YamlSamples.text(random));
            try {
                YamlReader.STRICT.objects(text.toString());
            } catch (IllegalArgumentException e) {
                refused++;
                assertThat(e)
                        .as(text.toString())
                        .isExactlyInstanceOf(IllegalArgumentException.class)
                        .hasMessageNotContaining("\n");
            }
        }
        assertThat(refused).isBetween(500, 4500);
    }
}
