package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.util.Config;
import io.operatorlib.KubeApis;
import io.operatorlib.crashtest.internal.cluster.TestCluster;
import io.operatorlib.crashtest.internal.process.RunningOperator;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiproxy.ApiProxy;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each fault does to a client. The test sends the requests; the operator's process only sleeps. */
class InjectorIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final Traffic traffic = new Traffic();
    private final Testbed testbed;
    private final TestCluster cluster;
    private final ApiProxy proxy;
    private final RunningOperator operator;
    private final KubeApi api;
    private final KubeClient client;

    InjectorIT(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("a"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}");
        Scenario scenario = new ScenarioReader(
                        Json.parse("{command: [sleep, 600], steps: [{apply: a}]}"), folder, System.getenv())
                .read();
        testbed = new Testbed(scenario, folder);
        testbed.setUp();
        cluster = testbed.cluster();
        cluster.client().apply(scenario.steps().get(0).manifests().get(0));
        proxy = testbed.proxy();
        traffic.record(proxy);
        operator = testbed.operator();
        operator.start();
        api = KubeApis.fromKubeconfig(Files.writeString(folder.resolve("proxied"), proxy.kubeconfig()));
        client = new KubeClient(api);
    }

    @AfterEach
    void close() throws IOException {
        testbed.close();
    }

    private Injector inject(String faults) {
        var injector = new Injector(Fault.parse(faults), proxy, traffic, operator, cluster.client());
        injector.install();
        return injector;
    }

    private JsonObject stored() {
        return client.send(ApiRequest.of(Method.GET, MAPS + "/a"));
    }

    /** Returns the status, or 0 for no reply. */
    private int update(String value) {
        String body =
                Json.with(stored(), "data", Json.parse("{v: " + value + "}")).toString();
        try (var reply = api.send(ApiRequest.of(Method.PUT, MAPS + "/a").withBody("application/json", body))) {
            return reply.status();
        } catch (KubeApi.NoReplyException _) {
            return 0;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "killed-after, 0, second, false",
        "killed-before, 0, first, false",
        "reply-lost, 0, second, true",
        "conflict, 409, first, true",
        "server-error, 500, first, true"
    })
    void aFaultHitsItsWriteOnce(String kind, int status, String value, boolean alive) {
        inject(kind + " update configmaps a #2 in step 0");
        assertThat(update("first")).isEqualTo(200);
        assertThat(update("second")).isEqualTo(status);
        assertThat(Json.text(stored(), "data", "v")).isEqualTo(value);
        assertThat(operator.started()).isEqualTo(alive);
        assertThat(update("third")).isEqualTo(200);
    }

    @Test
    void anOutageHitsRetriesUntilItIsEnded() {
        Injector injector = inject("outage update configmaps a in step 0");
        assertThat(List.of(update("x"), update("x"))).containsExactly(500, 500);
        injector.endLastingFaults();
        assertThat(update("x")).isEqualTo(200);
    }

    /** Returns the HTTP status and the code in the body, or "none" for no reply. */
    private String patchAs(String agent) throws IOException {
        var http = Config.fromConfig(new StringReader(proxy.kubeconfig()));
        var request =
                new Request.Builder().url(http.getBasePath() + MAPS + "/a").header("User-Agent", agent);
        http.getHttpClient().newCall(request.build()).execute().close();
        request.patch(RequestBody.create("{}", MediaType.get("application/merge-patch+json")));
        try (var reply = http.getHttpClient()
                .newBuilder()
                .retryOnConnectionFailure(false)
                .build()
                .newCall(request.build())
                .execute()) {
            return reply.code() + "/" + Json.number(0, Json.parse(reply.body().string()), "code");
        } catch (IOException _) {
            return "none";
        }
    }

    @ParameterizedTest
    @CsvSource({
        "server-error, 424/500 200/0",
        "outage, 424/500 424/500 424/500 500/500",
        "reply-lost, none 424/500 200/0"
    })
    void errorsGetPastTheRetriesOfFabric8(String kind, String replies) throws IOException {
        inject(kind + " patch configmaps a in step 0");

        for (String reply : replies.split(" ", -1)) {
            assertThat(patchAs("fabric8-kubernetes-client/7.5.2")).isEqualTo(reply);
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anErrorMayBeAbsorbedUnlessTheClientReadsBeforeItsRetry(boolean reads) {
        Injector injector = inject("server-error delete configmaps a in step 0");
        api.send(ApiRequest.of(Method.DELETE, MAPS + "/a")).close();
        if (reads) {
            stored();
        }
        api.send(ApiRequest.of(Method.DELETE, MAPS + "/a")).close();

        assertThat(injector.mayBeAbsorbed()).isEqualTo(!reads);
    }

    @Test
    void requestsThatCannotWorkAreListed() {
        api.send(ApiRequest.of(Method.GET, "/apis/metrics.k8s.io/v1beta1/pods")).close();
        api.send(ApiRequest.of(Method.POST, MAPS).withBody("application/json", "{}"))
                .close();
        api.send(ApiRequest.of(Method.GET, MAPS + "/absent")).close();
        stored(); // on the same connection, so the others have been recorded
        assertThat(traffic.activity("").unsupported())
                .map(FailedRequest::toString)
                .containsExactly("list pods.metrics.k8s.io (status 404)");
        assertThat(traffic.activity("").refused())
                .map(FailedRequest::toString)
                .containsExactly("create configmaps (status 422)");
    }

    @Test
    void theSecondFaultOfAPairHitsTheRetry() {
        inject("server-error update configmaps a in step 0 + conflict update configmaps * in step 0");
        assertThat(List.of(update("x"), update("x"), update("x"))).containsExactly(500, 409, 200);
    }

    @ParameterizedTest
    @CsvSource({"stale-watch, second", "stale-restart, first"})
    void eventsAreHeldBackUntilTheyAreReleased(String kind, String listed) throws InterruptedException {
        Injector injector = inject(kind + " update configmaps a #2 in step 0");
        update("first");
        update("second");
        injector.beginStaleRestart();
        var list = ApiRequest.of(Method.GET, MAPS).with("fieldSelector", "metadata.name=a");
        assertThat(client.send(list).toString()).as("a consistent list").contains("second");
        JsonObject cached = client.send(list.with("resourceVersion", "0"));
        assertThat(cached.toString()).contains(listed);
        update("third");
        try (ApiWatch watch =
                api.watch(list.with("watch", "true").with("resourceVersion", Json.resourceVersion(cached)))) {
            assertThat(watch.next(Duration.ofMillis(200))).isInstanceOf(ApiWatch.Idle.class);
            injector.endLastingFaults();
            assertThat(watch.next(Duration.ofMinutes(1))).isInstanceOf(ApiWatch.Line.class);
        }
    }

    @Test
    void aCreateInProtobufIsNamedByItsObject() {
        String body = "k8s\0" + "\n\17\n\2v1\22\11ConfigMap" + "\22\10\n\6\22\4web-";
        client.send(ApiRequest.of(Method.POST, MAPS).withBody("application/vnd.kubernetes.protobuf", body));
        assertThat(traffic.accepted()).containsExactly(new Write(0, "create", "configmaps", "web-*"));
    }
}
