package com.example.blog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/** Replaces JOSDK's dependent resources and a CRD of fabric8's generator on a real kube-apiserver, without operator-lib-fabric8. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class JosdkMigrationIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String MERGE = "application/merge-patch+json";
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String CRD = CRDS + "/blogs.example.com";
    private static final String BLOGS = "/apis/example.com/v1/namespaces/default/blogs";
    private static final String BLOG = BLOGS + "/news";
    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/news";
    private static final String SERVICE = "/api/v1/namespaces/default/services/news";

    private KubeApiServerProcess server;

    @BeforeAll
    void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
    }

    @AfterAll
    void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest(name = "server-side apply: {0}")
    @ValueSource(booleans = {true, false})
    void theChildrenStayAsTheyAreAndNothingOfJosdkIsLeft(boolean applies, @TempDir Path folder) throws Exception {
        String crd = Fabric8CrdTest.generated(FormerBlogOperator.Blog.class, folder);
        send(Method.POST, CRDS, crd);
        await("Blogs are served", () -> get(BLOGS).has("items"));
        send(Method.POST, BLOGS, """
                {"apiVersion": "example.com/v1", "kind": "Blog", "metadata": {"name": "news"},
                 "spec": {"title": "News", "resources": {"limits": {"cpu": "0.5", "memory": "1024Mi"}}}}""");
        runJosdk(applies, "First");
        JsonElement marks = get(SERVICE).getAsJsonObject("metadata").get("annotations");
        send(Method.PATCH, SERVICE, "{\"metadata\": {\"annotations\": {\"team\": \"editors\"}}}");
        String preview = BlogOperator.operator().dryRun(OperatorEnvironment.of(server.api()), DEADLINE);
        assertThat(preview).contains(DEPLOYMENT).doesNotContain(".spec.template", "! ");
        takeOver(() -> {});

        // a rollback, and the second attempt
        send(Method.PATCH, CRD, crd);
        await(
                "the former CRD is in effect",
                () -> !get(BLOG).getAsJsonObject("status").has("observedGeneration"));
        send(ApiRequest.of(Method.PATCH, SERVICE)
                .with("fieldManager", "blogreconciler")
                .withBody(MERGE, "{\"metadata\": {\"annotations\": " + marks + "}}"));
        runJosdk(applies, "Second");
        takeOver(() -> {
            send(Method.PATCH, BLOG, "{\"spec\": {\"resources\": null}}");
            await("the limits are removed", () -> !get(DEPLOYMENT).toString().contains("limits"));
            assertThat(get(BLOG).toString()).contains("blogs.example.com/finalizer");
            List.of(BLOG, DEPLOYMENT, SERVICE).forEach(this::delete);
        });
        delete(CRD);
    }

    private void runJosdk(boolean applies, String title) {
        send(Method.PATCH, BLOG, "{\"spec\": {\"title\": \"" + title + "\"}}");
        var client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(server.kubeconfig()))
                .build();
        var josdk = new Operator(settings -> settings.withKubernetesClient(client)
                .withUseSSAToPatchPrimaryResource(applies)
                .withSSABasedCreateUpdateMatchForDependentResources(applies));
        josdk.register(new FormerBlogOperator.BlogReconciler());
        josdk.start();
        try {
            await("JOSDK has reconciled", () -> SimCluster.holds(get(BLOG), "Deployed"));
        } finally {
            josdk.stop();
        }
        assertThat(get(DEPLOYMENT).toString())
                .contains(title, applies ? "blogreconciler" : "fabric8-kubernetes-client");
        assertThat(get(SERVICE).toString()).contains("javaoperatorsdk");
    }

    private void takeOver(Runnable then) throws InterruptedException {
        List<JsonElement> before = uidsAndSpecs();
        RunningOperator ours = BlogOperator.operator().start(OperatorEnvironment.of(server.api()));
        try {
            await("the Blog is reconciled", () -> SimCluster.holds(get(BLOG), "Reconciled"));
            assertThat(uidsAndSpecs()).isEqualTo(before);
            for (String path : List.of(BLOG, DEPLOYMENT, SERVICE)) {
                assertThat(get(path).toString())
                        .doesNotContain("blogreconciler", "fabric8", "javaoperatorsdk", "Deployed");
            }
            assertThat(get(SERVICE).toString()).contains("\"team\":\"editors\"", "\"controller\":true");
            then.run();
        } finally {
            assertThat(ours.stop(DEADLINE)).isTrue();
        }
    }

    private List<JsonElement> uidsAndSpecs() {
        return List.of(get(BLOG), get(DEPLOYMENT), get(SERVICE)).stream()
                .flatMap(object -> List.of(object.getAsJsonObject("metadata").get("uid"), object.get("spec")).stream())
                .toList();
    }

    private void delete(String path) {
        send(Method.DELETE, path, "{}");
        await(path + " is gone", () -> get(path).isEmpty());
    }

    private void send(Method method, String path, String body) {
        send(ApiRequest.of(method, path).withBody(method == Method.PATCH ? MERGE : "application/json", body));
    }

    private void send(ApiRequest request) {
        try (var reply = server.api().send(request)) {
            assertThat(reply.ok()).as("%s: %s", request, reply.text()).isTrue();
        }
    }

    private JsonObject get(String path) {
        try (var reply = server.api().send(ApiRequest.of(Method.GET, path))) {
            return reply.ok() ? JsonParser.parseString(reply.text()).getAsJsonObject() : new JsonObject();
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Await.within(DEADLINE).showing(() -> get(BLOG)).until(what, condition);
    }
}
