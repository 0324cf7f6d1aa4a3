package io.operatorlib.enginetests.admission;

import static io.operatorlib.enginetests.admission.WebsiteAdmission.NAME;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.SECRET;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.http.WebhookClient;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.tls.Pem;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.network.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.yaml.snakeyaml.Yaml;
import testsupport.Await;
import testsupport.FreePorts;
import testsupport.Programs;
import testsupport.Slow;

/** Two replicas with admission webhooks, over TLS, with no other permissions than those that the operator prints. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class AdmissionOnClustersIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private static final String ACCOUNT = """
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: websites}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: websites}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: websites}
            subjects: [{kind: ServiceAccount, namespace: default, name: websites}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: websites}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: websites}
            subjects: [{kind: ServiceAccount, namespace: default, name: websites}]
            ---
            """;

    private static final String PODS = """
            apiVersion: v1
            kind: Service
            metadata: {name: websites}
            spec: {selector: {app: websites}, ports: [{port: 443, targetPort: 9443}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: websites}
            spec:
              replicas: 2
              selector: {matchLabels: {app: websites}}
              template:
                metadata: {labels: {app: websites}}
                spec:
                  serviceAccountName: websites
                  containers:
                  - name: operator
                    image: websites:1
                    env:
                    - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                    readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 30}
            """;

    @Slow
    @Test
    void asPodsBehindAServiceOfALocalCluster(@TempDir Path folder) throws Exception {
        var image = LocalImage.java(
                "websites:1",
                System.getProperty("java.class.path"),
                WebsiteAdmission.class.getName(),
                "-XX:TieredStopAtLevel=1");
        try (var cluster = LocalCluster.start(LocalClusterOptions.in(folder).images(ImageCatalog.of(image)))) {
            var client = new KubeClient(cluster.admin());
            var user = new WebsiteAdmission(cluster.admin());
            var roles = cluster.server().roleUse(Caller.serviceAccount("default", NAME));
            install(
                    client,
                    ACCOUNT
                            + WebsiteAdmission.operator(ConversionServer.behindService(NAME))
                                    .rbacManifests());
            install(client, PODS);
            await("two replicas are ready", () -> endpoints(client).size() == 2);
            user.createKept();
            await("the finalizer is stored", user::keptHasFinalizer);
            renew(client, user, endpoints(client), NAME + ".default.svc");

            scale(client, 1);
            user.assertRefusesAndDefaults();
            scale(client, 0);
            user.assertOnlySpecsAreBlocked();
            assertThat(roles.forbidden()).isEmpty();
        }
    }

    private static void scale(KubeClient client, int replicas) throws InterruptedException {
        client.mergePatch(
                KindRef.assumed("apps/v1", "Deployment"),
                new ResourceKey("default", NAME),
                Json.parse("{spec: {replicas: " + replicas + "}}"),
                "user");
        await(replicas + " pods are left", () -> {
            var pods = new ArrayList<JsonObject>();
            client.list(ListQuery.all(KindRef.assumed("v1", "Pod")).in("default"), pods::add);
            return pods.size() == replicas && endpoints(client).size() == replicas;
        });
    }

    private static List<String> endpoints(KubeClient client) {
        return client
                .find(new KindRef("", "v1", "Endpoints", "endpoints", true), new ResourceKey("default", NAME))
                .stream()
                .flatMap(endpoints -> Json.objects(endpoints, "subsets").stream())
                .flatMap(subset -> Json.objects(subset, "addresses").stream())
                .map(address -> Json.text(address, "ip") + ":" + ConversionServer.PORT)
                .toList();
    }

    /** The server is not shared with other tests, because the webhooks stay registered. */
    @Test
    void besideAConversionWebhookOfARealApiServer(@TempDir Path folder) throws Exception {
        Path assets = Programs.kubernetes();
        var replicas = new ArrayList<RunningOperator>();
        try (var real = new KubeApiServerProcess(assets);
                var balancer = TcpProxy.start(1)) {
            var client = new KubeClient(real.api());
            var user = new WebsiteAdmission(real.api());
            var first = freeAddress();
            var second = freeAddress();
            var front = balancer.open("apiserver", "first", new InetSocketAddress(LOOPBACK, 0), first);
            var server = ConversionServer.at("https://127.0.0.1:" + front.getPort(), NAME)
                    .namespace("default")
                    .converting(Websites.CONVERSION);
            install(client, ACCOUNT + WebsiteAdmission.operator(server).rbacManifests());
            KubeApi account = asServiceAccount(real, folder);
            for (InetSocketAddress address : List.of(first, second)) {
                replicas.add(WebsiteAdmission.operator(server.port(address.getPort()))
                        .withoutHttpServer()
                        .serve(OperatorEnvironment.of(account)));
            }
            await(
                    "two replicas are ready",
                    () -> replicas.stream().allMatch(RunningOperator::ready) && user.enforced());
            user.createKept();
            user.assertOldVersionIsAdmittedToo();
            await("the finalizer is stored", user::keptHasFinalizer);
            renew(client, user, List.of("127.0.0.1:" + first.getPort(), "127.0.0.1:" + second.getPort()), "127.0.0.1");

            for (AdmissionPhase phase : AdmissionPhase.values()) {
                // a default of the API server in one of our fields would cause a write at each check
                JsonObject live = Json.objects(client.get(phase.kind(), WebsiteAdmission.CONFIGURATION), "webhooks")
                        .get(0);
                var rules = new AdmissionRules(NAME, List.of(WebsiteAdmission.WEBHOOK), List.of(), Map.of());
                JsonObject wanted = rules.configuration(phase, Json.object(live, "clientConfig"));
                assertThat(live.asMap())
                        .containsAllEntriesOf(
                                Json.objects(wanted, "webhooks").get(0).asMap());
            }

            balancer.forget("first");
            assertThat(replicas.remove(0).stop(PATIENCE)).isTrue();
            await("the balancer leads to the second replica", () -> opened(balancer, front, second));
            await("the API server has connected again", user::enforced);
            user.assertRefusesAndDefaults();
            assertThat(replicas.remove(0).stop(PATIENCE)).isTrue();
            user.assertOnlySpecsAreBlocked();
        } finally {
            for (RunningOperator replica : replicas) {
                boolean _ = replica.stop(Duration.ZERO);
            }
        }
    }

    @Test
    @Slow
    void inOneNamespaceOfARealApiServerWatchingAnother(@TempDir Path folder) throws Exception {
        try (var real = new KubeApiServerProcess(Programs.kubernetes())) {
            var client = new KubeClient(real.api());
            var user = new WebsiteAdmission(real.api());
            var operator = WebsiteAdmission.operator(ConversionServer.at(
                                    "https://127.0.0.1:" + freeAddress().getPort(), NAME)
                            .namespace("own")
                            .converting(Websites.CONVERSION))
                    .leaderElection(LeaderElection.lease(NAME).namespace("own"))
                    .namespaces(List.of("default"))
                    .withoutHttpServer();
            install(client, "{apiVersion: v1, kind: Namespace, metadata: {name: own}}");
            install(client, "{apiVersion: v1, kind: ServiceAccount, metadata: {name: websites}}");
            String roles = operator.rbacManifests();
            install(client, roles);
            documents(roles).forEach(role -> install(client, binding(role)));
            var account = asServiceAccount(real, folder);
            var running = operator.serve(OperatorEnvironment.of(account));
            try {
                await("it is ready", () -> running.ready() && user.enforced());
                user.createKept();
                await("the finalizer is stored", user::keptHasFinalizer);

                assertThat(running.problems()).isEmpty();
                for (KindRef kind : List.of(SECRETS, KindRef.assumed("coordination.k8s.io/v1", "Lease"))) {
                    var limited = new KubeClient(account);
                    assertThat(limited.find(kind, new ResourceKey("own", NAME))).isPresent();
                    assertThatThrownBy(() -> limited.find(kind, SECRET)).hasMessageContaining("403");
                }
            } finally {
                boolean _ = running.stop(Duration.ZERO);
            }
        }
    }

    private static String binding(JsonObject role) {
        return """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %1$sBinding
                metadata: %2$s
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %1$s, name: %3$s}
                subjects: [{kind: ServiceAccount, namespace: default, name: websites}]
                """.formatted(Json.text(role, "kind"), role.get("metadata"), Json.text(role, "metadata", "name"));
    }

    private static boolean opened(TcpProxy balancer, InetSocketAddress front, InetSocketAddress target) {
        try {
            return balancer.open("apiserver", "second", front, target).equals(front);
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    private static KubeApi asServiceAccount(KubeApiServerProcess real, Path folder) throws IOException {
        JsonObject issued = new KubeClient(real.api())
                .send(ApiRequest.of(ApiRequest.Method.POST, "/api/v1/namespaces/default/serviceaccounts/websites/token")
                        .withBody("application/json", "{}"));
        JsonObject kubeconfig = documents(real.kubeconfig()).get(0);
        Json.objects(kubeconfig, "users")
                .get(0)
                .add("user", Json.parse("{token: '" + Json.text(issued, "status", "token") + "'}"));
        return KubeApis.fromKubeconfig(Files.writeString(folder.resolve("kubeconfig"), kubeconfig.toString()));
    }

    private static InetSocketAddress freeAddress() throws IOException {
        return new InetSocketAddress(LOOPBACK, FreePorts.pick());
    }

    /** Makes the replicas replace their authority, and sends requests until each serves a certificate of the new one. */
    private static void renew(KubeClient client, WebsiteAdmission user, List<String> replicas, String host)
            throws InterruptedException {
        String otherKey = Json.text(client.get(SECRETS, SECRET), "data", "tls.key");
        client.mergePatch(SECRETS, SECRET, Json.parse("{data: {'ca.key': '" + otherKey + "'}}"), "user");
        var direct = new WebhookClient(PATIENCE);
        await("all replicas have the new certificate", () -> {
            user.assertRefusesAndDefaults();
            var trusted = Pem.certificates(WebsiteAdmission.decoded(client.get(SECRETS, SECRET), "data", "ca.crt"));
            return trusted.size() == 2
                    && replicas.stream()
                            .allMatch(replica -> serves(direct, replica, host, Pem.of(trusted.subList(0, 1))));
        });
        user.assertRefusesAndDefaults();
    }

    private static boolean serves(WebhookClient direct, String replica, String host, String authority) {
        String review = Json.parse("{apiVersion: 'admission.k8s.io/v1', kind: AdmissionReview, request: {uid: u}}")
                .toString();
        try {
            return direct.post("https://" + replica + "/validate", host, authority, review)
                    .contains("allowed");
        } catch (IOException _) {
            return false;
        }
    }

    private static List<JsonObject> documents(String yaml) {
        var documents = new ArrayList<JsonObject>();
        new Yaml()
                .loadAll(yaml)
                .forEach(each -> documents.add(new Gson().toJsonTree(each).getAsJsonObject()));
        return documents;
    }

    private static void install(KubeClient client, String yaml) {
        for (JsonObject object : documents(yaml)) {
            client.create(
                    KindRef.assumed(Json.text(object, "apiVersion"), Json.text(object, "kind")),
                    Json.text(object, "metadata", "namespace").isEmpty()
                            ? "default"
                            : Json.text(object, "metadata", "namespace"),
                    object,
                    "user");
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.within(PATIENCE).every(Duration.ofMillis(250)).until(what, condition);
    }
}
