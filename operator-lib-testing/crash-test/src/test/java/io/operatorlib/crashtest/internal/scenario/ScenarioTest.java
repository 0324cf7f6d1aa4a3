package io.operatorlib.crashtest.internal.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Glob;
import io.operatorlib.testing.internal.state.Ignore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioTest {
    /** A program that every system has. */
    private static final Path PROGRAM =
            Path.of(ProcessHandle.current().info().command().orElseThrow());

    /** Every key of the first release. Later releases must read this file. */
    private static final String FILE = """
            command: [/bin/sh, "{kubeconfig}"]
            env: {DEBUG: 1}
            setup: [objects]
            steps: [apply: objects/a.yaml, delete: objects]
            programs: {"shell:*": /bin/sh}
            faults: [conflict]
            pairs: 7
            repeat: 5
            ignore: ["Gadget/a:status.count"]
            quiet: 500ms
            patience: 1m30s
            timeout: 5m
            parallel: 3
            apiServer: built-in
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writeManifests() throws IOException {
        Path objects = Files.createDirectory(folder.resolve("objects"));
        Files.writeString(
                objects.resolve("a.yaml"),
                "---\n{apiVersion: v1, kind: A, metadata: {name: a}, day: 2020-01-01}\n---\n");
        Files.writeString(objects.resolve("kustomization.yaml"), "resources: [a.yaml]");
    }

    private Scenario read(String text) throws IOException {
        JsonElement settings = YamlFiles.read(
                        Files.writeString(folder.resolve("test.yaml"), text.replace("/bin/sh", "'" + PROGRAM + "'")))
                .get(0);
        return new ScenarioReader(Json.object(settings), folder, Map.of()).read();
    }

    @Test
    void variablesWithoutQuotationMarksKeepTheirText() throws IOException {
        Scenario scenario = read(FILE.replace(" {DEBUG: 1}", "\n  VERSION: 1.10\n  WINDOW: 12:30\n  MODE: 0755"));

        assertThat(scenario.launch().environment())
                .isEqualTo(Map.of("VERSION", "1.10", "WINDOW", "12:30", "MODE", "0755"));
    }

    @Test
    void aFileOfTheFirstReleaseIsRead() throws IOException {
        var manifests = List.of(new Manifest(
                folder.resolve("objects/a.yaml"),
                Json.parse("{apiVersion: v1, kind: A, metadata: {name: a}, day: '2020-01-01'}")));
        Scenario scenario = read(FILE);
        assertThat(scenario.launch().command()).containsExactly(PROGRAM.toString(), "{kubeconfig}");
        assertThat(scenario.launch().environment()).isEqualTo(Map.of("DEBUG", "1"));
        assertThat(scenario.launch().directory()).isEqualTo(folder);
        assertThat(scenario.launch().installation().setup()).isEqualTo(manifests);
        assertThat(scenario.steps())
                .extracting(Step::describe)
                .containsExactly("apply objects/a.yaml", "delete objects");
        assertThat(scenario.steps()).extracting(Step::manifests).containsOnly(manifests);
        assertThat(scenario.containers().programs()).isEqualTo(Map.of("shell:*", PROGRAM));
        assertThat(scenario.faults()).containsExactly(FaultKind.CONFLICT);
        assertThat(List.of(scenario.pairs(), scenario.repeat(), scenario.parallel()))
                .containsExactly(7, 5, 3);
        assertThat(scenario.ignored()).containsExactly(new Ignore("Gadget", "a", "status.count"));
        assertThat(scenario.waits())
                .isEqualTo(new Scenario.Waits(Duration.ofMillis(500), Duration.ofSeconds(90), Duration.ofMinutes(5)));
        assertThat(scenario.assets()).isNull();
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithAMessage() throws IOException {
        var random = new Random(1);
        List<String> noise =
                List.of("", "[", "{}", ":", "\n", "~", "99999999999", "&a [*a]", "!!int ", "!!map ", "\"\\0\"", "-");
        int refused = 0;
        for (int i = 0; i < 1000; i++) {
            int at = random.nextInt(FILE.length());
            try {
                read(new StringBuilder(FILE)
                        .replace(at, at + random.nextInt(8), noise.get(random.nextInt(noise.size())))
                        .toString());
            } catch (CannotTestException _) {
                refused++;
            }
        }
        assertThat(refused).isBetween(500, 999);
    }

    @Test
    void aRealServerNeedsItsPrograms() {
        assertThatThrownBy(() -> read(FILE.replace("built-in", "real"))).hasMessageContaining("set KUBEBUILDER_ASSETS");
    }

    @Test
    void faultsAreParsedFromTheirText() {
        var random = new Random(2);
        for (int i = 0; i < 1000; i++) {
            List<Fault> faults = random.ints(random.nextInt(3), 0, FaultKind.values().length)
                    .mapToObj(List.of(FaultKind.values())::get)
                    .map(kind -> kind == FaultKind.CHILD_DELETED
                            ? Fault.childDeleted("Role", "a" + text(random, "b1-.:*"), random.nextInt(20))
                            : !kind.hitsWrite()
                                    ? Fault.inStep(kind, random.nextInt(20))
                                    : new Fault(
                                            kind,
                                            new Write(
                                                    random.nextInt(20),
                                                    "patch",
                                                    "pods/status",
                                                    "a" + text(random, "b1-.:*")),
                                            random.nextInt(Fault.LAST, 12)))
                    .toList();
            assertThat(Fault.parse(Fault.format(faults))).isEqualTo(faults);
        }
    }

    @Test
    void knownFindingsAreReadAsTheyWereWrittenAndDamageIsExplained() throws IOException {
        var random = new Random(4);
        Path file = folder.resolve("known.yaml");
        int refused = 0;
        for (int i = 0; i < 300; i++) {
            String symptom = text(random, "a:#\"'\\ *-[é\n\0\u0085\u2028");
            String yaml = new KnownFinding("why", List.of("none"), List.of(symptom)).toYaml();
            assertThat(KnownFinding.read(Files.writeString(file, "\uFEFF" + yaml.replace("\n", "\r\n"))))
                    .singleElement()
                    .matches(entry -> entry.covers(List.of(), symptom));
            Files.writeString(
                    file, new StringBuilder(yaml).insert(random.nextInt(yaml.length()), text(random, "[{:-\n\"")));
            try {
                KnownFinding.read(file);
            } catch (CannotTestException e) {
                assertThat(e).hasMessageContaining("known.yaml");
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 299);
        assertThat(KnownFinding.read(Files.writeString(file, "# none\n"))).isEmpty();
    }

    @Test
    void globsAgreeWithRegularExpressions() {
        var random = new Random(3);
        for (int i = 0; i < 10_000; i++) {
            String pattern = text(random, "ab*");
            String text = text(random, "ab");
            assertThat(Glob.matches(pattern, text))
                    .as("%s on %s", pattern, text)
                    .isEqualTo(text.matches(pattern.replace("*", ".*")));
        }
    }

    private static String text(Random random, String letters) {
        return random.ints(random.nextInt(7), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    @Test
    void onWindowsAProgramIsFoundWithoutItsEnding() throws IOException {
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            Path java = Files.createFile(
                    Files.createDirectory(windows.getPath("C:\\bin")).resolve("java.exe"));
            var settings = new Settings(
                    new JsonObject(), windows.getPath("C:\\"), Map.of("Path", "bin", "PATHEXT", ".COM;.EXE"));

            assertThat(List.of("java", "java.exe", "bin\\java"))
                    .map(settings::executable)
                    .containsOnly(java);
        }
    }
}
