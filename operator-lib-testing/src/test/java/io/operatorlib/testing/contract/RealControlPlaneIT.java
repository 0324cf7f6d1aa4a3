package io.operatorlib.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.credentials.AccessTokenAuthentication;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Servers;
import testsupport.Slow;

/** A real kube-apiserver with its controller manager keeps the contracts of a control plane, so they are what Kubernetes does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@Slow
class RealControlPlaneIT implements EscalationContract, NamespaceDeletionContract {
    private KubeApiServerProcess server;
    private ChildProcess controllers;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        controllers = Servers.controllerManager(
                        kubeconfig, "namespace,garbagecollector,pvc-protection,clusterrole-aggregation")
                .log(folder.resolve("log"))
                .start();
        await(
                "the roles are aggregated",
                () -> listPermissions(get(RBAC + "clusterroles/admin").body())
                        .containsAll(List.of("get /pods", "get /secrets")));
    }

    @AfterAll
    void stop() throws IOException {
        if (controllers != null) {
            controllers.close();
        }
        if (server != null) {
            server.close();
        }
    }

    @Test
    void ourDefaultRolesHaveThePermissionsOfTheRealOnes() {
        Assumptions.assumeTrue(
                Json.text(get("/version").body(), "minor").startsWith("38"), "the roles are those of Kubernetes 1.38");
        for (JsonObject role : ApiServerInternals.builtInRoles()) {
            if (role.has("rules")) {
                var key = Json.key(role);
                String collection =
                        key.namespace().isEmpty() ? "clusterroles/" : "namespaces/" + key.namespace() + "/roles/";
                assertThat(listPermissions(role))
                        .isEqualTo(listPermissions(
                                get(RBAC + collection + key.name()).body()));
            }
        }
    }

    private static Set<String> listPermissions(JsonObject role) {
        var all = new TreeSet<String>();
        for (JsonObject rule : Json.objects(role, "rules")) {
            for (var verb : Json.list(rule, "verbs")) {
                for (var group : Json.list(rule, "apiGroups")) {
                    Json.list(rule, "resources")
                            .forEach(resource ->
                                    all.add(Json.text(verb) + " " + Json.text(group) + "/" + Json.text(resource)));
                }
            }
        }
        return all;
    }

    @Override
    public int statusOfBindingAnUnknownClusterRole() {
        return 404;
    }

    @Override
    public KubeApi admin() {
        return server.api();
    }

    @Override
    public KubeApi connect(String token) {
        return new ClientJavaKubeApi(new ClientBuilder()
                .setBasePath("https://127.0.0.1:" + server.port())
                .setVerifyingSsl(false)
                .setAuthentication(new AccessTokenAuthentication(token))
                .build());
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
