package io.operatorlib.testing.upgrade;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.internal.state.Glob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;

@LargeOnly
class UpgradesTest {
    /** Of {@link ShopRelease#FIRST}, in format 1. It stands for the files of users, so it must never be recorded again. */
    private static final Path FIRST = Path.of("src/test/resources/releases/shop.yaml");

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "HARMLESS"})
    void aHarmlessReleasePasses(ShopRelease release) {
        Upgrades.verify(release.scenario(), FIRST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POD_LABEL       | 3 | restarted Deployment default/a-web: spec.template.metadata.labels.version (was absent, is "2")
            OTHER_CHECKSUM  | 3 | restarted Deployment default/a-web: spec.template.metadata.annotations.checksum
            RENAMED_CHILD   | 3 | deleted ConfigMap default/a-settings: metadata.name (it is gone, and ConfigMap default/a-config is new)
            RECREATED_CHILD | 3 | deleted ConfigMap default/a-settings: metadata.uid
            JOB_IMAGE       | 3 | repeated Job default/a-import*: spec.template.spec.containers[main].image
            NEW_PASSWORD    | 7 | changed Secret default/a-login: data.password (has another value)
            OTHER_URL       | 4 | changed Secret default/a-url: data.url
            DROPPED_FIELD   | 3 | refused CustomResourceDefinition shops.example.com: v1 .spec.theme
            LOWER_REVISION  | 5 | refused CustomResourceDefinition shops.example.com: spec.versions[v1].additionalPrinterColumns
            OTHER_SELECTOR  | 3 | the operator cannot reconcile shop default/a: *spec.selector
            OTHER_NAMESPACE | 2 | the operator never reconciled shop default/a
            """)
    void aMistakeIsNamedFirstWithItsField(ShopRelease release, int lines, String finding) {
        assertThatThrownBy(() -> Upgrades.verify(release.scenario(), FIRST))
                .isInstanceOfSatisfying(
                        AssertionError.class,
                        e -> assertThat(requireNonNull(e.getMessage()).lines())
                                .hasSize(lines)
                                .element(1)
                                .matches(line -> Glob.matches(finding + "*", line.strip())));
    }

    @Test
    void aValueThatIsGeneratedAgainUnderAnotherNameFailsAlthoughNoPodNamesIt() {
        Upgrades.record(ShopRelease.HARMLESS.scenario(), folder.resolve("1.yaml"), ShopRelease.URL);

        assertThatThrownBy(() -> Upgrades.verify(ShopRelease.RENAMED_SECRET.scenario(), folder))
                .hasMessageContainingAll("changed Secret default/a-metrics: data.token", "default/a-scrape/token");
        Upgrades.verify(ShopRelease.RENAMED_KEY.scenario(), folder, "changed Secret default/a-metrics: data.token");
        Upgrades.verify(ShopRelease.KEPT_SECRET.scenario(), folder);
    }

    @Test
    void anExpectationCoversOnlyItsFieldAndMustOccur() {
        String label = "restarted Deployment default/a-web: *.labels.version";
        Upgrades.verify(ShopRelease.POD_LABEL.scenario(), FIRST, label);
        assertThatThrownBy(() -> Upgrades.verify(ShopRelease.OTHER_CHECKSUM.scenario(), FIRST, label))
                .hasMessageContainingAll("annotations.checksum", "expected, but did not occur: " + label);
        assertThatThrownBy(() -> Upgrades.verify(ShopRelease.FIRST.scenario(), FIRST, "*"))
                .hasMessageContaining("give one of");
    }

    @Test
    void anExpectedRefusalLetsTheUpgradeGoOnWithTheNewCrd() {
        Upgrades.verify(
                ShopRelease.DROPPED_FIELD.scenario(), FIRST, "refused CustomResourceDefinition shops.example.com");
    }

    record Size(int size) {}

    record OwnCondition(String type, String status, String severity) {}

    record OwnStatus(List<OwnCondition> conditions) {}

    private static ChaosScenario<SimCluster> storingIn(String version, String other) {
        var hub = Kind.of("example.com", version, "Box", Size.class, OwnStatus.class);
        var spoke = Kind.of("example.com", other, "Box", Size.class, OwnStatus.class);
        return ChaosScenario.ofOperator(
                        "box",
                        () -> Operator.named("box")
                                .crd(Crd.hub(hub).spoke(CrdVersion.of(spoke)))
                                .controller(Controller.of(hub).reconcile(_ -> Plan.of(new OwnStatus(List.of())))))
                .given("{apiVersion: example.com/" + version + ", kind: Box, metadata: {name: a}, spec: {size: 1}}");
    }

    @Test
    void theConditionsThatAFormerHubKeepsAreNoRefusalOfTheNewCrd() {
        Upgrades.record(storingIn("v1", "v2"), folder.resolve("1.yaml"));

        Upgrades.verify(storingIn("v2", "v1"), folder);
    }

    @Test
    void aRecordDoesNotDependOnSecretValuesAndIsNeverOverwritten() throws IOException {
        Path file = folder.resolve("new/1.yaml");
        Upgrades.record(ShopRelease.FIRST.scenario("hunter2"), file, ShopRelease.URL);
        String text = Files.readString(file);
        assertThat(text).doesNotContain("hunter2").contains("password: standin", "db://shop:standin");
        Upgrades.record(ShopRelease.FIRST.scenario("a much longer licence"), file, ShopRelease.URL);
        assertThatThrownBy(() -> Upgrades.record(ShopRelease.HARMLESS.scenario(), file, ShopRelease.URL))
                .hasMessageContaining("exists, and has other objects");
        assertThat(file).hasContent(text);
        Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n"));
        Upgrades.verify(ShopRelease.FIRST.scenario(), folder);
    }

    @Test
    void nothingIsRecordedThatRevealsAValueOrProvesNothing() {
        Path file = folder.resolve("1.yaml");
        assertThatThrownBy(() -> Upgrades.record(ShopRelease.FIRST.scenario("midnight"), file, "typo"))
                .hasMessageContainingAll(
                        "computes the value \"default/a-url/url\"",
                        "\"default/licence/key\" is also in Shop default/a",
                        "\"typo\" names none")
                .hasMessageNotContaining("midnight");
        assertThatThrownBy(() -> Upgrades.record(ShopRelease.OTHER_NAMESPACE.scenario(), file))
                .hasMessageContaining("has reconciled nothing");
        assertThat(file).doesNotExist();
    }

    @ShortCase
    @Test
    void aMissingEmptyOrNewerRecordFails() throws IOException {
        var scenario = ShopRelease.FIRST.scenario();
        Path file = folder.resolve("1.yaml");
        assertThatThrownBy(() -> Upgrades.verify(scenario, file)).hasMessageContaining("there is no record");
        assertThatThrownBy(() -> Upgrades.verify(scenario, folder)).hasMessageContaining("there is no record");
        for (var bad : Map.of(
                        "",
                        "it is empty",
                        "format: 2",
                        "needs a newer",
                        "format: 1\ncount: 0",
                        "no resources",
                        "kind: Pod",
                        "has not written it")
                .entrySet()) {
            Files.writeString(file, bad.getKey());
            assertThatThrownBy(() -> Upgrades.verify(scenario, file)).hasMessageContaining(bad.getValue());
        }
    }
}
