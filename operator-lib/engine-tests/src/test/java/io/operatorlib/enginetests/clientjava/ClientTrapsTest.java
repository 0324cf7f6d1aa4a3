package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ClusterRole;
import io.kubernetes.client.openapi.models.V1Endpoints;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that say less than was asked for, and failures that say nothing. */
class ClientTrapsTest {
    private static final KindRef PODS = BuiltInKinds.of(V1Pod.class);
    private static final KindRef ROLES = BuiltInKinds.of(V1ClusterRole.class);
    private static final ResourceKey POD = new ResourceKey("default", "p");

    private final TrapServer server = new TrapServer();
    private final KubeClient client = new KubeClient(new ClientJavaKubeApi(server.client()));

    @AfterEach
    void end() {
        server.close();
    }

    private ApiRequest last() {
        return server.requests.get(server.requests.size() - 1);
    }

    @Test
    void t42_aStatusIsWrittenWhereThereWasNoneAndAConflictIsNoticed() {
        server.user.create(
                PODS,
                "default",
                Json.parse(
                        "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}"),
                "user");
        JsonObject read = client.get(PODS, POD);
        JsonObject status = Json.parse("{\"metadata\":{},\"status\":{\"message\":\"first\"}}");
        status.getAsJsonObject("metadata").addProperty("resourceVersion", Json.resourceVersion(read));
        client.mergePatch(PODS, POD, "status", status, "me");
        assertThat(Json.text(client.get(PODS, POD), "status", "message")).isEqualTo("first");
        assertThatThrownBy(() -> client.mergePatch(PODS, POD, "status", status, "me"))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.conflict()).isTrue());
    }

    @Test
    void t43_preconditionsAndPropagationReachTheServerForAClusterScopedKindToo() {
        server.fault = (_, exchange) -> {
            TrapServer.reply(exchange, 200, "{\"metadata\":{\"name\":\"r\"}}");
            return true;
        };
        client.delete(
                ROLES,
                new ResourceKey("", "r"),
                DeleteOptions.DEFAULT
                        .uid("u")
                        .grace(Duration.ofSeconds(5))
                        .propagation(DeletionPropagation.FOREGROUND));

        assertThat(Json.parse(last().body()).keySet())
                .contains("gracePeriodSeconds", "propagationPolicy", "preconditions");
    }

    @Test
    void t44_aServerThatIsNotThereIsOneTypedException() {
        server.close();

        assertThatThrownBy(() -> client.get(TrapServer.MAPS, new ResourceKey("default", "m")))
                .isInstanceOf(KubeApi.NoReplyException.class);
    }

    @Test
    void t45_thePluralIsDeclaredAndNotGuessed() {
        client.apply(
                BuiltInKinds.of(V1Endpoints.class),
                new ResourceKey("default", "e"),
                Json.parse("{\"metadata\":{\"name\":\"e\"}}"),
                "me",
                true);

        assertThat(last().path()).isEqualTo("/api/v1/namespaces/default/endpoints/e");
    }

    @Test
    void t46_aListCanBePagedAndAWatchHasBookmarks() throws InterruptedException {
        server.put("a", "1");
        String version = client.list(ListQuery.all(TrapServer.MAPS).in("default"), _ -> {});
        assertThat(last().query()).containsKey("limit");
        client.watch(ListQuery.all(TrapServer.MAPS).in("default"), version, Duration.ofMinutes(1))
                .close();
        assertThat(last().query()).containsKeys("allowWatchBookmarks", "resourceVersion", "timeoutSeconds");
    }
}
