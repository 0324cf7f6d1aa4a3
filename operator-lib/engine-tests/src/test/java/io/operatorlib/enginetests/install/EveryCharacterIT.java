package io.operatorlib.enginetests.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;

/** Generated texts arrive unchanged on a real kube-apiserver, or are refused with the path of their field. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class EveryCharacterIT {
    private static final long SEED = Long.getLong("operatorlib.characters.seed", 1);
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String HALF = Character.toString(0x1f600).substring(0, 1);

    /** The first and the last code point of each kind of character. */
    private static final int[][] KINDS = {
        {0, 0x1f},
        {0x20, 0x7e},
        {0x7f, 0x9f},
        {0xa0, 0xd7ff},
        {0x2028, 0x2029},
        {0xe000, 0xfffd},
        {0xfeff, 0xfeff},
        {0xfffe, 0xffff},
        {0x10000, 0x10ffff}
    };

    private static final Pattern UNSAFE_IN_HELM = Pattern.compile("[\\x{7f}-\\x{9f}\\x{feff}\\x{fffe}\\x{ffff}]");

    record Texts(Map<String, String> texts) {}

    private static final Kind<Texts, Texts> PAGE = Kind.of("example.com", "v1", "Page", Texts.class, Texts.class);
    private static final KindRef CONFIG_MAPS = BuiltInKinds.of(V1ConfigMap.class);

    private KubeApiServerProcess server;
    private KubeClient client;
    private RunningOperator operator;

    /** Each character up to U+00A0 alone, and mixtures of all kinds. Each text is also its own key. */
    private static Map<String, String> generate() {
        var texts = new TreeMap<String, String>();
        for (int point = 0; point <= 0xa0; point++) {
            String text = "a" + Character.toString(point) + "b";
            texts.put(text, text);
        }
        var random = new Random(SEED);
        for (int i = 0; i < 200; i++) {
            var text = new StringBuilder();
            random.ints(1 + random.nextInt(12), 0, KINDS.length)
                    .forEach(kind -> text.appendCodePoint(random.nextInt(KINDS[kind][0], KINDS[kind][1] + 1)));
            texts.put(text.toString(), text.toString());
        }
        return texts;
    }

    /** The key of a ConfigMap takes few characters. */
    private static Map<String, String> number(Map<String, String> texts) {
        var numbered = new TreeMap<String, String>();
        new TreeMap<>(texts).values().forEach(text -> numbered.put("t" + numbered.size(), text));
        return numbered;
    }

    /** An Event has room for a kilobyte. */
    private static List<String> splitIntoMessages(Map<String, String> texts) {
        List<String> all = List.copyOf(new TreeMap<>(texts).values());
        var messages = new TreeMap<Integer, String>();
        for (int i = 0; i < all.size(); i++) {
            messages.merge(i / 18, all.get(i), String::concat);
        }
        return List.copyOf(messages.values());
    }

    @BeforeAll
    void start() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        client = new KubeClient(server.api());
        var controller = Controller.of(PAGE).owns(V1ConfigMap.class).reconcile(seen -> {
            Map<String, String> texts = seen.spec().texts();
            Map<String, String> cut = Map.of("cut", HALF);
            String name = seen.meta().name();
            if (name.equals("cut-failure")) {
                throw new IllegalStateException("no table " + HALF);
            }
            Plan<Texts> plan = Plan.of(new Texts(name.equals("cut-status") ? cut : texts))
                    .apply(new V1ConfigMap()
                            .metadata(seen.childMeta("page"))
                            .data(name.equals("cut-child") ? cut : number(texts)));
            for (String message : splitIntoMessages(texts)) {
                plan = plan.event("Copied", message);
            }
            return plan;
        });
        operator = Operator.named("pages")
                .crd(Crd.hub(PAGE))
                .controller(controller)
                .start(OperatorEnvironment.of(server.api()));
        Await.within(DEADLINE).until("the operator is ready", operator::ready);
    }

    @AfterAll
    void stop() throws Exception {
        if (operator != null) {
            var _ = operator.stop(Duration.ofSeconds(10));
        }
        if (server != null) {
            server.close();
        }
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    private void apply(String name, Map<String, String> texts) {
        JsonObject page = Json.parse("{metadata: {name: '" + name + "'}}");
        page.add("spec", Codec.SHARED.encodeObject(new Texts(texts)));
        var _ = client.apply(KindRef.of(PAGE), key(name), page, "test", true);
    }

    private static Map<String, String> read(JsonObject object, String... path) {
        var texts = new TreeMap<String, String>();
        Json.object(object, path).asMap().forEach((name, text) -> texts.put(name, text.getAsString()));
        return texts;
    }

    private void awaitFailure(String name, String part) {
        apply(name, Map.of());
        Await.within(DEADLINE)
                .untilAsserted(() -> assertThat(
                                Json.objects(client.get(KindRef.of(PAGE), key(name)), "status", "conditions"))
                        .anySatisfy(condition ->
                                assertThat(Json.text(condition, "message")).contains(part)));
    }

    @Test
    void textsArriveUnchangedInAnApplyAStatusAndEvents() {
        Map<String, String> texts = generate();

        apply("all", texts);

        var events = ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default/events");
        Await.within(DEADLINE).untilAsserted(() -> {
            JsonObject page = client.get(KindRef.of(PAGE), key("all"));
            assertThat(read(page, "spec", "texts")).as("seed %d", SEED).isEqualTo(texts);
            assertThat(read(page, "status", "texts")).as("seed %d", SEED).isEqualTo(texts);
            assertThat(Json.objects(client.send(events), "items"))
                    .extracting(event -> Json.text(event, "message"))
                    .containsAll(splitIntoMessages(texts));
        });
        assertThat(read(client.get(CONFIG_MAPS, key("all-page")), "data")).isEqualTo(number(texts));
    }

    @Test
    void aLoneSurrogateIsRefusedWithItsPathAndHidesNoFailure() {
        assertThatThrownBy(() -> apply("cut-key", Map.of("a" + HALF, "b")))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("spec.texts.a\\ud83d has half of a character");
        awaitFailure("cut-child", "data.cut has half of a character");
        awaitFailure("cut-status", "status.texts.cut has half of a character");
        awaitFailure("cut-failure", "no table \\ud83d");
    }

    private static Operator installing(Map<String, String> data, String variable) {
        var settings =
                new V1ConfigMap().metadata(new V1ObjectMeta().name("settings")).data(data);
        return Operators.PLAIN.installation(
                Operators.IMAGE.env("TEXT", variable).add(settings));
    }

    @Test
    void textsArriveUnchangedThroughTheChart(@TempDir Path folder) throws Exception {
        Map<String, String> data = number(generate());
        data.values().removeIf(text -> UNSAFE_IN_HELM.matcher(text).find());
        String variable = "it" + Character.toString(0x2028) + Character.toString(0x1f600) + "s";
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        installing(data, variable).run("chart", folder.resolve("chart").toString());

        for (Path helm : List.of(Programs.helm(), Programs.helm4())) {
            String namespace = helm.equals(Programs.helm()) ? "three" : "four";
            Command.of(helm, "install", "web", "chart", "--skip-crds", "--create-namespace", "-n", namespace)
                    .in(folder)
                    .env("KUBECONFIG", kubeconfig)
                    .run()
                    .successful();

            assertThat(read(client.get(CONFIG_MAPS, new ResourceKey(namespace, "settings")), "data"))
                    .isEqualTo(data);
            JsonObject deployment = client.send(
                    ApiRequest.of(ApiRequest.Method.GET, "/apis/apps/v1/namespaces/" + namespace + "/deployments/web"));
            JsonObject container = Json.objects(deployment, "spec", "template", "spec", "containers")
                    .get(0);
            assertThat(Json.objects(container, "env"))
                    .extracting(entry -> Json.text(entry, "value"))
                    .contains(variable);
        }
    }

    @Test
    void aChartWithATextThatHelmWouldChangeIsRefusedWithItsPath(@TempDir Path folder) {
        for (int point : List.of(0x7f, 0x85, 0x9f, 0xfeff, 0xfffe, 0xffff)) {
            Operator odd = installing(Map.of("odd", Character.toString(point)), "");
            assertThatThrownBy(() -> odd.run("chart", folder.toString()))
                    .hasMessageContaining("data.odd has a character that Helm changes or refuses");
        }
        assertThatThrownBy(() -> installing(Map.of("cut", HALF), "").run("chart", folder.toString()))
                .hasMessageContaining("data.cut has half of a character");
    }
}
