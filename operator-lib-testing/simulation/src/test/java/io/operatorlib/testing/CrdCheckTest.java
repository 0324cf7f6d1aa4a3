package io.operatorlib.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrdCheckTest {
    private static final String SHOPS = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: shops.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: shops, kind: Shop}
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema:
                    openAPIV3Schema:
                      type: object
                      properties:
                        spec:
                          type: object
                          required: []
                          properties:
                            currency: {type: string, description: "€ or £", pattern: "."}
                            config: {type: object, x-kubernetes-preserve-unknown-fields: true}
            """;

    private static final String HEAD = SHOPS.substring(0, SHOPS.indexOf("spec:"));

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private Path save(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private int run(Object... arguments) {
        printed.reset();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return CrdCheck.run(Stream.of(arguments).map(Object::toString).toList(), out, out);
    }

    private List<String> output() {
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void aFileAndAFolderAreMatchedByTheNamesOfTheirCrds() throws IOException {
        Path released = save("all.yaml", SHOPS + "---\n" + SHOPS.replace("shops", "carts") + "---\nkind: Service");
        save("new/crds/a.YML", SHOPS.replace("currency", "money"));
        save("new/b.yaml", SHOPS.replace("shops", "tills"));
        save("new/templates/service.yaml", "{{ if }}: [");

        assertThat(run(released, folder.resolve("new"))).isEqualTo(1);
        assertThat(output())
                .containsExactly(
                        "breaking carts.example.com: CRD removed",
                        "breaking shops.example.com v1 .spec.currency: field removed",
                        "safe shops.example.com v1 .spec.money: field added",
                        "safe tills.example.com: CRD added",
                        "2 breaking, 0 risky, 2 safe");
        assertThatThrownBy(() -> CrdCheck.verify(released, folder.resolve("new")))
                .isInstanceOf(AssertionError.class)
                .hasMessageEndingWith("v1 .spec.currency: field removed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsWithSpelledOutDefaultsHasNoChange(String encoding) throws IOException {
        String text =
                "\uFEFF---\n" + SHOPS.replace("kind: Shop", "kind: Shop, singular: shop, listKind: ShopList") + "---\n";
        Path saved = Files.writeString(folder.resolve("b.yaml"), text.replace("\n", "\r\n"), Charset.forName(encoding));

        assertThat(run(save("a.yaml", SHOPS), saved)).isZero();
        assertThat(output()).containsExactly("0 breaking, 0 risky, 0 safe");
    }

    @Test
    void aFreeFormObjectMayBecomeAMapOfAnythingButOfNothingNarrower() {
        String flag = "x-kubernetes-preserve-unknown-fields: true";
        String map = SHOPS.replace(flag, "additionalProperties: {" + flag + "}");
        assertThat(CrdCompatibility.between(SHOPS, map).compatible()).isTrue();
        assertThat(CrdCompatibility.between(map, SHOPS).compatible()).isTrue();
        for (String values : List.of("true", "{type: string}", "{type: object, " + flag + "}")) {
            assertThat(CrdCompatibility.between(SHOPS, SHOPS.replace(flag, "additionalProperties: " + values))
                            .compatible())
                    .as(values)
                    .isFalse();
        }
    }

    @Test
    void whatCannotBeComparedNeitherPassesNorCountsAsBreaking() throws IOException {
        Path good = save("two/a.yaml", SHOPS);
        save("two/b.yaml", SHOPS.replace("currency", "money"));
        Map.of(
                        folder.resolve("typo"), "does not exist",
                        folder.resolve("two"), "have different CRDs named shops.example.com",
                        save("empty.yaml", ""), "has no CustomResourceDefinition",
                        save("cut.yaml", SHOPS + "x: ["), "cut.yaml: line",
                        save("deep.yaml", SHOPS + "x: " + "[".repeat(500)), "nests deeper",
                        save("beta.yaml", SHOPS.replace("io/v1", "io/v1beta1")), "must have the apiVersion",
                        save("form.yaml", SHOPS.replace("[]", "currency")), "v1 .spec: the value of required")
                .forEach((path, message) -> {
                    assertThat(run(good, path)).isEqualTo(2);
                    assertThat(output()).singleElement().asString().contains(message);
                });
        assertThat(run(good)).isEqualTo(2);
        assertThat(run(good, "")).isEqualTo(2);
    }

    @Test
    void kubebuildersPatchesAreSkippedAndNamed() throws IOException {
        Path released = save("released.yaml", SHOPS);
        save("crd/bases/shops.yaml", SHOPS);
        save("crd/kustomizeconfig.yaml", "namespace:\n- kind: CustomResourceDefinition");
        save("crd/annotate.yaml", HEAD.replace("}", ", annotations: {cert-manager.io/inject-ca-from: a/b}}"));
        save(
                "crd/patches/webhook_in_shops.yaml",
                HEAD + "spec: {preserveUnknownFields: false, conversion: {strategy: Webhook}}");

        assertThat(run(released, folder.resolve("crd"))).isZero();
        assertThat(String.join("\n", output())).contains("annotate.yaml", "webhook_in_shops.yaml", "0 breaking");

        save("crd/bases/shops.yaml", SHOPS.replace("currency", "money"));
        assertThatThrownBy(() -> CrdCheck.verify(released, folder.resolve("crd")))
                .hasMessageContainingAll("field removed", "webhook_in_shops.yaml");
    }

    @Test
    void otherPatchesAndIncompleteCrdsAreRefusedBesideAWholeCrd() throws IOException {
        Path whole = save("shops.yaml", SHOPS);
        for (String text : List.of(
                HEAD + "spec: {versions: [{name: v1, served: false}]}",
                HEAD + "spec:",
                HEAD.replace("shops", "carts"),
                SHOPS.replace("\nspec:", "\nspecs:"),
                SHOPS.replace("group:", "groups:"))) {
            save("other.yaml", text);
            assertThat(run(whole, folder)).as(text).isEqualTo(2);
            assertThat(output()).singleElement().asString().contains("other.yaml", "looks like a patch");
        }
    }

    @Test
    void anErrorDoesNotCountAsBreaking() throws IOException {
        String file = save("shops.yaml", SHOPS).toString();
        var failing = new PrintStream(printed, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                throw new StackOverflowError();
            }
        };
        assertThat(CrdCheck.run(List.of(file, file), failing, new PrintStream(printed, true, StandardCharsets.UTF_8)))
                .isEqualTo(2);
    }

    @Test
    void aManifestWithARandomWrongValueIsComparedOrRefusedWithAMessage() {
        var random = new SplittableRandom(1);
        List<String> values = List.of("null", "[]", "{}", "[{}]", "[a, b]", "{a: 1}", "0", "''", "true");
        for (int i = 0; i < 300; i++) {
            JsonObject crd = YamlReader.STRICT.objects(SHOPS).get(0);
            var members = listMembers(crd).toList();
            members.get(random.nextInt(members.size()))
                    .setValue(Json.parse("{a: " + values.get(random.nextInt(values.size())) + "}")
                            .get("a"));
            String damaged = "---\n" + crd;
            try {
                assertThat(CrdCompatibility.between(damaged, damaged).unchanged())
                        .as(damaged)
                        .isTrue();
                assertThat(CrdCompatibility.between(SHOPS, damaged).changes())
                        .noneMatch(change -> change.where().isEmpty());
            } catch (IllegalArgumentException e) {
                assertThat(e).as(damaged).hasMessageContaining("CRD");
            }
        }
    }

    private static Stream<Map.Entry<String, JsonElement>> listMembers(JsonElement value) {
        return Stream.concat(
                Json.list(value).stream().flatMap(CrdCheckTest::listMembers),
                Json.object(value).entrySet().stream()
                        .flatMap(member -> Stream.concat(Stream.of(member), listMembers(member.getValue()))));
    }

    @Test
    void thePrintedAnnotationAcceptsANarrowerValidationOnce() throws IOException {
        String annotation = "operatorlib.io/accepted-narrowing: \"1\"";
        String narrower = SHOPS.replace("required: []", "required: [currency]");
        String accepted = narrower.replace("example.com}", "example.com, annotations: {" + annotation + "}}");
        Path released = save("a.yaml", SHOPS);

        assertThat(run(released, save("b.yaml", narrower))).isEqualTo(1);
        assertThat(output().get(0)).contains(annotation);
        assertThat(run(released, save("b.yaml", accepted))).isZero();
        assertThat(run(released, save("c.yaml", accepted.replace("type: string", "type: integer"))))
                .isEqualTo(1);
        assertThat(run(folder.resolve("b.yaml"), save("c.yaml", accepted.replace("[currency]", "[currency, config]"))))
                .isEqualTo(1);
        assertThat(output().get(0)).contains("accepted-narrowing: \"2\"");
    }
}
