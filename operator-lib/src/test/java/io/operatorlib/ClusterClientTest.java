package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.internal.kube.ScriptedApi;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(7);
    private static final ResourceKey KEY = new ResourceKey("web", "shop");
    private static final String PAGE =
            "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'shop','namespace':'web','uid':'1'},'data':{'a':'b'}}";

    record MouseSpec(int size) {}

    private final ScriptedApi api = new ScriptedApi();
    private final ClusterClient client = KubeApis.client(api, TIMEOUT);

    private void reply(int code, String json) {
        api.reply(code, json.replace('\'', '"'));
    }

    private void refuse(int code, String reason) {
        reply(
                code,
                "{'apiVersion':'v1','kind':'Status','reason':'" + reason
                        + "','message':'no','details':{'name':'shop'}}");
    }

    private static V1ObjectMeta meta() {
        return new V1ObjectMeta().namespace("web").name("shop");
    }

    @Test
    void getReturnsTheObjectOrNothing() {
        reply(200, PAGE);
        refuse(404, "NotFound");

        assertThat(client.get(V1ConfigMap.class, KEY).map(V1ConfigMap::getData)).hasValue(Map.of("a", "b"));
        assertThat(client.get(V1ConfigMap.class, KEY)).isEmpty();
        assertThat(api.requests).extracting(ApiRequest::path).containsOnly("/api/v1/namespaces/web/configmaps/shop");
    }

    @Test
    void aMissingGatewayIsNotAMissingObject() {
        String missing =
                "{'apiVersion':'v1','kind':'Status','reason':'NotFound','details':{'name':'shop','kind':'%s'}}";
        reply(404, missing.replace("%s", "configmaps"));
        reply(404, missing.replace("%s", "services"));

        assertThat(client.get(V1ConfigMap.class, KEY)).isEmpty();
        assertThatThrownBy(() -> client.get(V1ConfigMap.class, KEY))
                .isInstanceOf(KubeApiException.class)
                .hasMessageContaining("check the server's address");
    }

    @Test
    void listReadsAllPagesWithTheSelectorAndTheTimeout() {
        reply(200, "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'continue':'c'},'items':[" + PAGE + "]}");
        reply(200, "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{},'items':[{'metadata':{'name':'blog'}}]}");
        var names = Selection.of(V1ConfigMap.class)
                .withLabel("owner", "me")
                .transform(
                        String.class, page -> String.valueOf(page.getMetadata().getName()));

        assertThat(client.list(names, "web")).containsExactly("shop", "blog");
        assertThat(api.requests).hasSize(2).allSatisfy(request -> {
            assertThat(request.query()).containsEntry("labelSelector", "owner=me");
            assertThat(request.deadline()).isEqualTo(TIMEOUT);
        });
    }

    @Test
    void applyForcesItsFieldsAndSendsTheTextsOfASecretAsData() {
        reply(200, "{'apiVersion':'v1','kind':'Secret','metadata':{'name':'shop','uid':'1'}}");

        V1Secret stored = client.apply(new V1Secret().metadata(meta()).stringData(Map.of("a", "b")), "me");

        assertThat(stored.getMetadata().getUid()).isEqualTo("1");
        assertThat(api.requests.get(0))
                .hasToString("PATCH /api/v1/namespaces/web/secrets/shop?{fieldManager=me, force=true}");
        assertThat(api.requests.get(0).body())
                .contains("\"data\":{\"a\":\"Yg==\"}")
                .doesNotContain("stringData");
    }

    @Test
    void aCustomKindIsAppliedWhereTheServerServesIt() {
        var mouse = Kind.of("example.com", "v1", "Mouse", MouseSpec.class, Void.class);
        reply(200, "{'kind':'APIResourceList','resources':[{'name':'mice','kind':'Mouse','namespaced':true}]}");
        reply(200, "{'apiVersion':'example.com/v1','kind':'Mouse','metadata':{'name':'shop'},'spec':{'size':2}}");

        assertThat(client.apply(mouse.object(meta(), new MouseSpec(1)), "me").spec())
                .isEqualTo(new MouseSpec(2));
        assertThat(api.requests.get(1).path()).isEqualTo("/apis/example.com/v1/namespaces/web/mice/shop");
    }

    @Test
    void deleteNamesTheUidAndAcceptsThatTheObjectIsGoneOrReplaced() {
        reply(200, "{'apiVersion':'v1','kind':'Status','status':'Success'}");
        refuse(404, "NotFound");
        refuse(409, "Conflict");
        for (int i = 0; i < 3; i++) {
            client.delete(new V1ConfigMap().metadata(meta().uid("1")));
        }

        assertThat(api.requests.get(0).body()).contains("\"preconditions\":{\"uid\":\"1\"}", "Background");
        assertThatThrownBy(() -> client.delete(new V1ConfigMap().metadata(meta())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has no UID");
    }

    private List<Runnable> allCalls() {
        return List.of(
                () -> client.get(V1ConfigMap.class, KEY),
                () -> client.list(Selection.of(V1ConfigMap.class), "web"),
                () -> client.list(Selection.of(UntypedKind.of("example.com/v1", "Mouse")), "web"),
                () -> client.apply(new V1ConfigMap().metadata(meta()), "me"),
                () -> client.delete(new V1ConfigMap().metadata(meta().uid("1"))));
    }

    @Test
    void aRefusalHasTheFieldsOfTheStatus() {
        for (Runnable call : allCalls()) {
            refuse(401, "Unauthorized");
            assertThatThrownBy(call::run).isInstanceOfSatisfying(KubeApiException.class, e -> {
                assertThat(e.code()).isEqualTo(401);
                assertThat(e.reason()).isEqualTo("Unauthorized");
                assertThat(e).hasMessage("no");
            });
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html>s3cret</html>",
                "{'s3cret'",
                "{'message':'s3cret','reason':'s3cret'}",
                "{'data':{'a':'s3cret'},'items':[{'data':{'a':'s3cret'}}]}",
                ""
            })
    void theReplyOfAnotherServerIsAnErrorAndIsNotRepeated(String body) {
        for (Runnable call : allCalls()) {
            for (int code : List.of(200, 302, 404, 500)) {
                reply(code, body);
                assertThatThrownBy(call::run).isInstanceOfSatisfying(KubeApiException.class, e -> {
                    assertThat(e.code()).isEqualTo(code);
                    assertThat(e.reason()).isEmpty();
                    assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("s3cret");
                });
            }
        }
    }

    @Test
    void allPagesOfAListShareOneLimit() {
        String page = "{'apiVersion':'v1','kind':'ConfigMapList','metadata':{'continue':'c'},'items':[]}";
        reply(200, page);
        reply(200, page + " ".repeat((16 << 20) - page.length())); // alone, it would be within the limit

        assertThatThrownBy(() -> client.list(Selection.of(V1ConfigMap.class), "web"))
                .isInstanceOf(KubeApi.NoReplyException.class)
                .hasMessageEndingWith("more than 16 MiB");
        assertThat(api.requests).hasSize(2);
    }

    @Test
    void anObjectThatDoesNotFitItsClassIsNamedByItsField() {
        reply(200, PAGE.replace("{'a':'b'}", "7"));

        assertThatThrownBy(() -> client.get(V1ConfigMap.class, KEY))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("a ConfigMap does not fit its class", "data");
    }

    @Test
    void aTimeoutOfZeroIsRefused() {
        assertThatThrownBy(() -> KubeApis.client(api, Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
    }
}
