package io.operatorlib.etcd.internal.coreos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Manifests as people and Windows save them, and the answers of {@code etcd-operator import}. */
class ImportCommandTest {
    private static final String MANIFEST = """
            apiVersion: etcd.database.coreos.com/v1beta2
            kind: EtcdCluster
            metadata:
              name: a
              annotations:
                owner: Jürgen Œuvré 数据库
                window: 12:30
                since: 2024-01-01
                note: "12:31"
            spec:
              size: 3
              version: 3.4.23
            """;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(byte[] input, String... arguments) {
        // the locale of a container, which has no letters beyond ASCII
        return ImportCommand.run(
                List.of(arguments),
                new ByteArrayInputStream(input),
                new PrintStream(out, true, StandardCharsets.US_ASCII),
                new PrintStream(err, true, StandardCharsets.US_ASCII));
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void valuesAreThoseThatKubectlReads() {
        assertThat(run(MANIFEST.getBytes(StandardCharsets.UTF_8))).isZero();
        assertThat(errors()).isEmpty();
        assertThat(output())
                .contains(
                        "owner: \"Jürgen Œuvré 数据库\"", "window: \"12:30\"", "since: \"2024-01-01\"", "note: \"12:31\"")
                .contains("size: 3", "version: 3.4.23");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void everyEncodingWithAByteOrderMarkGivesTheSameResult(String charset) {
        run(MANIFEST.getBytes(StandardCharsets.UTF_8));
        String expected = output();
        out.reset();
        String windows = "\uFEFF" + MANIFEST.replace("\n", "\r\n");
        assertThat(run(windows.getBytes(Charset.forName(charset)))).isZero();
        assertThat(output()).isEqualTo(expected);
    }

    @Test
    void aLegacyCodePageIsRefusedWithTheWayOut() {
        assertThat(run(MANIFEST.replace("数据库", "").getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(1);
        assertThat(output()).isEmpty();
        assertThat(errors()).hasLineCount(1).contains("standard input: it is not valid UTF-8 or UTF-16", "iconv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"size: \"3\"", "size: '3'", "size: 3"})
    void aSizeInQuotationMarksIsANumber(String size) {
        run(MANIFEST.replace("size: 3", size).getBytes(StandardCharsets.UTF_8));
        assertThat(errors()).isEmpty();
        assertThat(output()).contains("size: 3\n");
    }

    @Test
    void jsonWithTabsAndListsAreRead() {
        String json = "{\n\t\"kind\": \"List\",\n\t\"items\": [{\"apiVersion\":"
                + " \"etcd.database.coreos.com/v1beta2\", \"kind\": \"EtcdCluster\","
                + "\n\t\"metadata\": {\"name\": \"a\"}, \"spec\": {\"size\": 3, \"version\": \"3.4.23\"}}]}";
        assertThat(run(json.getBytes(StandardCharsets.UTF_8))).isZero();
        assertThat(output()).contains("name: a", "size: 3");
    }

    @Test
    void filesAndFoldersAreReadAsKubectlReadsThem(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), MANIFEST);
        Files.writeString(folder.resolve("b.yml"), "\uFEFF" + MANIFEST.replace("name: a", "name: b"));
        Files.writeString(folder.resolve("notes.txt"), "none of it");
        assertThat(run(new byte[0], "-f", folder.toString())).isZero();
        assertThat(output()).contains("name: a", "---", "name: b");
    }

    @Test
    void eachMistakeIsOneLineThatNamesTheCause(@TempDir Path folder) throws IOException {
        var file =
                Files.writeString(folder.resolve("bad.yaml"), "a: b\nc: d: e\n").toString();
        assertThat(run(new byte[0], file)).isEqualTo(1);
        assertThat(run(new byte[0], folder.resolve("none.yaml").toString())).isEqualTo(1);
        assertThat(run(new byte[0], "--all")).isEqualTo(1);
        assertThat(run("only text".getBytes(StandardCharsets.UTF_8))).isEqualTo(1);
        assertThat(run(new byte[0])).isZero();
        assertThat(errors().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("bad.yaml: line 2: it is not valid YAML"),
                        line -> assertThat(line).contains("there is no file").contains("none.yaml"),
                        line -> assertThat(line).contains("no such option: --all", "usage"),
                        line -> assertThat(line).contains("no manifest"),
                        line -> assertThat(line).isEqualTo("# there are no manifests in the input"));
        assertThat(output()).isEmpty();
    }
}
