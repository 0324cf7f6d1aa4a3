package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.install.Installer;
import io.operatorlib.crashtest.internal.isolation.Namespaces;
import io.operatorlib.crashtest.internal.process.OperatorPod;
import io.operatorlib.crashtest.internal.process.OperatorProcess;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.YamlFiles;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.cluster.internal.process.Folders;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Checkout;
import testsupport.Prerequisites;
import testsupport.Programs;

/** What an operator with an install manifest finds around it. */
@Timeout(180)
class OperatorPodIT {
    private static final Path EXAMPLE = Checkout.file("operator-lib-testing/crash-test/examples/shipped");
    private static final String GADGETS = "/apis/example.com/v2/namespaces/default/gadgets";
    private static final String CHILD = "/api/v1/namespaces/default/configmaps/a";

    private final Path folder;

    OperatorPodIT(@TempDir Path folder) {
        this.folder = folder;
        Programs.onPath("python3");
    }

    /** JUnit would warn about each link in the operator's root. */
    @AfterEach
    void deleteRoot() {
        Folders.delete(folder.resolve("root"));
    }

    private static Scenario scenario(Map<String, Object> changes) {
        JsonObject settings =
                YamlFiles.read(EXAMPLE.resolve("crash-test.yaml")).get(0).getAsJsonObject();
        changes.forEach((key, value) -> settings.add(key, new Gson().toJsonTree(value)));
        var environment = new HashMap<>(System.getenv());
        if (changes.containsValue("real")) {
            environment.put("KUBEBUILDER_ASSETS", Programs.kubernetes().toString());
        }
        return new ScenarioReader(settings, EXAMPLE, environment).read();
    }

