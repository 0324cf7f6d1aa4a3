package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Samples;

/** The merge of pod templates against that of {@code kubectl patch --local}, with all lists of a pod and their order. */
final class PartialPodTemplateIT {
    static LongStream seeds() {
        return Samples.seeds(0, Long.getLong("operatorlib.podTemplates", 12));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theResultIsThatOfAStrategicMergePatch(long seed, @TempDir Path folder) throws IOException {
        var random = new Random(seed);
        JsonObject own = new Templates(random, "own").template();
        JsonObject partial = new Templates(random, "user").template();
        if (seed % 3 == 1) {
            Json.object(partial, "spec", "securityContext").addProperty("$patch", "replace");
            Json.object(partial, "spec")
                    .add(
                            "volumes",
                            Json.parse("{a: [{name: n1, $patch: delete}]}").get("a"));
        } else if (seed % 3 == 2) {
            Json.object(partial, "spec").getAsJsonArray("hostAliases").add(Json.parse("{$patch: replace}"));
        }
        Path file = Files.writeString(
                folder.resolve("own.json"),
                Json.parse("{apiVersion: v1, kind: PodTemplate, metadata: {name: a}, template: " + own + "}")
                        .toString());

        String output = Command.of(Programs.kubectl(), "patch", "--local", "--kubeconfig=/dev/null", "--type=strategic")
                .with("-o", "json", "-f", file, "-p", "{\"template\":" + partial + "}")
                .run()
                .successful();

        var merged = Codec.SHARED
                .decode(PartialPodTemplate.class, partial)
                .mergedOver(Codec.SHARED.decode(V1PodTemplateSpec.class, own));
        assertThat(merged)
                .isEqualTo(Codec.SHARED.decode(V1PodTemplateSpec.class, Json.object(Json.parse(output), "template")));
    }

    /** Makes templates whose lists have some of four keys in any order, and whose values tell their author. */
    private record Templates(Random random, String author) {
        JsonObject template() {
            return Json.parse("{metadata: {labels: {@: a, both: @}}, spec: {securityContext: {%s: 1},"
                    .formatted(author.equals("own") ? "runAsUser" : "fsGroup")
                    .concat(String.join(
                            ",",
                            list("containers", this::container),
                            list("initContainers", this::container),
                            list("ephemeralContainers", this::container),
                            list("volumes", key -> "{name: n" + key + ", configMap: {name: @}}"),
                            list("imagePullSecrets", key -> "{name: n" + key + "}"),
                            list("schedulingGates", key -> "{name: n" + key + "}"),
                            list("resourceClaims", key -> "{name: n" + key + ", resourceClaimName: @}"),
                            list("hostAliases", key -> "{ip: n" + key + ", hostnames: [@]}"),
                            list(
                                    "topologySpreadConstraints",
                                    key -> "{topologyKey: n" + key + ", whenUnsatisfiable: @}"),
                            list("readinessGates", key -> "{conditionType: n" + key + "}"),
                            list("tolerations", key -> "{key: n" + key + ", value: @}")))
                    .concat("}}")
                    .replace("@", author));
        }

        private String container(int name) {
            return "{name: n" + name + ", image: @, args: [@], "
                    + String.join(
                            ",",
                            list("env", key -> "{name: n" + key + ", value: @}"),
                            list("envFrom", key -> "{prefix: n" + key + "}"),
                            list("ports", key -> "{containerPort: " + (key + 1) + ", name: @}"),
                            list("volumeMounts", key -> "{mountPath: n" + key + ", name: @}"),
                            list("volumeDevices", key -> "{devicePath: n" + key + ", name: @}"),
                            list("resizePolicy", key -> "{resourceName: n" + key + ", restartPolicy: @}"),
                            "resources: {" + list("claims", key -> "{name: n" + key + "}") + "}")
                    + "}";
        }

        private String list(String name, IntFunction<String> item) {
            var keys = new ArrayList<>(List.of(0, 1, 2, 3));
            Collections.shuffle(keys, random);
            return keys.stream()
                    .limit(1L + random.nextInt(keys.size()))
                    .map(item::apply)
                    .collect(Collectors.joining(",", name + ": [", "]"));
        }
    }
}
