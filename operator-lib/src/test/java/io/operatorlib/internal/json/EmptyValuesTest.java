package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CustomResourceSubresources;
import io.kubernetes.client.openapi.models.V1JSONSchemaProps;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1UserInfo;
import io.operatorlib.Kind;
import io.operatorlib.UntypedKind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An empty list or map is written wherever leaving it out means something else. */
class EmptyValuesTest {
    record Firewall(@Default("[\"0.0.0.0/0\"]") List<String> allowFrom) {}

    record Plain(List<String> names, Map<String, String> labels) {}

    record Everything(
            @Nullable List<String> list,
            @Nullable Set<String> set,
            @Nullable Map<String, String> selector,
            @Nullable Object any,
            Map<String, Object> values,
            Map<String, List<String>> groups,
            List<List<String>> rows,
            List<Map<String, String>> terms,
            List<Firewall> walls) {}

    private static String json(Object value) {
        return Codec.SHARED.encode(value).toString().replace('"', '\'');
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'list':[],'set':[],'selector':{}}",
                "{'any':[]}",
                "{'any':{}}",
                "{'values':{'receivers':{'otlp':{}},'tolerations':[],'deep':[[],{},[{'a':[]}]]}}",
                "{'groups':{'nobody':[]},'rows':[[],['a']],'terms':[{}]}",
                "{'walls':[{'allowFrom':[]}]}"
            })
    void whatWasReadIsWrittenAgain(String text) {
        assertThat(json(Codec.SHARED.decode(Everything.class, text.replace('\'', '"'))))
                .isEqualTo(text);
    }

    @Test
    void aComponentThatIsReadBackAsEmptyIsLeftOutExceptInAPatch() {
        var spec = Map.of("spec", new Plain(List.of(), Map.of()));
        var untyped = UntypedKind.of("example.com/v1", "Thing").object(new V1ObjectMeta(), spec);

        assertThat(json(spec)).isEqualTo("{'spec':{}}");
        assertThat(untyped.getRaw().get("spec")).hasToString("{}");
        assertThat(Codec.SHARED.encodePatch(spec)).hasToString("{\"spec\":{\"names\":[],\"labels\":{}}}");
    }

    @Test
    void theModelsOfClientJavaKeepEmptyValuesOnlyWhereKubernetesDoes() {
        assertThat(json(new V1Container().name("c").args(List.of()))).isEqualTo("{'name':'c'}");
        assertThat(Codec.SHARED.encodePatch(Map.of("c", new V1Container()))).hasToString("{\"c\":{}}");
        assertThat(json(new V1CustomResourceSubresources().status(Map.of()))).isEqualTo("{'status':{}}");
        assertThat(json(new V1JSONSchemaProps()._default(List.of()))).isEqualTo("{'default':[]}");
        assertThat(json(new V1UserInfo().putExtraItem("scopes", List.of()))).isEqualTo("{'extra':{'scopes':[]}}");
    }

    /** The three ways in which generators initialize a field. */
    static class Generated {
        @Nullable
        List<String> absent;

        List<String> preset = new ArrayList<>(List.of("all"));
        List<String> empty = new ArrayList<>();
        Map<String, String> labels = new HashMap<>();
    }

    @Test
    void anotherModelKeepsTheEmptyValuesThatWereSet() {
        var model = new Generated();
        assertThat(json(model)).isEqualTo("{'preset':['all']}");

        model.absent = new ArrayList<>();
        model.preset.clear();
        model.empty = List.of();
        assertThat(json(model)).isEqualTo("{'absent':[],'preset':[],'empty':[]}");
    }

    private static final Kind<Firewall, Void> FIREWALL =
            Kind.of("example.com", "v1", "Firewall", Firewall.class, Void.class);

    @Test
    void aConversionKeepsAnEmptyListThatHasADefault() {
        var conversion = Conversion.hub(FIREWALL)
                .spoke(
                        Kind.of("example.com", "v1beta1", "Firewall", Plain.class, Void.class),
                        old -> new Firewall(old.names()),
                        hub -> new Plain(hub.allowFrom(), Map.of()));

        String hub = conversion.convert("""
                {"apiVersion": "example.com/v1beta1", "kind": "Firewall", "metadata": {}, "spec": {}}""", "v1");

        assertThat(Json.object(Json.parse(hub), "spec")).hasToString("{\"allowFrom\":[]}");
    }

    @Test
    void anAdmissionWebhookCanEmptyAListThatHasADefault() {
        var webhook = AdmissionWebhook.of(FIREWALL).defaults(_ -> new Firewall(List.of()));

        String answer = new AdmissionReviews(List.of(webhook)).answer(AdmissionPhase.DEFAULT, """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u",
                 "operation": "CREATE", "kind": {"group": "example.com", "version": "v1", "kind": "Firewall"},
                 "object": {"metadata": {"name": "a"}, "spec": {"allowFrom": ["0.0.0.0/0"]}}}}""");

        byte[] patch = Base64.getDecoder().decode(Json.text(Json.parse(answer), "response", "patch"));
        assertThat(new String(patch, StandardCharsets.UTF_8)).contains("\"value\":{\"allowFrom\":[]}");
    }

    @Test
    void anEmptyListThatAModelDropsFromAPatchCausesOneWarning() {
        var logger = (Logger) LoggerFactory.getLogger(ModelAdapters.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);

        json(new V1Container().env(List.of()));
        Codec.SHARED.encodePatch(Map.of("c", new V1Container().command(List.of())));
        Codec.SHARED.encodePatch(Map.of("c", new V1Container().command(List.of())));

        logger.detachAppender(log);
        assertThat(log.list)
                .singleElement()
                .asString()
                .contains("V1Container.command", "Map.of(\"command\", List.of())");
    }
}