    private static void await(Testbed testbed, Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(testbed.operator().exitCode())
                    .as(testbed.operator().log())
                    .isEmpty();
            Thread.sleep(Settling.INTERVAL.toMillis());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"built-in", "real"})
    void webhooksAreCalledAndTheClusterWorksWhileTheyAreDown(String server) throws Exception {
        Scenario scenario = scenario(Map.of("apiServer", server));
        var gadget = new Manifest(
                EXAMPLE, Json.parse("{apiVersion: 'example.com/v1', kind: Gadget, metadata: {name: a}, spec: {}}"));
        try (var testbed = new Testbed(scenario, folder)) {
            testbed.setUp();
            ClusterClient cluster = testbed.cluster().client();
            cluster.discover();
            assertThat(testbed.operatorReady()).isFalse();
            assertThat(testbed.whyNotReady(true, "2m")).contains("port 8443");
            testbed.operator().start();
            await(testbed, testbed::operatorReady);

            cluster.apply(gadget);
            await(testbed, () -> Json.text(cluster.get(CHILD), "data", "size").equals("3"));
            testbed.operator().kill();

            assertThat(cluster.objects())
                    .anyMatch(object -> Json.text(object, "kind").equals("Gadget"));
            cluster.delete(gadget);
            await(testbed, () -> cluster.get(CHILD).isEmpty());
            assertThat(testbed.missingPermissions()).isEmpty();
        }
    }

    @Test
    void onlyWhatRbacRefusesIsAMissingPermission() throws Exception {
        Path more = Files.writeString(folder.resolve("more.yaml"), """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: admin}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
                subjects: [{kind: ServiceAccount, namespace: gadget-system, name: gadget-operator}]
                """);
        try (var testbed = new Testbed(scenario(Map.of("setup", List.of(more.toString()))), folder)) {
            testbed.setUp();
            KubeApi api = KubeApis.fromKubeconfig(
                    Files.writeString(folder.resolve("proxied"), testbed.proxy().kubeconfig()));
            testbed.proxy()
                    .on("list", "gadgets")
                    .inject(new ApiFault.Refuse(_ -> true, 403, "Forbidden", "by a policy", Duration.ZERO));

            for (String path : List.of(
                    GADGETS, "/api/v1/namespaces/default/limitranges", "/api/v1/secrets", GADGETS + "/a/status")) {
                api.send(ApiRequest.of(Method.GET, path)).close();
            }
            api.send(ApiRequest.of(Method.GET, "/api/v1/nodes").with("watch", "true"))
                    .close();

            await(testbed, () -> testbed.missingPermissions().size() >= 3);
            assertThat(testbed.missingPermissions())
                    .containsExactly("get gadgets.example.com/status", "list secrets", "watch nodes");
        }
    }

    @Test
    void aRunningOperatorSeesChangedVolumesAndReachesAHostPort() throws Exception {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        try (var fake = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fake.setSoTimeout(60_000);
            String program = """
                    import os, socket
                    fake = socket.create_connection(("localhost", %s))
                    fake.recv(1)
                    fake.sendall(" ".join([os.environ["odd.name"], *sorted(os.listdir("/etc/gadget-system/tls"))]).encode())
                    """.formatted(fake.getLocalPort());
            Scenario scenario = scenario(Map.of(
                    "command", List.of("python3", "-c", program),
                    "env", Map.of("odd.name", "$(PORT)$$"),
                    "hostPorts", List.of(fake.getLocalPort())));
            try (var testbed = new Testbed(scenario, folder)) {
                testbed.setUp();
                testbed.operator().start();
                try (Socket operator = fake.accept()) {
                    testbed.cluster()
                            .client()
                            .sendWithRetries(
                                    ApiRequest.of(Method.PATCH, "/api/v1/namespaces/gadget-system/secrets/webhooks")
                                            .withBody(
                                                    "application/merge-patch+json",
                                                    "{\"data\": {\"ca\": null, \"new\": \"\"}}"));
                    testbed.operatorReady();
                    operator.getOutputStream().write(0);

                    assertThat(operator.getInputStream()).hasContent("$(PORT)$$ ca.crt cert key new tls.crt tls.key");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ignore", "Fail"})
    void onlyAWebhookThatMustAnswerTakesTheMachinesNetworkAway(String policy) throws Exception {
        Prerequisites.require(Namespaces.find().isPresent(), "mount and network namespaces");
        Path tiny = EXAMPLE.resolveSibling("tiny");
        Path hook = Files.writeString(
                folder.resolve("hook.yaml"),
                Files.readString(tiny.resolve("hook.yaml")) + "    failurePolicy: " + policy);
        JsonObject settings =
                YamlFiles.read(tiny.resolve("webhook.yaml")).get(0).getAsJsonObject();
        settings.add("setup", new Gson().toJsonTree(List.of(hook.toString())));
        Scenario scenario = new ScenarioReader(settings, tiny, System.getenv()).read();

        assertThat(scenario.launch().ownNetwork()).isEqualTo(policy.equals("Fail"));
    }

    @Test
    void withoutNamespacesArgumentsLeadToTheVolumes() throws Exception {
        Scenario scenario = scenario(Map.of("command", List.of("sh", "-c", "cat \"${2#*=}\"; sleep 600")));
        Launch usual = scenario.launch();
        var launch =
                new Launch(usual.command(), Map.of(), folder, usual.installation(), false, Set.of(), Optional::empty);
        Path other = Files.createDirectory(folder.resolve("other"));
        try (var testbed = new Testbed(scenario, folder);
                var pod = new OperatorPod(launch, other, testbed.proxy().kubeconfig(), () -> "token");
                var operator = new OperatorProcess(launch, pod, other, "")) {
            ClusterClient cluster = testbed.cluster().client();
            pod.standFor(
                    Objects.requireNonNull(launch.installation().operator()),
                    new Installer(cluster, launch.installation()).install(),
                    cluster.api());
            pod.open();
            operator.start();
            await(testbed, () -> operator.log().lines().count() > 1);

            assertThat(operator.log()).endsWith("hello");
            assertThat(launch.sideBySide()).isFalse();
            assertThat(launch.notes()).anyMatch(note -> note.contains("allows no namespaces"));
        }
    }
}
